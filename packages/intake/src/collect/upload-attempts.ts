/**
 * Splits a student's uploads into attempts when an instructor has unpacked several downloads into one folder.
 * Blackboard and Brightspace put the attempt's time in the name. Canvas only numbers the files, so we partition the
 * sequence greedily from both ends, starting a new attempt at each repeated file, and settle differences by the widest
 * gap in the numbers.
 */

import { basename, dirname } from "node:path";
import { grouped, itemAt } from "../lists.ts";
import { isArchiveName, isWorkName } from "./file-names.ts";
import { parseUploadName } from "./platforms.ts";
import type { Source } from "./source.ts";
import { matchStarterFile } from "./starter.ts";

/** A gap between Canvas file numbers separates two attempts only if it is this many times wider than any other. */
const minGapRatio = 4;

/**
 * Assigns each source to an attempt, and merges each attempt's loose files into one source. Different folders stay
 * apart.
 * @param names names of the files that students submit
 */
export function groupIntoAttempts(sources: readonly Source[], names: ReadonlySet<string>): Source[] {
  const keyOf = ({ student, person, task, path }: Source, discriminator: unknown) =>
    JSON.stringify([student, person, task, dirname(path), discriminator]);
  const groups = [...grouped(sources, (source) => keyOf(source, source.number === undefined)).values()];
  const assignedSources = groups.flatMap((group) =>
    group.every(isNumbered) ? assignByNumber(group, names) : group.map(assignByTime),
  );

  const attempts = grouped(assignedSources, (source) => keyOf(source, source.files ? source.attempt : source.path));
  return [...attempts.values()].map(mergeAttempt);
}

function mergeAttempt(sources: readonly Source[]): Source {
  const first = itemAt(sources, 0);
  return {
    ...first,
    files: first.files && sources.flatMap(({ files = [] }) => files),
    // The files of an attempt come in the order of their numbers.
    number: sources.findLast(({ number }) => number !== undefined)?.number,
    isLate: sources.some(({ isLate }) => isLate),
  };
}

function assignByTime(source: Source): Source {
  return source.at === undefined ? source : { ...source, attempt: Date.parse(source.at) };
}

/** A source with a Canvas file number. */
type NumberedSource = Source & { readonly number: number };

function isNumbered(source: Source): source is NumberedSource {
  return source.number !== undefined;
}

interface NumberedUpload {
  readonly name: string;
  readonly number: number;
  readonly isLate: boolean;
}

function assignByNumber(sources: NumberedSource[], files: ReadonlySet<string>): Source[] {
  const uploads = sources
    .sort((a, b) => a.number - b.number)
    .map(({ path, number, isLate = false }) => ({ name: uploadNameOf(path), number, isLate }))
    .filter(({ name }) => isWorkName(name) || isArchiveName(name));

  const names = uploads.map(({ name }) => name);
  const fileOf = (name: string) => matchStarterFile(name, files) ?? stripCounter(name, names);
  const starts = findAttemptStarts(uploads.map((upload) => ({ ...upload, name: fileOf(upload.name) })));

  const unclear = { code: "mixed-attempts", files: names, student: itemAt(sources, 0).student } as const;
  if (!starts) return sources.map((source) => ({ ...source, unclear }));

  const firstNumbers = starts.map((start) => itemAt(uploads, start).number);
  return sources.map((source) => ({
    ...source,
    attempt: firstNumbers.findLast((number) => number <= source.number) ?? firstNumbers[0],
  }));
}

const uploadNameOf = (path: string) => parseUploadName(basename(path)).upload.toLowerCase();

/** Removes Canvas's counter, but only if a file without it exists, because students number their files too. */
function stripCounter(name: string, names: readonly string[]): string {
  const baseName = name.replace(/-\d+(?=(\.[^.]*)?$)/, "");
  return names.includes(baseName) ? baseName : name;
}

/** Finds the indexes at which attempts begin. Returns `undefined` if they are ambiguous. */
function findAttemptStarts(uploads: readonly NumberedUpload[]): number[] | undefined {
  const latestStarts = splitGreedily(uploads);
  const earliestStarts = splitGreedily([...uploads].reverse())
    .map((start) => (start === 0 ? 0 : uploads.length - start))
    .sort((a, b) => a - b);
  const starts = latestStarts.map((last, index) => findWidestGap(uploads, earliestStarts[index] ?? last, last));
  return starts.every((start) => start !== undefined) ? starts : undefined;
}

/**
 * Makes each attempt as long as possible. No file appears twice in one, and Canvas marks all of its files as late or
 * none.
 */
function splitGreedily(uploads: readonly NumberedUpload[]): number[] {
  const starts: number[] = [];
  let names = new Set<string>();

  for (const [position, { name, isLate }] of uploads.entries()) {
    const startsAttempt = position === 0 || names.has(name) || isLate !== uploads[position - 1]?.isLate;
    if (startsAttempt) {
      starts.push(position);
      names = new Set();
    }
    names.add(name);
  }

  return starts;
}

/** Finds the widest gap between numbers, if it is much wider than all others. */
function findWidestGap(uploads: readonly NumberedUpload[], from: number, to: number): number | undefined {
  const gapAt = (position: number) => itemAt(uploads, position).number - (uploads[position - 1]?.number ?? 0);
  const positions = Array.from({ length: to - from + 1 }, (_, index) => from + index);
  const [widest, next] = positions.sort((a, b) => gapAt(b) - gapAt(a));
  if (widest === undefined || next === undefined) return widest;
  return gapAt(widest) >= minGapRatio * gapAt(next) ? widest : undefined;
}
