/** Hand-in times. A platform's own time counts before the dates of files, and a doubt costs no student points. */

import { dirname } from "node:path";
import type { ClassSettings } from "../class-settings.ts";
import type { Attempt } from "../collection.ts";
import { grouped } from "../lists.ts";
import { lastOnTime } from "../read/class-clock.ts";
import { type Entry, entriesBelow, entryOf, kindOf } from "./entries.ts";
import { isWorkName } from "./file-names.ts";
import { isRepository } from "./git-source.ts";
import type { Place, Source } from "./source.ts";

/** A hand-in time, with remarks for the instructor. */
export type Judged = Pick<Attempt, "handedIn" | "markedLate" | "problems">;

/** The deadline, and the rules for late work. */
export interface Deadline {
  readonly due: string | undefined;
  /** Tells whether `due` is an extension, of which the platform may not know. */
  readonly isExtended: boolean;
  readonly late: ClassSettings["late"];
  /** Tells whether the platform has marked any work of this download as late. */
  readonly hasMarks: boolean;
}

const lastMs = Date.parse("9999-12-31T23:59:59Z");
/** The first date that counts. Reproducible archives date their files to the first day of their format: in 1970 or 1980. */
const firstMs = Date.parse("1981-01-01T00:00:00Z");

/** Finds the time at which the work in a folder of a place was handed in. */
export async function judgeTime(place: Place, folder: string, deadline: Deadline): Promise<Judged> {
  const { source, history } = place;
  if (source.at !== undefined) return { handedIn: source.at, problems: [] };
  const { changed, doubt } = (await history?.lastChange(folder)) ?? newestIn(place, folder);
  // Sources can name years beyond the range of dates; one of them must not stop a class.
  const at = changed === undefined ? undefined : new Date(Math.min(changed, lastMs)).toISOString();
  const firstLate = deadline.due ? lastOnTime(deadline.due, deadline.late.graceMinutes) + 1 : Number.POSITIVE_INFINITY;
  const isLate = at !== undefined && Date.parse(at) >= firstLate;
  if (source.isLate) {
    if (isLate && !doubt) return { handedIn: at, markedLate: true, problems: [] };
    if (!deadline.due) return marked(at, ', but class.json names no deadline for this task; add it as "due"');
    const extended = ", perhaps by the deadline of the class; with the extension, it does not count as late";
    if (deadline.isExtended) return marked(isLate ? undefined : at, extended);
    const undated = ", and does not say since when; it counts as if it had come just after the deadline";
    return marked(new Date(firstLate).toISOString(), undated);
  }
  // A platform that marks other work knows the deadline, so unmarked work came in time.
  if (isLate && deadline.hasMarks && source.isDownload)
    return doubt ? { problems: [] } : unknown(`its files are from ${at}, but the platform does not mark it`);
  return doubt && (at === undefined || isLate) ? unknown(doubt) : { handedIn: at, problems: [] };
}

function marked(handedIn: string | undefined, but: string): Judged {
  return { handedIn, markedLate: true, problems: [`the platform marks it as late${but}`] };
}

function unknown(why: string): Judged {
  return { problems: [`it is not known when this was handed in, so it does not count as late: ${why}`] };
}

/** Finds the last change of a folder's files, and the reason why the work can be older, or has no time. */
function newestIn({ all, source }: Place, folder: string): { changed?: number | undefined; doubt?: string } {
  const dated = all.filter(({ path, changed = 0 }) => path.startsWith(folder) && changed >= firstMs);
  const [newest] = dated.sort((a, b) => b.changed! - a.changed!);
  if (!newest) return { doubt: "its files have no dates" };
  const { changed, isCopy } = newest;
  // Files in an archive keep their own dates.
  if (isCopy === undefined) return { changed };
  // Platforms date files when they pack a download, and not when a student hands them in.
  if (source.isDownload) return { changed, doubt: "the platform's download has dated its files" };
  if (source.isDatedTogether)
    return { changed, doubt: "all students' files have one date, which is that of a download or a copy" };
  return isCopy
    ? { changed, doubt: "its files are as old as their copies on this disk; copy with cp -a" }
    : { changed };
}

/** A platform packs the work of a class within minutes, and several students do not all hand in so close together. */
const [packingMs, several] = [5 * 60_000, 3];

/** Marks the sources of each folder in which the work of several students has one date. */
export function withCommonDates(sources: readonly Source[]): Source[] {
  return [...grouped(sources, ({ path }) => dirname(path)).values()].flatMap((own) =>
    haveOneDate(own) ? own.map((source) => ({ ...source, isDatedTogether: true })) : own,
  );
}

function haveOneDate(sources: readonly Source[]): boolean {
  const dated = new Set<string>();
  let [first, last] = [Number.POSITIVE_INFINITY, 0];
  for (const source of sources)
    for (const { path, changed } of filesOf(source)) {
      if (changed === undefined || !isWorkName(path)) continue;
      dated.add(source.student);
      [first, last] = [Math.min(first, changed), Math.max(last, changed)];
      if (last - first > packingMs) return false;
    }
  return dated.size >= several;
}

/** Files that have dates on this disk. Those in archives and repositories keep their own. */
function filesOf({ path, files }: Source): readonly Entry[] {
  if (files) return files.map(entryOf);
  if (kindOf(path) !== "folder" || isRepository(path)) return [];
  try {
    return entriesBelow(path);
  } catch {
    return []; // The collection of this student gives the reason.
  }
}
