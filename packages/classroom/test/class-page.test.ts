/**
 * What the class's page counts, and what a student's page leaves out of it.
 *
 * @module-tag thorough
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { resultKey } from "../src/grade/results.ts";
import { classFolder, Results, writeReport } from "../src/index.ts";
import { formatPath } from "../src/report/widgets.ts";
import { classToExport, past } from "./class-to-export.ts";
import { classWithBugs } from "./class-with-bugs.ts";
import { bodyOf, record } from "./graded-class.ts";

const dir = classWithBugs();
const read = (path: string) => bodyOf(readFileSync(join(dir, "report", path), "utf8")).replaceAll("&#39;", "'");
beforeAll(() => {
  writeReport(join(import.meta.dirname, "../../.."), dir);
});

test("the class's page has the decisions, then the charts, the misconceptions by rule, and the roster", () => {
  expect(read("index.html")).toMatch(
    /Look at these.*Scores.*Where students stopped.*2 students<\/b>\s*<h4>Rule 1\. The receiver.*<h2>Roster/s,
  );
});

test("each chart counts every student once", () => {
  const page = read("index.html");
  expect(page).toContain("4 graded: median 9.38 of 20 · mean 9.7");
  expect([...page.matchAll(/ title="(.*?)"/g)].map(([, title]) => title)).toEqual([
    "0 to under 2 points: 2 students",
    "8 to under 10 points: 2 students",
    "Full marks: 1 student",
    "No graded work: 1 student",
    "Doesn't load: 1 student",
    expect.stringMatching(/^Step 1: .*: 2 students$/),
    "Passes everything: 1 student",
  ]);
});

test("a student has stopped at the first step that fails, even if a later one teaches the broken rule", () => {
  const task = "01-two-phase-commit";
  const grades = [{ student: "ann", task, points: 0 }];
  const other = classToExport({ students: [{ id: "ann", name: "Ann" }], tasks: { [task]: past }, grades });

  const failure = {
    exercise: task,
    status: "failed",
    points: 0,
    diagnosis: { rules: [3], hintChoice: { kind: "none" }, plainness: 0 },
  } as const;
  const records = ["late-vote", "AC1"].map((id) => record({ ...failure, id }));
  const head = { schema: "workbook.result/1", task, level: "A", attempts: 1, elapsedMs: 1, sentence: "" } as const;
  new Results(classFolder(other).results).put({
    ...head,
    key: resultKey(task, "ann", "g"),
    verdict: "graded",
    records,
  });
  writeReport(join(import.meta.dirname, "../../.."), other);

  expect(readFileSync(join(other, "report", "index.html"), "utf8")).toMatch(/title="Step 1: [^"]*: 1 student"/);
});

test.each([/\bcyd\b/, /\bBob\b/, /with this failure/, /index\.html/, /npm run class/])(
  "%s is on the instructor's page, and not on the student's",
  (text) => {
    expect(read("instructor/ann.html")).toMatch(text);
    expect(read("students/ann.html")).not.toMatch(text);
  },
);

test.runIf(process.platform !== "win32")("a command quotes a path that the shell would interpret (needs Unix)", () => {
  const course = { root: "/teaching/course" };
  expect(formatPath(course, "/teaching/class")).toBe("../class");
  expect(formatPath(course, "/teaching/Ann's $TERM")).toBe(`'../Ann'\\''s $TERM'`);
});
