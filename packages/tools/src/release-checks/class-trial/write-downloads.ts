/** Generates the downloads of a fictional class in the formats of Canvas and Moodle, for end-to-end trials. */

import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { readExercise } from "@workbook/grading";
import { ZipFile } from "yazl";
import type { KnownSubmission } from "./write-class.ts";

export const downloadPlatforms = ["canvas", "moodle"] as const;

export interface Upload {
  /** The number of the student in the class, from 0. */
  readonly student: number;
  readonly submission: Pick<KnownSubmission, "files">;
  /** When the student packed the submission. */
  readonly at: Date;
  readonly isLate?: boolean;
  readonly isUnreadableArchive?: boolean;
}

/** A course on a platform. */
export interface FictionalCourse {
  readonly platform: (typeof downloadPlatforms)[number];
  /** Students as `First Last`. */
  readonly students: readonly string[];
  readonly task: string;
  readonly uploads: readonly Upload[];
}

/** Fictional names, including accents, multi-word names, and a shared family name. */
export const fictionalNames = [
  ...["Ann Lee", "Bo Lee", "Zoë Müller", "José García López", "Wei Zhang", "Siobhán O'Neill"],
  ...["Priya Raman", "Łukasz Nowak", "Noor al-Sayed", "Ida Berg", "Tom van Dijk", "Emeka Obi"],
];

/** Writes all submissions of an exercise, and the gradebook templates. */
export async function writeDownloads(root: string, folder: string, course: FictionalCourse): Promise<void> {
  mkdirSync(folder, { recursive: true });
  const title = readExercise(root, course.task).title.replace(/:.*/, "");
  const tables = course.platform === "canvas" ? canvasTables(course, title) : moodleTables(course, title);
  for (const [name, text] of Object.entries(tables)) writeFileSync(join(folder, name), text);
  const name = course.platform === "canvas" ? "submissions.zip" : `DS101-${title}-77.zip`;
  writeFileSync(join(folder, name), await zipSubmissions(course));
}

const pointsOfTask = 20;
/** Platforms assign new upload and participant ids for each assignment. */
const offsetFor = (task: string) => 1000 * Number.parseInt(task, 10);

function splitName(name: string): readonly [first: string, last: string] {
  const [first = "", ...last] = name.split(" ");
  return [first, last.join(" ")];
}

function toLogin(name: string): string {
  return name
    .normalize("NFKD")
    .replace(/\p{M}/gu, "")
    .replace(/ł/gi, "l")
    .toLowerCase()
    .replace(/[^a-z]/g, "");
}

function canvasTables({ students }: FictionalCourse, title: string): Record<string, string> {
  const rows = students.map((name, index) => {
    const [first, last] = splitName(name);
    return `"${last}, ${first}",${5101 + index},${20260001 + index},${toLogin(name)},DS101,,,`;
  });
  const header = `Student,ID,SIS User ID,SIS Login ID,Section,${title} (4711),Current Score,Final Score`;
  const limits = `    Points Possible,,,,,${pointsOfTask.toFixed(2)},(read only),(read only)`;
  const text = [header, limits, ...rows, '"Student, Test",5999,,5b1b9f0c,DS101,,,'].join("\n");
  return { "2026-12-02T1010_Grades-DS101.csv": `\ufeff${text}\n` };
}

function moodleTables({ students, uploads, task }: FictionalCourse, title: string): Record<string, string> {
  const address = (name: string) => `${toLogin(name)}@example.org`;
  const people = students.map((name) => [...splitName(name), address(name)].map((cell) => `"${cell}"`).join());
  const rows = students.map((name, index) => {
    const upload = uploads.find(({ student }) => student === index);
    const state = upload ? `Submitted for grading${upload.isLate ? " - 5 hours late" : ""}` : "No submission";
    const time = upload?.at.toLocaleString("en-GB", { dateStyle: "full", timeStyle: "short" }) ?? "-";
    return `"Participant ${8101 + offsetFor(task) + index}","${name}",${address(name)},"${state}",,"${pointsOfTask.toFixed(2)}",Yes,"${time}",-,`;
  });
  const header =
    'Identifier,"Full name","Email address",Status,Grade,"Maximum grade","Grade can be changed","Last modified (submission)","Last modified (grade)","Feedback comments"';
  return {
    "courseid_12_participants.csv": `\ufeff${['"First name","Last name","Email address"', ...people].join("\n")}\n`,
    [`Grades-DS101-${title}-77.csv`]: `\ufeff${[header, ...rows].join("\n")}\n`,
  };
}

async function zipSubmissions({ platform, students, task, uploads }: FictionalCourse): Promise<Buffer> {
  const zip = new ZipFile();
  for (const [index, { student, submission, at, isLate = false, isUnreadableArchive = false }] of uploads.entries()) {
    const archive = `${task}.${isUnreadableArchive ? "rar" : "zip"}`;
    const name = students[student]!;
    const [first, last] = splitName(name);
    const person = platform === "canvas" ? toLogin(`${last}${first}`) : name;
    const path =
      platform === "canvas"
        ? `${person}_${isLate ? "LATE_" : ""}${5101 + student}_${90210 + offsetFor(task) + index}_${archive}`
        : `${person}_${8101 + offsetFor(task) + student}_assignsubmission_file/${archive}`;
    zip.addBuffer(isUnreadableArchive ? Buffer.from("Rar!\x1a\x07\x00") : await pack(task, submission, at), path);
  }
  return toBuffer(zip);
}

/** The archive that `npm run pack` writes. */
function pack(task: string, { files }: Upload["submission"], mtime: Date): Promise<Buffer> {
  const zip = new ZipFile();
  for (const [path, text] of Object.entries(files)) zip.addBuffer(Buffer.from(text), `${task}/src/${path}`, { mtime });
  return toBuffer(zip);
}

function toBuffer(zip: ZipFile): Promise<Buffer> {
  zip.end();
  return buffer(zip.outputStream);
}
