/** Learning platforms. Another platform is a row of the table: how it names uploads, and how its gradebook names an assignment. */

import { existsSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { DEFAULT_SCHEMA, loadAll, Type } from "js-yaml";
import { z } from "zod";
import { momentIn } from "../read/moment.ts";
import { diskPath } from "../read/spelling.ts";

/** A platform's gradebook, with a column for each assignment. */
export interface GradebookForm {
  /** The name of an assignment's column: its `title`, and `outOf` and the `shown` form of the grades, if the name says them. */
  readonly assignment: RegExp;
  /** The platform's word for grades as points. */
  readonly points: string;
  /** The way to upload a table with grades. */
  readonly import: string;
  /** The first cell of the row that says what each assignment is out of, if there is one. */
  readonly limits?: string;
  /** The platform's own number of a student. It can be another student's id by chance. */
  readonly ownNumber?: string;
  /** Separators of the platform's import, which reads UTF-8 alone. Without this entry, it reads each file in the form that it wrote. */
  readonly reads?: readonly string[];
}

interface Platform {
  readonly name: string;
  /** Forms of the names that the platform gives to uploads. */
  readonly uploads: readonly RegExp[];
  readonly gradebook?: GradebookForm;
}

/** The platforms. The commands name a gradebook by its key. */
export const platforms = {
  /** `Assignment: Quiz (Real)`, or `Quiz (Real)` for an item that only the gradebook has. The words depend on the language. */
  moodle: {
    name: "Moodle",
    uploads: [/^(?<who>.+)_assignsubmission_[a-z]+_?(?<upload>.*)$/],
    gradebook: {
      assignment: /^(?:\p{L}[^:：]*[:：]\s*)?(?<title>\S.*?)\s*\((?<shown>[^()]*\p{L}[^()]*)\)\s*$/su,
      points: "Real",
      import: "in Moodle's gradebook, choose Import, CSV file",
      reads: [",", ";", "\t", ":"],
    },
  },
  /** `Quiz [Total Pts: 20 Score] |123456`. Sums have further words before their number: `up to 20`. */
  blackboard: {
    name: "Blackboard",
    uploads: [
      /^(?<who>(?:.+_)?(?<login>[^_]+))_attempt_(?<date>\d{4}-\d\d-\d\d)-(?<time>\d\d-\d\d-\d\d)(?:_(?<upload>.+)|\.\w+)?$/,
    ],
    gradebook: {
      assignment: /^(?<title>.*?)\s*\[[^\]:]*:\s*(?<outOf>[\d.,]+)(?<shown>[^\]]*)\]\s*\|\s*\d+\s*$/s,
      points: "Score",
      import: "in Blackboard's gradebook, choose Work Offline, Upload",
    },
  },
  /** `Quiz Points Grade <Numeric MaxPoints:20 Weight:10>`. */
  brightspace: {
    name: "Brightspace",
    // A name, perhaps numbers before it, and a date in the form of the country: `Nov 30, 2026 1023 AM`, `30 November, 2026 1023`.
    uploads: [
      /^(?<who>.+) - (?<day>(?:\p{L}+\.? \d{1,2}|\d{1,2}\.? \p{L}+\.?),? \d{4}) (?<hour>\d{1,2})[-.]?(?<minute>\d\d)(?: (?<half>[AP]M))?(?: - (?<upload>.+))?$/u,
    ],
    gradebook: {
      assignment: /^(?<title>.*?)\s*Points Grade\s*(?:<.*?MaxPoints:(?<outOf>[\d.,]+).*>)?\s*$/s,
      points: "Points grade",
      import: "in Brightspace, choose Grades, Enter Grades, Import",
    },
  },
  sakai: {
    name: "Sakai",
    // A name with a login, or those of a group: `Lee, Ann(alee); Ek, Bo(bek)`.
    uploads: [/^(?<who>[^()]+,[^()]*(?<! )\([^()]+\)(?:; .+\))?)(?:_Submission attachment\(s\)_(?<upload>.+))?$/],
  },
  /** Canvas knows an assignment by the number behind its name, and calculates columns of sums itself [lib/gradebook_importer.rb of github.com/instructure/canvas-lms]. */
  canvas: {
    name: "Canvas",
    // A name, perhaps a mark, the student's number, the file's number, and the file's name.
    uploads: [
      /^(?<who>.+?_(?<late>LATE_)?\d+)_(?<number>\d+)_(?<upload>.+)$/,
      /^(?<who>[^_]+_(?<late>LATE_)?[^_]+)_(?<number>\d+)_(?<upload>.+)$/,
    ],
    gradebook: {
      assignment: /^(?!.*(Current|Final|Override) (Score|Points|Grade))(?<title>.*?)\s*\(\d+\)\s*$/s,
      points: "Points",
      import: "in Canvas, choose Grades, Import",
      limits: "Points Possible",
      ownNumber: "ID",
      reads: [",", ";"],
    },
  },
} as const satisfies Record<string, Platform>;

/** The parts of the name of an upload. */
export interface UploadName {
  /** The part that identifies the student. */
  readonly who: string;
  /** The student's login alone, if the platform writes it behind the title of the assignment. */
  readonly login?: string | undefined;
  /** The name that the student gave. */
  readonly upload: string;
  /** The platform that made the name, if one did. */
  readonly platform?: string;
  /** Tells whether a platform made the name. The download of a platform dates its files itself. */
  readonly isDownload: boolean;
  /** Tells whether the platform marks the work as late. */
  readonly isLate: boolean;
  /** The time at which the platform received the work, by its own clock, such as `2026-11-30T10:23:00`. */
  readonly clock?: string | undefined;
  /** Canvas's number of the uploaded file. A later file has a higher one. */
  readonly number?: number | undefined;
}

/** Reads the name of a file or a folder. */
export function readPlatformName(name: string): UploadName {
  for (const { name: platform, uploads } of Object.values(platforms)) {
    const parts = uploads.map((pattern) => pattern.exec(name)?.groups).find((groups) => groups);
    if (!parts) continue;
    const { who = name, upload, late, number, login } = parts;
    const marks = { isLate: late !== undefined, number: number ? Number(number) : undefined, clock: clockIn(parts) };
    return { who, login, upload: upload || name, platform, isDownload: true, ...marks };
  }
  return { who: name, upload: name, isDownload: false, isLate: false };
}

/** Finds the platform's name of an upload in the path of a submission's source, which lists further loose files after a comma. */
export function findUpload(source: string): UploadName | undefined {
  const names = source.replace(/(?<=\.\w+), [^/]*$/, "").split(/[/\\]/);
  return names.map(readPlatformName).findLast(({ isDownload }) => isDownload);
}

function clockIn({ date, time, day, hour, minute, half }: Readonly<Record<string, string>>): string | undefined {
  if (date !== undefined) return `${date}T${time?.replaceAll("-", ":")}`;
  try {
    return day && momentIn(`${day} ${hour}:${minute} ${half ?? ""}`.trim());
  } catch {
    return undefined; // The month is in a language that is not known here.
  }
}

/** The name of the file in which Gradescope lists the submissions of a download. */
export const listName = "submission_metadata.yml";
const mostBytes = 256 * 2 ** 20;

/** Objects of Ruby, such as a time with its time zone. */
const ofRuby = new Type("!ruby/", { kind: "mapping", multi: true, construct: (data) => data?.utc ?? data });
const schema = DEFAULT_SCHEMA.extend(ofRuby);

const cell = z
  .union([z.string(), z.number()])
  .nullish()
  .transform((value) => String(value ?? ""));
const submitter = z
  .object({ ":name": cell, ":sid": cell, ":email": cell })
  .transform((person) => [person[":name"], person[":sid"], person[":email"]]);
const listedSchema = z
  .object({ ":submitters": z.array(submitter), ":created_at": z.union([z.date(), z.string()]).nullish() })
  .transform((one) => ({ submitters: one[":submitters"], at: isoTime(one[":created_at"]) }));

/** One folder of the list: all students of the submission, each by name, number and address, and the time at which Gradescope received it. */
export type Listed = z.output<typeof listedSchema>;

/**
 * Reads the list of a download, by folder; empty if there is no list.
 * @throws Error when the file is no list of Gradescope
 */
export function readGradescopeList(from: string): Map<string, Listed> {
  const file = join(from, listName);
  if (!existsSync(file)) return new Map();
  if (statSync(file).size > mostBytes) throw new Error(`${file} has more than ${mostBytes} bytes`);
  try {
    // The list can have several documents: Gradescope ends one after some submissions.
    const documents = loadAll(readFileSync(file, "utf8"), null, { filename: file, schema });
    return new Map(documents.flatMap((one) => Object.entries(z.record(z.string(), listedSchema).parse(one ?? {}))));
  } catch (error) {
    const why = error instanceof z.ZodError ? z.prettifyError(error) : (error as Error).message;
    throw new Error(`${file} is no list of Gradescope's: ${why}`);
  }
}

/** Writes a time in UTC; `undefined` for what is no time. */
export function isoTime(time: string | Date | null | undefined): string | undefined {
  return new Date(time ?? Number.NaN).toJSON() ?? undefined;
}

/** A moment as older versions write it, in UTC: `20261130101500000`. */
const digits = /^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)\d*$/;

/** Reads the time at which Sakai received the work in a folder. */
export function receivedBySakai(folder: string): string | undefined {
  const file = diskPath(join(folder, "timestamp.txt"));
  if (!existsSync(file)) return undefined;
  const text = readFileSync(file, "utf8").trim().replace(digits, "$1-$2-$3T$4:$5:$6Z");
  return /^\d{4}-.*Z$/.test(text) ? isoTime(text) : undefined;
}
