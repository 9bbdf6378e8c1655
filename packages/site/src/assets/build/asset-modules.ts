/** Which assets each `virtual:workbench/*` module has. Except for the hunts, listing them builds nothing. */
import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { readBlackBoxes } from "@workbook/grading";
import { countCheckpoints, readCheckpoints } from "@workbook/grading/checkpoints";
import { listBuggyProtocols, readBuggyProtocols } from "./broken-protocols.ts";
import { buildWorkbenchExercise, readReference } from "./exercise.ts";
import { packHunts, summarizeHunts } from "./hunts.ts";
import { buildWorkerScript, type WorkerName } from "./programs.ts";
import { buildTestsKit } from "./tests-kit.ts";

export interface Asset {
  /** Its key in its module. */
  readonly key: string;
  /** The name of its file. */
  readonly name: string;
  build(): Promise<string | Buffer>;
}

export function defineModules(root: string, ids: readonly string[]): Record<string, () => Asset[] | Promise<Asset[]>> {
  const hasReference = (id: string) => existsSync(join(root, "solutions", id, "src"));
  const hasCheckpoints = (id: string) => countCheckpoints(root, id) > 0;
  const hasProtocols = (id: string) => readBlackBoxes(root, id).length > 0;

  return {
    programs: () => [toWorker("bundler"), toWorker("grader"), esbuildWasm],
    language: () => [toWorker("language"), ...listTypes(root, ids)],
    exercises: () => ids.map((id) => toJson(id, "", () => buildWorkbenchExercise(root, id))),
    references: () => ids.filter(hasReference).map((id) => toJson(id, "-reference", () => readReference(root, id))),
    checkpoints: () =>
      ids.filter(hasCheckpoints).map((id) => toJson(id, "-checkpoints", () => readCheckpoints(root, id))),
    tests: () => ids.filter(hasProtocols).map((id) => toJson(id, "-tests", () => buildTestsKit(root, id))),
    broken: () => ids.flatMap((id) => listBuggy(root, id)),
    hunts: () => listHunts(root, ids),
  };
}

function toJson(key: string, suffix: string, read: () => unknown): Asset {
  return { key, name: key.replace("/", "-") + suffix, build: async () => JSON.stringify((await read()) ?? null) };
}

function toWorker(name: WorkerName): Asset {
  return { key: name, name, build: () => buildWorkerScript(name) };
}

const esbuildWasm: Asset = {
  key: "wasm",
  name: "esbuild",
  build: async () => readFileSync(createRequire(import.meta.url).resolve("esbuild-wasm/esbuild.wasm")),
};

function listTypes(root: string, ids: readonly string[]): Asset[] {
  let types: Promise<Record<string, unknown>> | undefined;
  const read = async (key: string) => {
    // TypeScript is slow to load.
    types ??= import("./types.ts").then(({ collectTypes }) => collectTypes(root, ids));
    return (await types)[key];
  };
  return ["shared", "tests", ...ids].map((key) => toJson(key, "-types", () => read(key)));
}

function listBuggy(root: string, id: string): Asset[] {
  let protocols: ReadonlyMap<string, unknown> | undefined;
  const read = (name: string) => {
    protocols ??= readBuggyProtocols(root, id);
    return protocols.get(name);
  };
  return listBuggyProtocols(root, id).map((name) => toJson(`${id}/${name}`, "", () => read(name)));
}

/** Only the hunts' page imports this module, and its list needs all of them. */
async function listHunts(root: string, ids: readonly string[]): Promise<Asset[]> {
  const packed = await Promise.all(ids.map(async (id) => ({ id, hunts: await packHunts(root, id) })));
  const entries = packed.flatMap(({ id, hunts }) => (hunts ? { id, hunts } : []));

  const list = Object.fromEntries(entries.map(({ id, hunts }) => [id, summarizeHunts(hunts)]));
  return [...entries.map(({ id, hunts }) => toJson(id, "-hunts", () => hunts)), toJson("list", "-hunts", () => list)];
}
