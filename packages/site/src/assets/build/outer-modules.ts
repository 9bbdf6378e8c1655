/**
 * Finds the modules that an exercise's given files import from elsewhere in the course: other exercises' files, and
 * black boxes (protocols that ship without their source).
 */
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { sourcesIn } from "@workbook/grading";
import { build, type Metafile, type Plugin } from "esbuild";
import type { OuterModules } from "../../grader/messages.ts";

/** Reads these modules and records how each import resolves, because a browser has no `node_modules` to search. */
export async function readOuterModules(root: string, id: string): Promise<OuterModules> {
  const given = `exercises/${id}/given`;
  const { metafile } = await build({
    entryPoints: sourcesIn(join(root, given)).map((path) => `${given}/${path}`),
    absWorkingDir: root,
    bundle: true,
    write: false,
    outdir: "unused",
    metafile: true,
    format: "esm",
    platform: "neutral",
    external: ["@workbook/harness"],
    logLevel: "silent",
    // The same settings as for a submission, so that the same imports are erased as type-only.
    tsconfigRaw: { compilerOptions: { useDefineForClassFields: true } },
    plugins: [withoutSubmission],
  });

  const outerPaths = Object.keys(metafile.inputs).filter((path) => !path.startsWith(`${given}/`));
  const texts = Object.fromEntries(outerPaths.map((path) => [path, readFileSync(join(root, path), "utf8")]));
  return { texts, imports: mapImports(metafile, new Set(outerPaths)) };
}

function mapImports({ inputs }: Metafile, outerPaths: ReadonlySet<string>): Record<string, string> {
  const entries = Object.entries(inputs).flatMap(([importer, { imports }]) =>
    imports
      .filter(({ path }) => outerPaths.has(path))
      .map(({ path, original = path }) => [`${dirname(importer)} ${original}`, path] as const),
  );
  return Object.fromEntries(entries);
}

const withoutSubmission: Plugin = {
  name: "without-submission",
  setup({ onResolve }) {
    onResolve({ filter: /^#submission\// }, ({ path }) => ({ path, external: true }));
  },
};
