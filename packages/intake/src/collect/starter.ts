/** Starters, whose files are those that students hand in, and the names under which these files come back. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { sourcesIn } from "@workbook/grading";
import { grouped } from "../lists.ts";
import { exerciseOf, isTests } from "../read/task-name.ts";
import { lettersOf, spaced, stands } from "../read/words.ts";
import { isGiven, nameOf, printable } from "./file-names.ts";

/** Contents by path below the starter's folder. */
export type Starter = ReadonlyMap<string, Buffer>;

/** Tasks, and the knowledge that tells them apart. */
export interface Tasks {
  /** All tasks of the course. */
  readonly known: readonly string[];
  /** The exercises that the class has as tasks, or whose tests it has. */
  readonly ofClass: readonly string[];
  /** The instructor's choice of a task for all work whose name does not tell one. */
  readonly told?: string | undefined;
  readonly starterOf: (task: string) => Starter;
}

/** The folder with the files that all students have received for a task. */
export function starterFolder(root: string, task: string): string {
  return join(root, "exercises", exerciseOf(task), isTests(task) ? "test" : "starter");
}

/** Reads the starter of a task. Tests have none: students name their files themselves. */
export function readStarter(root: string, task: string): Starter {
  if (isTests(task)) return new Map();
  const folder = starterFolder(root, task);
  return new Map(sourcesIn(folder).map((path) => [path, readFileSync(join(folder, path))]));
}

/** Finds the task whose starter fits best: the work has all of its files, and names all messages that each of these files handles. */
export function fittingTask(work: ReadonlyMap<string, Buffer>, { known, starterOf }: Tasks): string | undefined {
  const own = traitsOf(work);
  const all = known.map((task) => ({ task, traits: [...traitsOf(starterOf(task))] }));
  const fitting = all.filter(({ traits }) => traits.every((trait) => own.has(trait)));
  return fitting.sort((a, b) => b.traits.length - a.traits.length)[0]?.task;
}

/** Lists the files, and the methods such as `onVote` that each has. */
function traitsOf(files: ReadonlyMap<string, Buffer>): Set<string> {
  const handlersIn = (content: Buffer) => content.toString("utf8").match(/\bon[A-Z]\w*/g) ?? [];
  return new Set([...files].flatMap(([path, content]) => ["", ...handlersIn(content)].map((one) => `${path}:${one}`)));
}

/** Marks that browsers, systems and platforms add to the name of a copy. */
const copyMarks = [
  /[-_ ]*\(\d+\)$/,
  /[-_ ]\d+$/,
  /[-_ ]+(copy|kopie|copie|copia|cópia|kopia|kopi|másolat|копия|副本|コピー)([-_ ]*\(?\d+\)?)?$/iu,
];
const copyOf = /^(copy of|kopie von|copie de|copia de|cópia de) /iu;

const stemOf = (name: string) => name.replace(/(\.[mc]?tsx?)*(\.txt)?$/i, "");

/** Removes the marks one after another, because a copy can be copied again. */
function withoutCopyMarks(stem: string): string {
  const shorter = copyMarks.reduce((rest, mark) => rest.replace(mark, ""), stem);
  return shorter === stem ? stem : withoutCopyMarks(shorter);
}

/** Finds the starter's file for a name: `Coordinator (1).ts` is `coordinator.ts`. */
export function meantFile(name: string, starter: Starter | ReadonlySet<string>): string | undefined {
  if (starter.has(name)) return name;
  const wanted = lettersOf(withoutCopyMarks(stemOf(name).replace(copyOf, "")));
  return [...starter.keys()].find((path) => lettersOf(stemOf(path)) === wanted);
}

/** Finds the only file of the starter whose name is part of another name: `coordinator_final.ts`, `src/coordinator.ts`. */
function likelyFile(name: string, starter: Starter): string | undefined {
  const within = [...starter.keys()].filter((file) => stands(spaced(stemOf(file)), spaced(stemOf(name))));
  return meantFile(name, starter) ?? (within.length === 1 ? within[0] : undefined);
}

const listOf = (paths: readonly string[]) => paths.map(printable).join(" and ");

/**
 * Gives files the names that the starter has for them, if their meaning is certain.
 *
 * @param contents files by path; the function changes this map
 * @param leftOut paths that the collection already reports
 * @returns a sentence for each change, and for each doubt
 */
export function renameFiles(contents: Map<string, Buffer>, starter: Starter, leftOut: readonly string[]): string[] {
  const newest = takeNewest(contents, starter);
  if (newest !== undefined) return [newest];
  return [...starter.keys()].flatMap((file) => {
    const others = leftOut.includes(file) ? [] : [...contents.keys()].filter((path) => !starter.has(path));
    const copies = others.filter((path) => !path.includes("/") && meantFile(path, starter) === file);
    if (contents.has(file)) return dropCopies(contents, file, copies) ?? [];
    const likely = others.filter((path) => !isGiven(path) && likelyFile(nameOf(path), starter) === file);
    return rename(contents, file, copies.length > 0 ? copies : likely) ?? [];
  });
}

/** Takes the files with the highest count, if there is one for each file of the starter: browsers and platforms count what comes again. */
function takeNewest(contents: Map<string, Buffer>, starter: Starter): string | undefined {
  const fileOf = (path: string) => meantFile(path, starter)!;
  const countOf = (path: string) => {
    const [, dashed, enclosed] = /(?:-(\d+)| ?\((\d+)\))\.\w+$/.exec(path) ?? [];
    return starter.has(path) ? 0 : Number(dashed ?? enclosed);
  };
  const meant = [...contents.keys()].filter((path) => !path.includes("/") && meantFile(path, starter));
  const sets = grouped(meant, countOf);
  const isWhole = (paths: string[]) =>
    paths.length === starter.size && new Set(paths.map(fileOf)).size === starter.size;
  if (sets.size < 2 || sets.has(Number.NaN) || ![...sets.values()].every(isWhole)) return undefined;
  const newest = sets.get(Math.max(...sets.keys()))!;
  for (const path of newest) contents.set(fileOf(path), contents.get(path)!);
  for (const path of meant) if (!starter.has(path)) contents.delete(path);
  return `${listOf(newest)} were taken, because they have the highest count; if others count, remove these, and collect again`;
}

/** Gives a file its name, if all candidates have the same contents. */
function rename(contents: Map<string, Buffer>, file: string, paths: readonly string[]): string | undefined {
  const [content, ...others] = paths.map((path) => contents.get(path)!);
  if (!content) return undefined;
  if (!others.every((other) => other.equals(content)))
    return `${listOf(paths)} could each be ${file}, and differ; none was taken for it; remove all but the one that counts, and collect again`;
  for (const path of paths) contents.delete(path);
  contents.set(file, content);
  return `${listOf(paths)} was taken as ${file}`;
}

/** Removes the copies of a file, and reports those with other contents. */
function dropCopies(contents: Map<string, Buffer>, file: string, copies: readonly string[]): string | undefined {
  const differing = copies.filter((path) => !contents.get(path)?.equals(contents.get(file)!));
  for (const path of copies) contents.delete(path);
  if (differing.length === 0) return undefined;
  return `${file} was taken, and not ${listOf(differing)}, which differs; if the other counts, remove ${file} there, and collect again`;
}
