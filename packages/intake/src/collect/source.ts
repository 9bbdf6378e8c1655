/**
 * Opens a source: a file, folder, archive or repository that has been matched to a student.
 *
 * The result is a list of locations, which are the file listings to search for work. For example, a folder `ann/` with
 * a `work.zip` in it has two locations: the folder and the archive.
 */

import { basename, join } from "node:path";
import { type Problem, ProblemError, storeProblems, toProblem } from "../problems/problem.ts";
import { decodePath } from "../read/path-encoding.ts";
import { detectFormat, explainError } from "./archive.ts";
import { type Entry, type Listing, type LooseFile, listEntries, openArchive, statEntry, statKind } from "./entries.ts";
import { isArchiveName, mayBeArchive } from "./file-names.ts";
import { isRepository, openRepository } from "./git-source.ts";
import type { UploadName } from "./platforms.ts";

interface DownloadItem {
  /** An absolute path on this disk. */
  readonly path: string;
  /** The task that the name identifies, if any. The course has this task, but the class may not. */
  readonly task?: string | undefined;
}

export interface Source extends DownloadItem, Partial<Pick<UploadName, "isDownload" | "isLate" | "number">> {
  readonly student: string;
  /** The task whose title appears in the enclosing names. Used only if nothing else identifies the task. */
  readonly hint?: string | undefined;
  /** Files without a folder of their own; `path` is the first of them. */
  readonly files?: readonly LooseFile[] | undefined;
  /** The time at which the platform received the work. */
  readonly at?: string | undefined;
  /** Whether a download or a copy gave this work the same date as other students' work. */
  readonly isDatedTogether?: boolean;
  /** Orders the attempts that the platform distinguishes. Later attempts have higher numbers. */
  readonly attempt?: number | undefined;
  /** Whether the instructor passed this student's work separately from any download, as with an emailed fix. */
  readonly isEmailed?: boolean;
  readonly person?: PlatformUser | undefined;
  /** The reason why nothing can be collected from this source. */
  readonly unclear?: Problem;
}

export interface PlatformUser {
  readonly platform: string;
  readonly number: string;
  /** Whether the roster has this number, and not just the name. */
  readonly isKnown: boolean;
  /** Whether the parts of the student's name are in the wrong order. */
  readonly isTurned: boolean;
}

/** A file or folder that matches no student. */
export interface Unmatched extends DownloadItem {
  readonly source: string;
  readonly reason: Problem;
  /** Students whose work this could be. */
  readonly perhaps?: readonly string[];
}

/** A file or folder of a download, with its student or the reason why it has none. */
export type Attribution = Source | Unmatched;

export const isSource = (item: Attribution) => "student" in item;

export const isUnmatched = (item: Attribution) => "reason" in item;

/** An opened folder, archive or repository within a source. */
export interface WorkLocation extends Listing {
  readonly source: Source;
  /** The path, including enclosing archives: `/from/ann/work.zip/01.zip`. */
  readonly path: string;
  /** Names of the enclosing archives, innermost first. */
  readonly names: readonly string[];
  /** Marks a repository's working tree, which counts only if the last commit has no work. */
  readonly isSpare: boolean;
  /** Marks a repository as it was at the deadline, if it has later commits. */
  readonly isEarlierCommit?: boolean;
  /** All entries, including nested archives, which are locations of their own. */
  readonly all: readonly Entry[];
}
type LocationInfo = Pick<WorkLocation, "source" | "path" | "names" | "isSpare">;

/** The locations in a source, and the reasons why others are unreadable. */
export interface OpenedSource {
  readonly places: WorkLocation[];
  readonly problems: string[];
  /** The same problems as codes with data. */
  readonly reasons?: readonly Problem[];
}

interface OpenState {
  readonly places: WorkLocation[];
  readonly problems: Problem[];
  /** The number of nested archives found so far. */
  archives: number;
  readonly zone: string;
}

/**
 * Opens a source.
 * @param zone the time zone for archives that don't record one
 */
export async function openSource(source: Source, zone: string): Promise<OpenedSource> {
  const state: OpenState = { places: [], problems: [], archives: 0, zone };
  const { path, files, unclear } = source;
  const displayPath = [path, ...(files ?? []).slice(1).map((file) => basename(file.path))].join(", ");
  const location = { source, path: decodePath(unclear ? path : displayPath), names: [], isSpare: false };
  const kind = statKind(path);
  const openFolder = async () => ({ entries: listEntries(path) });

  if (unclear) state.problems.push({ ...unclear, at: location.path });
  else if (files) await addLocation(state, location, async () => ({ entries: files.map(statEntry) }));
  else if (kind === "archive") await addLocation(state, location, () => openAnyArchive(path, source, zone));
  else if (kind !== "folder") state.problems.push({ code: "not-a-source", at: location.path });
  else if (!isRepository(path)) await addLocation(state, location, openFolder);
  else {
    await addLocation(state, location, () => openRepository(path));
    const hasWorkingTree = statKind(join(path, ".git")) !== "neither";
    if (hasWorkingTree) await addLocation(state, { ...location, isSpare: true }, openFolder);
  }

  return { places: state.places, ...storeProblems(state.problems) };
}

/** Adds a location and, recursively, the archives in it. */
async function addLocation(state: OpenState, location: LocationInfo, open: () => Promise<Listing>): Promise<void> {
  try {
    const listing = await open();
    const entries: Entry[] = [];
    state.places.push({ ...location, ...listing, entries, all: listing.entries });

    for (const entry of listing.entries) {
      const wasArchive = await tryOpenNested(entry, location, state);
      if (!wasArchive) entries.push(entry);
    }
  } catch (error) {
    state.problems.push({ ...explainError(error as Error), at: location.path });
  }
}

async function openAnyArchive(archive: string | Buffer, { student }: Source, zone: string): Promise<Listing> {
  const format = detectFormat(archive);
  if (typeof format === "object")
    throw new ProblemError({ code: "unsupported-archive", format: format.unreadable, student });

  // A self-extracting zip starts with a program instead of the magic number.
  if (!format)
    return openArchive({ archive, format: "zip", zone }).catch(() =>
      Promise.reject(new ProblemError({ code: "damaged" })),
    );

  const listing = await openArchive({ archive, format, zone });
  if (listing.entries.length === 0) throw new ProblemError({ code: "empty-archive" });
  return listing;
}

/** Limits for nested archives: depth, number per source, and bytes each. */
const maxDepth = 3;
const maxArchives = 20;
const maxArchiveBytes = 32 * 2 ** 20;

/** Opens an entry as a location of its own if it is an archive, and returns whether it was one. */
async function tryOpenNested({ path, what, read }: Entry, outer: LocationInfo, state: OpenState): Promise<boolean> {
  const isAtLimit = outer.names.length >= maxDepth || state.archives >= maxArchives;
  if (what || !mayBeArchive(path) || isAtLimit) return false;

  const inner = { ...outer, path: `${outer.path}/${path}`, names: [basename(path), ...outer.names] };
  const contents = await read(maxArchiveBytes).catch((error: Error) => error);
  if (contents instanceof Error) {
    state.problems.push({ ...toProblem(contents), at: inner.path });
    return true;
  }

  if (detectFormat(contents)) {
    state.archives++;
    await addLocation(state, inner, () => openAnyArchive(contents, outer.source, state.zone));
    return true;
  }

  if (!isArchiveName(path)) return false;
  state.problems.push({ code: contents.length === 0 ? "empty-archive" : "damaged", at: inner.path });
  return true;
}
