/**
 * Downloads of a class, which are told by their contents. The class keeps a copy of each, so that it can be brought up to date after any
 * change, also when the instructor has deleted the file.
 */
import {
  constants,
  copyFileSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
} from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { findRoot } from "@workbook/grading";
import {
  type ClassFolder,
  isParticipant,
  isSameId,
  isTests,
  knownStudents,
  listedIn,
  listUploads,
  namesAt,
  People,
  readClassSettings,
  readRoster,
  roleOf,
  type Student,
  sharesDeadline,
  taskNamed,
  taskWithin,
  workFinder,
  writeWhole,
} from "@workbook/intake/internal";
import { type GradebookKind, readDownloaded } from "./exports/downloaded-table.ts";
import { hashOf } from "./grade/results.ts";

const root = findRoot(import.meta.dirname);

/** A download. */
export interface Download {
  /** A platform's gradebook, a grading worksheet of Moodle, a list of students, or submissions. */
  readonly kind: GradebookKind | "worksheet" | "list" | "works";
  /** The copy in the class's folder. For a folder, it is a link. */
  readonly path: string;
  /** The time of the download, in milliseconds since 1970. */
  readonly at: number;
  /** The task of all work whose name tells none, such as `01` or `01-tests`. */
  readonly task?: string | undefined;
}

/** Lists the downloads that a class has kept, the oldest first. */
export function downloadsOf({ downloads }: ClassFolder): Download[] {
  const kinds = namesAt(downloads).filter((name) => !name.includes(".")) as Download["kind"][];
  const found = kinds.flatMap((kind) =>
    namesAt(join(downloads, kind)).flatMap((id) =>
      namesAt(join(downloads, kind, id)).map((name) => downloadAt(join(downloads, kind, id, name), kind)),
    ),
  );
  // A link to a folder that is gone leads nowhere.
  return found.filter(({ path }) => existsSync(path)).sort((a, b) => a.at - b.at || (a.path < b.path ? -1 : 1));
}

function downloadAt(path: string, kind: Download["kind"]): Download {
  const [, ...task] = basename(dirname(path)).split("_");
  return { kind, path, at: lstatSync(path).mtimeMs, task: task.join("-") || undefined };
}

/** Finds the folder in which the class has kept a download, or would keep it. */
function keptAs({ downloads }: ClassFolder, kind: Download["kind"], file: string) {
  const stats = statSync(file);
  const hash = hashOf(
    stats.isDirectory() ? resolve(file) : `${basename(file)} ${stats.size} ${Math.round(stats.mtimeMs)}`,
    12,
  );
  return { stats, hash, known: namesAt(join(downloads, kind)).find((id) => id.startsWith(hash)) };
}

/**
 * Keeps a download. The work in a folder can change, so the class keeps a link to it, and it is always new.
 * @param task the task of all work whose name tells none. The first one stays: later commands are about other tasks, and give all files again.
 * @returns nothing if the class has it already
 */
function keep(folder: ClassFolder, kind: Download["kind"], file: string, task?: string): Download[] {
  const { downloads } = folder;
  const { stats, hash, known } = keptAs(folder, kind, file);
  const ofTask = task && `${hash}_${task.slice(0, 2)}${isTests(task) ? "_tests" : ""}`;
  const id = known?.includes("_") ? known : (ofTask ?? hash);
  const path = join(downloads, kind, id, basename(file));
  if (known === id && !stats.isDirectory()) return [];
  if (known !== undefined) rmSync(join(downloads, kind, known), { recursive: true, force: true });
  mkdirSync(dirname(path), { recursive: true });
  if (stats.isDirectory()) symlinkSync(resolve(file), path, "junction");
  else {
    // A command that is stopped leaves no half of a copy under the right name.
    const part = join(downloads, `${hash}.part`);
    copyFileSync(file, part, constants.COPYFILE_FICLONE);
    utimesSync(part, stats.atime, stats.mtime);
    renameSync(part, path);
  }
  return [downloadAt(path, kind)];
}

/** A file that was not used. */
export interface Unused {
  readonly file: string;
  /** The reason, if the instructor could expect the file to be used. */
  readonly why?: string | undefined;
}

/** The outcome for the files that an instructor has given. */
export interface Taken {
  /** Sentences on what has changed. */
  readonly notes: readonly string[];
  readonly unused: readonly Unused[];
}

/**
 * Takes class lists, gradebooks and settings into a class. Submissions come later, because only the class list tells whose they are.
 * @param task the first task for which a list's groups count; by default that of the last submissions
 * @throws Error when several files can be the class list
 */
export function takeTables(folder: ClassFolder, files: readonly string[], task?: string): Taken {
  const isJson = (file: string) => /\.json$/i.test(file);
  const notes = files.filter(isJson).flatMap((file) => settingsFrom(folder, file));
  const read = files.filter((file) => !isJson(file)).map(tableIn);
  const unused: Unused[] = read.flatMap(({ file, kind, why }) => (kind ? [] : { file, why }));
  const tables = read.filter(({ kind }) => kind);
  if (!existsSync(folder.roster)) {
    const first = firstList(tables);
    if (!first) return { notes, unused };
    useList(folder, first.file);
    notes.push(`class list: ${readRoster(folder.roster).length} students, from ${basename(first.file)}`);
  }
  const since = task ? taskNamed(root, task) : downloadsOf(folder).findLast(({ kind }) => kind === "works")?.task;
  const kept = tables.flatMap(({ kind, file }) => {
    if (sharesStudents(folder, file)) return keep(folder, kind!, file, kind === "list" ? since : undefined);
    unused.push({ file, why: "has other students than the class" });
    return [];
  });
  return { notes: [...notes, ...newList(folder, kept)], unused };
}

/** Bytes of the largest table. */
const mostBytes = 2 ** 25;

/** A file that may be a table. A class list with mistakes has a reason instead of a kind, and other files have neither. */
type Table = Unused & { readonly kind?: Download["kind"]; readonly header?: readonly string[] };

/** Tells what a table is by its columns. */
function tableIn(file: string): Table {
  if (/\.(xlsx|ods|numbers)$/i.test(file))
    return { file, why: "is a spreadsheet; if it is your class list, save it as CSV" };
  if (!/\.(csv|tsv|txt|xls)$/i.test(file) || statSync(file).size > mostBytes) return { file };
  let roles = new Set<unknown>();
  try {
    const { kind, header } = readDownloaded(file);
    // Other tables can have words in brackets, too, but Moodle writes the kind of each item before its name.
    if (kind && (kind !== "moodle" || header.some((cell) => /[:：].*\(.+\)$/.test(cell))))
      return { file, kind, header };
    roles = new Set(header.map((cell) => roleOf(cell)));
    readRoster(file, () => {});
    return { file, kind: "list", header };
  } catch (error) {
    const isList = (roles.has("name") || roles.has("first")) && roles.size > 2;
    return { file, why: isList ? (error as Error).message : undefined };
  }
}

/** Takes settings or a locked grader, unless the class has newer ones: the instructor may have changed them there. */
function settingsFrom(folder: ClassFolder, file: string): string[] {
  const [, schema] = /"schema"\s*:\s*"workbook\.(class|grader)\/1"/.exec(readFileSync(file, "utf8")) ?? [];
  if (schema === undefined) return [];
  const place = schema === "class" ? folder.settings : folder.grader;
  if (existsSync(place) && statSync(place).mtimeMs >= statSync(file).mtimeMs) return [];
  copyFileSync(file, place);
  return [`${basename(place)}: taken from ${file}`];
}

/** Chooses the first class list: the newest table with a column for a task of the course, or else the only other table. */
function firstList(tables: readonly Table[]): Table | undefined {
  const ofCourse = tables.filter(({ header }) => header?.some((cell) => taskWithin(cell)));
  const [newest] = ofCourse.sort((a, b) => statSync(b.file).mtimeMs - statSync(a.file).mtimeMs);
  const lists = tables.filter((one) => one.kind !== "worksheet" && !isGroupList(one));
  if (newest || lists.length < 2) return newest ?? lists[0] ?? tables.find(({ file }) => namesTask(file)) ?? tables[0];
  const names = lists.map(({ file }) => file).join(" and ");
  throw new Error(`${names} can all be the class list; type the command with the right one alone first`);
}

const isGroupList = ({ header }: Table) => header?.includes("canvas_group_id") === true;
const namesTask = (file: string) => taskWithin(basename(file)) !== undefined;

/** Copies a class list. Its date stays, which shows later that nobody has changed the copy. */
function useList({ roster }: ClassFolder, file: string): void {
  const { atime, mtime } = statSync(file);
  writeWhole(roster, readFileSync(file));
  utimesSync(roster, atime, mtime);
}

/** Tells whether at least half of the students in a table are those of the class. Other tables are those of other courses. */
function sharesStudents({ roster }: ClassFolder, file: string): boolean {
  const students = readRoster(roster, () => {});
  const people = new People(knownStudents(roster));
  // A worksheet without names is that of an anonymous assignment.
  const listed = listedIn(file).length === 0 ? [] : knownStudents(file);
  const known = listed.filter((one) => people.idOf(one) !== undefined);
  return known.length * 2 >= Math.min(students.length, listed.length);
}

/** Replaces the class list by a newer one with other students, and says who is new, and who has left. */
function newList(folder: ClassFolder, tables: readonly Download[]): string[] {
  const own = tableIn(folder.roster);
  const hasOwnWorksheet = downloadsOf(folder).some(({ kind, path }) => kind === "worksheet" && namesTask(path));
  // The worksheet of another assignment, and a list of groups, may have only some of the students.
  const isWhole = ({ kind, path }: Download) =>
    kind === "worksheet" ? namesTask(path) || !hasOwnWorksheet : isGroupList(own) || !isGroupList(tableIn(path));
  const lists = tables.filter((one) => ["list", own.kind].includes(one.kind) && isWhole(one));
  const list = lists.sort((a, b) => b.at - a.at)[0];
  // An older list can be given later than a newer one.
  if (!list || downloadsOf(folder).some((one) => one.kind === list.kind && one.at > list.at && isWhole(one))) return [];
  const before = readRoster(folder.roster, () => {});
  const now = listedIn(list.path);
  // These ids change from one list to the next: Moodle's numbers, and addresses whose local part another student shares now.
  const isDerived = ({ id, email }: Student) => isParticipant(id) || (email && id.startsWith(email.split("@")[0]!));
  const isSame = (a: Student, b: Student) =>
    isSameId(a.id, b.id) || (a.name === b.name && a.email === b.email && isDerived(a) && isDerived(b));
  const lacks = (students: readonly Student[], student: Student) => !students.some((one) => isSame(one, student));
  const [joined, left] = [now.filter((one) => lacks(before, one)), before.filter((one) => lacks(now, one))];
  if (now.length === 0 || joined.length + left.length === 0) return [];
  const people = new People(knownStudents(folder.roster));
  const renamed = joined.find(({ name, email = "" }) => "student" in people.find({ name, marks: [email] }));
  if (renamed)
    return [
      `${basename(list.path)} was not taken as the class list: it has another id for ${renamed.name}, ${renamed.id}. Export the list as before`,
    ];
  const said = (words: string, students: readonly Student[], advice = "") =>
    students.length === 0 ? [] : [`${words} ${students.map(({ id, name }) => `${name} (${id})`).join(", ")}${advice}`];
  const isUntouched = downloadsOf(folder).some(({ at }) => Math.abs(at - statSync(folder.roster).mtimeMs) < 1000);
  if (!isUntouched)
    return said(`${folder.roster} was changed by hand, so it stays; it lacks`, joined, ". Add these students there");
  useList(folder, list.path);
  return [...said("new in the class list:", joined), ...said("not in the class list any more:", left)];
}

/**
 * Keeps the archives, folders and files that hold work of the class.
 * @param named the task of work whose name tells none. Without it, that is the only task that the class has now.
 */
export async function takeWorks(folder: ClassFolder, files: readonly string[], named: string | undefined) {
  const settings = readClassSettings(folder.settings, () => {});
  const tasks = Object.keys(settings.tasks);
  const task = named === undefined ? (tasks.length === 1 ? tasks[0] : undefined) : taskNamed(root, named);
  // The same archives are handed in for an exercise and for its tests, so only the instructor knows which deadline counts.
  const unclear = tasks.find((one) => !task && isTests(one) && !sharesDeadline(settings, one))?.slice(0, 2);
  const why = `can hold code or tests; add its task, as in --task ${unclear} or --task ${unclear}-tests`;
  const holdsWork = workFinder(folder);
  const [kept, unused]: [Download[], Unused[]] = [[], []];
  // The archives in a folder can hold work even if their names say nothing.
  const opened = async (path: string) =>
    statSync(path).isDirectory() && archivesAt(path)[0] && !(await holdsWork(path)) ? archivesAt(path) : [path];
  const archivesAt = (dir: string) => namesAt(dir).flatMap((name) => (/\.zip$/i.test(name) ? join(dir, name) : []));
  for (const file of (await Promise.all(files.map(opened))).flat()) {
    const uploads = await listUploads(file);
    const isEssay = uploads.length > 1 && uploads.every((name) => /\.(pdf|docx?|odt)$/i.test(name));
    // The class's own archives of feedback look like downloads.
    if (isEssay || /-feedback\.zip$/.test(file) || !(await holdsWork(file))) unused.push({ file });
    else if (holdsCourses(file)) kept.push(...keep(folder, "works", file));
    else if (unclear && !keptAs(folder, "works", file).known) unused.push({ file, why });
    else kept.push(...keep(folder, "works", file, task));
  }
  return { kept, unused };
}

/** Tells whether a folder has the students' repositories of the whole course. They hold every task, and their commits tell the time of each. */
function holdsCourses(folder: string): boolean {
  const isCourse = (name: string) => [".git", "exercises"].every((part) => existsSync(join(folder, name, part)));
  return statSync(folder).isDirectory() && namesAt(folder).some(isCourse);
}
