/**
 * An attempt that counts again keeps the grade that it was published with, although the grader has changed since.
 *
 * @module-tag thorough
 */
import { join } from "node:path";
import { writeFiles } from "@workbook/test-kit";
import { expect, onTestFinished, test, vi } from "vitest";
import * as graderHashes from "../../classroom/src/grade/grader-hash.ts";
import { changeGrader, code, course, gradebook, onCanvas, stubCourse, type, zip } from "./class-course.ts";

stubCourse();

/** Ann and Bo have 20 points, and then Ann gets emailed work, late and for 7 points. */
async function classWithEmail() {
  const hash = vi.spyOn(graderHashes, "graderHash").mockReturnValue("original");
  onTestFinished(() => hash.mockRestore());
  const made = course();
  const work = await zip(code(100));
  const uploads = { [onCanvas(0, "a.zip")]: work, [onCanvas(1, "a.zip")]: work };
  made.download(11, { "Grades.csv": gradebook(["", ""]), "submissions.zip": await zip(uploads) });
  await made.update();

  made.download(14, { "mail.zip": await zip(code(50), 13) });
  const emailed = await type(made.dir, join(made.downloads, "mail.zip"), "--student", "Ann Lee");
  expect(emailed.points()).toEqual([7, 20]);

  const tighten = (maxPoints: number) => {
    hash.mockReturnValue(`stricter-${maxPoints}`);
    changeGrader(maxPoints);
  };
  return { ...made, tighten, withdraw: () => type(made.dir, "--student", "Ann Lee", "--withdraw") };
}

test.each([
  ["in the first command after an update", []],
  ["after an update", [80]],
  ["after two updates", [90, 80]],
])("withdrawing emailed work %s lowers no published grade", async (_, updates) => {
  const { dir, tighten, withdraw } = await classWithEmail();
  for (const maxPoints of updates) {
    tighten(maxPoints);
    await type(dir);
  }
  tighten(80);

  const { points, reasons } = await withdraw();
  expect(points()).toEqual([20, 20]);
  expect(reasons()[0]).toContainEqual(expect.objectContaining({ code: "would-fall", from: 20, to: 16 }));
  expect((await type(dir, "--no-keep-grades")).points()).toEqual([16, 16]);
});

test("another choice of attempts after an update lowers no published grade", async () => {
  const { dir, read, tighten } = await classWithEmail();
  tighten(80);
  await type(dir);

  writeFiles(dir, { "class.json": JSON.stringify({ ...JSON.parse(read("class.json")), attempt: "last on time" }) });
  expect((await type(dir)).points()).toEqual([20, 20]);
});

test("--no-keep-grades also gives up the grade of an attempt that counts again later", async () => {
  const { dir, tighten, withdraw } = await classWithEmail();
  tighten(80);
  await type(dir, "--no-keep-grades");
  expect((await withdraw()).points()).toEqual([16, 16]);
});
