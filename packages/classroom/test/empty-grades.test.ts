/** Empty grades in exports: only work that is missing after the deadline is a zero. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import { expect, test } from "vitest";
import { exportClass } from "../src/index.ts";
import { type ClassToExport, classToExport, future, type Given, past } from "./class-to-export.ts";

const task = "00-warm-up";

/** Exports Ann's only grade, and reads it from the file for each platform. */
function told(given: Partial<Given>, due: string | undefined, more: Partial<ClassToExport> = {}) {
  const grades = [{ student: "ann", task, ...given }];
  const dir = classToExport({ students: [{ id: "ann", name: "Ann" }], tasks: { [task]: due }, grades, ...more });
  const { empty } = exportClass(dir);
  const text = (path: string) => readFileSync(join(dir, "exports", path), "utf8");
  const lastCell = (path: string) => (parse(text(path)) as string[][]).at(-1)?.at(-1);
  const scoreIn = (platform: string) => {
    const path = `${platform}/${task}/ann/results.json`;
    if (!existsSync(join(dir, "exports", path))) return undefined;
    const { gradable = true, score } = JSON.parse(text(path)) as { gradable?: boolean; score: number };
    return gradable ? score : undefined;
  };
  const tables = [lastCell("canvas.csv"), lastCell("moodle.csv")];
  return { why: empty[0]?.why, tables, scores: [scoreIn("gradescope"), scoreIn("prairielearn")] };
}

const nothing = { tables: ["", ""], scores: [undefined, undefined] };
const zero = { why: undefined, tables: ["0", "0"], scores: [0, 0] };

test("missing work gets a zero after the deadline, or if the task has none", () => {
  expect(told({ status: "missing" }, past)).toEqual(zero);
  expect(told({ status: "missing" }, undefined)).toEqual(zero);
  expect(told({ isUntouched: true }, past)).toEqual(zero);
});

test("nothing is reported for a task that is not due, unless the student has begun it", () => {
  expect(told({ status: "missing" }, future)).toEqual({ why: "not due", ...nothing });
  expect(told({ isUntouched: true }, future)).toEqual({ why: "not due", ...nothing });
  expect(told({ status: "refused" }, future)).toEqual({ why: "not due", ...nothing });
  expect(told({ points: 50 }, future)).toEqual({ why: undefined, tables: ["10", "10"], scores: [50, 0.5] });
});

test("missing work gets no zero if the last collection was before the deadline", () => {
  const collected = { collectedAt: "2020-01-09T12:00:00Z" };
  expect(told({ status: "missing" }, past, collected)).toEqual({ why: "not collected since due", ...nothing });
  expect(told({ points: 50 }, past, collected).tables).toEqual(["10", "10"]);
});

test("collected work gets no zero while it waits to be graded", () => {
  expect(told({ status: "missing", isCollectedSince: true }, past)).toEqual({ why: "not graded", ...nothing });
});

test.each([
  ["refused", "refused"],
  ["fault", "no verdict"],
] as const)("a submission with the status %s has no points until it's graded manually", (status, why) => {
  expect(told({ status }, past)).toEqual({ why, ...nothing });
  expect(told({ status, byHand: 40 }, past)).toEqual({ why: undefined, tables: ["8", "8"], scores: [40, 0.4] });
});

test("a manual grade counts even before the deadline", () => {
  expect(told({ status: "missing", byHand: 40 }, future).tables).toEqual(["8", "8"]);
});

test("an export removes outdated results", () => {
  const students = [{ id: "ann", name: "Ann" }];
  const dir = classToExport({ students, tasks: { [task]: past }, grades: [{ student: "ann", task, status: "fault" }] });
  const graded = classToExport({ students, tasks: { [task]: past }, grades: [{ student: "ann", task, points: 50 }] });
  exportClass(graded);
  const book = readFileSync(join(dir, "gradebook.json"));
  const results = join(graded, "exports", "gradescope", task, "ann", "results.json");
  expect(existsSync(results)).toBe(true);
  writeFileSync(join(graded, "gradebook.json"), book);
  exportClass(graded, ["canvas"]);
  expect(existsSync(results)).toBe(true);
  exportClass(graded, ["gradescope"]);
  expect(existsSync(results)).toBe(false);
});

test("an export scales the points with the maximum, if the settings have changed since publishing", () => {
  const students = [{ id: "ann", name: "Ann" }];
  const dir = classToExport({ students, tasks: { [task]: past }, grades: [{ student: "ann", task, points: 50 }] });
  const settings = join(dir, "class.json");
  writeFileSync(settings, readFileSync(settings, "utf8").replace('"worth":20', '"worth":50'));
  exportClass(dir);
  const rows = parse(readFileSync(join(dir, "exports", "canvas.csv"))) as string[][];
  expect(rows.map((row) => row.at(-1))).toEqual([task, "50", "25"]);
});
