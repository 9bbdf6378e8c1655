/** What keeps a large class's memory small. */
import { join } from "node:path";
import { createTempFolder } from "@workbook/test-kit";
import { expect, test } from "vitest";
import { readClass } from "../src/standings/graded-class.ts";
import { createZip, writeZip, type ZipEntry } from "../src/storage/zip.ts";
import { gradedClass, task } from "./graded-class.ts";

test("reading a class twice loads one copy of each result", () => {
  const dir = gradedClass();
  const [first, second] = [readClass(dir), readClass(dir)].map((data) => data.resultOf(data.gradeOf("ann", task)!));
  expect(first?.records).toHaveLength(2);
  expect(second).toBe(first);
});

test("an archive asks for one file at a time", async () => {
  const events: string[] = [];
  const toEntry = (name: string): ZipEntry => [
    name,
    async () => {
      events.push(`start ${name}`);
      await new Promise(setImmediate);
      events.push(`end ${name}`);
      return name;
    },
  ];

  await createZip(["a", "b"].map(toEntry));
  expect(events).toEqual(["start a", "end a", "start b", "end b"]);
});

test("an archive fails with the error of a file that can't be rendered", async () => {
  const file = join(createTempFolder(), "pages.zip");
  await expect(writeZip(file, [["a", () => Promise.reject(new Error("no page"))]])).rejects.toThrow("no page");
});
