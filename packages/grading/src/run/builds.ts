/** Cached builds for the workers: the course's packages as plain JavaScript, and the test files, which import those builds. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, relative, sep } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { homeOf, isFolder, placeholders } from "@workbook/compiler";
import { buildOnce, buildSources } from "@workbook/launcher";
import type { BuildFailure, Plugin } from "esbuild";

const scope = "@workbook/";

/** Entry points that are built with the packages, so that they share the same module instances. */
const programs = {
  "worker-main": fileURLToPath(new URL("./worker-main.ts", import.meta.url)),
  expect: createRequire(import.meta.url).resolve("@workbook/grading-core/expect"),
};

/** The cache of all grades. It is inside `node_modules`, where Vitest doesn't transform modules. */
export function cacheFolder(root: string): string {
  return join(root, "node_modules", ".cache", "workbook");
}

/** Builds the packages that exercises depend on, or reuses a cached build. Each is a file `NAME.mjs` in the returned folder. */
export function buildPackages(root: string): Promise<string> {
  const names = listPackages(root);
  const entries = { ...programs, ...Object.fromEntries(names.map((name) => [name, `${scope}${name}`])) };
  const cache = join(cacheFolder(root), "packages");
  return buildOnce(cache, JSON.stringify(entries), () => buildSources(root, entries, cache));
}

/** Returns a function that maps an import to the file name of its package's build, or to `undefined` for any other import. */
export function createPackageResolver(root: string): (source: string) => string | undefined {
  const names = new Set(listPackages(root));
  return (source) => {
    const name = source.startsWith(scope) ? source.slice(scope.length) : "";
    return names.has(name) ? `${name}.mjs` : undefined;
  };
}

/** The folder names of the packages that exercises depend on. Every grade builds them all, so that only a source change invalidates the build. */
function listPackages(root: string): string[] {
  const folders = readdirSync(join(root, "exercises"));
  const names = folders.flatMap((id) => readDependencies(join(root, "exercises", id, "package.json")));
  const workspaceNames = names.filter((name) => name.startsWith(scope)).map((name) => name.slice(scope.length));
  // Only an exercise's Vitest configuration imports `course`.
  const isBuilt = (name: string) => name !== "course" && isFolder(join(root, "packages", name));
  return [...new Set(workspaceNames)].filter(isBuilt).sort();
}

function readDependencies(file: string): string[] {
  if (!existsSync(file)) return [];
  const { dependencies = {}, devDependencies = {} } = JSON.parse(readFileSync(file, "utf8")) as Record<string, object>;
  return [...Object.keys(dependencies), ...Object.keys(devDependencies)];
}

/** A test file and the result of building it. */
export interface BuiltTest {
  /** The path of the source. */
  readonly source: string;
  /** The URL of the built module. Absent if the build failed. */
  readonly module?: string;
  /** The build error, with its location. */
  readonly loadError?: string;
}

/**
 * Builds test files, or reuses a cached build. Imports of a submission resolve to stubs.
 *
 * @param packages the folder of the built packages
 */
export async function buildTests(
  root: string,
  packages: string,
  sources: readonly string[],
  plugins: readonly Plugin[] = [],
): Promise<BuiltTest[]> {
  try {
    return await buildTogether(root, packages, sources, plugins);
  } catch (error) {
    if (!isBuildFailure(error)) throw error;
    if (sources.length === 1) return [{ source: sources[0]!, loadError: describeBuildFailure(error) }];
    // An error in one file must not keep the others from being graded.
    const separateBuilds = await Promise.all(sources.map((source) => buildTests(root, packages, [source], plugins)));
    return separateBuilds.flat();
  }
}

async function buildTogether(
  root: string,
  packages: string,
  sources: readonly string[],
  plugins: readonly Plugin[],
): Promise<BuiltTest[]> {
  const cache = join(cacheFolder(root), "tests");
  const entryName = (source: string) => relative(homeOf(root), source).split(sep).join("/").replace(/\.ts$/, "");
  const entries = Object.fromEntries(sources.map((source) => [entryName(source), source]));
  const folder = await buildOnce(cache, JSON.stringify([packages, entries, plugins]), () =>
    buildSources(root, entries, cache, [createBuiltPackagesPlugin(root, packages), placeholders(), ...plugins]),
  );
  return sources.map((source) => ({ source, module: pathToFileURL(join(folder, `${entryName(source)}.mjs`)).href }));
}

function isBuildFailure(error: unknown): error is BuildFailure {
  return error instanceof Error && "errors" in error;
}

function describeBuildFailure({ errors: [first] }: BuildFailure): string {
  if (!first) return "it cannot be built, and the bundler gave no reason";
  const { location, text } = first;
  return location ? `${location.file}:${location.line}:${location.column + 1}: ${text}` : text;
}

/** Resolves the course's packages, and the `expect` of Vitest, to their builds. */
function createBuiltPackagesPlugin(root: string, folder: string): Plugin {
  const resolveBuild = createPackageResolver(root);
  return {
    name: "built-packages",
    setup({ onResolve }) {
      onResolve({ filter: /^(@workbook\/|vitest$)/ }, ({ path }) => {
        const file = path === "vitest" ? "expect.mjs" : resolveBuild(path);
        return file === undefined ? undefined : { path: pathToFileURL(join(folder, file)).href, external: true };
      });
    },
  };
}
