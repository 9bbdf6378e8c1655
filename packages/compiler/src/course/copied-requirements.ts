/**
 * Finds the course's requirements in a learner's tests, and turns them off. A top-level statement is a copy if the
 * course has one with the same syntax tree, and if that also holds for each of the learner's declarations that it
 * reaches. Comments, types, layout and a requirement's options don't count.
 */
import { type AnyNode, type CallExpression, parse } from "acorn";
import type { TransformOptions } from "esbuild";
import { importCandidates } from "../bundle/module-resolution.ts";
import {
  isRequirementCall,
  listDeclaredNames,
  listNames,
  listNodes,
  nameOf,
  outlineRequirement,
  withoutLayout,
} from "./test-syntax.ts";

/** What the host provides. */
interface Tools {
  transform(source: string, options: TransformOptions): Promise<{ readonly code: string }>;
  sha256(text: string): string;
}

interface Script {
  readonly path: string;
  /** Without types, and with an inline source map. */
  readonly code: string;
  readonly statements: readonly AnyNode[];
}

/**
 * Hashes the statements of one of the course's test files. A learner can't see a hidden requirement, and may write the
 * same one by chance, so its title must match too.
 */
export async function hashStatements(source: string, visibility: "public" | "hidden", tools: Tools): Promise<string[]> {
  const { statements } = await parseScript("course.ts", source, tools);
  return statements.map((statement) => hashStatement(statement, visibility, tools));
}

/**
 * @param files the texts of the tests and their helpers, by path
 * @param courseHashes from `hashStatements`
 * @returns for each file that has copies, their ids, and its code without them
 */
export async function disableCopies(files: ReadonlyMap<string, string>, courseHashes: readonly string[], tools: Tools) {
  const scripts = await Promise.all([...files].map(([path, source]) => parseScript(path, source, tools)));
  const isFromCourse = (statement: AnyNode) =>
    (["public", "hidden"] as const).some((visibility) =>
      courseHashes.includes(hashStatement(statement, visibility, tools)),
    );

  return scripts.flatMap((script) => {
    const { path, code, statements } = script;
    const isCopy = (statement: AnyNode) => listReached(statement, script, scripts).every(isFromCourse);
    const calls = statements
      .filter((statement) => listCalls(statement).length > 0 && isCopy(statement))
      .flatMap(listCalls);
    const ids = calls.map((call) => outlineRequirement(call).id ?? path);
    return calls.length === 0 ? [] : { path, ids, code: calls.reduce(disableCall, code) };
  });
}

/** A file with a syntax error has no statements. Whoever loads it reports the error. */
async function parseScript(path: string, source: string, { transform }: Tools): Promise<Script> {
  try {
    const sourcefile = path.replace(/.*\//, "");
    const { code } = await transform(source, { loader: "ts", target: "es2023", sourcefile, sourcemap: "inline" });
    const { body } = parse(code, { ecmaVersion: "latest", sourceType: "module" });
    const statements = body.map((node) => (node.type === "ExportNamedDeclaration" && node.declaration) || node);
    return { path, code, statements };
  } catch {
    return { path, code: source, statements: [] };
  }
}

function hashStatement(statement: AnyNode, visibility: "public" | "hidden", { sha256 }: Tools): string {
  const calls = listCalls(statement);
  const text = JSON.stringify(statement, (key, value) => {
    if (!calls.includes(value)) return withoutLayout(key, value);

    const [title, _options, body] = value.arguments;
    return visibility === "hidden" ? [title, body] : [body];
  });
  return sha256(text).slice(0, 16);
}

/** The statement, its callers if it declares a function, and the declarations that they reach. Scopes are ignored. */
function listReached(start: AnyNode, home: Script, scripts: readonly Script[]): AnyNode[] {
  const callers = home.statements.filter((statement) => declaresAny(start, listNames(statement)));
  const reached = new Map([start, ...callers].map((statement) => [statement, home]));

  // Iterating a Map also visits the items that are added along the way.
  for (const [statement, script] of reached) {
    const names = listNames(statement);
    for (const source of [{ script, names }, ...listImports(script, names, scripts)])
      for (const node of source.script.statements)
        if (!source.names || declaresAny(node, source.names)) reached.set(node, source.script);
  }
  return [...reached.keys()];
}

/** The scripts that these names come from, each with the name that it has there. An import of a whole script has none. */
function listImports({ path, statements }: Script, names: readonly string[], scripts: readonly Script[]) {
  const imports = statements.filter((statement) => statement.type === "ImportDeclaration");
  return imports.flatMap(({ source, specifiers }) => {
    const candidates = importCandidates(path.replace(/\/?[^/]*$/, ""), String(source.value));
    const script = scripts.find((other) => candidates.includes(other.path));
    if (!script) return [];

    const usedSpecifiers = specifiers.filter(({ local }) => names.includes(local.name));
    return usedSpecifiers.map((specifier) => ({
      script,
      names: specifier.type === "ImportSpecifier" ? [nameOf(specifier.imported) ?? ""] : undefined,
    }));
  });
}

function declaresAny(statement: AnyNode, names: readonly string[]): boolean {
  return listDeclaredNames(statement).some((name) => names.includes(name));
}

function listCalls(statement: AnyNode): CallExpression[] {
  return listNodes(statement).filter(isRequirementCall);
}

/** The code keeps its length, so that its source map stays valid. */
function disableCall(code: string, { callee: { start, end } }: CallExpression): string {
  return code.slice(0, start) + "(() => {})".padEnd(end - start) + code.slice(end);
}
