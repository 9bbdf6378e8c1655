/** Builds the workbench's workers for a browser, each as one script. */
import { fileURLToPath } from "node:url";
import { build, type Plugin } from "esbuild";

const workers = {
  bundler: fileURLToPath(new URL("../../bundler/worker.ts", import.meta.url)),
  grader: fileURLToPath(new URL("../../grader-worker/worker.ts", import.meta.url)),
  language: fileURLToPath(new URL("../../workbench/language/worker.ts", import.meta.url)),
};
const standIns = fileURLToPath(new URL("../../grader-worker/node/", import.meta.url));

export type WorkerName = keyof typeof workers;

/** Builds a worker's script. `node:vm` and `node:v8` are replaced by the stand-ins in `node/`. */
export async function buildWorkerScript(name: WorkerName): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [workers[name]],
    bundle: true,
    write: false,
    minify: true,
    // Error messages show class names, so keep those. The language worker's classes, TypeScript's own, never appear.
    keepNames: name !== "language",
    format: "iife",
    platform: "browser",
    target: "es2023",
    legalComments: "none",
    logLevel: "silent",
    alias: { "node:v8": `${standIns}v8.ts`, "node:vm": `${standIns}vm.ts` },
    plugins: [dropUnused],
  });
  return outputFiles[0]!.text;
}

/** Helps tree shaking: marks the parser packages as free of side effects, and drops zod's other locales. */
const dropUnused: Plugin = {
  name: "without-unused",
  setup({ onResolve, onLoad, resolve }) {
    onResolve({ filter: /^(acorn|acorn-walk|eslint-scope)$/ }, async ({ path, pluginData, ...from }) => {
      if (pluginData === "resolving") return undefined;
      const resolution = await resolve(path, { ...from, pluginData: "resolving" });
      return { ...resolution, sideEffects: false };
    });
    onResolve({ filter: /^\.\.\/locales\/index\.js$/ }, ({ path }) => ({ path, namespace: "empty" }));
    onLoad({ filter: /.*/, namespace: "empty" }, () => ({ contents: "" }));
  },
};
