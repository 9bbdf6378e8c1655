/**
 * The names that a package's entry point exports, read from its syntax. The type check makes sure that each of them
 * exists.
 */
import { createRequire } from "node:module";
import { posix } from "node:path";
import type TypeScript from "typescript";

// An import would have Node.js scan all of the compiler for its exports first.
const ts = createRequire(import.meta.url)("typescript") as typeof TypeScript;

/** A class counts as a value. */
export type ExportKind = "value" | "type";

/** Reads a file by its path in the project. */
type Read = (path: string) => string;

interface Manifest {
  readonly exports: Record<string, string | { readonly types?: string; readonly default: string } | undefined>;
}

/** The exports of an entry point such as `@workbook/grading/run`; none if the package has no such entry. */
export function readExports(entry: string, read: Read): Map<string, ExportKind> {
  const [, name = "", ...subpath] = entry.split("/");
  const folder = `packages/${name}`;
  const target = (JSON.parse(read(`${folder}/package.json`)) as Manifest).exports[[".", ...subpath].join("/")];
  if (target === undefined) return new Map();
  if (typeof target === "string") return readFileExports(posix.join(folder, target), read);
  if (target.types === undefined) return readFileExports(posix.join(folder, target.default), read);

  // A package in JavaScript has to both declare and export a value.
  const exported = readFileExports(posix.join(folder, target.default), read);
  const declared = readFileExports(posix.join(folder, target.types), read);
  return new Map([...declared].filter(([name, kind]) => kind === "type" || exported.has(name)));
}

function readFileExports(file: string, read: Read): Map<string, ExportKind> {
  const { statements } = ts.createSourceFile(file, read(file), ts.ScriptTarget.Latest);
  const all = statements.flatMap((statement) =>
    ts.isExportDeclaration(statement) ? listReExports(statement, file, read) : listDeclared(statement),
  );
  return new Map([...all, ...all.filter(([, kind]) => kind === "value")]);
}

function listReExports(statement: TypeScript.ExportDeclaration, file: string, read: Read): [string, ExportKind][] {
  const { exportClause: clause, isTypeOnly, moduleSpecifier } = statement;
  if (clause && ts.isNamespaceExport(clause)) return [[clause.name.text, isTypeOnly ? "type" : "value"]];
  if (clause) return clause.elements.map((one) => [one.name.text, isTypeOnly || one.isTypeOnly ? "type" : "value"]);
  const from = (moduleSpecifier as TypeScript.StringLiteral).text;
  const all = from.startsWith(".")
    ? readFileExports(posix.join(posix.dirname(file), from), read)
    : readExports(from, read);
  return [...all].map(([name, kind]) => [name, isTypeOnly ? "type" : kind]);
}

function listDeclared(statement: TypeScript.Statement): [string, ExportKind][] {
  const modifiers = ts.canHaveModifiers(statement) ? ts.getModifiers(statement) : undefined;
  if (!modifiers?.some(({ kind }) => kind === ts.SyntaxKind.ExportKeyword)) return [];
  if (ts.isVariableStatement(statement))
    return statement.declarationList.declarations.flatMap(listBound).map((name) => [name, "value"]);
  const isType = ts.isInterfaceDeclaration(statement) || ts.isTypeAliasDeclaration(statement);
  const { name } = statement as TypeScript.DeclarationStatement;
  return name && ts.isIdentifier(name) ? [[name.text, isType ? "type" : "value"]] : [];
}

function listBound({ name }: { readonly name: TypeScript.BindingName }): string[] {
  if (ts.isIdentifier(name)) return [name.text];
  return [...name.elements].filter(ts.isBindingElement).flatMap(listBound);
}
