/** Files of a class on disk: the submissions, and the earlier attempts, because another one than the latest may count. */

import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { ClassFolder } from "../class-folder.ts";
import type { Attempt, CollectedSubmission } from "../collection.ts";
import { contentsOf, namesAt, writeFolder } from "../write-whole.ts";
import type { Taken } from "./take.ts";

/** Finds the files of an attempt. Those of the latest one lie with the submissions. */
export function filesOf(folder: ClassFolder, { student, task, hash }: CollectedSubmission, attempt: string): string {
  return hash === attempt ? folder.submission(student, task) : folder.attempt(student, task, attempt);
}

/**
 * Stores the attempts before the latest one. Call it before the files of the latest one replace those of the last collection.
 *
 * @param earlier the submission of the last collection
 * @param read the attempts in the new sources, the oldest first, and the contents of all but the latest
 * @returns the attempts to list, the oldest first
 */
export function keepAttempts(
  folder: ClassFolder,
  { student, task, earlier }: { student: string; task: string; earlier: CollectedSubmission | undefined },
  read: { readonly attempts: readonly Attempt[]; readonly contents: readonly Taken[] },
): Attempt[] {
  const isReadAgain = ({ source, handedIn, hash }: Attempt) =>
    read.attempts.some((one) => one.source === source && one.handedIn === handedIn && (handedIn || one.hash === hash));
  const before = earlier?.status === "collected" ? attemptsOf(earlier) : [];
  const kept = withoutRepeats([...before.filter((one) => !isReadAgain(one)), ...read.attempts]);
  const hashes = new Set(kept.map(({ hash }) => hash).filter((hash) => hash !== read.attempts.at(-1)?.hash));
  for (const hash of hashes) {
    const place = folder.attempt(student, task, hash);
    const contents = read.contents.find((one) => one.hash === hash)?.contents;
    if (contents || hash === earlier?.hash) put(place, contents ?? contentsOf(folder.submission(student, task)));
  }
  // The files of attempts that are not listed any more can be another student's.
  for (const hash of namesAt(join(folder.attempts, student, task)))
    if (!hashes.has(hash)) rmSync(folder.attempt(student, task, hash), { recursive: true, force: true });
  return kept;
}

/** Lists all attempts of a submission, the oldest first. */
function attemptsOf({ student, task, status, attempts = [], ...latest }: CollectedSubmission): Attempt[] {
  return [...attempts, latest];
}

/**
 * Takes back a submission that was collected by mistake: the last attempt that was none takes its place.
 * @param isMistake tells whether work from a source was collected by mistake
 */
export function withoutMistakes(
  folder: ClassFolder,
  submission: CollectedSubmission,
  isMistake: (source: string) => boolean,
): CollectedSubmission | undefined {
  const { student, task, source } = submission;
  const attempts = attemptsOf(submission).filter((one) => !isMistake(one.source));
  const last = attempts.pop();
  if (!last || (isMistake(source) && !existsSync(folder.attempt(student, task, last.hash)))) return undefined;
  if (isMistake(source)) put(folder.submission(student, task), contentsOf(folder.attempt(student, task, last.hash)));
  const status = isMistake(source) ? "collected" : submission.status;
  return { student, task, status, ...last, ...(attempts.length > 0 && { attempts }) };
}

/** Drops repeated work, and keeps the first time of each, since that is when the student had handed it in. The latest stays out. */
function withoutRepeats(attempts: readonly Attempt[]): Attempt[] {
  const latest = attempts.at(-1)!;
  const kept = attempts.slice(0, -1).filter(({ hash }, place) => hash !== attempts[place - 1]?.hash);
  const last = kept.at(-1);
  const isEarlier = last?.handedIn && latest.handedIn && Date.parse(last.handedIn) < Date.parse(latest.handedIn);
  return last?.hash === latest.hash && !isEarlier ? kept.slice(0, -1) : kept;
}

/** Replaces a folder's files, unless they are the same: to write thousands of equal files again takes longer than to read them. */
export function put(place: string, contents: ReadonlyMap<string, Buffer>): void {
  if (!isDeepStrictEqual(contentsOf(place), contents)) writeFolder(place, contents);
}
