/** Bundles a learner's own tests. The grader's worker provides everything else that they import. */
import { decodeLineMap, disableCopies, importCandidates, type Toolchain } from "@workbook/compiler/browser";
import { type BuildFailure, build, type Plugin, transform } from "esbuild-wasm/esm/browser.js";
import { dirname } from "pathe";
import type { CompiledTests, ToBundler } from "../grader/messages.ts";

/** The request has the learner's files, by path relative to `test`. */
export async function buildTests(
  request: Extract<ToBundler, { kind: "tests" }>,
  { sha256 }: Toolchain,
): Promise<CompiledTests> {
  const disabled = await disableCopies(request.files, request.courseHashes, { transform, sha256 });
  const files = new Map([...request.files, ...disabled.map(({ path, code }) => [path, code] as const)]);
  const copies = disabled.flatMap(({ ids }) => ids);

  const tests = [...files.keys()].filter((path) => /^[^/]+\.test\.ts$/.test(path)).sort();
  const contents = tests.map((path) => `import ${JSON.stringify(`./${path}`)};`).join("\n");

  try {
    const { outputFiles = [] } = await build({
      stdin: { contents },
      bundle: true,
      write: false,
      outfile: "tests.js",
      sourcemap: "external",
      format: "cjs",
      target: "es2023",
      logLevel: "silent",
      plugins: [resolveOwnFiles(files)],
    });

    const readOutput = (suffix: string) => outputFiles.find(({ path }) => path.endsWith(suffix))?.text ?? "";
    const nameSource = (path: string) => (path.startsWith("test:") ? path.replace(":", "/") : undefined);
    return { code: readOutput(".js"), map: decodeLineMap(readOutput(".map"), nameSource), copies };
  } catch (error) {
    const [first] = (error as Partial<BuildFailure>).errors ?? [];
    if (!first) throw error;

    if (!first.location) return { error: String(error) };
    const { file, line, column } = first.location;
    return { error: `${file.replace(":", "/")}:${line}:${column + 1}: ${first.text}` };
  }
}

function resolveOwnFiles(files: ReadonlyMap<string, string>): Plugin {
  const namespace = "test";
  return {
    name: "own-tests",
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /.*/ }, ({ path, importer, namespace: from }) => {
        if (!path.startsWith(".")) return { path: path.replace(/^(#given\/.*)\.js$/, "$1.ts"), external: true };

        const candidates = importCandidates(from === namespace ? dirname(importer) : ".", path);
        const ownFile = candidates.find((candidate) => files.has(candidate));
        if (ownFile !== undefined) return { path: ownFile, namespace };

        // The course's own files are TypeScript, which is the first candidate.
        const tsCandidate = candidates.find((candidate) => /\.[mc]?ts$/.test(candidate));
        return { path: `./${tsCandidate}`.replace("./../given/", "#given/"), external: true };
      });
      onLoad({ filter: /.*/, namespace }, ({ path }) => ({
        contents: files.get(path)!,
        loader: path.endsWith(".json") ? "json" : "ts",
      }));
    },
  };
}
