/** Which files in `src/` count as the learner's work. */

import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { sourcesIn, workFolder } from "@workbook/grading/course";
import { writeAtomic } from "@workbook/launcher";
import { createTempFolder } from "@workbook/test-kit";
import { expect, onTestFinished, test } from "vitest";
import { isStarted, syncStarters } from "../src/update/starters.ts";

test("a file that another command is still writing doesn't count as the learner's work", () => {
  const root = createTempFolder("workbook-starters-");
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

function createCourse(...srcFiles: string[]): string {
  const root = createTempFolder("workbook-starters-");
  for (const path of ["exercise.json", "starter/node.ts", ...srcFiles.map((name) => `src/${name}`)])
    writeAtomic(join(root, "exercises", "00-task", path), "{}");
  return root;
}

test("the files that macOS and Windows add are neither work nor code", () => {
  const root = createCourse("node.ts", "._node.ts", "lib/._util.ts", ".DS_Store", "Thumbs.db", "desktop.ini");
  expect(isStarted(root, "00-task")).toBe(false);
  expect(sourcesIn(workFolder(root, "00-task"))).toEqual(["node.ts"]);
});

test("the starter isn't added beside a file that differs from it only in letter case", () => {
  expect(syncStarters(createCourse("Node.ts"))).toEqual([]);
});
