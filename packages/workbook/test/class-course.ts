/**
 * A course on Canvas or Moodle, as its instructor downloads it. The command `class` is real, and the grader reads its
 * verdict from the code.
 */

import { mkdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { ClassToGrade, type Grade, type Look } from "@workbook/classroom";
import { record } from "@workbook/classroom/internal/test/graded-class";
import { createTempFolder } from "@workbook/test-kit";
import { beforeAll, expect, onTestFinished, vi } from "vitest";
import { ZipFile } from "yazl";
import * as graderHashes from "../../classroom/src/grade/grader-hash.ts";
import * as materials from "../../classroom/src/report/materials.ts";
import { contentsOf } from "../../intake/src/files.ts";
import { inThisProcess } from "./command.ts";

const grader = { maxPoints: 100 };

/**
 * Spares a test file's commands from reading the course again and again: the grader's hash is a constant, and all
 * reports share the first one's lessons and known bugs. With `vi.mock`, the file would have to load all commands again.
 */
export function stubCourse(): void {
  beforeAll(() => {
    const { getMaterials } = materials;
    let firstReport: Parameters<typeof getMaterials>[0] | undefined;
    const stubs = [
      vi.spyOn(graderHashes, "graderHash").mockReturnValue("grader"),
      vi.spyOn(materials, "getMaterials").mockImplementation((report, task) => {
        firstReport ??= report;
        return getMaterials(firstReport, task);
      }),
    ];

    return () => {
      for (const stub of stubs) stub.mockRestore();
    };
  });
}

/** For the rest of the test, the course has another grader, which gives no more than these points. */
export function changeGrader(maxPoints: number): void {
  grader.maxPoints = maxPoints;
  onTestFinished(() => {
    grader.maxPoints = 100;
  });
}

/** Lets each job find a prepared result, so that nothing is really graded. */
export function prepareResults() {
  const { jobs } = ClassToGrade.prototype;
  return vi.spyOn(ClassToGrade.prototype, "jobs").mockImplementation(function (this: ClassToGrade) {
    // The class has just hashed the real grader.
    const { graders } = this as unknown as { graders: Map<string, string> };
    if (grader.maxPoints < 100) for (const [task, hash] of graders) graders.set(task, `${hash}-${grader.maxPoints}`);

    const all = jobs.call(this);
    for (const { key, task, dir } of all.filter(({ key }) => !this.results.has(key))) {
      const points = /earns (\d+)/.exec([...contentsOf(dir).values()].join())?.[1];
      const broken = record({ points: 0, status: "failed", message: "no such import", states: 0, transitions: 0 });
      const earned = Math.min(Number(points), grader.maxPoints);
      const records = points ? [record({ points: earned, outOf: 100 })] : [broken, broken];
      const head = { schema: "workbook.result/1", level: "A", attempts: 1, elapsedMs: 1, sentence: "" } as const;
      this.results.put({ ...head, key, task, verdict: "graded", records });
    }
    return all;
  });
}

/** The two exercises of the course. */
export const first = "00-warm-up";
export const second = "01-two-phase-commit";

/** A day in March 2020, at noon. The first exercise is due on the 10th, and the second on the 20th. */
export const day = (number: number) => new Date(Date.UTC(2020, 2, number, 12));

type Files = Readonly<Record<string, string | Buffer>>;

/** Packs files that were last changed on a day. */
export function zip(files: Files, packed = 9): Promise<Buffer> {
  const archive = new ZipFile();
  for (const [path, text] of Object.entries(files)) archive.addBuffer(Buffer.from(text), path, { mtime: day(packed) });
  archive.end();
  return buffer(archive.outputStream);
}

/** The files of an exercise that earn this many of 100 points. Without points, they do not load. */
export function code(points: number | undefined, task = first, folder = `${task}/src/`): Files {
  const [one, other] = task === first ? ["shop.ts", "customer.ts"] : ["coordinator.ts", "participant.ts"];
  return {
    [folder + one]: points === undefined ? "import './none.ts';" : `// earns ${points}`,
    [folder + other]: "//",
  };
}

/** The students. Canvas numbers them from 501. */
export const names = ["", "son", "mann"].flatMap((ending) =>
  ["Ann Lee", "Bo Ek", "Cy Roy", "Di Wu", "Eva Novak", "Fay Haddad", "Gen Ito", "Hal Berg"].map(
    (name) => name + ending,
  ),
);

/** Canvas's name for a student's upload. */
export function onCanvas(student: number, upload: string, file = 9000, isLate = false): string {
  const [given, family] = names[student]!.toLowerCase().split(" ");
  return `${family}${given}_${isLate ? "LATE_" : ""}${501 + student}_${file + student}_${upload}`;
}

/** Canvas's gradebook, with each student's grade for the first exercise. */
export function gradebook(grades: readonly string[]): string {
  const rows = grades.map(
    (grade, at) => `"${names[at]!.split(" ").reverse().join(", ")}",${501 + at},,A,note,7,${grade},,9`,
  );
  const header = "Student,ID,SIS User ID,Section,Notes,Quiz (1),Warm-up (2),Two-phase commit (3),Final Score";
  return [header, "    Points Possible,,,,,10,20,20,(read only)", ...rows, ""].join("\n");
}

/** Moodle's name for a student's upload. */
export const onMoodle = (student: number, upload: string, from = 701) =>
  `${names[student]}_${from + student}_assignsubmission_file/${upload}`;

/** A day as Moodle writes it. */
export const moodleDay = (number: number) =>
  `${day(number).toLocaleDateString("en", { weekday: "long", timeZone: "UTC" })}, ${number} March 2020, 12:00 PM`;

/** A student's row in a worksheet. */
export interface Row {
  readonly status?: string;
  /** The day of the hand-in; 0 for none. */
  readonly on?: number;
  readonly grade?: string;
}

/** Moodle's worksheet. The participants are numbered from `from`. */
export function worksheet(rows: readonly Row[], from = 701, hasEmail = true): string {
  const lines = rows.map(({ status = "Submitted for grading", on = 9, grade = "" }, at) => {
    const email = hasEmail ? `s${at}@example.org,` : "";
    return `Participant ${from + at},${names[at]},${email}"${status}",${grade},20.00,Yes,"${on ? moodleDay(on) : "-"}",-`;
  });
  const times = "Last modified (submission),Last modified (grade)";
  const header = `Identifier,Full name,${hasEmail ? "Email address," : ""}Status,Grade,Maximum grade,Grade can be changed,${times}`;
  return [header, ...lines, ""].join("\n");
}

/** The options that add the second exercise. */
export const secondTask = ["--task", "01", "--due", "2020-03-20 23:59", "--worth", "20"];

/**
 * Makes a class whose first exercise is worth 20 points, of which a day of delay costs 10%, and a folder for its
 * downloads.
 */
export function course() {
  const top = createTempFolder("course-");
  onTestFinished(() => rmSync(top, { recursive: true }));
  const dir = join(top, "class");
  const downloads = join(top, "Downloads");
  const given = new Set<string>();
  for (const folder of [dir, downloads]) mkdirSync(folder);
  const tasks = { [first]: { worth: 20, due: "2020-03-10 23:59" } };
  const settings = { schema: "workbook.class/1", name: "DS", timeZone: "UTC", tasks, late: { percentADay: 10 } };
  writeFileSync(join(dir, "class.json"), JSON.stringify(settings));
  const download = (on: number, files: Files, minutes = 0) => {
    const at = new Date(day(on).getTime() + minutes * 60_000);
    for (const [name, contents] of Object.entries(files)) {
      given.add(join(downloads, name));
      writeFileSync(join(downloads, name), contents);
      utimesSync(join(downloads, name), at, at);
    }
  };
  /** Types the command with all downloads so far. */
  const update = (...options: string[]) => type(dir, ...given, ...options);
  return { dir, downloads, download, update, read: (path: string) => readFileSync(join(dir, path), "utf8") };
}

/** Types the command `class`, and reads its outcome. Students are named by their place in `names`. */
export async function type(dir: string, ...words: string[]) {
  const prepared = prepareResults();
  const { code, out, err } = await inThisProcess("class", dir, ...words, "--json");
  prepared.mockRestore();
  expect(code, err).toBe(0);
  const data = JSON.parse(out) as {
    collected: string[];
    problems: string[];
    grades: Grade[];
    look: Look[];
    empty: { student: string; task: string }[];
    uploads: { file: string }[];
    unused: { file: string; why?: string }[];
  };
  const own = (task: string) => data.grades.filter((one) => one.task === task);
  const isEmpty = ({ student, task }: Grade) => data.empty.some((one) => one.student === student && one.task === task);
  const reasonsFor = ({ student, task }: Grade) =>
    data.look.filter((one) => one.student === student && one.task === task);
  return {
    ...data,
    err,
    /** The points for the upload; `null` for an empty grade. */
    points: (task = first) => own(task).map((one) => (isEmpty(one) ? null : one.final)),
    /** The reasons to look at each student, as codes with data. */
    reasons: (task = first) => own(task).map((one) => reasonsFor(one).map(({ reason }) => reason)),
  };
}
