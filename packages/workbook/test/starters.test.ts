/** Two commands may make the learner's `src/` folders at the same time. */
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isStarted, syncStarters, unignoreIfStarted } from "@workbook/course/internal/update/starters";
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

test("a started exercise loses its marker, and a deleted file is not restored", () => {
  const root = mkdtempSync(join(tmpdir(), "workbook-starters-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const at = (path: string) => join(root, "exercises", "00-task", path);
  mkdirSync(at("starter"), { recursive: true });
  for (const path of ["exercise.json", "starter/node.ts", "starter/log.ts"]) writeFileSync(at(path), "{}");
  syncStarters(root);
  unignoreIfStarted(root, "00-task");
  expect(existsSync(at("src/.gitignore"))).toBe(true);
  writeFileSync(at("src/node.ts"), "mine");
  rmSync(at("src/log.ts"));
  unignoreIfStarted(root, "00-task");
  expect([existsSync(at("src/.gitignore")), existsSync(at("src/log.ts"))]).toEqual([false, false]);
});
