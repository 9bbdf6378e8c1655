/**
 * Reads from a test file's syntax tree what it imports, how much of Vitest it uses, and which requirements it defines.
 * Nothing runs.
 */
import { type AnyNode, type ImportDeclaration, type Program, parse } from "acorn";
import { full } from "acorn-walk";
import { transformSync } from "esbuild";
import { isRequirementCall, literalOf, nameOf, outlineRequirement, type RequirementOutline } from "./test-syntax.ts";

/** What a test file, or one of its helpers, contains. */
export interface TestOutline {
  /** The specifiers of the modules that it loads. Imports of types don't count. */
  readonly imports: readonly string[];
  /** True if it uses more of Vitest than plain `expect`. */
  readonly usesTestApi: boolean;
  readonly requirements: readonly RequirementOutline[];
}

/** Methods of `expect` that work only inside a Vitest test. */
export const testOnlyMethods: readonly string[] = [
  "soft",
  "poll",
  "assertions",
  "hasAssertions",
  "addSnapshotSerializer",
];

/** A self-test asks about the same file once for each mutant. */
let lastOutline: { readonly source: string; readonly outline: TestOutline } | undefined;

/** Outlines a TypeScript module. Returns `undefined` if it has a syntax error, which whoever loads it will report. */
export function outlineTest(source: string): TestOutline | undefined {
  if (lastOutline?.source === source) return lastOutline.outline;

  const program = tryParse(source);
  if (!program) return undefined;

  const nodes: AnyNode[] = [];
  full(program, (node) => nodes.push(node as AnyNode));
  const outline = {
    imports: nodes.flatMap((node) => findSpecifier(node) ?? []),
    usesTestApi: nodes.some(isTestApi),
    requirements: nodes.filter(isRequirementCall).map(outlineRequirement),
  };

  lastOutline = { source, outline };
  return outline;
}

/** Parses a TypeScript module, or returns `undefined` if it has a syntax error. */
export function tryParse(source: string): Program | undefined {
  const tsconfigRaw = { compilerOptions: { verbatimModuleSyntax: true } };
  try {
    const { code } = transformSync(source, { loader: "ts", target: "es2023", logLevel: "silent", tsconfigRaw });
    return parse(code, { ecmaVersion: "latest", sourceType: "module" });
  } catch {
    return undefined;
  }
}

/** The module that an import, a dynamic import or a re-export names. */
function findSpecifier(node: AnyNode): string | undefined {
  const value = "source" in node ? literalOf(node.source) : undefined;
  return typeof value === "string" ? value : undefined;
}

function isTestApi(node: AnyNode): boolean {
  if (findSpecifier(node) === "vitest")
    return node.type !== "ImportDeclaration" || !node.specifiers.every(isPlainExpect);
  if (node.type !== "MemberExpression") return false;

  const method = nameOf(node) ?? "";
  const isSnapshotMatcher = /^to\w+Snapshot$/.test(method);
  const isTestOnlyMethod = nameOf(node.object) === "expect" && testOnlyMethods.includes(method);
  return isSnapshotMatcher || isTestOnlyMethod;
}

function isPlainExpect(specifier: ImportDeclaration["specifiers"][number]): boolean {
  return (
    specifier.type === "ImportSpecifier" && nameOf(specifier.imported) === "expect" && specifier.local.name === "expect"
  );
}
