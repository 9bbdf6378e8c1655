/** Collection of a class: it takes the source files of each submission, reports all other files, and runs nothing. */

import { existsSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { exerciseIds, findExercises, findRoot } from "@workbook/grading";
import { type ClassFolder, classFolder } from "../class-folder.ts";
import { type ClassSettings, readClassSettings, settingsFor, sharesDeadline, zoneOf } from "../class-settings.ts";
import { type CollectedSubmission, type Collection, collectionSchema } from "../collection.ts";
import { grouped, memoized, unique } from "../lists.ts";
import { readData } from "../read/json.ts";
import { readable } from "../read/spelling.ts";
import { exerciseOf, isTests } from "../read/task-name.ts";
import { idsInUse, type KnownStudent, knownStudents, readRoster, type Student } from "../roster.ts";
import { filesBelow, writeData } from "../write-whole.ts";
import { collectOne } from "./collect-one.ts";
import { Unpacked } from "./download.ts";
import { findSources, holdsWork } from "./find-sources.ts";
import { withoutMistakes } from "./kept-attempts.ts";
import { withoutNamesakes } from "./namesakes.ts";
import { People } from "./people.ts";
import { isSource, isStranger, type Lead, openSource, type Source, type Stranger } from "./source.ts";
import { readStarter, type Tasks } from "./starter.ts";
import type { Clues } from "./whose-name.ts";

/**
 * Collects the submissions of a class. `collected.json` then lists the files that were taken and those that were left out.
 *
 * @param dir the class's folder
 * @param from the folder that holds the submissions, or the archive that a platform gives
 * @param onStudent receives the id of each student before the student's work is read
 * @param told the task, by number or id, of all work whose name does not tell a task
 * @param isAssignment true if the download is that of a platform's assignment for `told`, so that nothing in it counts for another task
 * @throws Error when settings or roster are wrong; the class is then unchanged
 */
export async function collectClass(
  dir: string,
  from: string,
  onStudent = (_id: string) => {},
  told?: string,
  isAssignment = false,
): Promise<Collection> {
  const folder = classFolder(dir);
  const settings = readClassSettings(folder.settings);
  const unpacked = new Unpacked(dir, zoneOf(settings));
  try {
    const collector = { folder, settings, tasks: tasksOf(settings, told, isAssignment) };
    const found = await survey(from, collector, unpacked);
    const collection: Collection = { schema: "workbook.collected/1", submissions: [], strangers: found.strangers };
    for (const id of found.ids) {
      onStudent(id);
      collection.submissions.push(...(await collectStudent(id, found, collector)));
    }
    const shown = unpacked.shown(collection);
    writeData(folder.collected, shown);
    return shown;
  } finally {
    unpacked.discard();
  }
}

/** Makes a test for downloads, which tells whether one can hold work of the class. */
export function workFinder(folder: ClassFolder): (path: string) => Promise<boolean> {
  const settings = readClassSettings(folder.settings, () => {});
  const clues = cluesOf({ folder, settings, tasks: tasksOf(settings, undefined) });
  return (path) => holdsWork(path, clues);
}

/** A class while it is collected. */
interface Collector {
  readonly folder: ClassFolder;
  readonly settings: ClassSettings;
  readonly tasks: Tasks;
}

/** @throws Error when the class does not have the named task */
function tasksOf({ tasks }: ClassSettings, named: string | undefined, isAssignment = false): Tasks {
  const root = findRoot(import.meta.dirname);
  const all = Object.keys(tasks);
  const [exercise] = named === undefined ? [] : findExercises(root, [exerciseOf(named)]);
  const told = isTests(named ?? "") ? `${exercise}-tests` : exercise;
  if (told !== undefined && !all.includes(told))
    throw new Error(`${told} is no task of this class; class.json has ${all.join(", ")}`);
  const starterOf = memoized((task: string) => readStarter(root, task));
  const ofClass = isAssignment && exercise ? [exercise] : unique(all.map(exerciseOf));
  return { known: exerciseIds(root), ofClass, told, starterOf };
}

function cluesOf({ folder, settings, tasks }: Collector): Clues {
  const files = new Set(tasks.ofClass.flatMap((task) => [...tasks.starterOf(task).keys()]));
  return { ...tasks, people: new People(readGroups(folder, tasks.told)), files, zone: zoneOf(settings) };
}

/** Reads the students with their groups for a task. Groups change during a course, so a list for a later task comes last. */
function readGroups({ roster, downloads }: ClassFolder, task = "99"): KnownStudent[] {
  const hasGroups = (students: KnownStudent[]) => students.some(({ groups }) => groups?.some(Boolean));
  const students = knownStudents(roster);
  const lists = filesBelow(downloads, "list")
    .map((path) => ({ file: join(downloads, path), since: /^list\/[^_/]+_(\d\d)/.exec(path)?.[1] ?? "" }))
    .map(({ file, since }) => ({ since, at: statSync(file).mtimeMs, listed: knownStudents(file) }))
    .filter(({ listed }) => hasGroups(listed))
    .sort((a, b) => a.at - b.at);
  const list = lists.findLast(({ since }) => since <= task) ?? lists[0];
  // The instructor may have edited the groups in the roster since.
  if (!list || (hasGroups(students) && statSync(roster).mtimeMs > lists.at(-1)!.at + 1000)) return students;
  const people = new People(students);
  const groups = new Map(list.listed.map((one) => [people.idOf(one), one.groups]));
  return students.map((one) => ({ ...one, groups: groups.get(one.id) ?? [] }));
}

/** Finds whose all work in a download is, and what the last collection has left. It reads no student's work. */
async function survey(from: string, { folder, settings, tasks }: Collector, unpacked: Unpacked) {
  const top = statSync(from).isDirectory() ? { path: from, unread: [] } : await unpacked.open(from);
  if ("why" in top) throw new Error(`${readable(from)} ${top.why}`);
  const students = readRoster(folder.roster);
  const ids = students.map(({ id }) => id);
  const clues = cluesOf({ folder, settings, tasks });
  const inRoster = students.flatMap((student) => sourceInRoster(student, top.path) ?? []);
  const named = new Set(inRoster.map(({ path }) => path));
  const found = await findSources(top.path, from, { ...clues, unpacked, named });
  const leads: Lead[] = [...inRoster, ...withoutNamesakes(found, folder, clues.people)];
  const [sources, strangers] = [leads.filter(isSource), leads.filter(isStranger)];
  const last = existsSync(folder.collected) ? readData(folder.collected, collectionSchema).submissions : [];
  // A refusal for the name of a source ends when the source is read again, perhaps under a new name.
  const isReadAgain = (source: string, task: string) =>
    source.startsWith(join(top.path, "/")) && (tasks.told ?? task) === task;
  const lasting = unpacked
    .unshown(last)
    .filter(({ status, source, task }) => status !== "refused" || !isReadAgain(source, task));
  return {
    ids,
    sources: grouped(sources, ({ student }) => student),
    earlier: grouped(lasting, ({ student }) => student),
    places: grouped(leads, ({ path }) => readable(path)),
    hasMarks: sources.some(({ isLate }) => isLate),
    strangers: [...strangers.map(({ source, why }) => ({ source, why })), ...top.unread],
    /** Work of the whole class that was not taken. */
    untaken: [...strangers, ...underOtherIds(last, clues.people, folder.roster, new Set(ids))],
  };
}
type Survey = Awaited<ReturnType<typeof survey>>;

/** @throws Error for a source that is not on this disk */
function sourceInRoster({ id: student, source }: Student, from: string): Source | undefined {
  if (source === undefined) return undefined;
  if (source.startsWith("file:")) return { student, path: fileURLToPath(source) };
  if (/^([a-z][a-z0-9+.-]*:\/\/|[^/\\]+@[^/\\]+:|[a-z0-9-]+::)/i.test(source))
    throw new Error(`the roster's source ${source} is not on this disk; clone it here first, and name the clone`);
  return { student, path: resolve(from, source) };
}

/** Finds work that was collected under ids that the roster does not have any more: a new class list can have other ones. */
function underOtherIds(last: readonly CollectedSubmission[], people: People, roster: string, ids: ReadonlySet<string>) {
  const gone = last.filter(({ student, status }) => status === "collected" && !ids.has(student));
  const names = idsInUse(roster);
  const newcomers = [...ids].filter((id) => !last.some(({ student }) => student === id));
  const why =
    "the roster does not have this id any more; write it there again, or collect the download of this task again";
  return gone.map(({ student, task, source }): Stranger => {
    const name = names.get(student) ?? "";
    const perhaps = [...people.perhaps(`${student} ${name}`), ...(name === "" ? newcomers : [])];
    return { source: `the work of ${student}`, path: source, task, perhaps, why };
  });
}

async function collectStudent(student: string, found: Survey, { folder, settings, tasks }: Collector) {
  const isMistake = (source: string) => isLost(student, source, found);
  const before = (found.earlier.get(student) ?? []).map((one) => withoutMistakes(folder, one, isMistake));
  const opened = [];
  for (const source of found.sources.get(student) ?? [])
    opened.push({ source, ...(await openSource(source, zoneOf(settings))) });
  const submissions: CollectedSubmission[] = [];
  for (const [task, { due }] of Object.entries(settingsFor(settings, student).tasks)) {
    const earlier = before.find((one) => one?.task === task);
    const isExtended = due !== settings.tasks[task]?.due;
    const deadline = { due, isExtended, late: settings.late, hasMarks: found.hasMarks };
    const places = { folder: folder.submission(student, task), ofClass: folder };
    const [own, untaken] = canHold(task, tasks, settings) ? [opened, found.untaken] : [[], []];
    const submission = await collectOne({ student, task, tasks, deadline, earlier, ...places }, own);
    submissions.push(withUntaken(submission, untaken, tasks.told));
  }
  return submissions;
}

/** Tells whether the place of work that was once collected for a student now belongs to another student, or to none. */
function isLost(student: string, source: string, { places }: Survey): boolean {
  // The place can also be a folder or an archive around the source.
  const around = [...source.matchAll(/\/|$/g)].flatMap(({ index }) => places.get(source.slice(0, index)) ?? []);
  return around.length > 0 && !around.some((one) => isSource(one) && one.student === student);
}

/** Refuses a submission that is missing only because nobody can tell whose work it is. Otherwise the student would get a zero. */
function withUntaken(found: CollectedSubmission, strangers: readonly Stranger[], told?: string): CollectedSubmission {
  const tasks = [undefined, found.task, exerciseOf(found.task)];
  const untaken = strangers.filter((one) => one.perhaps?.includes(found.student) && tasks.includes(one.task ?? told));
  if (found.status !== "missing" || !untaken[0]) return found;
  const problems = untaken.map(({ source, why }) => `${source} was not taken, and can be this student's: ${why}`);
  return { ...found, status: "refused", source: untaken[0].path, problems: [...found.problems, ...problems] };
}

/** Tells whether a download can hold work for a task. An archive has both code and tests, but may have been handed in for only one of them. */
function canHold(task: string, { told, ofClass }: Tasks, settings: ClassSettings): boolean {
  if (!ofClass.includes(exerciseOf(task))) return false;
  if (told === undefined || told === task) return true;
  return !isTests(told) && (!isTests(task) || (exerciseOf(task) === told && sharesDeadline(settings, task)));
}
