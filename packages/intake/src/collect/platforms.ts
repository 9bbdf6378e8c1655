/**
 * Learning platforms: how each names its uploads and its gradebook columns. Supporting another one means adding a row
 * to the table.
 */

import { existsSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { formatSize } from "@workbook/harness/json-file";
import { DEFAULT_SCHEMA, loadAll, Type } from "js-yaml";
import * as z from "zod";
import { memoize } from "../lists.ts";
import { parseDateTime } from "../read/date-time.ts";
import { diskPath } from "../read/path-encoding.ts";
import { downloadLimits } from "./limits.ts";

/** A platform's gradebook, with a column for each assignment. */
export interface GradebookForm {
  /**
   * Matches an assignment's column header, capturing its `title` and, if present, `outOf` and the `shown` grade format.
   */
  readonly assignment: RegExp;
  /** The platform's name for the grade format that shows points. */
  readonly points: string;
  /** Instructions for uploading grades. */
  readonly import: string;
  /** The first cell of the row with each assignment's maximum points, if there is one. */
  readonly limits?: string;
  /** The column with the platform's own user number, which may equal another student's id by chance. */
  readonly ownNumber?: string;
  /**
   * The separators that the platform's import accepts, in UTF-8 only. If absent, it accepts the format that it
   * exported.
   */
  readonly reads?: readonly string[];
}

interface LmsPlatform {
  readonly name: string;
  /** Patterns for the names that the platform gives to uploads. */
  readonly uploads: readonly RegExp[];
  readonly gradebook?: GradebookForm;
}

/** The supported platforms. Commands refer to a gradebook by its key. */
export const platforms = {
  /**
   * `Assignment: Quiz (Real)`, or `Quiz (Real)` for an item that only the gradebook has. The words depend on the
   * language.
   */
  moodle: {
    name: "Moodle",
    uploads: [/^(?<who>.+)_assignsubmission_[a-z]+_?(?<upload>.*)$/],
    gradebook: {
      assignment: /^(?:\p{L}[^:：]*[:：]\s*)?(?<title>\S.*?)\s*\((?<shown>[^()]*\p{L}[^()]*)\)\s*$/su,
      points: "Real",
      import:
        "in Moodle's gradebook, choose Import, CSV file.\nMoodle rejects the file if one of its grades was changed after your download. So if you've uploaded since, download the table again, and pass it to this command first.\nIf Moodle rejects it for a locked grade, unlock that grade. Or pass the assignment's grading worksheet too, and locked grades get a file of their own.",
      reads: [",", ";", "\t", ":"],
    },
  },
  /** `Quiz [Total Pts: 20 Score] |123456`. Totals have extra words before the number: `up to 20`. */
  blackboard: {
    name: "Blackboard",
    uploads: [
      /^(?<who>(?:.+_)?(?<login>[^_]+))_attempt_(?<date>\d{4}-\d\d-\d\d)-(?<time>\d\d-\d\d-\d\d)(?:_(?<upload>.+)|\.\w+)?$/,
    ],
    gradebook: {
      assignment: /^(?<title>.*?)\s*\[[^\]:]*:\s*(?<outOf>[\d.,]+)(?<shown>[^\]]*)\]\s*\|\s*\d+\s*$/s,
      points: "Score",
      import: "in Blackboard's gradebook, choose Upload Gradebook",
      reads: [","],
    },
  },
  /** `Quiz Points Grade <Numeric MaxPoints:20 Weight:10>`. */
  brightspace: {
    name: "Brightspace",
    // A name, optionally preceded by numbers, and a localized date: `Nov 30, 2026 1023 AM`, `30 November, 2026 1023`.
    uploads: [
      /^(?<who>.+) - (?<day>(?:\p{L}+\.? \d{1,2}|\d{1,2}\.? \p{L}+\.?),? \d{4}) (?<hour>\d{1,2})[-.]?(?<minute>\d\d)(?: (?<half>[AP]M))?(?: - (?<upload>.+))?$/u,
    ],
    gradebook: {
      assignment: /^(?<title>.*?)\s*Points Grade\s*(?:<.*?MaxPoints:(?<outOf>[\d.,]+).*>)?\s*$/is,
      points: "Points grade",
      import: "in Brightspace, choose Grades, Enter Grades, Import",
    },
  },
  sakai: {
    name: "Sakai",
    // A name with a login, or those of a group: `Lee, Ann(alee); Ek, Bo(bek)`.
    uploads: [/^(?<who>[^()]+,[^()]*(?<! )\([^()]+\)(?:; .+\))?)(?:_Submission attachment\(s\)_(?<upload>.+))?$/],
  },
  /**
   * Canvas identifies an assignment by the number after its name, and computes totals itself [lib/gradebook_importer.rb
   * of github.com/instructure/canvas-lms].
   */
  canvas: {
    name: "Canvas",
    // A name, an optional late marker, the user's number, the file's number, and the file's name.
    uploads: [
      /^(?<who>.+?_(?<late>LATE_)?\d+)_(?<number>\d+)_(?<upload>.+)$/,
      /^(?<who>[^_]+_(?<late>LATE_)?[^_]+)_(?<number>\d+)_(?<upload>.+)$/,
    ],
    gradebook: {
      assignment: /^(?!.*(Current|Final|Override) (Score|Points|Grade))(?<title>.*?)\s*\(\d+\)\s*$/is,
      points: "Points",
      import: "in Canvas, choose Grades, Import",
      limits: "Points Possible",
      ownNumber: "ID",
      reads: [",", ";"],
    },
  },
} as const satisfies Record<string, LmsPlatform>;

export interface UploadName {
  /** The part that identifies the student. */
  readonly who: string;
  /** The student's login, if the platform writes it after the assignment's title. */
  readonly login?: string | undefined;
  /** The name that the student gave. */
  readonly upload: string;
  /** The platform that generated the name, if any. */
  readonly platform?: string;
  /** Whether a platform generated the name. If so, it also set the file dates. */
  readonly isDownload: boolean;
  readonly isLate: boolean;
  /** When the platform received the work, in its local time, such as `2026-11-30T10:23:00`. */
  readonly clock?: string | undefined;
  /** Canvas's file number, which increases with each upload. */
  readonly number?: number | undefined;
}

export function parseUploadName(name: string): UploadName {
  for (const { name: platform, uploads } of Object.values(platforms)) {
    const parts = uploads.map((pattern) => pattern.exec(name)?.groups).find((groups) => groups);
    if (!parts) continue;

    const { who = name, upload, late, number, login } = parts;
    const info = { isLate: late !== undefined, number: number ? Number(number) : undefined };
    return { who, login, upload: upload || name, platform, isDownload: true, ...info, clock: parseUploadTime(parts) };
  }
  return { who: name, upload: name, isDownload: false, isLate: false };
}

/** Each save in a review asks about every source in the class. */
const maxCachedSources = 50_000;

/** Finds the upload's name in a submission's `source`, which lists further loose files after a comma. */
export const findUpload = memoize((source: string): UploadName | undefined => {
  const names = source.replace(/(?<=\.\w+), [^/]*$/, "").split(/[/\\]/);
  return names.map(parseUploadName).findLast(({ isDownload }) => isDownload);
}, maxCachedSources);

function parseUploadTime(parts: Readonly<Record<string, string>>): string | undefined {
  const { date, time, day, hour, minute, half } = parts;
  if (date !== undefined) return `${date}T${time?.replaceAll("-", ":")}`;
  try {
    return day && parseDateTime(`${day} ${hour}:${minute} ${half ?? ""}`.trim());
  } catch {
    return undefined; // The month name is in an unsupported language.
  }
}

export const gradescopeMetadataFile = "submission_metadata.yml";

/** Ruby objects, such as a time with its zone. */
const rubyObject = new Type("!ruby/", { kind: "mapping", multi: true, construct: (data) => data?.utc ?? data });
const schema = DEFAULT_SCHEMA.extend(rubyObject);

const cell = z
  .union([z.string(), z.number()])
  .nullish()
  .transform((value) => String(value ?? ""));
const submitter = z
  .object({ ":name": cell, ":sid": cell, ":email": cell })
  .transform((person) => [person[":name"], person[":sid"], person[":email"]]);
/** The length is checked first, because with YAML's aliases, every entry can repeat a long list for free. */
const submitters = z
  .custom(
    (list) => !Array.isArray(list) || list.length <= downloadLimits.groupMembers,
    `a group has more than ${downloadLimits.groupMembers} members, which is the limit`,
  )
  .pipe(z.array(submitter));
const gradescopeEntrySchema = z
  .object({ ":submitters": submitters, ":created_at": z.union([z.date(), z.string()]).nullish() })
  .transform((entry) => ({ submitters: entry[":submitters"], at: isoTime(entry[":created_at"]) }));
const metadataSchema = z.record(z.string(), gradescopeEntrySchema);

/** One submission: its students, each as name, number and email, and when Gradescope received it. */
export type GradescopeEntry = z.output<typeof gradescopeEntrySchema>;

/**
 * Reads a download's metadata, keyed by folder. The map is empty if there is no metadata file.
 * @throws Error when the file is malformed
 */
export function readGradescopeMetadata(from: string): Map<string, GradescopeEntry> {
  const file = join(from, gradescopeMetadataFile);
  if (!existsSync(file)) return new Map();

  const maxBytes = downloadLimits.gradescopeMetadataBytes;
  if (statSync(file).size > maxBytes)
    throw new Error(`${file} is larger than the limit of ${formatSize(maxBytes)}; export the sections one by one`);

  try {
    // Gradescope may split the file into several YAML documents.
    const documents = loadAll(readFileSync(file, "utf8"), null, { filename: file, schema });
    return new Map(documents.flatMap((document) => Object.entries(metadataSchema.parse(document ?? {}))));
  } catch (error) {
    const isInvalid = error instanceof z.ZodError;
    const why = isInvalid ? z.prettifyError({ issues: error.issues.slice(0, 1) }) : (error as Error).message;
    throw new Error(`${file} is not valid Gradescope metadata: ${why}`);
  }
}

/** Formats a time in UTC. Returns `undefined` for an invalid one. */
export function isoTime(time: string | Date | null | undefined): string | undefined {
  return new Date(time ?? Number.NaN).toJSON() ?? undefined;
}

/** The UTC format of older Sakai versions: `20261130101500000`. */
const compactTimestamp = /^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)\d*$/;
/** A longer file with this name is something else. */
const maxTimestampBytes = 1024;

export function readSakaiTimestamp(folder: string): string | undefined {
  const file = diskPath(join(folder, "timestamp.txt"));
  if (!existsSync(file) || statSync(file).size > maxTimestampBytes) return undefined;
  const text = readFileSync(file, "utf8").trim().replace(compactTimestamp, "$1-$2-$3T$4:$5:$6Z");
  return /^\d{4}-.*Z$/.test(text) ? isoTime(text) : undefined;
}
