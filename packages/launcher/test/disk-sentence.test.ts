/**
 * A full disk ends a program with a readable message.
 *
 * @module-tag thorough
 */

import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { runSource } from "@workbook/launcher";
import { createTempFolder } from "@workbook/test-kit";
import { beforeEach, expect, it } from "vitest";

let folder: string;
beforeEach(() => {
  folder = createTempFolder("disk-");
});

it.each([
  [{ code: "ENOSPC" }, "The disk is full. Free some space, and run the command again.\n"],
  [{ code: "EROFS" }, "The disk is read-only."],
  // This is how Node.js refuses to make folders on a read-only disk.
  [{ code: "ENOENT", syscall: "mkdir", path: "/here" }, "The disk is read-only. Copy your course somewhere else"],
  [{ code: "EMFILE" }, "Too many files are open. Raise the limit"],
])("says what to do about %s, without a stack", (error, sentence) => {
  const main = join(folder, "main.ts");
  writeFileSync(main, `throw Object.assign(new Error("no"), ${JSON.stringify(error)});`);
  const { status, stderr } = spawnSync(process.execPath, [runSource, main], { encoding: "utf8" });
  expect(status).toBe(1);
  expect(stderr).toContain(sentence);
  expect(stderr).not.toContain("    at ");
});
