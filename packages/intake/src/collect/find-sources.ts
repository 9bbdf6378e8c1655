/**
 * Search for the sources of a class in a folder, on its shelves, and in the downloads that lie there. A shelf is a folder or an archive with the
 * work of several students under their own names, and no submission itself.
 */

import { basename, join, relative } from "node:path";
import { unique } from "../lists.ts";
import { readable } from "../read/spelling.ts";
import { taskIn } from "../read/task-name.ts";
import { pathsIn } from "./archive.ts";
import type { Unpacked } from "./download.ts";
import { kindOf, namesIn } from "./entries.ts";
import { byName, isArchiveName, isClutter, isWorkName } from "./file-names.ts";
import { isRepository } from "./git-source.ts";
import { withCommonDates } from "./lateness.ts";
import { listName, readGradescopeList, readPlatformName } from "./platforms.ts";
import { isSource, isStranger, type Lead } from "./source.ts";
import { inAttempts } from "./upload-attempts.ts";
import { type Clues, studentsNamed, toldByList, toldByName, whoseIs } from "./whose-name.ts";

/** Limit for downloads in downloads. */
const mostDownloads = 3;
/** Limit for shelves in shelves: a section, its tasks, and the folder that an unpacker has made around them. */
const mostShelves = 4;

/** The knowledge and the means of a search for sources. */
interface Search extends Clues {
  /** Paths that the roster names; they are no sources again. */
  readonly named: ReadonlySet<string>;
  readonly unpacked: Unpacked;
}

/**
 * Finds the sources of a class, and the names that tell no student.
 * @param given the path that the instructor has given: `top`, or the archive that was unpacked there
 */
export async function findSources(top: string, given: string, search: Search): Promise<Lead[]> {
  const leads = await withDownloads(top, [basename(given)], search);
  if (leads.some(isSource)) return [...withCommonDates(leads.filter(isSource)), ...leads.filter(isStranger)];
  // An instructor also gives the work of one student, who has uploaded it again. But a number can be that of an assignment.
  const isOwn = ["name", "whole", "group"].includes(whoseIs(given, search).by);
  const own = isOwn ? toldByName(given, [], search).filter((one) => "student" in one) : [];
  return own.length > 0 ? own : leads;
}

/**
 * Finds the leads below a folder, and those in the downloads that lie there.
 * @param around names of the archives around the folder, the innermost first
 */
async function withDownloads(top: string, around: readonly string[], search: Search): Promise<Lead[]> {
  const names = namesIn(top);
  // Many downloads have a folder around them, which instructors do not see as one.
  const shownFrom = names.length === 1 ? join(top, names[0]!) : top;
  const shown = (path: string) => readable(relative(shownFrom, path) || basename(path));
  const told = toldIn(top, around, search).map((one) => ("why" in one ? { ...one, source: shown(one.path) } : one));
  const leads = [...inAttempts(told.filter(isSource), search.files), ...told.filter(isStranger)];
  if (around.length > mostDownloads) return leads;
  const downloads = new Map<string, Lead[]>();
  for (const lead of leads.toSorted((a, b) => byName(a.path, b.path))) {
    if (downloads.has(lead.path) || !(await mayBeDownload(lead, search))) continue;
    const inner = await inDownload(lead.path, { top, around, hasStudents: leads.some(isSource) }, search);
    if (inner) downloads.set(lead.path, inner);
  }
  return [...leads.filter(({ path }) => !downloads.has(path)), ...[...downloads.values()].flat()];
}

/** Finds the leads in an archive; `undefined` if no name in it tells a student. */
async function inDownload(
  archive: string,
  { top, around, hasStudents }: { top: string; around: readonly string[]; hasStudents: boolean },
  search: Search,
): Promise<Lead[] | undefined> {
  const source = readable(archive.slice(top.length + 1));
  const download = await search.unpacked.open(archive);
  if ("why" in download) return [{ ...download, source, path: archive }];
  const found = await withDownloads(download.path, [basename(archive), ...around], search);
  const sources = found.filter(isSource);
  // Beside the archives of students, one can be that of a stranger, who has worked with a student.
  const isOfSeveral = unique(sources.map(({ student }) => student)).length > (hasStudents ? 1 : 0);
  if (!isOfSeveral && !sources.some(({ isDownload }) => isDownload)) return void search.unpacked.discard(download.path);
  const strangers = [...found.filter(isStranger), ...download.unread.map((one) => ({ ...one, path: archive }))];
  return [...sources, ...strangers.map((one) => ({ ...one, source: `${source}/${one.source}` }))];
}

/** Reads the names of the submissions in a folder, and of those on its shelves. */
function toldIn(folder: string, around: readonly string[], search: Search): ReturnType<typeof toldByName> {
  const list = readGradescopeList(folder);
  const all = namesIn(folder);
  // Teams keeps the drafts of all students beside the work that they have handed in.
  const names = all.includes("Submitted files") ? all.filter((name) => name !== "Working files") : all;
  const beside = { isOnly: names.length === 1, hasStudents: names.some((name) => whoseIs(name, search).by === "name") };
  return names.flatMap((name) => {
    const [path, listed] = [join(folder, name), list.get(name)];
    if (!listed && isShelf(path, search, beside)) return toldIn(path, [name, ...around], search);
    if (name === listName || search.named.has(path)) return [];
    return listed ? toldByList(path, listed, search.people) : toldByName(path, around, search);
  });
}

/** Students whose names must stand in a folder to make it a shelf, by the clue for which the folder itself tells a student. */
const needed = { group: 2, whole: 2, mark: 2, number: 1, nobody: 1 } as const;

const isUpload = (path: string) => readPlatformName(basename(path)).isDownload;

/**
 * Tells whether a folder holds the work of students under their own names. The number of a section or a task can be a student's id.
 * @param beside tells whether nothing else lies beside the folder, and whether students' own folders do
 */
function isShelf(path: string, clues: Clues, beside: { isOnly: boolean; hasStudents: boolean }, depth = 0): boolean {
  if (kindOf(path) !== "folder" || isUpload(path) || isRepository(path)) return false;
  const { students, by } = whoseIs(path, clues);
  const inner = namesIn(path).map((name) => join(path, name));
  if (inner.includes(join(path, listName))) return true;
  // Instructors sort the uploads of a platform into folders for students. The names of the uploads still tell the attempts.
  const isSorted = inner.length > 0 && inner.every(isUpload);
  if (isSorted && studentsNamed(inner, clues).every((one) => by === "nobody" || students.includes(one))) return true;
  if (by === "name") return false;
  const works = inner.filter((one) => kindOf(one) !== "file" || isUpload(one));
  const others = studentsNamed(works, clues).filter((one) => by === "group" || !students.includes(one));
  // Beside those of students, a folder can be that of a stranger, who has worked with a student.
  if (others.length >= (beside.hasStudents && by === "nobody" ? 2 : needed[by])) return true;
  if (by !== "nobody" || beside.hasStudents) return false;
  // Loose files can have names of people for other reasons.
  if (studentsNamed(inner, clues).length > (beside.isOnly ? 0 : 1)) return true;
  const within = { isOnly: inner.length === 1, hasStudents: false };
  return depth < mostShelves && inner.some((one) => isShelf(one, clues, within, depth + 1));
}

/** Tells whether an archive can hold the work of several students, even if its own name tells one by a number. */
async function mayBeDownload(lead: Lead, clues: Clues): Promise<boolean> {
  if (kindOf(lead.path) !== "archive" || isUpload(lead.path)) return false;
  if (isStranger(lead)) {
    // A folder for downloads also has large archives that are no work, and would take long to unpack.
    const names = await namesInside(lead.path);
    const isClue = (name: string) =>
      name === listName || isArchiveName(name) || studentsNamed([name], clues).length > 0;
    return names.length === 0 || names.some(isClue);
  }
  const { students, by } = whoseIs(lead.path, clues);
  if (by === "name") return false;
  const paths = await pathsIn(lead.path);
  const namesAt = (depth: number) => unique(paths.map((path) => path.split("/")[depth] ?? ""));
  const named = studentsNamed(namesAt(namesAt(0).length > 1 ? 0 : 1), clues);
  return named.filter((one) => by === "group" || !students.includes(one)).length >= needed[by];
}

/** Tells whether a name in a download is that of a student, of a task of the class, or of a file that students hand in. */
export async function holdsWork(path: string, clues: Clues): Promise<boolean> {
  const kind = kindOf(path);
  if (kind === "neither" || (kind === "file" && !isWorkName(path))) return false;
  const names = [basename(path), ...(kind === "archive" ? await namesInside(path) : namesBelow(path))];
  const isClue = (name: string) => name === listName || clues.files.has(name) || taskIn(name, clues.ofClass);
  return names.some(isClue) || studentsNamed(names, clues).length > 0;
}

/** Lists the uploads in the download of one assignment, packed or not. Any other file or folder has none. */
export async function listUploads(path: string): Promise<string[]> {
  const isFolder = kindOf(path) === "folder";
  const inFolder = (name: string) => [name, ...namesBelow(join(path, name), 1)].join("/");
  const paths = isFolder ? namesIn(path).map(inFolder) : kindOf(path) === "archive" ? await pathsIn(path) : [];
  const uploads = paths.filter((one) => one.split("/", isFolder ? 1 : 2).some(isUpload) && !isClutter(one));
  return uploads.length * 2 > paths.filter((one) => !isClutter(one)).length ? uploads : [];
}

/** Lists the names of the files and folders in an archive; none if it cannot be read. */
async function namesInside(archive: string): Promise<string[]> {
  return unique((await pathsIn(archive)).flatMap((path) => path.split("/")));
}

/** Lists the names in a folder, and in the folders of sections and tasks below it. */
function namesBelow(path: string, deep = 3): string[] {
  if (deep === 0 || kindOf(path) !== "folder") return [];
  return namesIn(path).flatMap((name) => [name, ...namesBelow(join(path, name), deep - 1)]);
}
