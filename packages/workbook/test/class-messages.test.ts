/** Sentences of the commands for a class that instructors act on. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { classFolder, publishClass, type Result, takeTables } from "@workbook/classroom/internal";
import { classToExport, type Given, past } from "@workbook/classroom/internal/test/class-to-export";
import { root } from "@workbook/course/internal/installation";
import { expect, it, vi } from "vitest";
import { ClassProgress } from "../src/commands/class/grading.ts";
import { createPrinter } from "../src/commands/class/messages.ts";
import { publicationText, tasksText } from "../src/commands/class/summary.ts";
import { bold, yellow } from "../src/output/colours.ts";

const task = "00-warm-up";
const late = { lateDays: 2, penalty: 16 };

/** What is printed for a class with these grades, whose instructor has passed a table with this header. */
async function exported(grades: readonly Omit<Given, "task">[], header: string): Promise<{ out: string }> {
  const dir = classToExport({
    students: grades.map(({ student }) => ({ id: student, name: student })),
    tasks: { [task]: past },
    grades: grades.map((grade) => ({ ...grade, task })),
  });
  const folder = classFolder(dir);
  const roster = readFileSync(folder.roster);
  writeFileSync(join(dir, "download.csv"), `${header}\nann,1,ann,A,\nbob,2,bob,A,\n`);
  takeTables(folder, [join(dir, "download.csv")]);
  writeFileSync(folder.roster, roster);

  return { out: await publicationText((await publishClass(root, folder, {}))!) };
}

const toCanvas = (...grades: readonly Omit<Given, "task">[]) =>
  exported(grades, "Student,ID,SIS Login ID,Section,Warm-up (7)");

it("class warns of Canvas's own deduction when lateness has cost points in the table", async () => {
  const { out } = await toCanvas({ student: "ann", points: 80, ...late }, { student: "bob", points: 80 });
  expect(out).toContain(
    "  the points of 1 student are already reduced for lateness;\n  turn off Canvas's own deduction before you import: Grades, Settings, Late Policies\n",
  );
});

it.each<[string, Omit<Given, "task">]>([
  ["nobody was late", { student: "ann", points: 80 }],
  ["the points are by hand", { student: "ann", points: 80, ...late, byHand: 70 }],
  ["the late student is not in the table", { student: "eve", points: 80, ...late }],
])("class is silent about deductions if %s", async (_, grade) => {
  expect((await toCanvas(grade, { student: "bob", points: 80 })).out).not.toContain("lateness");
});

it("class is silent about Canvas to users of other platforms", async () => {
  const header = "Username,Last Name,First Name,Section,Warm-up [Total Pts: 20 Score] |7";
  const { out } = await exported([{ student: "ann", points: 80, ...late }], header);
  expect(out).toContain("with 1 grade");
  expect(out).not.toContain("Canvas");
});

it("class says how long the submissions of this start took, and counts earlier ones apart", () => {
  const write = vi.spyOn(process.stdout, "write").mockReturnValue(true);
  const progress = new ClassProgress(1, 7);
  progress.add({ verdict: "graded" } as Result);
  progress.end();
  const said = write.mock.calls.map(([text]) => text);
  write.mockRestore();
  expect(said.at(-1)).toMatch(/^1 of 1 graded in \d+ s, 7 before\n$/);
});

it("class gives the mean of the points that count, in the scale of the exercise", () => {
  const grade = { name: "", task, key: "", worth: 20, lateDays: 0, penalty: 0, points: 0, final: 0 };
  const grades = [
    { ...grade, student: "ann", status: "graded", points: 100, final: 20 },
    { ...grade, student: "bob", status: "graded", points: 80, ...late, final: 12.8 },
    { ...grade, student: "cyd", name: "cyd", status: "fault" },
  ] as const;
  const text = tasksText({ schema: "workbook.gradebook/1", name: "DS", grader: "g", level: "A", grades: [...grades] });
  expect(text).toContain("2 graded, 16.4 of 20 on average; 0 missing, 0 refused, 1 without a verdict\n");
});

it("the printer escapes control characters, and keeps line breaks and its own styles", () => {
  const write = vi.spyOn(process.stdout, "write").mockReturnValue(true);
  createPrinter({})(`${bold("Look")}\n${yellow("Ann\x1b[8m\x1b[2J\r")}\n`);
  const [text] = write.mock.calls[0]!;
  write.mockRestore();

  expect(text).toBe(`${bold("Look")}\n${yellow("Ann␛[8m␛[2J␍")}\n`);
});
