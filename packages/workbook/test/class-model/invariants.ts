/** What must hold for a class after every command. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { lookAt, readClass } from "@workbook/classroom/internal";
import { unzipSync } from "fflate";
import { expect } from "vitest";
import { getStanding } from "../../../classroom/src/standings/graded-class.ts";
import { contentsOf } from "../../../intake/src/files.ts";
import { first, names } from "../class-course.ts";
import type { Outcome } from "./actions.ts";
import type { Model, Student } from "./model.ts";
import { type Course, importGrade } from "./platform.ts";

/** The gradebook's grades, of which the empty ones are `undefined`. */
export type Grades = ReadonlyMap<Student, number | undefined>;

/** The class as the instructor sees it. */
export function observe(model: Model, course: Course) {
  const read = (path: string) => readFileSync(join(course.dir, path), "utf8");
  const stored = JSON.parse(read("gradebook.json")).grades as { student: string; final: number }[];
  const table = read("exports/grades.csv");
  const look = lookAt(readClass(course.dir));

  const grades: Grades = new Map(
    model.enrolled.map((student) => {
      const id = course.idOf(student);
      const isEmpty = findRow(table, new RegExp(`^${id},`))[findRow(table, /student,/).indexOf("counts")] === "";
      return [student, isEmpty ? undefined : stored.find((grade) => grade.student === id)?.final];
    }),
  );
  const reasonsFor = (student: Student) =>
    look.flatMap((one) => (one.student === course.idOf(student) ? one.reason : []));
  return { model, course, read, grades, reasonsFor };
}
type View = ReturnType<typeof observe>;

function findRow(table: string, pattern: RegExp): string[] {
  const line = table.split("\n").find((one) => pattern.test(one));
  expect(line, `a row that matches ${pattern}`).toBeDefined();
  return line!.replace(/"[^"]*"/g, "text").split(",");
}

export function expectUploadsToAgree({ model, course, read, grades }: View): void {
  const platform = model.platform === "moodle" ? "moodle" : "canvas";
  const upload = read(platform === "moodle" ? `exports/moodle/${first}.csv` : "exports/canvas-gradebook.csv");
  const archive = join(course.dir, "exports", platform, `${first}-feedback.zip`);
  const pages = Object.entries(existsSync(archive) ? unzipSync(readFileSync(archive)) : {});

  for (const [student, grade] of grades) {
    const number = (platform === "moodle" ? 701 : 501) + student.index;
    const imported = importGrade(model, student, upload);
    const ownTable = findRow(read("exports/moodle.csv"), new RegExp(`,${course.idOf(student)},`));
    // Moodle takes no extra credit, and its worksheet can't clear a grade.
    const cell = `${grade === undefined ? "" : Math.min(grade, 20)}`;
    const uploaded = platform === "moodle" ? cell || (student.platformGrade ?? "") : `${grade ?? ""}`;
    expect([imported, ownTable.at(-1)], `the tables of ${names[student.index]}`).toEqual([uploaded, cell]);

    const [, page] = pages.find(([name]) => name.includes(`_${number}_`)) ?? [];
    const html = page && (platform === "moodle" ? page : unzipSync(page)["feedback.html"]!);
    const heading = grade === undefined ? "not graded yet" : `${grade} of 20`;
    if (html) expect(Buffer.from(html).toString()).toContain(`${first}: ${heading}`);
  }
}

export function expectOthersUnchanged({ grades }: View, before: Grades, { concerns }: Outcome): void {
  const others = concerns ? [...grades.keys()].filter((student) => student !== concerns) : [];
  for (const student of others) expect(grades.get(student), names[student.index]).toBe(before.get(student));
}

export function expectChangesListed({ grades, reasonsFor }: View, before: Grades, outcome: Outcome): void {
  for (const [student, grade] of grades) {
    const from = before.get(student);
    const isNewZero = before.has(student) && from === undefined && grade === 0;
    if (isNewZero) expect(outcome.output.replace(/\s+/g, " ")).toContain("changed from empty to 0");
    if (from === undefined || from === grade) continue;

    const by = outcome.causeFor(student);
    const to = grade ?? "not collected since due";
    const stays = reasonsFor(student).some((one) => one.code === "changed" && one.by === by && one.to === to);
    // The instructor's own decision about a student is listed only once.
    const wasShown = outcome.output.replace(/\s+/g, " ").includes(`changed from ${from} to ${grade ?? "empty"}`);
    const isListed = stays || (student === outcome.concerns && wasShown);
    expect(isListed, `${names[student.index]}: ${from} to ${to} by ${by}\n${outcome.output}`).toBe(true);
  }
}

/**
 * Canvas's marks refer to the deadline at the time of the download, so after it has moved, the instructor has to check.
 */
const doubtsAboutTime = ["unknown-time", "lateness-guessed", "lateness-lower-bound"];

/** The model's grades follow from all manual grades and extensions, and from the dates of the students' own changes. */
export function expectEntriesToCount({ model, course, read, grades, reasonsFor }: View): void {
  for (const [student, grade] of grades) {
    const mayBeInDoubt = model.platform === "canvas" && model.hasDeadlineMoved;
    const isInDoubt = mayBeInDoubt && reasonsFor(student).some(({ code }) => doubtsAboutTime.includes(code));
    if (!isInDoubt) expect(grade, `the grade of ${names[student.index]}`).toBe(model.gradeOf(student));
    if (student.comment) expect(read(`report/students/${course.idOf(student)}.html`)).toContain(student.comment);
  }
}

/** Each comment on a line reaches its student, whatever was submitted since, and nobody else. */
export function expectLineComments({ model, course }: View): void {
  const data = readClass(course.dir);
  for (const student of model.enrolled) {
    const texts = getStanding(data, course.idOf(student), first).comments.flatMap(({ text, lines }) =>
      lines ? text : [],
    );
    expect(texts.sort(), `the comments of ${names[student.index]}`).toEqual(student.lineComments.toSorted());
  }
}

export function expectUnusedWorkListed({ model, grades, reasonsFor }: View): void {
  for (const [student, grade] of grades) {
    const timely = model.timelyUpload(student);
    const isUnused = timely && timely !== model.countedUpload(student) && student.manualGrade === undefined;
    if (!isUnused || grade === 20) continue;

    const codes = reasonsFor(student).map(({ code }) => code);
    const isListed = codes.some((code) => code === "timely-work-unused" || doubtsAboutTime.includes(code));
    expect(isListed, `the timely work of ${names[student.index]}`).toBe(true);
  }
}

/** What a merge can take away for good: a line of `class.json`, and work whose download `forget` has emptied. */
export const mergeLosses = ["extension-differs", "work-lost"];

/** No edit on the model's platform outlasts its action, and all of its uploads belong to students. */
export function expectNoFalseAlarms({ grades, reasonsFor }: View): void {
  const codes = [...grades.keys()].flatMap(reasonsFor).map(({ code }) => code);
  const falseAlarms = ["upload-replaces", "not-in-upload", "attempts-differ", "refused", "remark", ...mergeLosses];
  expect(codes.filter((code) => falseAlarms.includes(code))).toEqual([]);
}

export function expectNoTraceOfTheForgotten({ model, course }: View): void {
  const forgotten = model.students.filter(({ isForgotten }) => isForgotten);
  const files = forgotten.length === 0 ? [] : [...contentsOf(course.dir)];

  for (const { index } of forgotten) {
    const [given, family] = names[index]!.split(" ");
    const name = new RegExp(`${given} (${family}|Moss)|(${family}|Moss)(, )?${given}`, "i");
    expect(files.flatMap(([path, text]) => (name.test(text.toString("latin1")) ? path : []))).toEqual([]);
  }
}
