/**
 * The compiler's pipeline for `@workbook/checker`, whose users define clusters in their own projects. It removes the
 * tests from the cluster's file (`slice.ts`), bundles what is left, and instruments all of it.
 *
 * A cluster is a model if its nodes use only `ctx`, and the checker can see all of their state. Otherwise it's service
 * code, which `service-bundle.ts` compiles. An error from `compileCluster` makes the checker fall back to that.
 */
import { existsSync } from "node:fs";
import { isBuiltin } from "node:module";
import { dirname, resolve } from "node:path";
import { unescape as unescapeUrl } from "node:querystring";
import { decodedMappings, LEAST_UPPER_BOUND, originalPositionFor, TraceMap } from "@jridgewell/trace-mapping";
import {
  type Bundle,
  type BundleMap,
  chooseTickName,
  clientName,
  instrument,
  isLocal,
  rejectDynamicCode,
  type Segment,
} from "@workbook/compiler/internal/passes";
import { isWatched } from "@workbook/harness";
import { type AnyNode, getLineInfo, parse } from "acorn";
import { type BuildFailure, type BuildOptions, build, type Location, type Plugin } from "esbuild";
import { analyze } from "eslint-scope";
import { CannotCheckError } from "./cannot-check-error.ts";
import { delayImports } from "./dynamic-imports.ts";
import { createMockPlugin, type ModuleMock } from "./module-mocks.ts";
import { findPackageSetup } from "./package-setup.ts";
import { type SliceOptions, sliceCluster } from "./slice.ts";
import {
  createResolver,
  displayPath,
  findPackage,
  isSameFile,
  requireSameCompilation,
  setupAdvice,
  type TestRunner,
} from "./test-runner.ts";
import { watchNode } from "./watch-hooks.ts";

/** Where a cluster is defined, and what has loaded it. */
export interface ClusterOrigin {
  readonly file: string;
  readonly name: string;
  readonly runner: TestRunner;
}

/** The name under which the code finds `defineCluster`. */
export const defineName = "__defineCluster";

/**
 * The package's other functions. They do nothing in a bundle, where a module may declare properties next to its nodes.
 */
const inertExports = [
  "always",
  "sometimes",
  "eventually",
  "explore",
  "simulate",
  "assertIsolation",
  "assertLinearizable",
  "CannotCheckError",
  "ModelError",
  "ViolationError",
];

/**
 * A function body that defines the cluster, and passes a reader for each top-level variable to the `moduleValues` hook.
 */
export type ClusterBundle = Pick<Bundle, "code" | "map" | "tick" | "limits" | "tracksPromises"> & {
  /** The names of the built-in objects that the code mentions. */
  readonly builtIns: readonly string[];
};

/** @throws Error if the code uses anything whose state the search couldn't see */
export async function compileCluster(origin: ClusterOrigin, isSearch: boolean): Promise<ClusterBundle> {
  const { js, map } = await bundleCluster(origin, { isService: false });
  const bundledCode = `"use strict"; ${js}`;
  if (/\bimport_meta\d*\.(url|dirname|filename|env)\b/.test(js)) throw new Error("only service code has import.meta");
  // Packages such as zod would be rejected below anyway, and parsing them is slow.
  if (bundledCode.includes("new Proxy(")) throw new Error("the code has state that a search can't see");

  const program = parse(bundledCode, { ecmaVersion: "latest", locations: true, ranges: true });
  const scopes = analyze(program as Parameters<typeof analyze>[0], { ecmaVersion: 2022, sourceType: "script" });
  rejectDynamicCode(program, map);
  if (hidesState(scopes)) throw new Error("the code has state that a search can't see");

  const tick = chooseTickName(bundledCode);
  const visit = (node: AnyNode) => watchNode(node, () => true, !isSearch);
  const result = instrument({ code: bundledCode, visit, program, map, tick, pausable: false });

  const globals = new Set(scopes.globalScope!.through.map(({ identifier }) => identifier.name));
  const builtIns = [...globals].filter(isWatched);
  return {
    code: result.code,
    map: result.map,
    limits: result.limits,
    tracksPromises: result.tracksPromises,
    tick,
    builtIns,
  };
}

type Scopes = ReturnType<typeof analyze>;

/**
 * True if the code has state that `SharedState` can't watch, in a `Proxy` or in a class that captures a local variable,
 * or if it uses `Intl`, which can read the clock unnoticed.
 */
function hidesState({ scopes, globalScope }: Scopes): boolean {
  const usedByClasses = scopes.flatMap(({ type, through }) => (type === "class" ? through : []));
  const classCapturesLocal = usedByClasses.some(({ resolved }) => resolved && isLocal(resolved.scope));
  const globals = globalScope!.through.map(({ identifier }) => identifier.name);
  return classCapturesLocal || globals.includes("Proxy") || globals.includes("Intl");
}

/**
 * A model becomes a script. Service code becomes the body of a function, which may await, and gets Node.js's modules
 * from `require`.
 */
export async function bundleCluster({ file, name, runner }: ClusterOrigin, options: SliceOptions, usesMocks = false) {
  const { isService } = options;
  const mocks = new Map<string, ModuleMock>();
  const { slice, locate, requireNoSetup } = await sliceFile(file, name, options);

  const settings: BuildOptions = {
    stdin: { contents: `${isService ? "import" : "export * from"} ${JSON.stringify(file)}`, resolveDir: dirname(file) },
    bundle: true,
    outfile: "bundle.js",
    sourcemap: "external",
    // The banner frees the first line for a wrapper, so that no position shifts.
    ...(isService ? { format: "esm", banner: { js: "//" } } : { format: "iife", globalName: "__cluster" }),
    platform: "node",
    mainFields: isService ? ["main", "module"] : ["module", "main"],
    conditions: [...runner.conditions, ...(isService ? [] : ["module"])],
    // A package.json with "sideEffects": false would make esbuild drop the whole cluster.
    ignoreAnnotations: true,
    keepNames: true,
    // These short-circuit, so the hooks of a search couldn't wrap their parts.
    supported: isService ? { "optional-chain": false, "logical-assignment": false } : {},
    plugins: [
      createPlugin(file, slice, isService),
      createMockPlugin(runner, mocks, usesMocks),
      createResolver(runner),
      builtInPlugin,
    ],
  };
  const output = await runEsbuild(settings, (place) => (isSameFile(place.file, file) ? locate(place) : undefined));

  const traceMap = new TraceMap(output.map);
  const names = traceMap.sources.map((source) => unescapeUrl(source ?? ""));
  const ownFiles = names.filter((name) => !findPackage(name) && existsSync(name));
  // A model needs no such checks: each step also runs in the modules that the test imported, and must do the same
  // there.
  if (isService) {
    requireNoSetup(names.map(findPackage));
    for (const name of ownFiles) await requireSameCompilation(resolve(name), output.js, runner);
  }

  const map: BundleMap = {
    sources: names.map((name) => ({ name, own: !isService || ownFiles.includes(name) })),
    mappings: decodedMappings(traceMap).map((line) => line.map((segment) => segment.slice(0, 4) as unknown as Segment)),
  };
  return { js: delayImports(output.js), map, mocks, originalNames: findOriginalNames(output.js, traceMap) };
}

async function sliceFile(file: string, name: string, options: SliceOptions) {
  const { js, map } = await runEsbuild({ entryPoints: [file], outdir: dirname(file), sourcemap: "both" });
  const locate = ({ line }: { line: number }) => {
    const original = originalPositionFor(new TraceMap(map), { line, column: 0, bias: LEAST_UPPER_BOUND });
    return `${displayPath(file)}:${original.line ?? line}`;
  };

  const slice = sliceCluster(js, name, options, (offset) => locate(getLineInfo(js, offset)));
  const requireNoSetup = (packages: readonly (string | undefined)[]) => {
    for (const { specifier, offset } of findPackageSetup(js)) {
      const isLost = slice?.[offset] === " " && packages.includes(findPackage(`node_modules/${specifier}`));
      const message = `The test configures "${specifier}", but ${setupAdvice}`;
      if (isLost) throw new CannotCheckError("ERR_TEST_SETUP", message, locate(getLineInfo(js, offset)));
    }
  };

  if (slice !== undefined) return { slice, locate, requireNoSetup };
  throw new CannotCheckError(
    "ERR_CANNOT_LOAD",
    `${displayPath(file)} doesn't call defineCluster("${name}", …) at its top level. Move the call out of any test or function, write the name as a plain string, and pass what varies as a parameter`,
  );
}

/** esbuild appends a number to a name that is taken. */
function findOriginalNames(js: string, map: TraceMap): Map<string, string> {
  const lines = js.split("\n");
  const originals = new Map<string, string>();
  for (const [line, segments] of decodedMappings(map).entries())
    for (const segment of segments.filter((segment) => segment.length === 5)) {
      const original = map.names[segment[4]]!;
      const [generated] = /^[\w$]*/.exec(lines[line]!.slice(segment[0]))!;
      if (generated.startsWith(original)) originals.set(generated, original);
    }
  return originals;
}

async function runEsbuild(options: BuildOptions, locate?: (place: Location) => string | undefined) {
  const common = {
    write: false,
    target: "es2023",
    charset: "utf8",
    logLevel: "silent",
    sourcesContent: false,
  } as const;

  const { outputFiles } = await build({
    ...options,
    ...common,
    absWorkingDir: process.cwd(),
    outExtension: { ".js": ".out.js" },
  }).catch((failure: BuildFailure) => {
    const [first] = failure.errors ?? [];
    if (!first) throw failure;

    const { text, location, detail } = first;
    const place = location ? (locate?.(location) ?? `${location.file}:${location.line}`) : undefined;
    // An error from one of the checker's own plugins already has a code and advice.
    if (typeof detail === "string") throw new CannotCheckError(detail as CannotCheckError["code"], text, place);
    const advice = "the checker bundles the nodes' code with esbuild, so keep this out of the modules that they import";
    throw new CannotCheckError("ERR_CANNOT_LOAD", `${text}; ${advice}`, place);
  });

  const find = (suffix: string) => outputFiles.find(({ path }) => path.endsWith(suffix))?.text ?? "";
  return { js: find(".js"), map: find(".map") };
}

/** Turns an import of a module of Node.js into a call of `require`, because a function can't contain imports. */
const builtInPlugin: Plugin = {
  name: "built-in",
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^[^./]/ }, ({ path, kind }) =>
      isBuiltin(path) && kind !== "require-call" ? { path, namespace: "built-in" } : undefined,
    );
    onLoad({ filter: /./, namespace: "built-in" }, ({ path }) => ({ contents: `module.exports = require("${path}")` }));
  },
};

/** Replaces the cluster's file by its slice and the checker by a stub, and rejects the imports that can't run. */
function createPlugin(file: string, slice: string, isService: boolean): Plugin {
  // A function of the checker is a value that is never compared with the test's.
  const body = isService ? `return ${clientName}` : "";
  const stubs = inertExports.map((name) => `export function ${name}() {${body}}`);

  return {
    name: "cluster",
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^[^./]/ }, ({ path, kind }) => {
        if (path === "@workbook/checker") return { path, namespace: "checker" };

        // Service code gets a stand-in for Vitest, in the same way as for a module of Node.js.
        if (path === "vitest" && isService)
          return kind === "require-call" ? { external: true } : { path, namespace: "built-in" };

        const needsPlatform = !isService && (path === "vitest" || isBuiltin(path));
        return needsPlatform ? { errors: [{ text: `only service code can import "${path}"` }] } : undefined;
      });
      onLoad({ filter: /./, namespace: "checker" }, () => ({
        contents: `export const defineCluster = ${defineName}, createClient = ${clientName};\n${stubs.join("\n")}`,
      }));
      onLoad({ filter: /./, namespace: "file" }, ({ path }) =>
        isSameFile(path, file) ? { contents: slice, loader: "js" } : undefined,
      );
    },
  };
}
