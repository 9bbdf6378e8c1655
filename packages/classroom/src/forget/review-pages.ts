/**
 * Finds the pages that `npm run review` has made of a student's work. They belong to no class, so they're recognized by
 * what they show: the path of the work, and its code.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { exerciseIds, stateFolder } from "@workbook/grading/course";
import { type ClassFolder, type CollectedSubmission, filesOf, namesAt } from "@workbook/intake/internal";
import { listAttempts } from "../grade/make-gradebook.ts";
import { highlightLines } from "../report/markup.ts";
import { readTexts } from "../storage/read-texts.ts";

export interface ReviewPage {
  readonly file: string;
  /** The page's name and heading, which have the path of the work. */
  readonly title: string;
  /** As from `toPlainCode`. */
  readonly code: string;
}

export const reviewFolder = (root: string) => join(stateFolder(root), "review");

/** Leaves out the pages of the exercises' own solutions. */
export function listReviewPages(root: string): ReviewPage[] {
  const solutionsPages = exerciseIds(root).map((id) => `${id}.html`);
  const names = namesAt(reviewFolder(root)).filter((name) => name.includes(".html") && !solutionsPages.includes(name));

  return names.map((name) => {
    const file = join(reviewFolder(root), name);
    const page = readFileSync(file, "utf8");
    const [, heading = ""] = /<h1>(.*?)<\/h1>/s.exec(page) ?? [];
    const listings = [...page.matchAll(/<ol class="code" data-path="[^"]*">(.*?)<\/ol>/gs)];
    const title = `${name} ${heading.replace(/&#?\w+;/g, " ")}`;
    return { file, title, code: toPlainCode(listings.map(([, lines = ""]) => lines)) };
  });
}

/** Lists the hashes of the student's attempts that a page shows. */
export function listShownWork(page: ReviewPage, folder: ClassFolder, own: readonly CollectedSubmission[]): string[] {
  const collected = own.filter(({ status }) => status === "collected");
  return collected.flatMap((submission) =>
    listAttempts(submission).flatMap(({ hash }) => {
      const files = Object.values(readTexts(filesOf(folder, submission, hash)));
      const listings = files.map((text) =>
        highlightLines(text)
          .map((line) => line.text)
          .join(""),
      );
      return toPlainCode(listings) === page.code ? hash : [];
    }),
  );
}

/** Removes the markup and the layout from each file's listing. */
function toPlainCode(listings: readonly string[]): string {
  return listings
    .map((listing) => listing.replace(/<[^>]*>|\s/g, ""))
    .sort()
    .join("\n");
}
