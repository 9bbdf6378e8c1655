/**
 * Moodle's worksheet has a due date in every row once anybody has an override. The class is due on 10 March.
 *
 * @module-tag thorough
 */
import { expect, test } from "vitest";
import { code, course, first, moodleDay, onMoodle, stubCourse, worksheet, zip } from "./class-course.ts";
import { inThisProcess } from "./command.ts";

stubCourse();

/** The days of a student's due date and submission, each 0 for none. */
type Days = readonly [due: number, on: number];

async function gradeWith(students: readonly Days[]) {
  const made = course();
  const toText = (due: number) => (due === 10 ? "Tuesday, 10 March 2020, 11:59 PM" : due ? moodleDay(due) : "");
  const dates = ["Allow submissions from,Due date,Cut-off date", ...students.map(([due]) => `,"${toText(due)}",`)];
  // A status in another language says nothing about lateness.
  const rows = students.map(([, on]) => ({ on, status: on ? "Abgegeben" : "Keine Abgabe" }));
  const table = worksheet(rows).replace(/(?=,Grade,)|(?=,,20\.00)/g, () => `,${dates.shift()}`);

  const work = await zip(code(100));
  const uploads = students.flatMap(([, on], index) => (on ? [[onMoodle(index, `${first}.zip`), work]] : []));
  made.download(20, { "Grades-DS-Warm-up--51.csv": table, "all.zip": await zip(Object.fromEntries(uploads)) });
  return { ...made, outcome: await made.update() };
}

interface Scenario {
  readonly title: string;
  /** Each student's days, the points, and whether the student is listed. */
  readonly students: readonly (readonly [...Days, points: number | null, listed?: "listed"])[];
  /** The day that the command names as Moodle's ordinary one. */
  readonly otherDay?: string;
}

// biome-ignore format: a table
const scenarios: readonly Scenario[] = [
  { title: "a later ordinary date is no extension", students: [[13, 9, 20], [13, 12, 16], [18, 17, 20]], otherDay: "13" },
  { title: "an earlier ordinary date lists nobody", students: [[8, 7, 20], [8, 9, 20], [18, 17, 20]], otherDay: "08" },
  { title: "an assignment without a date can have overrides", students: [[0, 9, 20], [0, 12, 16], [18, 17, 20]] },
  { title: "a group's override counts", students: [[10, 12, 16], [10, 9, 20], [18, 17, 20], [18, 17, 20]] },
  { title: "an override for most students is in doubt", students: [[10, 12, 16], [18, 9, 20], [18, 17, 20, "listed"]] },
  { title: "two dates that are equally common are in doubt", students: [[13, 12, 16, "listed"], [18, 17, 20, "listed"]], otherDay: "13" },
  { title: "one date in all rows is in doubt", students: [[25, 9, 20], [25, 12, 16, "listed"], [25, 0, 0, "listed"]], otherDay: "25" },
  { title: "missing work gets 0 if both dates have passed", students: [[13, 9, 20], [13, 0, 0]], otherDay: "13" },
];

test.each(scenarios)("$title", async ({ students, otherDay }) => {
  const { outcome } = await gradeWith(students.map(([due, on]) => [due, on]));
  const codes = outcome.reasons().map((reasons) => reasons.map((reason) => reason?.code));

  expect(outcome.points()).toEqual(students.map(([, , points]) => points));
  expect(codes).toEqual(students.map(([, , , listed]) => (listed ? ["due-doubtful"] : [])));
  expect(outcome).toMatchObject({ otherDueDates: otherDay ? [{ ordinary: `2020-03-${otherDay}T12:00:00Z` }] : [] });
});

test("the command names both dates, and its advice settles the matter", async () => {
  const { dir, update } = await gradeWith([[13, 12]]);
  const text = (await inThisProcess("class", dir)).out.replace(/\s+/g, " ");
  expect(text).toContain("due on 2020-03-13 12:00, but the class's deadline counts: 2020-03-10 23:59");
  expect(text).toContain("counts as the assignment's ordinary date, but may be an override");

  const settled = await update(.../--task \S+ --due [^,]+/.exec(text)![0].split(" "));
  expect(settled).toMatchObject({ otherDueDates: [], look: [{ reason: { code: "changed", from: 16, to: 20 } }] });
});
