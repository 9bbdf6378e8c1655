/**
 * What the commands for a class say about its downloads and pages is true.
 *
 * @module-tag thorough
 */
import { readFileSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { classFolder, exportClass, publishClass } from "@workbook/classroom/internal";
import { future, past } from "@workbook/classroom/internal/test/class-to-export";
import { gradedClass, task } from "@workbook/classroom/internal/test/graded-class";
import { root } from "@workbook/course/internal/installation";
import { writeFiles } from "@workbook/test-kit";
import { describe, expect, test } from "vitest";
import { publicationText } from "../src/commands/class/summary.ts";
import { code, course, first, gradebook, onCanvas, second, stubCourse, zip } from "./class-course.ts";
import { inThisProcess } from "./command.ts";

stubCourse();

/** Ann has 10 points, and Bo has 20. */
async function gradedCourse(table = gradebook(["", ""])) {
  const made = course();
  const uploads = { [onCanvas(0, "a.zip")]: await zip(code(50)), [onCanvas(1, "b.zip")]: await zip(code(100)) };
  made.download(14, { "Grades.csv": table, "submissions.zip": await zip(uploads) });
  return { ...made, firstRun: await made.update() };
}

const withPolicy = (policy: string, cells: readonly string[]) =>
  gradebook(cells).replace("\n", `\n,,,,,,${policy},,\n`);

test.each(["Manual Posting (scores hidden from instructors)", "Manual Posting (Punkte ausgeblendet)"])(
  "N/A below %j excuses nobody, and doesn't undo an earlier excuse",
  async (policy) => {
    const { download, update, read } = await gradedCourse(gradebook(["", "EX"]));
    download(15, { "hidden.csv": withPolicy(policy, ["N/A", "N/A"]) });
    const { points, reasons, problems } = await update();

    expect(points()).toEqual([10, null]);
    expect(reasons()[0]).toEqual([]);
    expect(problems).toEqual([expect.stringContaining("hides the scores of Warm-up (2)")]);
    expect(read("exports/canvas-gradebook.csv")).not.toContain("Ann");
  },
);

test("N/A below a plain Manual Posting means that the student has no such assignment", async () => {
  const { firstRun } = await gradedCourse(withPolicy("Manual Posting", ["", "N/A"]));
  expect(firstRun.points()).toEqual([10, null]);
});

test("a gradebook with a row of groups above its header has its excuse read, and a plain list is named", async () => {
  const { dir, downloads, download, update } = await gradedCourse();
  download(15, { "grouped.csv": `Student,,,,,Homework (weighted),,,Totals\n${gradebook(["EX", ""])}` });
  expect((await update()).points()).toEqual([null, 20]);

  download(16, { "list.csv": "id,name,Warm-up\n501,Ann Lee,3\n502,Bo Ek,4\n" });
  const { out } = await inThisProcess("class", dir, join(downloads, "list.csv"));
  expect(out).toContain("list.csv: read only as a class list");
});

/** Publishes a class in which Ann fails a hidden requirement, and reads what she gets. */
async function publishWith(taskSettings: object, classSettings: object = {}) {
  const settings = { schema: "workbook.class/1", name: "DS", timeZone: "UTC", ...classSettings };
  const dir = writeFiles(gradedClass(), {
    "class.json": JSON.stringify({ ...settings, tasks: { [task]: { worth: 20, ...taskSettings } } }),
  });
  exportClass(dir, ["prairielearn"]);

  const publish = async () => {
    const out = (await publicationText((await publishClass(root, classFolder(dir), {}))!)).replace(/\s+/g, " ");
    const files = ["report/students/ann.html", `exports/prairielearn/${task}/ann/results.json`];
    return { out, isNamed: files.map((file) => readFileSync(join(dir, file), "utf8").includes("order is heard of")) };
  };
  return { dir, publish, ...(await publish()) };
}

const anHourAgo = new Date(Date.now() - 3_600_000).toISOString();

test.each([
  ["before the deadline", { due: future }, {}, "After 2999-01-10 12:00, download the submissions again"],
  ["during an extension", { due: past, extensions: { cyd: "2999-02-01" } }, {}, "After 2999-02-01 23:59, download"],
  ["during the grace period", { due: anHourAgo }, { late: { graceMinutes: 600 } }, "upload the feedback again"],
  ["during the task's own grace period", { due: anHourAgo, late: { graceMinutes: 600 } }, {}, "feedback again"],
  ["without a deadline", {}, {}, "because it has no deadline"],
])("hidden requirements are concealed %s", async (_, taskSettings, classSettings, advice) => {
  const { isNamed, out } = await publishWith(taskSettings, classSettings);
  expect([isNamed, out]).toEqual([[false, false], expect.stringContaining(advice)]);
});

test.each([
  [undefined, past, true],
  [true, future, true],
  [false, past, false],
])("with showHiddenRequirements %s and the deadline %s, they're named: %s", async (show, due, isShown) => {
  const { isNamed, out } = await publishWith({ due }, { showHiddenRequirements: show });
  expect([isNamed, out.includes("hidden requirements")]).toEqual([[isShown, isShown], false]);
});

test("the first run after the last deadline says to upload the feedback again", async () => {
  const { dir, publish } = await publishWith({ due: past });
  utimesSync(join(dir, "report", "index.html"), new Date("2020-01-09"), new Date("2020-01-09"));

  expect((await publish()).out).toContain("now name the hidden requirements");
  expect((await publish()).out).not.toContain("hidden requirements");
});

test("a student's page calls an extension one", async () => {
  const { update, read } = await gradedCourse();
  await update("--student", "Ann Lee", "--due", "2020-03-12");

  expect(read("report/students/501.html")).toContain("Due 10 Mar 2020, 23:59, with an extension until 12 Mar 2020");
  expect(read("report/students/502.html")).toContain("Due 10 Mar 2020, 23:59.");
});

describe("identical submissions", () => {
  const longCode = readFileSync(join(root, "solutions", second, "src", "coordinator.ts"), "utf8");

  async function classWith(text: string, list = "id,name\nann,Ann Lee\nbo,Bo Ek\ncy,Cy Roy\n") {
    const { download, update, dir } = course();
    const workOf = (id: string, shop: string) => ({
      ...code(50, first, `${id}/${first}/`),
      [`${id}/${first}/shop.ts`]: shop,
    });
    const files = { ...workOf("ann", text), ...workOf("bo", text), ...workOf("cy", `${text}\n// mine`) };
    download(11, { "list.csv": list, "submissions.zip": await zip(files) });

    const { reasons } = await update();
    const listed = reasons().map((all) => all.some((reason) => reason?.code === "identical"));
    return { listed, out: (await inThisProcess("class", dir)).out };
  }

  test("are listed, and short ones are only counted", async () => {
    const long = await classWith(`// earns 50\n${longCode}`);
    expect(long.listed).toEqual([true, true, false]);
    expect(long.out).toMatch(/Ann Lee \(ann\); Bo Ek \(bo\), 00-warm-up: handed in exactly the same/);

    const short = await classWith("// earns 50\nexport const one = 1;");
    expect(short.listed).toEqual([false, false, false]);
    expect(short.out).toMatch(/2 students have identical files.*similarity\.html/);
  });

  test("are not listed within a group", async () => {
    const list = "id,name,group\nann,Ann Lee,Red\nbo,Bo Ek,Red\ncy,Cy Roy,Blue\n";
    expect((await classWith(`// earns 50\n${longCode}`, list)).listed).toEqual([false, false, false]);
  });
});
