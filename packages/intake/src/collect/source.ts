/** Sources: the places that hold the work of students, opened with the archives in them. */

import { basename, join } from "node:path";
import { readable } from "../read/spelling.ts";
import { damaged, formatOf, reasonOf } from "./archive.ts";
import { type Entry, entriesBelow, entryOf, kindOf, type LooseFile, type Opened, openArchive } from "./entries.ts";
import { isArchiveName, mayBeArchive } from "./file-names.ts";
import { isRepository, openRepository } from "./git-source.ts";
import type { UploadName } from "./platforms.ts";

/** A file or a folder of a download. */
interface Item {
  /** An absolute path on this disk. */
  readonly path: string;
  /** The task that the name tells, if any. The course has this task, but the class may not. */
  readonly task?: string | undefined;
}

/** One place with a student's work. */
export interface Source extends Item, Partial<Pick<UploadName, "isDownload" | "isLate" | "number">> {
  readonly student: string;
  /** The task of the class whose title the names around the work have. It counts where nothing else tells the task. */
  readonly hint?: string | undefined;
  /** Files without a folder of their own; `path` is the first of them. */
  readonly files?: readonly LooseFile[] | undefined;
  /** The time at which the platform received the work. */
  readonly at?: string | undefined;
  /** Tells that a download or a copy has given this work the same date as that of other students. */
  readonly isDatedTogether?: boolean;
  /** The place of the attempt among those that the platform tells apart. A later attempt has a higher one. */
  readonly attempt?: number | undefined;
  readonly person?: Numbered | undefined;
  /** The reason why nothing can be taken from here. */
  readonly unclear?: string;
}

/** A person as a platform numbers one. */
export interface Numbered {
  readonly platform: string;
  readonly number: string;
  /** Tells whether the roster has this number, and not the name alone. */
  readonly isKnown: boolean;
  /** Tells whether the parts of the student's name stand in the wrong order. */
  readonly isTurned: boolean;
}

/** A name that tells no student. */
export interface Stranger extends Item {
  readonly source: string;
  readonly why: string;
  /** Students whose work this could be. */
  readonly perhaps?: readonly string[];
}

/** A file or a folder of a download, with its student, or with the reason why it has none. */
export type Lead = Source | Stranger;

/** Tells whether a lead has a student. */
export const isSource = (lead: Lead) => "student" in lead;

/** Tells whether a lead has no student. */
export const isStranger = (lead: Lead) => "why" in lead;

/** One folder, archive or repository with work. */
export interface Place extends Opened {
  readonly source: Source;
  /** The path, including the archives around the place: `/from/ann/work.zip/01.zip`. */
  readonly path: string;
  /** Names of the archives around the place, the innermost first. */
  readonly names: readonly string[];
  /** Marks work that counts only if there is no other: a repository's files beside its last commit. */
  readonly isSpare: boolean;
  /** The entries with the archives among them, which are places of their own. */
  readonly all: readonly Entry[];
}
type Where = Pick<Place, "source" | "path" | "names" | "isSpare">;

/** The places of a source, and the reasons why others cannot be read. */
export interface OpenedSource {
  readonly places: Place[];
  readonly problems: string[];
}

/** A source while it is opened. */
interface Opening extends OpenedSource {
  /** The number of archives that were found in it so far. */
  archives: number;
  readonly zone: string;
}

/**
 * Opens a source.
 * @param zone the time zone of archives that name none
 */
export async function openSource(source: Source, zone: string): Promise<OpenedSource> {
  const opening: Opening = { places: [], problems: [], archives: 0, zone };
  const { path, files, unclear } = source;
  const shown = [path, ...(files ?? []).slice(1).map((file) => basename(file.path))].join(", ");
  const where = { source, path: readable(unclear ? path : shown), names: [], isSpare: false };
  const kind = kindOf(path);
  const openFolder = async () => ({ entries: entriesBelow(path) });
  if (unclear) opening.problems.push(`${where.path}: ${unclear}`);
  else if (files) await add(opening, where, async () => ({ entries: files.map(entryOf) }));
  else if (kind === "archive") await add(opening, where, () => openPacked(path, source, zone));
  else if (kind !== "folder")
    opening.problems.push(`${where.path}: is neither a folder, nor an archive, nor a repository`);
  else if (!isRepository(path)) await add(opening, where, openFolder);
  else {
    await add(opening, where, () => openRepository(path));
    if (kindOf(join(path, ".git")) !== "neither") await add(opening, { ...where, isSpare: true }, openFolder);
  }
  return opening;
}

/** Adds a place, and those of the archives in it. */
async function add(opening: Opening, where: Where, open: () => Promise<Opened>): Promise<void> {
  try {
    const opened = await open();
    const entries: Entry[] = [];
    opening.places.push({ ...where, ...opened, entries, all: opened.entries });
    for (const entry of opened.entries) if (!(await isOpened(entry, where, opening))) entries.push(entry);
  } catch (error) {
    opening.problems.push(`${where.path}: ${reasonOf(error as Error)}`);
  }
}

async function openPacked(archive: string | Buffer, { student }: Source, zone: string): Promise<Opened> {
  const format = formatOf(archive);
  const advice = `unpack it into a folder named ${student}, put that in its place, and collect again`;
  if (typeof format === "object") throw new Error(`is ${format.unreadable}, which this command cannot read; ${advice}`);
  // A zip archive can have a program before it, which unpacks it.
  if (!format) return openArchive({ archive, format: "zip", zone }).catch(() => Promise.reject(new Error(damaged)));
  const opened = await openArchive({ archive, format, zone });
  if (opened.entries.length === 0) throw new Error("is empty");
  return opened;
}

/** Limits for archives in archives: their depth, their number in one source, and the bytes of one. */
const [mostDeep, mostArchives, archiveLimit] = [3, 20, 32 * 2 ** 20];

/** Tells whether an entry is an archive, which is then a place of its own. */
async function isOpened({ path, what, read }: Entry, around: Where, opening: Opening): Promise<boolean> {
  if (what || !mayBeArchive(path) || around.names.length >= mostDeep || opening.archives >= mostArchives) return false;
  const inner = { ...around, path: `${around.path}/${path}`, names: [basename(path), ...around.names] };
  const contents = await read(archiveLimit).catch((error: Error) => error);
  if (contents instanceof Error) opening.problems.push(`${inner.path}: ${contents.message}`);
  else if (formatOf(contents)) {
    opening.archives++;
    await add(opening, inner, () => openPacked(contents, around.source, opening.zone));
  } else if (isArchiveName(path))
    opening.problems.push(`${inner.path}: ${contents.length === 0 ? "is empty" : damaged}`);
  else return false;
  return true;
}
