/** Search for the folder of a place that holds a task's files. Work for another task is never taken for it. */

import { grouped, unique } from "../lists.ts";
import { exerciseOf, type TaskOf, taskFinder, taskIn, titledTask } from "../read/task-name.ts";
import type { Entry } from "./entries.ts";
import { folderOf, isGiven, isRenamedName, isSourceName, nameOf, printable, wayOutOf } from "./file-names.ts";
import type { Place } from "./source.ts";
import { meantFile, type Starter, type Tasks } from "./starter.ts";

/** The reason why the contents of a place are not taken for a task. */
export interface Refusal {
  readonly problem: string;
  /** The contents can be work for this task, are work for another task, or are no work. */
  readonly holds: "work" | "other work" | "no work";
}

/** The task's folder, with `/` at its end, or empty for the place's top. */
interface Folder {
  readonly folder: string;
  /** Other folders that could hold the work as well. */
  readonly rivals?: readonly string[];
  /** The entries that can be taken; all of the place if left out. */
  readonly entries?: readonly Entry[];
}

/** Names of sources and of unopened archives. */
const work = /\.(ts|zip|tar|t?gz|rar|7z)$/i;

/** Looks for a task in a place. `undefined` means that the place is empty or holds work for another task of the class. */
export function findTask(place: Place, task: string, tasks: Tasks): Folder | Refusal | undefined {
  const { entries, names, source } = place;
  const { known, ofClass, starterOf } = tasks;
  const said = saidTask(place, tasks);
  const isTold = said === task;
  if (entries.length === 0 || (said !== undefined && !isTold && ofClass.includes(said))) return undefined;
  const taskOf = taskFinder(known, ofClass);
  const named = (one: string) => namedFolder(entries, one, starterOf(one), taskOf);
  const isOthers = ({ path }: Entry) => (taskOf(path) ?? task) !== task;
  const own = entries.filter((entry) => !isOthers(entry));
  const nameless = (isMeant: boolean) => namelessFolder(own, starterOf(task), isMeant);
  // If no name tells the task, the class has only this one, or the names of the files tell it.
  const guessed = () => (ofClass.length === 1 ? nameless(false) : wholeFolderOf(own, task, tasks));
  const folder = named(task) || (isTold && nameless(true)) || (said === undefined && guessed());
  if (folder) return folder;
  const foreign = entries.find((entry) => work.test(entry.path) && isOthers(entry));
  const other = foreign ? taskOf(foreign.path) : isTold ? undefined : said;
  if (other !== undefined && (isTold || !ofClass.includes(other))) return forOther(other, task);
  if (ofClass.some((one) => named(one) ?? wholeFolderOf(own, one, tasks))) return undefined;
  const meant = names.map((name) => titledTask(name, ofClass)).find(Boolean) ?? source.hint;
  if (meant !== undefined && meant !== task) return undefined;
  return (meant === task && nameless(true)) || unfound(entries, task, tasks);
}

/** Refuses a place in which no folder is that of a task. */
function unfound(entries: readonly Entry[], task: string, { ofClass }: Tasks): Refusal {
  const paths = entries.map(({ path }) => path).sort();
  const first = paths.find((path) => work.test(path));
  const seen = printable(first ?? paths[0]!);
  if (!first) return { problem: `holds ${seen}, and no TypeScript source; ${wayOutOf(seen)}`, holds: "no work" };
  const advice =
    ofClass.length === 1
      ? `rename the work's folder to ${task}, and collect again`
      : "if all of this download is for one task, name it with --task; if not, collect the download of each task by itself";
  return { problem: `holds ${seen}, but no folder ${task}; ${advice}`, holds: "work" };
}

/** The ending of a file with tests. Platforms and browsers count a file that comes again: `mine.test-1.ts`. */
const testEnding = /\.test([-_ ]*\(?\d+\)?)?\.ts(?:\.txt)?$/i;

/** Looks for a student's own tests in a place. Their folder can also have files that they import. */
export function findTests(place: Place, task: string, tasks: Tasks): Folder | Refusal | undefined {
  const exercise = exerciseOf(task);
  const said = exerciseOf(saidTask(place, tasks) ?? "");
  const taskOf = taskFinder(tasks.known, tasks.ofClass);
  // In a whole course, the packages have tests, too.
  const hasFolders = place.entries.some(({ path }) => taskOf(path) !== undefined);
  const isMeant = said === "" ? hasFolders || tasks.ofClass.length === 1 : said === exercise;
  const starter = tasks.starterOf(exercise);
  const entries = place.entries
    .filter(({ path }) => isMeant && (!hasFolders || taskOf(path) === exercise))
    .filter(({ path }) => !/(^|\/)(visible\.test\.ts$|grading\/)/.test(path) && !starter.has(nameOf(path)))
    .map((entry) => ({ ...entry, path: entry.path.replace(testEnding, "$1.test.ts") }));
  const folders = unique(entries.flatMap(({ path }) => (testEnding.test(path) ? folderOf(path) : [])));
  const found = bestOf(folders, (folder) => Number(/(^|\/)test\/$/i.test(folder)), entries);
  if (found) return { ...found, entries };
  if (said === "" && !isMeant && place.entries.some(({ path }) => testEnding.test(path)))
    return { problem: "holds tests, but no name tells their task; name it with --task", holds: "work" };
  if (tasks.told !== task || place.entries.length === 0) return undefined;
  return { problem: `holds no tests for ${exercise} in a file such as mine.test.ts`, holds: "work" };
}

/** Refuses work for another task. */
export function forOther(other: string, task: string): Refusal {
  return { problem: `holds work for ${other}, and none for ${task}`, holds: "other work" };
}

/** The task of a place by the names around it, the innermost first, or else by what the instructor says. */
function saidTask({ names, source }: Place, { known, told }: Tasks): string | undefined {
  return names.map((name) => taskIn(name, known)).find(Boolean) ?? source.task ?? told;
}

/** The folder with all files of a task, if no other task of the class has files of these names. */
function wholeFolderOf(entries: readonly Entry[], task: string, { ofClass, starterOf }: Tasks): Folder | undefined {
  const starter = starterOf(task);
  const isShared = ofClass.some((one) => one !== task && [...starterOf(one).keys()].some((path) => starter.has(path)));
  return isShared ? undefined : fullestFolder(entries, starter, starter.size);
}

/** Finds a task's folder by its name: that with most of the starter's files, or else the highest one. */
function namedFolder(entries: readonly Entry[], task: string, starter: Starter, taskOf: TaskOf): Folder | undefined {
  const own = entries.filter(({ path }) => taskOf(path) === task);
  const [first] = own.map(({ path }) => path).sort((a, b) => depthOf(a) - depthOf(b));
  const fullest = fullestFolder(own, starter);
  if (fullest || first === undefined) return fullest;
  const ends = [...first.matchAll(/\//g)].map(({ index }) => first.slice(0, index + 1));
  const folder = ends.find((end) => taskOf(end) === task) ?? "";
  const src = own.find(({ path }) => /^src\/./i.test(path.slice(folder.length)));
  return { folder: src ? src.path.slice(0, folder.length + 4) : folder };
}

/**
 * Finds the folder of work that can belong to one task only, though no folder names the task.
 * @param isTold tells whether the instructor or a name has given the task
 */
function namelessFolder(entries: readonly Entry[], starter: Starter, isTold: boolean): Folder | undefined {
  const whole = fullestFolder(entries, starter, starter.size);
  if (whole) return whole;
  const isOnTop = ({ path }: Entry) =>
    /^[^/]+\.ts(\.txt)?$/i.test(path) || (isRenamedName(path) && meantFile(path, starter));
  if (entries.some(isOnTop)) return { folder: "" };
  const src = entries.find(({ path }) => /^([^/]+\/)?src\/[^/]+\.ts$/i.test(path));
  if (src) return { folder: src.path.slice(0, src.path.search(/src\//i) + 4) };
  return isTold ? fullestFolder(entries, starter) : undefined;
}

/** Finds the folder with the most of the starter's files, if it has at least so many. Of those that have all, `src` is the best. */
function fullestFolder(entries: readonly Entry[], starter: Starter, least = 1): Folder | undefined {
  const paths = entries.map(({ path }) => path);
  const sources = paths.filter(paths.some(isSourceName) ? isSourceName : isRenamedName);
  const ranks = new Map<string, number>();
  for (const [folder, own] of grouped(sources, folderOf)) {
    const { size } = new Set(isGiven(folder) ? [] : own.flatMap((path) => meantFile(nameOf(path), starter) ?? []));
    if (size >= least) ranks.set(folder, size === starter.size && /(^|\/)src\/$/i.test(folder) ? size + 1 : size);
  }
  return bestOf([...ranks.keys()], (folder) => ranks.get(folder)!, entries);
}

const depthOf = (path: string) => path.split("/").length;

/** The folder of the highest rank. Of equal ones the highest, because a copy in a backup lies deeper; then the newest. */
function bestOf(folders: string[], rankOf: (folder: string) => number, entries: readonly Entry[]): Folder | undefined {
  const newest = (folder: string) =>
    entries.reduce((ms, { path, changed = 0 }) => (path.startsWith(folder) ? Math.max(ms, changed) : ms), 0);
  const compare = (a: string, b: string) => rankOf(b) - rankOf(a) || depthOf(a) - depthOf(b);
  const [folder, ...others] = folders.sort((a, b) => compare(a, b) || newest(b) - newest(a) || byVersion(a, b));
  return folder === undefined ? undefined : { folder, rivals: others.filter((other) => compare(folder, other) === 0) };
}

/** Sorts by name, but the highest number first: `Version 2` before `Version 1`. */
function byVersion(a: string, b: string): number {
  const [one, other] = [a, b].map((folder) => folder.replace(/\d+/g, ""));
  return (one === other ? -1 : 1) * a.localeCompare(b, "en", { numeric: true });
}
