/**
 * What the compiler asks a test runner, so that it bundles the program that the test has loaded, or notices that it
 * can't.
 */
import { readFileSync } from "node:fs";
import { dirname, isAbsolute, relative, sep } from "node:path";
import { type Literal, parse } from "acorn";
import { recursive } from "acorn-walk";
import { type Plugin, transform } from "esbuild";
import { CannotCheckError } from "./cannot-check-error.ts";

export interface TestRunner {
  /** The custom conditions for the `exports` and `imports` of packages. */
  readonly conditions: readonly string[];
  /** Returns the id of a module, which is usually its file, or `undefined` to leave it to the rules of Node.js. */
  resolve(specifier: string, importer: string): Promise<string | undefined>;
  /** The mock of a module. It has no exports until the test imports it. */
  findMock(id: string): { readonly exports: object | undefined; readonly original: object | undefined } | undefined;
  /** The JavaScript that the runner compiled a file to, if the runner exposes it. */
  findCode(file: string): string | undefined;
  /** @param isLazy true if the test may not have loaded the file */
  findExports(file: string, isLazy: boolean): Promise<object | undefined>;
}

export const setupAdvice =
  "each node loads its own copy of the code, and wouldn't notice. Do that setup inside the node's factory, and pass what varies as a parameter of the cluster";

/** On Windows, two paths of a file can differ in their separators and in letter case. */
export const isSameFile = (left: string, right: string) => relative(left, right) === "";

export const displayPath = (file: string) => relative(".", file).replaceAll(sep, "/");

/** The name of the installed package that a file belongs to. */
export function findPackage(file: string): string | undefined {
  return /^(?:.*\/)?node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(file.replaceAll(sep, "/"))?.[1];
}

/** Resolves the project's own imports as the runner does, with its aliases, conditions and plugins. */
export function createResolver(runner: TestRunner): Plugin {
  const reject = (text: string, detail: CannotCheckError["code"]) => ({ errors: [{ text, detail }] });
  return {
    name: "runner",
    setup: ({ onResolve, resolve }) =>
      onResolve({ filter: /./, namespace: "file" }, async ({ path, importer, kind }) => {
        if (!isAbsolute(importer) || findPackage(importer)) return undefined;

        const id = await runner.resolve(path, importer);
        const isUnaliasedPackage = id !== undefined && `${path}/`.startsWith(`${findPackage(id)}/`);
        if (id === undefined || id.startsWith("node:") || isUnaliasedPackage) return undefined;

        if (isAbsolute(id) && !id.includes("?")) return resolve(id, { kind, resolveDir: dirname(importer) });
        return reject(`only a plugin of the test runner can load "${path}"; import a plain file`, "ERR_CANNOT_LOAD");
      }),
  };
}

/**
 * Looks for signs that the runner compiled a file differently than esbuild does.
 *
 * @param bundle the code of the whole cluster
 */
export async function requireSameCompilation(file: string, bundle: string, runner: TestRunner): Promise<void> {
  const source = readFileSync(file, "utf8");
  const compiled = runner.findCode(file)?.replace(/^\/\/# source.*/gm, "");
  const reject = (offset: number, message: string) => {
    const line = source.slice(0, offset).split("\n").length;
    throw new CannotCheckError("ERR_CANNOT_LOAD", message, `${displayPath(file)}:${line}`);
  };

  const metadataKey = /["']design:(type|paramtypes|returntype)["']/;
  const decorator = source.search(/(?<=^\s*(?:export )?|[({;]\s*)@\w/m);
  if (decorator >= 0 && metadataKey.test(bundle) && metadataKey.test(compiled ?? bundle))
    reject(
      decorator,
      "this decorator relies on emitDecoratorMetadata, which the checker can't compile; keep the logic in a class without decorators, and construct it with new",
    );

  const missing = compiled && (await findReplacedConstant(source, compiled));
  if (missing)
    reject(
      source.indexOf(missing),
      `a plugin of the test runner replaces ${missing}, but the checker runs no plugins; use define or process.env, or pass the value as a parameter of the cluster`,
    );
}

/** Returns a literal, or a placeholder such as `__RETRIES__`, that is in the source but not in its compiled form. */
async function findReplacedConstant(source: string, compiled: string): Promise<string | undefined> {
  try {
    const { code } = await transform(source, { loader: "ts" });
    const kept = listConstants(compiled);
    // esbuild adds constants of its own, and Vite turns an imported name into a member.
    const words = new Set(source.match(/[\w$]+/g));
    return [...listConstants(code)].find(
      (text) => words.has(text) && !kept.has(text) && !compiled.includes(`__.${text}`),
    );
  } catch {
    // The parser knows neither JSX nor decorators.
    return undefined;
  }
}

function listConstants(code: string): Set<string> {
  const constants = new Set<string>();
  const add = (text: Literal["value"]) => constants.add(String(text));
  const options = { ecmaVersion: "latest", sourceType: "module" } as const;

  recursive(parse(code, options), undefined, {
    Literal: ({ value }) => add(value),
    TemplateElement: ({ value }) => add(value.cooked),
    Identifier: ({ name }) => {
      const isPlaceholder = /^__[A-Z_\d]+__$/.test(name);
      if (isPlaceholder) add(name);
    },
    // Each compiler writes these in its own way.
    ImportDeclaration: () => {},
    ImportExpression: () => {},
    ExportAllDeclaration: () => {},
    ExportNamedDeclaration: ({ declaration }, state, visit) => {
      if (declaration) visit(declaration, state);
    },
    UnaryExpression: ({ operator, argument }, state, visit) => {
      if (operator !== "void") visit(argument, state);
    },
  });
  return constants;
}
