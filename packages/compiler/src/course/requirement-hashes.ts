/**
 * Hashes each requirement by a program slice: its call, and the top-level declarations that it reaches in the exercise
 * and in the shared properties. Comments, types, layout, its title and its hint don't count, and neither does the model
 * checker. Names are matched without regard to scope, which can only make a slice larger.
 */
import { createHash } from "node:crypto";
import type { AnyNode, CallExpression, Identifier, Literal } from "acorn";
import { resolveCourseImport } from "./course-imports.ts";
import { readSource } from "./target.ts";
import { tryParse } from "./test-outline.ts";
import {
  isRequirementCall,
  listDeclaredNames,
  listNames,
  listNodes,
  outlineRequirement,
  withoutLayout,
} from "./test-syntax.ts";

/** The key of all requirements whose ids are computed. */
export const computedIds = "*";

/** Stands for all exports of a module. */
const everything = "*";

/** The options of a requirement that can't change its verdict. */
const descriptiveOptions = new Set(["concept", "hint", "mutant"]);

/** A top-level statement, or one name of an import or an export. */
interface Unit {
  readonly file: string;
  /** Its syntax tree as text; empty if it only passes a name on. */
  readonly code: string;
  readonly declares?: readonly string[];
  readonly exports?: readonly string[];
  readonly uses?: readonly string[];
  readonly imports?: { readonly specifier: string; readonly name: string };
  /** The ids of the requirements that it defines. */
  readonly requirements?: readonly string[];
}

/**
 * The hashes of the requirements in these test files, by id.
 * @param settings whatever else decides all of their verdicts
 */
export function hashRequirements(root: string, files: readonly string[], settings: string): Record<string, string> {
  const modules = new Modules(root);
  const units = files.flatMap((file) => modules.unitsOf(file));
  const ids = new Set(units.flatMap(({ requirements = [] }) => requirements));

  const entries = [...ids].map((id) => {
    const slice = new Set(units.filter(({ requirements }) => requirements?.includes(id)));
    // Iterating a Set also visits the items that are added along the way.
    for (const unit of slice) for (const dependency of modules.dependenciesOf(unit)) slice.add(dependency);

    const codes = [...slice].map(({ code }) => code).sort();
    return [id, createHash("sha256").update(settings).update(codes.join("")).digest("hex").slice(0, 8)];
  });
  return Object.fromEntries(entries);
}

class Modules {
  private readonly root: string;
  private readonly unitsByFile = new Map<string, readonly Unit[]>();

  constructor(root: string) {
    this.root = root;
  }

  unitsOf(file: string): readonly Unit[] {
    const units = this.unitsByFile.get(file) ?? readUnits(file);
    this.unitsByFile.set(file, units);
    return units;
  }

  dependenciesOf({ file, uses = [], imports }: Unit): Unit[] {
    const isUsed = ({ declares }: Unit) => declares?.some((name) => uses.includes(name));
    const local = this.unitsOf(file).filter((unit) => isUsed(unit) || isSideEffect(unit));

    const source = imports && resolveCourseImport(this.root, file, imports.specifier, ["properties"]);
    if (!imports || !source) return local;

    const named = this.unitsOf(source).filter(({ exports }) => exports?.includes(imports.name));
    return [...local, ...(named.length > 0 ? named : this.unitsOf(source))];
  }
}

function isSideEffect({ declares = [], exports, requirements = [] }: Unit): boolean {
  return declares.length === 0 && exports === undefined && requirements.length === 0;
}

function readUnits(file: string): Unit[] {
  const text = readSource(file).replaceAll("\r\n", "\n");
  const program = file.endsWith(".json") ? undefined : tryParse(text);
  return program ? program.body.flatMap((statement) => toUnits(file, statement)) : [{ file, code: text }];
}

function toUnits(file: string, node: AnyNode): Unit[] {
  const link = { file, code: "" };
  const from = (source: Literal, name: string) => ({ ...link, imports: { specifier: String(source.value), name } });

  if (node.type === "ImportDeclaration")
    return node.specifiers.map((specifier) => ({
      ...from(node.source, specifier.type === "ImportSpecifier" ? nameOf(specifier.imported) : everything),
      declares: [specifier.local.name],
    }));
  if (node.type === "ExportAllDeclaration") return [{ ...from(node.source, everything), exports: [] }];
  if (node.type !== "ExportNamedDeclaration") return [describeStatement(file, node)];

  const { declaration, source, specifiers } = node;
  if (declaration) return [{ ...describeStatement(file, declaration), exports: listDeclaredNames(declaration) }];
  return specifiers.map(({ local, exported }) => ({
    ...(source ? from(source, nameOf(local)) : { ...link, uses: [nameOf(local)] }),
    exports: [nameOf(exported)],
  }));
}

function describeStatement(file: string, statement: AnyNode): Unit {
  const calls = listNodes(statement).filter(isRequirementCall);
  const requirements = calls.map((call) => outlineRequirement(call).id ?? computedIds);
  for (const call of calls) removeDescription(call);

  const code = JSON.stringify(statement, withoutLayout);
  return { file, code, declares: listDeclaredNames(statement), uses: listNames(statement), requirements };
}

function removeDescription(call: CallExpression): void {
  call.arguments.shift();

  const [options] = call.arguments;
  if (options?.type !== "ObjectExpression") return;
  options.properties = options.properties.filter(
    (property) =>
      property.type !== "Property" || property.key.type !== "Identifier" || !descriptiveOptions.has(property.key.name),
  );
}

function nameOf(node: Identifier | Literal): string {
  return node.type === "Identifier" ? node.name : String(node.value);
}
