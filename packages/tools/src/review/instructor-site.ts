/**
 * `npm run docs -- --instructor`: grades the mutants, has `classroom` render the review pages, and has `site` build
 * them.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { instructorSite } from "@workbook/classroom";
import { type Review, renderReview } from "@workbook/classroom/review";
import { findExercises } from "@workbook/grading";
import { serveFolder } from "@workbook/site/serve-folder";
import { root } from "@workbook/workbook";
import { print, showProgress } from "../cli/terminal.ts";
import { gradeForReview } from "./failing-runs.ts";

interface InstructorSiteOptions {
  /** Exercise numbers; empty for all. */
  readonly names: readonly string[];
  /** Serve the site until the command is stopped, building it only if it doesn't exist yet. */
  readonly serve: boolean;
  /** Generates the API reference, which lessons link to. */
  readonly writeReference: () => Promise<void>;
}

export async function makeInstructorSite({ names, serve, writeReference }: InstructorSiteOptions): Promise<void> {
  const site = instructorSite(root);
  const indexPage = join(site, "review", "index.html");
  if (!serve || !existsSync(indexPage)) {
    // The API reference comes first, so that an error in it doesn't surface only after the slow grading.
    showProgress("generating the API reference");
    const cwd = process.cwd();
    await writeReference();
    process.chdir(cwd);
    const review = await makeReview(root, names);
    showProgress("building the site");
    // Loaded here, so that users of `makeReview` don't load VitePress.
    const { buildInstructorSite } = await import("@workbook/site/instructor");
    await buildInstructorSite(site, review);
  }
  if (serve)
    return print(`Serving the instructors' edition (Ctrl+C to stop): ${(await serveFolder(site)).at("/review/")}`);
  print(`The instructors' edition is in ${site}. Open it in a browser:`);
  print(`  ${pathToFileURL(indexPage)}`);
  print("To use its search, serve it locally: npm run docs -- --instructor --serve");
}

/**
 * Renders the review pages. Grading whatever isn't cached can take many minutes, so it prints its progress.
 *
 * @param names exercise numbers or ids; empty for all
 */
export async function makeReview(root: string, names: readonly string[]): Promise<Review> {
  const exercises = findExercises(root, names);
  const onProblem = (text: string) => print(`skipped: ${text}`);
  const records = await gradeForReview(root, exercises, { onProgress: showProgress, onProblem });
  return renderReview(root, exercises, records);
}
