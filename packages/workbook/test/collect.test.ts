/**
 * `collect` prints for each student the files that were taken, their source, and the reason for each file that was left
 * out.
 *
 * @module-tag classes
 */

import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createTempFolder, isUnix } from "@workbook/test-kit";
import { expect, it } from "vitest";
import { inThisProcess } from "./command.ts";

const task = "01-two-phase-commit";

function newClass(files: Readonly<Record<string, string>>): string[] {
  const dir = createTempFolder("class-");
  const from = createTempFolder("from-");
  const tasks = { [task]: {}, "02-coordinator-recovery": {} };
  writeFileSync(join(dir, "class.json"), JSON.stringify({ schema: "workbook.class/1", name: "DS", tasks }));
  writeFileSync(join(dir, "roster.csv"), "id,name\n701,Ann Lee\n702,Bo Ek\n");
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(join(from, path, ".."), { recursive: true });
    writeFileSync(join(from, path), text);
  }
  return ["collect", dir, "--from", from];
}

it("names files, sources and reasons for the exercise of the download", async () => {
  const words = newClass({ "Ann Lee/coordinator.ts": "1", "Ann Lee/notes.md": "2", "Eve Day/coordinator.ts": "3" });
  const { code, out } = await inThisProcess(...words, "--task", "1");
  expect(code).toBe(0);
  const lines = out.replace(/ \d+ \w{3} \d{4}, \d\d:\d\d/, " TIME").split("\n");
  expect(lines).toMatchInlineSnapshot(`
    [
      "701 (Ann Lee)  01-two-phase-commit  1 file  TIME",
      "    coordinator.ts from Ann Lee",
      "    participant.ts is missing",
      "    left out: notes.md: is not a TypeScript source file",
      "702 (Bo Ek)  01-two-phase-commit  missing",
      "",
      "not collected:",
      "  Eve Day: no student in the roster has this name or id; add the student to roster.csv, or rename this to the student's id",
      "",
      "1 collected, 1 missing, 0 refused",
      "",
    ]
  `);
});

it.runIf(isUnix)("escapes terminal control characters in file names (needs Unix)", async () => {
  const clear = "\u001b[2J\u009b2J\u202e";
  const files = { [`701/${task}/coordinator.ts`]: "1", [`701/${task}/${clear}.md`]: "2", [`Eve${clear}/x.ts`]: "3" };
  const { out } = await inThisProcess(...newClass(files));
  expect(out).toContain("Eve␛[2J");
  for (const command of [clear, "\u001b[2J", "\u009b", "\u202e"]) expect(out).not.toContain(command);
});

it("suggests --task where it would help", async () => {
  const { out } = await inThisProcess(...newClass({ "701/coordinator.ts": "1" }));
  expect(out.split("\n").find((line) => line.includes("701: "))).toMatchInlineSnapshot(
    `"    701: holds coordinator.ts, but no folder 01-two-phase-commit; if all of this download is for one task, name it with --task; if not, collect the download of each task by itself"`,
  );
});
