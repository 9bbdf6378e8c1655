/**
 * What a Git merge can bring back or take away, beyond the random terms of `class-model/merges.ts`.
 *
 * @module-tag thorough
 */
import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { readClass } from "@workbook/classroom";
import { hasGit, writeFiles } from "@workbook/test-kit";
import { describe, expect, test } from "vitest";
import { findClusters } from "../../classroom/src/failures/clusters.ts";
import { contentsOf } from "../../intake/src/files.ts";
import { code, course, first, gradebook, onCanvas, secondTask, stubCourse, type, zip } from "./class-course.ts";
import { commit, pull, share } from "./class-model/clones.ts";
import { inThisProcess } from "./command.ts";

stubCourse();

/** Ann has 10 points, and Bo has 16 because he is two days late. */
async function gradedCourse() {
  const made = course();
  const uploads = {
    [onCanvas(0, "a.zip")]: await zip(code(50), 8),
    [onCanvas(1, "b.zip", 200, true)]: await zip(code(100), 12),
  };
  made.download(14, { "Grades.csv": gradebook(["", "", ""]), "submissions.zip": await zip(uploads) });
  await made.update();
  return made;
}

function merge(dir: string, from: string, side: "ours" | "theirs" = "ours"): void {
  for (const clone of [dir, from]) commit(clone);
  pull(dir, from, () => side === "ours");
}

const forgetBo = (dir: string) => inThisProcess("forget", dir, "Bo Ek", "--yes");
const tracesOfBo = /Bo Ek|Ek, Bo|ekbo|["/]502["/]|private/;
const removal = /Removed a forgotten student's data/;

function findFiles(dir: string, pattern: RegExp): string[] {
  const files = [...contentsOf(dir)].filter(([path]) => !path.startsWith(".git/"));
  return files.flatMap(([path, bytes]) => (pattern.test(`${path}\n${bytes}`) ? path : []));
}

describe.skipIf(!hasGit)("after a Git merge (needs Git)", () => {
  test("the next command removes a forgotten student's data, and says so once", async () => {
    const { dir } = await gradedCourse();
    const colleague = share(dir);
    await type(colleague, "--student", "502", "--comment", "private", "--points", "3/20", "--reason", "private");
    await forgetBo(dir);
    merge(dir, colleague, "theirs");

    expect((await type(dir)).err).toMatch(removal);
    expect(findFiles(dir, tracesOfBo)).toEqual([]);
    expect((await type(dir)).err).not.toMatch(removal);
  });

  test("the files that Git ignores lose a student whom a colleague has forgotten", async () => {
    const { dir } = await gradedCourse();
    await type(dir, "--student", "502", "--due", "2020-03-13", "--format", "junit");
    const colleague = share(dir);
    await forgetBo(colleague);
    merge(dir, colleague);

    expect((await inThisProcess("class", dir, "--dry-run")).out).toMatch(removal);
    expect(findFiles(dir, /Bo Ek|Ek, Bo|\b502\b/)).toEqual([]);
  });

  test("an extension that was written by hand, under the student's name, is forgotten too", async () => {
    const { dir, read } = await gradedCourse();
    const colleague = share(dir);
    const extensions = '"extensions":{"Bo Ek":"2020-03-13","Cy Roy":"2020-03-13"},"worth"';
    writeFiles(colleague, { "class.json": read("class.json").replace('"worth"', extensions) });
    await forgetBo(dir);
    merge(dir, colleague);

    await type(dir);
    expect(findFiles(dir, tracesOfBo)).toEqual([]);
    expect(read("class.json")).toContain("Cy Roy");
  });

  test("the decisions on a task or a student that the kept side lacks are listed", async () => {
    const { dir } = await gradedCourse();
    const colleague = share(dir);
    appendFileSync(join(colleague, "roster.csv"), '"Wu, Di",504,,A,,,,,\n');
    await type(colleague, ...secondTask);
    await type(colleague, "--task", "01", "--student", "504", "--points", "5/20", "--reason", "oral exam");
    appendFileSync(join(dir, "roster.csv"), '"Novak, Eva",505,,A,,,,,\n');
    await type(dir, "--worth", "10");
    merge(dir, colleague);

    const orphans = (await type(dir)).look.filter(({ student }) => !student).map(({ reason }) => reason);
    expect(orphans).toMatchObject([{ source: "01-two-phase-commit" }, { source: "504" }]);
    expect((await type(dir, "--accept")).look).toEqual([]);
  });

  test.each(["ours", "theirs"] as const)(
    "two comments on a cluster both stay, and are listed, if %s is kept",
    async (side) => {
      const { dir, download, update } = await gradedCourse();
      download(15, { "submissions (1).zip": await zip({ [onCanvas(2, "c.zip")]: await zip(code(undefined)) }) });
      await update();
      const readCluster = () => findClusters(readClass(dir))[0]!;
      const colleague = share(dir);
      await type(dir, "--cluster", readCluster().name, "--comment", "earlier");
      await type(colleague, "--cluster", readCluster().name, "--comment", "later");
      merge(dir, colleague, side);

      const { look } = await type(dir);
      expect(readCluster().comment).toBe("earlier\n\nlater");
      expect(look.map(({ reason }) => reason)).toContainEqual(expect.objectContaining({ code: "comments-met" }));
    },
  );

  test("work from a download that forget has emptied is listed if collected.json loses it", async () => {
    const { dir, download, downloads } = await gradedCourse();
    const colleague = share(dir);
    download(15, { "new.zip": await zip({ [onCanvas(2, "c.zip")]: await zip(code(70)) }) });
    await type(dir, join(downloads, "new.zip"));
    await forgetBo(dir);
    download(16, { "fix.zip": await zip(code(90)) });
    await type(colleague, join(downloads, "fix.zip"), "--student", "502");
    merge(dir, colleague, "theirs");
    expect((await type(dir)).reasons()[1]).toContainEqual(expect.objectContaining({ code: "work-lost" }));

    download(17, { "again.zip": await zip({ [onCanvas(2, "c.zip")]: await zip(code(70)) }) });
    const { points, reasons } = await type(dir, join(downloads, "again.zip"));
    expect(points()).toEqual([10, 14]);
    expect(reasons()[1]).not.toContainEqual(expect.objectContaining({ code: "work-lost" }));
  });
});

test("an extension that is removed by hand stays removed, and is listed until it's accepted", async () => {
  const { dir, read } = await gradedCourse();
  const settings = read("class.json");
  await type(dir, "--student", "502", "--due", "2020-03-13");
  writeFiles(dir, { "class.json": settings });

  const { points, reasons } = await type(dir);
  expect(points()[1]).toBe(16);
  expect(reasons()[1]).toContainEqual(expect.objectContaining({ code: "extension-differs", current: "" }));
  expect((await type(dir, "--accept")).look).toEqual([]);
});

test("a forgotten student's row stays in the roster only with work that was passed since", async () => {
  const { dir, read, download, downloads } = await gradedCourse();
  const roster = read("roster.csv");
  await forgetBo(dir);

  writeFiles(dir, { "roster.csv": roster });
  expect((await type(dir)).err).toMatch(removal);
  expect(findFiles(dir, tracesOfBo)).toEqual([]);

  writeFiles(dir, { "roster.csv": roster });
  download(15, { "new.zip": await zip({ [onCanvas(1, "b.zip", 300)]: await zip(code(70)) }) });
  await type(dir, join(downloads, "new.zip"));
  expect((await type(dir, "--student", "502", "--comment", "Welcome back")).points()).toEqual([10, 14, 0]);
  expect((await type(dir)).err).not.toMatch(removal);
  expect(read("report/students/502.html")).toContain("Welcome back");
});

test("a linked folder that still has a forgotten student's work leaves no trace in the class", async () => {
  const { dir, downloads } = course();
  writeFileSync(join(dir, "roster.csv"), "id,name\nannlee,Ann Lee\nboek,Bo Ek\n");
  writeFiles(downloads, { ...code(50, first, `annlee/${first}/`), ...code(70, first, `boek/${first}/`) });
  await type(dir, downloads);
  await forgetBo(dir);

  expect((await type(dir)).grades).toHaveLength(1);
  expect(findFiles(dir, /boek|Bo Ek/)).toEqual([]);
  expect(readFileSync(join(downloads, "boek", first, "shop.ts"), "utf8")).toContain("70");
});
