/** Checkpoints are stored as a chain of patches, which a maintainer can change in the middle. */

import { join } from "node:path";
import { countCheckpoints, readCheckpoints, saveCheckpoint, writeFiles } from "@workbook/grading/checkpoints";
import { createTempFolder } from "@workbook/test-kit";
import { beforeEach, expect, it } from "vitest";

const id = "20-toy";
const file = (first: string, last: string) => ({ "node.ts": `${first}\nb\nc\nd\ne\nf\n${last}\n` });
let root: string;
const writeStarter = (files: Record<string, string>) => writeFiles(join(root, "exercises", id, "starter"), files);
beforeEach(() => {
  root = createTempFolder("checkpoints-");
  writeStarter(file("todo 1", "todo 2"));
});

function saveAll(...checkpoints: Record<string, string>[]): void {
  for (const [index, files] of checkpoints.entries()) saveCheckpoint(root, id, index + 1, files);
}

it("checkpoints are optional, and must be saved in order", () => {
  expect(countCheckpoints(root, id)).toBe(0);
  expect(() => saveCheckpoint(root, id, 2, {})).toThrow("step 1 of 20-toy has no checkpoint yet");
});

it("a step can add a file, change nothing, and delete a file", () => {
  const withHelper = { ...file("one", "todo 2"), "lib/helper.ts": "no newline" };
  saveAll(withHelper, withHelper, file("one", "two"));
  expect(readCheckpoints(root, id).slice(1)).toEqual([withHelper, withHelper, file("one", "two")]);
});

it("a change to one checkpoint carries over to the later ones, unless they rewrite those lines", () => {
  saveAll(file("one", "todo 2"), file("one", "two"));
  saveCheckpoint(root, id, 1, file("uno", "todo 2"));
  expect(readCheckpoints(root, id)[2]).toEqual(file("uno", "two"));
  saveCheckpoint(root, id, 1, file("uno", "later"));
  expect(readCheckpoints(root, id).slice(1)).toEqual([file("uno", "later"), file("uno", "two")]);
});

it("a patch survives lines that are added to the starter, and names itself when it no longer applies", () => {
  saveAll(file("todo 1", "two"));
  writeStarter(file("// new\ntodo 1", "todo 2"));
  expect(readCheckpoints(root, id)[1]).toEqual(file("// new\ntodo 1", "two"));
  writeStarter(file("todo 1", "reworded"));
  expect(() => readCheckpoints(root, id)).toThrow(
    /step-1\.diff no longer applies to node\.ts of the starter.*--save 1/,
  );
  saveAll(file("todo 1", "two"));
  expect(readCheckpoints(root, id)[1]).toEqual(file("todo 1", "two"));
});
