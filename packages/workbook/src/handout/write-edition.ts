/** Writes the learner's edition of the course: no solutions, no hidden requirements, no history, and no `src/`. */
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { type Files, hashFiles, listCourseFiles } from "@workbook/course/internal/update/files";
import { recordFile, writeRecord } from "@workbook/course/internal/update/record";
import { exerciseIds } from "@workbook/grading/course";
import { requireDependencies } from "../removed-exercises.ts";
import { blackBoxManifest, buildBlackBoxFiles, sealProtocols } from "./black-boxes.ts";
import { addHiddenPoints } from "./hidden-points.ts";
import { commandStubs, learnerPackage } from "./instructors-only.ts";
import { isForLearners, learnerLock, learnerManifest, listTrackedFiles } from "./learner-edition.ts";

/** Files that are rewritten for learners, by path from the root. */
const rewriters: Readonly<Record<string, (text: string, root: string) => string>> = {
  // Updates need the record, even in a repository that is created from the edition.
  ".gitignore": (text) => text.replace(/^\.workbook\/$/m, `.workbook/*\n!${recordFile}`),
  "README.md": learnerReadme,
  "package.json": learnerManifest,
  "package-lock.json": (text, root) => learnerLock(text, (folder) => existsSync(join(root, folder, "package.json"))),
  "packages/protocols/package.json": blackBoxManifest,
  "packages/workbook/package.json": learnerPackage,
  "packages/site/package.json": learnerPackage,
  "packages/tools/package.json": learnerPackage,
};

/**
 * Writes the edition with the record of its files.
 *
 * @param root a clone of the course, with its packages installed
 * @returns the number of files that were taken from the course
 */
export async function writeEdition(root: string, folder: string): Promise<number> {
  requireDependencies(root, [...exerciseIds(root).map((id) => `exercises/${id}`), "packages/protocols"]);
  const files = listTrackedFiles(root).filter((path) => isForLearners(path) && existsSync(join(root, path)));
  const generatedFiles: Record<string, string> = {
    ...(await buildBlackBoxFiles(root)),
    ...(await sealProtocols(root)),
    ...addHiddenPoints(root),
    ...commandStubs,
  };
  for (const path of [...files, ...Object.keys(generatedFiles)]) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    const text = generatedFiles[path] ?? rewriters[path]?.(readFileSync(join(root, path), "utf8"), root);
    if (text === undefined) cpSync(join(root, path), join(folder, path));
    else writeFileSync(join(folder, path), text);
  }
  writeRecord(folder, { files: hashFiles(listCourseFiles(folder)), judging: new Map() });
  return files.length;
}

/** The note about the edition is inserted before this heading. */
const pagesHeading = "## Pages\n";

const editionNote = `## What this edition does not show

This edition leaves out the reference solutions and some of the requirements. Grading and \`npm run status\` show how many points the hidden
requirements are worth, but only your instructor can run them. They check nothing that the lesson doesn't ask for.

`;

const selfTestLine = "npm test        # tests the workbook itself, not your code\n";

/** The opening words of paragraphs that refer to files that learners don't have. */
const droppedParagraphs = ["The reference solutions and the answers", "**For instructors:**", "**For maintainers:**"];

/**
 * The course's README without the parts that learners don't have, and with a note that says so.
 * @throws Error when the README no longer has a part that gets replaced
 */
export function learnerReadme(text: string): string {
  for (const part of [pagesHeading, selfTestLine, ...droppedParagraphs.map((start) => `\n\n${start}`)])
    if (!text.includes(part))
      throw new Error(
        `README.md no longer contains "${part.trim()}", which a learner's edition replaces: update write-edition.ts to match`,
      );
  const isKept = (paragraph: string) => !droppedParagraphs.some((start) => paragraph.startsWith(start));
  return text
    .split("\n\n")
    .filter(isKept)
    .join("\n\n")
    .replace(selfTestLine, "")
    .replace(pagesHeading, `${editionNote}${pagesHeading}`);
}

/** Builds the edition in memory, from a clone with its packages installed. */
export async function buildEditionFiles(root: string): Promise<Files> {
  const folder = mkdtempSync(join(tmpdir(), "edition-"));
  try {
    await writeEdition(root, folder);
    const contents = [...listCourseFiles(folder)].map(([file, read]) => [file, read()] as const);
    return new Map(contents.map(([file, bytes]) => [file, () => bytes]));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
