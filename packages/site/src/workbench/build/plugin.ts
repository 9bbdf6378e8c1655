/**
 * A Vite plugin for the `virtual:workbench/*` modules. Each exports the URLs of assets that a page fetches when its
 * workbench opens. The assets are gzipped here and decompressed by the page, so they are small on any static host.
 */
import { existsSync, readFileSync, statSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { writeAtomic } from "@workbook/launcher";
import type { Plugin } from "vitepress";
import { readBuggyProtocols } from "./broken-protocols.ts";
import { buildWorkbenchExercise, readAnyCheckpoints, readReference } from "./exercise.ts";
import { packHunts, summarizeHunts } from "./hunts.ts";
import { buildWorkerScript, type WorkerName } from "./programs.ts";
import { buildTestsKit } from "./tests-kit.ts";

const prefix = "virtual:workbench/";

/** An asset's key in its module, and its file. */
type Asset = readonly [key: string, file: string];

/** @param exercises the ids of the exercises that have a workbench */
export function workbenchModules(root: string, exercises: readonly string[]): Plugin {
  const modules = defineModules(root, exercises);

  return {
    name: "workbench",
    resolveId: (id) => (id.startsWith(prefix) ? `\0${id}` : undefined),
    async load(id, { ssr = false } = {}) {
      if (!id.startsWith(`\0${prefix}`)) return undefined;

      // The workbench is never rendered on the server.
      const assets = ssr ? [] : await modules[id.slice(prefix.length + 1)]!();
      const imports = assets.map(([, file], index) => `import file${index} from ${JSON.stringify(`${file}?url`)};`);
      const fields = assets.map(([key], index) => `${JSON.stringify(key)}: file${index}`);
      const totalBytes = assets.reduce((sum, [, file]) => sum + statSync(file).size, 0);

      return `${imports.join("\n")}\nexport default { ${fields.join(", ")} };\nexport const totalBytes = ${totalBytes};`;
    },
  };
}

function defineModules(root: string, exercises: readonly string[]): Record<string, () => Promise<Asset[]>> {
  /** Reads something for each exercise, and drops the exercises that don't have it. */
  async function readEach<T>(read: (root: string, id: string) => T | undefined | Promise<T | undefined>) {
    const results = await Promise.all(exercises.map(async (id) => [id, await read(root, id)] as const));
    return results.flatMap(([id, data]) => (data ? [[id, data] as const] : []));
  }

  const writeJson = (entries: readonly (readonly [string, unknown])[], suffix = "") =>
    entries.map(([key, data]): Asset => [key, writeAsset(root, key.replace("/", "-") + suffix, JSON.stringify(data))]);
  const writeWorker = async (name: WorkerName): Promise<Asset> => [
    name,
    writeAsset(root, name, await buildWorkerScript(name)),
  ];

  return {
    programs: () =>
      Promise.all([writeWorker("bundler"), writeWorker("grader"), ["wasm", writeEsbuildWasm(root)] as const]),
    async language() {
      // Loading TypeScript would slow down the dev server's start.
      const [worker, { collectTypes }] = await Promise.all([writeWorker("language"), import("./types.ts")]);
      return [worker, ...writeJson(Object.entries(collectTypes(root, exercises)), "-types")];
    },
    exercises: async () => writeJson(await readEach(buildWorkbenchExercise)),
    references: async () => writeJson(await readEach(readReference), "-reference"),
    checkpoints: async () => writeJson(await readEach(readAnyCheckpoints), "-checkpoints"),
    tests: async () => writeJson(await readEach(buildTestsKit), "-tests"),
    broken: async () =>
      writeJson(
        exercises.flatMap((id) =>
          [...readBuggyProtocols(root, id)].map(([name, protocol]) => [`${id}/${name}`, protocol] as const),
        ),
      ),
    async hunts() {
      const entries = await readEach(packHunts);
      const list = Object.fromEntries(entries.map(([id, hunts]) => [id, summarizeHunts(hunts)]));
      return writeJson([...entries, ["list", list]], "-hunts");
    },
  };
}

function assetPath(root: string, name: string): string {
  return join(root, "node_modules", ".cache", "workbook", "workbench", `${name}.bin`);
}

function writeAsset(root: string, name: string, content: string | Buffer): string {
  const file = assetPath(root, name);
  writeAtomic(file, gzipSync(content, { level: 9 }));
  return file;
}

/** Compresses esbuild's WebAssembly only once for each version. */
function writeEsbuildWasm(root: string): string {
  const require = createRequire(import.meta.url);
  const name = `esbuild-${require("esbuild-wasm/package.json").version}`;
  const file = assetPath(root, name);
  return existsSync(file) ? file : writeAsset(root, name, readFileSync(require.resolve("esbuild-wasm/esbuild.wasm")));
}
