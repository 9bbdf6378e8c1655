/** Two commands may make the learner's `src/` folders at the same time. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isStarted, syncStarters } from "@workbook/course/internal/update/starters";
import { expect, onTestFinished, test } from "vitest";

test("a file that another command is still writing is no work of the learner", () => {
  const root = mkdtempSync(join(tmpdir(), "workbook-starters-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const task = join(root, "exercises", "00-task");
  for (const folder of ["starter", "src"]) mkdirSync(join(task, folder), { recursive: true });
  writeFileSync(join(task, "exercise.json"), "{}");
  writeFileSync(join(task, "starter", "node.ts"), "export {};\n");
  writeFileSync(join(task, "src", "node.ts.1090.part"), "exp");
  expect(syncStarters(root)).toEqual([]);
  expect(isStarted(root, "00-task")).toBe(false);
  writeFileSync(join(task, "src", "notes.part"), "mine");
  expect(isStarted(root, "00-task")).toBe(true);
});
