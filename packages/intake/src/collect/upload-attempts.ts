/**
 * Attempts of a student whose uploads lie in one folder, because an instructor has unpacked several downloads into it. Blackboard and
 * Brightspace write the time of an attempt into its names. Canvas numbers each uploaded file, so a new attempt begins where a file comes again.
 */

import { basename, dirname } from "node:path";
import { grouped } from "../lists.ts";
import { isArchiveName, isWorkName } from "./file-names.ts";
import { readPlatformName } from "./platforms.ts";
import type { Source } from "./source.ts";
import { meantFile } from "./starter.ts";

/** Numbers that Canvas gave in one upload lie closer together than those of two, by this factor. */
const muchCloser = 4;

/**
 * Marks each source with its attempt, and joins the loose files of each attempt to one source. Files of different folders stay apart.
 * @param names names of the files that students hand in
 */
export function inAttempts(sources: readonly Source[], names: ReadonlySet<string>): Source[] {
  const keyOf = ({ student, person, task, path }: Source, more: unknown) =>
    JSON.stringify([student, person, task, dirname(path), more]);
  const groups = [...grouped(sources, (one) => keyOf(one, one.number === undefined)).values()];
  const marked = groups.flatMap((own) => (own[0]?.number === undefined ? own.map(byClock) : byNumber(own, names)));
  const attempts = grouped(marked, (one) => keyOf(one, one.files ? one.attempt : one.path));
  return [...attempts.values()].map((own) => ({
    ...own[0]!,
    files: own[0]!.files && own.flatMap(({ files = [] }) => files),
    // The files of an attempt come in the order of their numbers.
    number: own.findLast(({ number }) => number !== undefined)?.number,
    isLate: own.some(({ isLate }) => isLate),
  }));
}

function byClock(source: Source): Source {
  return source.at === undefined ? source : { ...source, attempt: Date.parse(source.at) };
}

/** A file that Canvas has numbered. */
interface Upload {
  readonly name: string;
  readonly number: number;
  readonly isLate: boolean;
}

function byNumber(own: Source[], files: ReadonlySet<string>): Source[] {
  const works = own
    .sort((a, b) => a.number! - b.number!)
    .map(({ path, number = 0, isLate = false }) => ({ name: uploadOf(path), number, isLate }))
    .filter(({ name }) => isWorkName(name) || isArchiveName(name));
  const names = works.map(({ name }) => name);
  const fileOf = (name: string) => meantFile(name, files) ?? withoutCount(name, names);
  const starts = startsOf(works.map((one) => ({ ...one, name: fileOf(one.name) })));
  const unclear = `these files are of several attempts, and Canvas's numbers do not tell which belong together: ${names.join(", ")}; put those that count into a folder named ${own[0]!.student}, remove the others, and collect again`;
  if (!starts) return own.map((source) => ({ ...source, unclear }));
  const firsts = starts.map((start) => works[start]!.number);
  return own.map((source) => ({ ...source, attempt: firsts.findLast((one) => one <= source.number!) ?? firsts[0] }));
}

const uploadOf = (path: string) => readPlatformName(basename(path)).upload.toLowerCase();

/** Removes Canvas's count, if there is a file without it: students count their files, too. */
function withoutCount(name: string, names: readonly string[]): string {
  const first = name.replace(/-\d+(?=(\.[^.]*)?$)/, "");
  return names.includes(first) ? first : name;
}

/** Finds the places at which attempts begin; `undefined` if they could begin at several. */
function startsOf(uploads: readonly Upload[]): number[] | undefined {
  const latest = longestFrom(uploads);
  const earliest = longestFrom([...uploads].reverse())
    .map((start) => (start === 0 ? 0 : uploads.length - start))
    .sort((a, b) => a - b);
  const starts = latest.map((last, index) => likeliest(uploads, earliest[index] ?? last, last));
  return starts.every((start) => start !== undefined) ? starts : undefined;
}

/** Divides uploads into attempts, each as long as it can be. No file comes twice in one, and Canvas marks all of its files as late, or none. */
function longestFrom(uploads: readonly Upload[]): number[] {
  const starts: number[] = [];
  let names = new Set<string>();
  for (const [place, { name, isLate }] of uploads.entries()) {
    if (place === 0 || names.has(name) || isLate !== uploads[place - 1]?.isLate) {
      starts.push(place);
      names = new Set();
    }
    names.add(name);
  }
  return starts;
}

/** Finds the widest gap between numbers, if it is much wider than all others. */
function likeliest(uploads: readonly Upload[], from: number, to: number): number | undefined {
  const gapAt = (place: number) => uploads[place]!.number - (uploads[place - 1]?.number ?? 0);
  const places = Array.from({ length: to - from + 1 }, (_, index) => from + index).sort((a, b) => gapAt(b) - gapAt(a));
  const [widest, next] = places;
  return next === undefined || gapAt(widest!) >= muchCloser * gapAt(next) ? widest : undefined;
}
