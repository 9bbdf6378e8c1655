/** The worker that compiles a submission from files in memory. It runs no learner code. */
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js";
import {
  compile,
  decodeSource,
  hasTailCalls,
  preventTailCalls,
  type SourceFile,
  type Sources,
  type Toolchain,
} from "@workbook/compiler/browser";
import { Refusal } from "@workbook/harness";
import { build, initialize } from "esbuild-wasm/esm/browser.js";
import { dirname, relative } from "pathe";
import type { BundledExercise, BundleResult, CompiledTests, ToBundler } from "../grader/messages.ts";
import type { Notice } from "../supervision/supervisor.ts";
import { errorMessage } from "../util.ts";
import { buildTests } from "./tests.ts";

/** The virtual folder of the course. */
const root = "/course";

const toolchain: Toolchain = {
  build,
  // `crypto.subtle` is missing on pages that are served over plain HTTP.
  sha256: (text) => bytesToHex(sha256(utf8ToBytes(text))),
  toFileUrl: (file) => new URL(file, "file:"),
};

const losesStackFrames = hasTailCalls();

addEventListener("message", ({ data }: MessageEvent<ToBundler>) => {
  handle(data).then(
    (reply) => postMessage(reply),
    (error) => postMessage({ kind: "crashed", message: errorMessage(error) } satisfies Notice),
  );
});

/** An error in the learner's files is a reply. Whatever this throws is the compiler's own failure. */
async function handle(message: ToBundler): Promise<BundleResult | CompiledTests | "started"> {
  if (message.kind === "bundle") return bundle(message);
  if (message.kind === "tests") return buildTests(message, toolchain);

  await initialize({ wasmModule: await WebAssembly.compile(message.wasm), worker: false });
  return "started";
}

async function bundle({ exercise, files, debug }: Extract<ToBundler, { kind: "bundle" }>): Promise<BundleResult> {
  try {
    const compiled = await compile(createSources(exercise, files), toolchain, { debug });
    return { kind: "bundle", bundle: losesStackFrames ? preventTailCalls(compiled) : compiled };
  } catch (error) {
    if (error instanceof Refusal) return { kind: "refused", failure: { rule: error.rule, sentence: error.message } };
    throw error;
  }
}

/** @param learnerFiles the learner's files, by path relative to `src` */
function createSources({ id, given, outer }: BundledExercise, learnerFiles: ReadonlyMap<string, string>): Sources {
  const findIn = (folder: string, texts: ReadonlyMap<string, string>) => (path: string) =>
    texts.has(path) ? createFile(`${root}/exercises/${id}/${folder}/${path}`, path, texts.get(path)!) : undefined;

  return {
    root,
    exerciseId: id,
    findOwn: findIn("src", learnerFiles),
    findGiven: findIn("given", new Map(Object.entries(given))),
    hasOwnFolder: (path) => path === "." || [...learnerFiles.keys()].some((file) => file.startsWith(`${path}/`)),
    listPaths: (owner) => (owner === "own" ? [...learnerFiles.keys()] : Object.keys(given)),
    openDependency: (file) => createFile(file, relative(root, file), outer.texts[relative(root, file)]!),
    resolveDependency(folder, specifier) {
      const path = outer.imports[`${relative(root, folder)} ${specifier}`];
      return path && `${root}/${path}`;
    },
  };
}

/** The text is decoded like a file on disk, so that it gets the same hash. */
function createFile(file: string, name: string, text: string): SourceFile {
  return { file, folder: dirname(file), name, read: () => decodeSource(utf8ToBytes(text)) };
}
