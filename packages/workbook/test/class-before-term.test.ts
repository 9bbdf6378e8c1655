/**
 * A class that has its tasks and deadlines, but no students yet.
 *
 * @module-tag thorough
 */
import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { root } from "@workbook/course/internal/installation";
import { expect, test } from "vitest";
import { readClassRules } from "../../classroom/src/autograder/archive.ts";
import { code, course, first, gradebook, onCanvas, second, secondTask, stubCourse, zip } from "./class-course.ts";
import { inThisProcess } from "./command.ts";

stubCourse();

const firstTask = ["--task", "00", "--due", "2020-03-10 23:59", "--worth", "30", "--late", "10"];
const submissions = await zip({ [onCanvas(0, "work.zip")]: await zip(code(50)) });

function withoutFolder() {
  const made = course();
  rmSync(made.dir, { recursive: true });
  return made;
}

test("an autograder gets the deadlines, and the class continues once it has a list", async () => {
  const { dir, download, update } = withoutFolder();
  expect(await inThisProcess("class", dir, ...firstTask)).toMatchObject({ code: 0, err: "" });
  expect((await update(...secondTask)).grades).toEqual([]);
  await update("--late", "5");

  const { settings } = readClassRules(root, second, dir);
  expect([settings.tasks[second]?.due, settings.late.percentADay]).toEqual([expect.stringMatching(/^2020-03-20/), 5]);

  download(11, { "Grades.csv": gradebook(["", ""]), "submissions.zip": submissions });
  const { points } = await update();
  expect([points(first), points(second)]).toEqual([
    [15, 0],
    [null, null],
  ]);
});

test.for([
  { options: ["--task", "00", "--due", "tomorrowish"], exitCode: 1, message: "tomorrowish" },
  { options: ["--task", "99"], exitCode: 1, message: "99" },
  { options: ["--due", "2020-03-10"], exitCode: 1, message: "needs a task" },
  { options: [...firstTask, "--remove-task", "01"], exitCode: 1, message: "nothing to remove" },
  { options: [...firstTask, "--dry-run"], exitCode: 0, message: "nothing was saved" },
])("$options leaves no folder behind", async ({ options, exitCode, message }) => {
  const { dir } = withoutFolder();
  const { code, out, err } = await inThisProcess("class", dir, ...options);
  expect([code, out + err, existsSync(dir)]).toEqual([exitCode, expect.stringContaining(message), false]);
});

test("a command that needs students says so, and changes nothing", async () => {
  const { dir, downloads, download, update, read } = withoutFolder();
  await update(...firstTask);
  const settings = read("class.json");
  download(11, { "submissions.zip": submissions });

  const refusals = [
    [["class", dir, join(downloads, "submissions.zip"), "--worth", "5"], "needs a list of its students"],
    [["class", dir, "--student", "Ann Lee", "--due", "2020-04-01"], "needs a list of its students"],
    [["forget", dir, "Ann Lee", "--yes"], "has no class list"],
    [["review", dir], "has no grades yet"],
  ] as const;
  for (const [words, message] of refusals)
    expect(await inThisProcess(...words)).toMatchObject({ code: 1, err: expect.stringContaining(message) });
  expect(read("class.json")).toBe(settings);
});
