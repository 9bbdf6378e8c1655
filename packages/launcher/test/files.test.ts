/** File operations under the conditions of Windows. */

import fs, { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { writeAtomic } from "@workbook/launcher";
import { diskSentence } from "@workbook/launcher/internal";
import { copyRecursive, isInside } from "@workbook/launcher/internal/files";
import { createTempFolder } from "@workbook/test-kit";
import { afterEach, beforeEach, expect, it, vi } from "vitest";

let folder: string;
beforeEach(() => {
  folder = createTempFolder("Renée Groß ");
});
afterEach(() => void vi.restoreAllMocks());

const failWith = (code: string) => () => {
  throw Object.assign(new Error(code), { code });
};

it.each(["EPERM", "EBUSY", "EACCES"])("a save retries if it first fails with %s", (code) => {
  vi.spyOn(fs, "renameSync").mockImplementationOnce(failWith(code));
  writeAtomic(join(folder, "file"), "new");
  expect(readFileSync(join(folder, "file"), "utf8")).toBe("new");
});

it.each(["EPERM", "EBUSY"])("a save that keeps failing with %s gives up with advice", (code) => {
  vi.spyOn(Atomics, "wait").mockReturnValue("timed-out");
  vi.spyOn(fs, "renameSync").mockImplementation(failWith(code));
  expect(() => writeAtomic(join(folder, "file"), "new")).toThrow(code);
  expect(readdirSync(folder)).toEqual([]);
  expect(diskSentence({ code, path: "file" })).toMatch(/another program/i);
});

it("a folder is copied with its subfolders", () => {
  writeAtomic(join(folder, "from", "lib", "file"), "text");
  copyRecursive(join(folder, "from"), join(folder, "new", "to"));
  expect(readFileSync(join(folder, "new", "to", "lib", "file"), "utf8")).toBe("text");
});

it("whether a path is inside a folder depends on whole segments, not on a prefix", () => {
  const paths = ["/a/b", "/a/b/..c", "/a/bc", "/a", "Q:/a/b"];
  expect(paths.filter((path) => isInside("/a/b", path))).toEqual(["/a/b", "/a/b/..c"]);
});
