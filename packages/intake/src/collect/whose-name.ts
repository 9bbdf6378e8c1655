/** Names of submissions: whose each is, and for which task. */

import { basename, dirname, isAbsolute } from "node:path";
import { unique } from "../lists.ts";
import { momentAt } from "../read/moment.ts";
import { taskIn, titledTask, withoutTask, withoutTitles } from "../read/task-name.ts";
import { kindOf, namesIn } from "./entries.ts";
import { isWorkName, withoutArchiveEnding } from "./file-names.ts";
import { type Certainty, type Identified, nobody, type People } from "./people.ts";
import { isoTime, type Listed, readPlatformName, receivedBySakai, type UploadName } from "./platforms.ts";
import type { Numbered, Source, Stranger } from "./source.ts";
import type { Tasks } from "./starter.ts";

/** Knowledge that identifies sources. */
export interface Clues extends Tasks {
  readonly people: People;
  /** Names of the files that students hand in. */
  readonly files: ReadonlySet<string>;
  /** The time zone of the class, whose time the clocks of platforms show. */
  readonly zone: string;
}

/** A source, or the reason why nobody's work is certain. */
type Told = Source | Omit<Stranger, "source">;

/** Names that platforms give where the instructor has hidden those of the students. */
const hidden = /^(LATE_)?anon_|^participant[ _]\d+$/i;
/** The numbers that platforms write beside a name. */
const numbers = /^\d+-\d+ - |(_LATE)?_\d+$/g;
const unhide = "the platform hides the students' names; switch this off in the assignment, and download again";
/** In place of hidden names, Moodle writes one word in the language of its user. */
const perhapsHidden = /^[^\s_]+_\d+_assignsubmission_/;
const nobodyOrHidden = `no student in the roster has this name; if ${unhide}`;
const nobodyOrGroup =
  "no student and no group in the roster has this name; add the student to roster.csv, or a column group, or rename this to the id of its student";

/** Lists a source for each student of a submission in a platform's list, because a group can hand in together. */
export function toldByList(path: string, { submitters, at }: Listed, people: People): Told[] {
  return submitters.map((person) => {
    const [name = "", ...marks] = person;
    const found = people.find({ name, marks });
    if ("student" in found) return { student: found.student, isDownload: true, path, at };
    const said = person.filter(Boolean).join(", ");
    return { path, why: `the platform's list says ${said}: ${found.why}`, perhaps: people.perhaps(person.join(" ")) };
  });
}

/**
 * Lists a source for each student whom a name tells.
 * @param around names of the folders and archives between the submission and the top, the innermost first; they can tell the task
 */
export function toldByName(path: string, around: readonly string[], clues: Clues): Told[] {
  const name = basename(path).normalize("NFC");
  const read = readPlatformName(name);
  const { who, upload, login, clock, isDownload, isLate, number } = read;
  const kind = kindOf(path);
  const names = [upload, name, ...around];
  const task = names.map((text) => taskIn(text, clues.known)).find(Boolean);
  const hint = (kind === "file" ? around : names).map((text) => titledTask(text, clues.ofClass)).find(Boolean);
  const at = (kind === "folder" && receivedBySakai(path)) || isoTime(clock && momentAt(clock, clues.zone));
  const files = kind === "file" ? [{ name: upload, path }] : undefined;
  const source = { path, task, hint, at, files, isDownload, isLate, number };
  const { students, by, why = nobody } = whoseIs(path, clues);
  const personOf = (student: string) => (by === "name" ? personIn(read, clues.people, student) : undefined);
  if (students.length > 0) return students.map((student) => ({ ...source, student, person: personOf(student) }));
  if (read.platform === "Canvas" && /^(studenttest|teststudent)_/.test(who)) return [];
  if (files && !isWorkName(upload) && why === nobody)
    return [{ path, why: "is no work, and names no student; you can ignore it" }];
  // A login that the roster does not have, or a hidden name, can be that of every student.
  const isRepository = !isDownload && kind === "folder" && (task ?? hint ?? withoutShared(path, who)) !== who;
  const isNameless = login !== undefined || isRepository || hidden.test(who) || perhapsHidden.test(name);
  const untaken = { path, perhaps: clues.people.perhaps(who, isNameless), task: task ?? hint };
  if (hidden.test(who)) return [{ ...untaken, why: unhide }];
  if (why !== nobody) return [{ ...untaken, why }];
  return [{ ...untaken, why: perhapsHidden.test(name) ? nobodyOrHidden : isDownload ? nobodyOrGroup : nobody }];
}

/** Finds a person's name in that of an upload, without the platform's numbers. */
export function personsName(path: string): string {
  return readPlatformName(basename(path).normalize("NFC")).who.replace(numbers, "");
}

/** Finds the number that Canvas and Moodle write behind a person's name, and Brightspace before it. */
function personIn({ who, platform = "" }: UploadName, people: People, student: string): Numbered | undefined {
  const [number] = /(?<=_)\d+$|^\d+(?=-\d+ - )/.exec(who) ?? [];
  if (number === undefined) return undefined;
  const isTurned = people.isTurned(student, who.replace(numbers, ""), platform === "Canvas");
  return { platform, number, isKnown: "student" in people.identify(number), isTurned };
}

/** The students whom a name tells, how certain that is, and the reason if nobody is certain. */
interface Whose {
  readonly students: readonly string[];
  readonly by: Certainty | "group" | "nobody";
  readonly why?: string;
}

/** Finds the students whom the name of a file or a folder tells. */
export function whoseIs(path: string, { people, known, files }: Clues): Whose {
  const name = basename(path).normalize("NFC");
  const { who, upload, login, isDownload } = readPlatformName(name);
  const stem = withoutArchiveEnding(who).replace(/\.git$/i, "");
  const titles = [...known, ...files];
  const members = [stem, login ?? ""].flatMap((one) => people.membersOf(one));
  if (members.length > 0) return { students: members, by: "group" };
  if (login !== undefined) return whoseOf(people.identify(withoutTitles(loginIn(stem), titles), "login"));
  // Sakai lists the members of a group, each with a login.
  const submitters = [...stem.matchAll(/(?:^|; )([^()]+,[^()]*)\(([^()]+)\)/g)];
  if (isDownload && submitters.length > 0) {
    const found = submitters.map(([, name = "", mark = ""]) => whoseOf(people.find({ name, marks: [mark] })));
    return found.length === 1 ? found[0]! : { students: found.flatMap(({ students }) => students), by: "name" };
  }
  const bare = isDownload ? stem.replace(numbers, "") : stem;
  if (bare !== stem)
    return whoseOf(people.find({ name: bare, numbers: stem.replace(bare, " ").match(/\d+/g) ?? [] }), "name");
  // GitHub writes a dash and the login behind the assignment.
  const identify = (text: string) => people.identify(text, text !== stem && /^-\S+$/.test(text) ? "handle" : undefined);
  const found = identify(withoutTask(stem, taskIn(upload, known) ?? taskIn(name, known)));
  const bared = "student" in found ? found : identify(withoutTitles(stem, titles));
  return whoseOf("student" in bared ? bared : identify(withoutTitles(withoutShared(path, stem), titles)));
}

function whoseOf(found: Identified, by?: Certainty): Whose {
  return "why" in found ? { ...found, students: [], by: "nobody" } : { students: [found.student], by: by ?? found.by };
}

/** Finds the login behind the title of an assignment. Both can have underscores, but a login has no spaces, and more than digits. */
function loginIn(who: string): string {
  const [first = "", ...parts] = who.split("_");
  const start = parts.findLastIndex((part, at) => at < parts.length - 1 && (/\s/.test(part) || /^\d+$/.test(part)));
  return parts.length === 0 ? first : parts.slice(start + 1).join("_");
}

/** Removes the assignment that GitHub writes before each login: all names in the folder begin with it, or the folder is named by it. */
function withoutShared(path: string, stem: string): string {
  if (!isAbsolute(path)) return stem;
  const [, slug] = /^(.+)-submissions$/.exec(basename(dirname(path))) ?? [];
  const beside = namesIn(dirname(path)).filter((name) => !/\.(csv|txt|md|ya?ml|json)$/i.test(name));
  const names = slug === undefined ? unique(beside.map(withoutArchiveEnding)) : [`${slug}-`];
  const isShared = (start: string) => names.every((name) => name.startsWith(start));
  const ends = [...stem.matchAll(/-/g)].map(({ index }) => index);
  const end = ends.findLast((end) => isShared(stem.slice(0, end + 1)));
  return slug === undefined && names.length < 2 ? stem : stem.slice(end ?? 0);
}

/** Lists the students whom names tell for certain. */
export function studentsNamed(names: readonly string[], clues: Clues): string[] {
  return unique(
    names.map((name) => whoseIs(name, clues)).flatMap(({ students, by }) => (by === "number" ? [] : students)),
  );
}
