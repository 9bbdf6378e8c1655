/**
 * The pages of `review` are as private as a class's own files.
 *
 * @module-tag thorough
 */
import { existsSync, rmSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { isUnix } from "@workbook/test-kit";
import { expect, onTestFinished, test } from "vitest";
import { code, course, first, gradebook, onCanvas, zip } from "./class-course.ts";
import { inThisProcess } from "./command.ts";

async function review(path: string): Promise<string> {
  const { out } = await inThisProcess("review", "00", path, "--level", "D", "--i-trust-this-code");
  const file = fileURLToPath(/^file:.*/m.exec(out)![0]);
  onTestFinished(() => rmSync(file, { force: true }));
  return file;
}

/** Code that doesn't compile is graded quickly. */
const workWith = (text: string) => zip({ ...code(100), [`${first}/src/shop.ts`]: `class { // <${text}> & "so on"` });

test("forget deletes the pages with the student's name or code, and keeps a classmate's of the same code", async () => {
  const { dir, downloads, download, update } = course();
  const shared = await workWith("shared");
  const uploads = { [onCanvas(0, "a.zip")]: shared, [onCanvas(1, "a.zip")]: shared };
  download(11, { "Grades.csv": gradebook(["", ""]), "submissions.zip": await zip(uploads) });
  await update();
  download(12, {
    "unnamed.zip": shared,
    "Ann Lee.zip": await workWith("a draft"),
    "other.zip": await workWith("other"),
  });

  const pages: string[] = [];
  for (const name of ["unnamed.zip", "Ann Lee.zip", "other.zip"]) pages.push(await review(join(downloads, name)));
  pages.push(await review(join(dir, "submissions", "502", first)));

  const { out } = await inThisProcess("forget", dir, "501");
  expect(pages.map((page) => [out.includes(page), existsSync(page)])).toEqual([
    [true, true],
    [true, true],
    [false, true],
    [false, true],
  ]);
  await inThisProcess("forget", dir, "501", "--yes");
  expect(pages.map((page) => existsSync(page))).toEqual([false, false, true, true]);
});

test.runIf(isUnix)("only its owner can read a page (needs Unix)", async () => {
  const { downloads, download } = course();
  download(11, { "work.zip": await workWith("private") });
  const page = await review(join(downloads, "work.zip"));
  expect([page, dirname(page)].map((path) => statSync(path).mode & 0o777)).toEqual([0o600, 0o700]);
});
