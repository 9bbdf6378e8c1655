/** On a full disk, the old file stays, and nothing of the new one is left behind. */

import { existsSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { replaceFileFrom, writeAtomic } from "@workbook/launcher";
import { createTempFolder, isUnix } from "@workbook/test-kit";
import { expect, it } from "vitest";

const ways = {
  "at once": async (file: string) => writeAtomic(file, "new"),
  "from a stream": (file: string) => replaceFileFrom(file, Readable.from(["new"])),
};

it.each(Object.keys(ways) as (keyof typeof ways)[])("a file is replaced %s", async (way) => {
  const file = join(createTempFolder("whole-"), "file");
  writeFileSync(file, "old");
  await ways[way](file);
  expect([readFileSync(file, "utf8"), readdirSync(join(file, ".."))]).toEqual(["new", ["file"]]);
});

it.runIf(isUnix && existsSync("/dev/full")).each(Object.keys(ways) as (keyof typeof ways)[])(
  "on a full disk the earlier file stays, written %s (needs /dev/full)",
  async (way) => {
    const file = join(createTempFolder("whole-"), "file");
    writeFileSync(file, "old");
    // Every write to this device fails with ENOSPC.
    symlinkSync("/dev/full", `${file}.${process.pid}.part`);
    await expect(ways[way](file)).rejects.toThrow("ENOSPC");
    expect([readFileSync(file, "utf8"), readdirSync(join(file, ".."))]).toEqual(["old", ["file"]]);
  },
);

it("missing folders are created", () => {
  const file = join(createTempFolder("whole-"), "a", "b", "file");
  writeAtomic(file, "new");
  expect(readFileSync(file, "utf8")).toBe("new");
});

it.runIf(isUnix)("a device is written to, not replaced (needs Unix)", () => {
  const file = join(createTempFolder("whole-"), "file");
  symlinkSync("/dev/null", file);
  writeAtomic(file, "new");
  expect(readFileSync(file, "utf8")).toBe("");
});
