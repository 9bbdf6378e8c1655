/**
 * Imports work that one student has sent directly to the instructor. Unlike a download for the whole class, it's no
 * evidence that the other students have submitted nothing.
 */
import { readFileSync, realpathSync, statSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { buffer } from "node:stream/consumers";
import {
  type ClassFolder,
  collectionSchema,
  createSourceTest,
  describeProblem,
  hashFile,
  isSourceName,
  isWorkOf,
  listArrivals,
  problemsOf,
  readData,
  saveFile,
  updateHistory,
} from "@workbook/intake/internal";
import { ZipFile } from "yazl";
import { listAttempts } from "./grade/make-gradebook.ts";
import { sha256 } from "./grade/results.ts";
import { abbreviateTask, copyDownload, findArrival } from "./store-download.ts";

/** Whether files are one student's archive, folder or loose sources, and not downloads for the whole class. */
export async function isEmailedWork(folder: ClassFolder, files: readonly string[], student: string): Promise<boolean> {
  if (files.length !== 1) return files.length > 0 && files.every(isSourceName);

  const [file = ""] = files;
  const covers = findArrival(folder, file)?.covers;
  const coversClass = covers !== undefined && covers.tasks.length > 0 && !covers.students;
  return !coversClass && isWorkOf(folder, student, resolve(file));
}

/** Stores the work as the student's newest attempt, unless the class has it already. */
export async function storeEmailedWork(folder: ClassFolder, files: readonly string[], student: string, task?: string) {
  const [file = ""] = files;
  const isFolder = statSync(file).isDirectory();
  const isLoose = files.every(isSourceName);
  const hash = isFolder ? sha256(resolve(file), 32) : files.map(hashFile).join(" ");
  const shortTask = task && abbreviateTask(task);

  const arrivals = listArrivals(folder);
  const known = arrivals.find(
    (one) => one.student === student && one.hash === hash && one.task === (shortTask ?? one.task),
  );
  if (known) return { path: known.path, isNew: false };

  const key = `works/${sha256(`${student} ${task} ${hash}`, 12)}`;
  const path = join(folder.downloads, key, isLoose ? "emailed.zip" : basename(file));
  const at = Math.max(statSync(file).mtimeMs, ...arrivals.map((one) => one.at + 1));
  updateHistory(folder, ({ downloads }) => {
    downloads[key] = { at, hash, student, task: shortTask };
  });

  if (isLoose) saveFile(path, await packWithoutDates(files));
  else copyDownload(folder, key, file);
  return { path, isNew: true };
}

/**
 * Zips the files with a date in 1980, which the collector treats as unknown. An attachment's own date only shows when
 * the instructor saved it.
 */
function packWithoutDates(files: readonly string[]): Promise<Buffer> {
  const zip = new ZipFile();
  for (const file of files) zip.addBuffer(readFileSync(file), basename(file), { mtime: new Date(1980, 5) });
  zip.end();
  return buffer(zip.outputStream);
}

/** @throws Error with the collector's reasons, if the stored work hasn't become an attempt */
export function requireCollected(folder: ClassFolder, path: string, student: string): void {
  const submissions = readData(folder.collected, collectionSchema).submissions.filter((one) => one.student === student);
  const attempts = submissions.filter(({ status }) => status === "collected").flatMap(listAttempts);
  if (attempts.some(createSourceTest(path))) return;

  const source = realpathSync(path);
  const reasons = new Set(
    submissions
      .flatMap(problemsOf)
      .map(describeProblem)
      .filter((text) => text.includes(source)),
  );
  const why =
    [...reasons].join("; ").replaceAll(source, basename(path)) || `${basename(path)} has no work for this class`;
  throw new Error(
    `${why}\nPass all of the task's files, or the archive from npm run pack, and name the task with --task.`,
  );
}
