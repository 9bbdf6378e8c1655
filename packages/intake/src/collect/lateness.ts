/**
 * Determines submission times. A platform's timestamp takes precedence over file dates, and uncertainty never costs a
 * student points.
 */

import { dirname } from "node:path";
import type { ClassSettings } from "../class-settings.ts";
import type { Attempt } from "../collection.ts";
import { grouped } from "../lists.ts";
import type { Problem } from "../problems/problem.ts";
import { lastOnTime } from "../read/time-zones.ts";
import { type Entry, type LastChange, listEntries, statEntry, statKind } from "./entries.ts";
import { isWorkName } from "./file-names.ts";
import { isRepository } from "./git-source.ts";
import type { Source, WorkLocation } from "./source.ts";

/** A submission time, with remarks for the instructor. */
export type SubmissionTime = Pick<Attempt, "handedIn" | "markedLate"> & { readonly problems: readonly Problem[] };

/** The deadline, and the rules for late work. */
export interface Deadline {
  readonly due: string | undefined;
  /** Whether `due` is an extension, or was postponed since the download. A mark may then refer to another date. */
  readonly isExtended: boolean;
  readonly late: ClassSettings["late"];
  /** Whether the platform marked any work in this download as late. */
  readonly hasMarks: boolean;
}

const maxTimeMs = Date.parse("9999-12-31T23:59:59Z");
/** Earlier dates are ignored: reproducible archives date their files to 1970 or 1980. */
const minTimeMs = Date.parse("1981-01-01T00:00:00Z");

/** The first millisecond in which work is late. */
export function findFirstLateMs({ due, late }: Deadline): number {
  return due ? lastOnTime(due, late.graceMinutes) + 1 : Number.POSITIVE_INFINITY;
}

/** @param ownFiles the files whose dates count, because the student wrote them */
export async function findSubmissionTime(
  location: WorkLocation,
  ownFiles: readonly Entry[],
  deadline: Deadline,
): Promise<SubmissionTime> {
  const { source, history } = location;
  if (source.at !== undefined) return { handedIn: source.at, problems: [] };

  const lastChange = (await history?.lastChange(ownFiles.map(({ path }) => path))) ?? findNewestFile(ownFiles, source);
  const { changed, authored = Number.POSITIVE_INFINITY, doubt } = lastChange;
  // Clamp, so that one absurd timestamp doesn't stop the whole collection.
  const at = changed === undefined ? undefined : new Date(Math.min(changed, maxTimeMs)).toISOString();
  const firstLateMs = findFirstLateMs(deadline);
  const isLate = at !== undefined && Date.parse(at) >= firstLateMs;

  if (source.isLate) {
    if (isLate && !doubt) return { handedIn: at, markedLate: true, problems: [] };
    if (!deadline.due) return markedLate(at, { code: "late-without-deadline" });
    if (deadline.isExtended) return markedLate(isLate ? undefined : at, { code: "late-with-extension" });
    return markedLate(new Date(firstLateMs).toISOString(), { code: "late-without-time" });
  }

  // `git pull --rebase` gives the student's commits the date of the update.
  if (isLate && authored < firstLateMs) return unknownTime({ code: "rewritten-commit" });
  // A platform that marks other work as late knows the deadline, so unmarked work was on time.
  if (isLate && deadline.hasMarks && source.isDownload)
    return doubt ? { problems: [] } : unknownTime({ code: "not-marked-late", time: at });
  return doubt && (at === undefined || isLate) ? unknownTime(doubt) : { handedIn: at, problems: [] };
}

function markedLate(handedIn: string | undefined, problem: Problem): SubmissionTime {
  return { handedIn, markedLate: true, problems: [problem] };
}

function unknownTime(cause: Problem): SubmissionTime {
  return { problems: [{ code: "unknown-time", cause }] };
}

/** Finds the newest modification time, and any reason to distrust it. */
function findNewestFile(files: readonly Entry[], source: Source): LastChange {
  const datedFiles = files.filter(({ changed = 0 }) => changed >= minTimeMs);
  const [newest] = datedFiles.sort((a, b) => b.changed! - a.changed!);
  if (!newest) return { doubt: { code: "no-dates" } };

  const { changed, isCopy } = newest;
  // Only files on disk have `isCopy`. This one is in an archive, which preserves dates, so its date can be trusted.
  if (isCopy === undefined) return { changed };
  // Platforms date files when they build the download, not when the student submits.
  if (source.isDownload) return { changed, doubt: { code: "download-dates" } };
  if (source.isDatedTogether) return { changed, doubt: { code: "shared-dates" } };
  if (!isCopy) return { changed };
  return { changed, doubt: { code: "copy-dates" } };
}

/**
 * If the files of at least `minStudents` students are all dated within this time, the dates show when the platform
 * built the download, and not when the students submitted.
 */
const packingMs = 5 * 60_000;
const minStudents = 3;

/** Flags the sources in each folder where several students' files share one date. */
export function flagSharedDates(sources: readonly Source[]): Source[] {
  return [...grouped(sources, ({ path }) => dirname(path)).values()].flatMap((group) =>
    haveOneDate(group) ? group.map((source) => ({ ...source, isDatedTogether: true })) : group,
  );
}

function haveOneDate(sources: readonly Source[]): boolean {
  const students = new Set<string>();
  let first = Number.POSITIVE_INFINITY;
  let last = 0;

  for (const source of sources)
    for (const { path, changed } of listDatedFiles(source)) {
      if (changed === undefined || !isWorkName(path)) continue;
      students.add(source.student);
      first = Math.min(first, changed);
      last = Math.max(last, changed);
      if (last - first > packingMs) return false;
    }

  return students.size >= minStudents;
}

/** Lists files whose dates come from this disk. Archives and repositories keep their own dates. */
function listDatedFiles({ path, files }: Source): readonly Entry[] {
  if (files) return files.map(statEntry);
  if (statKind(path) !== "folder" || isRepository(path)) return [];
  try {
    return listEntries(path);
  } catch {
    return []; // The error is reported when this student's work is collected.
  }
}
