/**
 * An update that is killed before any of its moves, and completed by the next command.
 *
 * @module-tag thorough
 */

import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { createTempFolder, writeFiles } from "@workbook/test-kit";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { readyCourse } from "../../src/ready-course.ts";
import { findBaseline } from "../../src/update/baseline.ts";
import { hashFiles, listCourseFiles, withStarters } from "../../src/update/files.ts";
import { planUpdate } from "../../src/update/plan.ts";
import { readRecord, recordFile } from "../../src/update/record.ts";
import { stageUpdate } from "../../src/update/stage.ts";
import { exercises, filesOf, first, solve, type Texts, textsBelow, unpack, workOn } from "./small-course.ts";

const { "packages/workbook/old-name.ts": _, ...kept } = first;
const next: Texts = {
  ...kept,
  "package.json": '{ "name": "new" }\n',
  "packages/launcher/run.cjs": "// starts better\n",
  "exercises/00-warm-up/README.md": "a better lesson\n",
  "exercises/04-saga/starter/node.ts": "// a better starter\n",
};

/** Completes the update of a folder, and kills itself before the given move. */
const program = `
  const fs = require("node:fs");
  const [, folder, moves] = process.argv;
  let left = Number(moves);
  for (const name of ["renameSync", "rmSync"]) {
    const real = fs[name];
    fs[name] = (...given) => (left-- === 0 ? process.kill(process.pid, "SIGKILL") : real(...given));
  }
  require(folder + "/.workbook/update/finish.cjs").finishUpdate(folder);
`;

beforeEach(() => void vi.spyOn(process.stderr, "write").mockReturnValue(true));
afterEach(() => void vi.restoreAllMocks());

/** A learner's folder with solved exercises, notes in a lesson, and an update that is prepared. */
function prepared(): string {
  const folder = unpack(createTempFolder(), first);
  readyCourse(folder);
  solve(folder, exercises.slice(0, 4));
  writeFiles(folder, { "exercises/00-warm-up/README.md": "my notes\n" });
  const files = withStarters(filesOf(next));
  const now = hashFiles(listCourseFiles(folder));
  const before = findBaseline(folder, now, readRecord(folder, recordFile));
  const steps = planUpdate({ before, now, next: hashFiles(files) });
  stageUpdate(folder, { steps, files, record: { files: hashFiles(files), judging: new Map() }, text: "" });
  return folder;
}

function copyOf(folder: string): string {
  const copy = createTempFolder();
  cpSync(folder, copy, { recursive: true });
  return copy;
}

it("an update that is killed at any point resumes to the same result", () => {
  const folder = prepared();
  const whole = copyOf(folder);
  readyCourse(whole);
  const expected = Object.fromEntries(textsBelow(whole, ""));
  expect(expected).toMatchObject({
    ...next,
    ...workOn(folder, exercises.slice(0, 4)),
    "exercises/00-warm-up/README.mine.md": "my notes\n",
  });

  let killed = 0;
  for (; ; killed++) {
    const copy = copyOf(folder);
    const { signal } = spawnSync(process.execPath, ["-e", program, copy, String(killed)]);
    readyCourse(copy);
    expect(Object.fromEntries(textsBelow(copy, ""))).toEqual(expected);
    if (signal === null) break;
  }
  expect(killed).toBeGreaterThan(5);
});

it("a resumed update keeps what the learner wrote in the meantime", () => {
  const folder = prepared();
  const changed = { "exercises/04-saga/src/node.ts": "// begun\n", "package.json": '{ "mine": true }\n' };
  writeFiles(folder, changed);
  readyCourse(folder);
  expect(Object.fromEntries(textsBelow(folder, ""))).toMatchObject({
    "exercises/04-saga/src/node.ts": "// begun\n",
    "package.json": next["package.json"],
    "package.json.mine": '{ "mine": true }\n',
  });
});

it("an update that is killed while it's being prepared changes nothing", () => {
  const folder = unpack(createTempFolder(), first);
  mkdirSync(join(folder, ".workbook", "update-1", "files"), { recursive: true });
  readyCourse(folder);
  expect(Object.fromEntries(textsBelow(folder, ""))).toMatchObject(first);
  expect(existsSync(join(folder, ".workbook", "update"))).toBe(false);
});
