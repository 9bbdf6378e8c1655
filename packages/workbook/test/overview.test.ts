/**
 * The layout of the course overview.
 *
 * @module-tag course
 */
import { stripVTControlCharacters } from "node:util";
import { readCourseStatus } from "@workbook/course/internal/course-status";
import { expect, it } from "vitest";
import { overviewText } from "../src/dashboard/overview.ts";
import { root } from "../src/installation.ts";

it("the columns stay aligned when an exercise goes by its full name", () => {
  const current = readCourseStatus(root, { schema: "workbook.progress/1", exercises: {} });
  const exercises = current.exercises.map((one, index) => (index === 0 ? { ...one, number: one.id } : one));
  const lines = stripVTControlCharacters(overviewText({ ...current, exercises }, "parts")).split("\n");
  const columns = lines.flatMap((line) => /about \d+ minutes/.exec(line)?.index ?? []);
  expect(columns).toHaveLength(exercises.length);
  expect(new Set(columns).size).toBe(1);
});
