/** The tables that `class` writes for Blackboard, Brightspace, Moodle's gradebook and Excel. */
import { expect, it } from "vitest";
import { code, course, first, stubCourse, zip } from "./class-course.ts";

stubCourse();

/** Ann has 10 points. */
async function gradedCourse() {
  const made = course();
  const submissions = await zip(code(50, first, `ann/${first}/`));
  made.download(11, { "list.csv": "id,name\nann,Ann Lee\n", "submissions.zip": submissions });
  await made.update();
  return made;
}

it.each([
  ["blackboard", "Username,Last Name,Warm-up [Total Pts: 20 Score] |7"],
  ["brightspace", "Username,Last Name,Warm-up Points Grade <Numeric MaxPoints:20>"],
  ["moodle", "Username,Last Name,Assignment: Warm-up (Real)"],
])("fills the gradebook of %s", async (platform, header) => {
  const { download, update, read } = await gradedCourse();
  download(12, { "download.csv": `${header}\r\nann,Lee,\r\n` });

  await update();
  expect(read(`exports/${platform}-gradebook.csv`)).toBe(`${header}\r\nann,Lee,10\r\n`);
});

it("writes tables for Excel on request, and for programs by default", async () => {
  const { update, read } = await gradedCourse();
  const firstLine = () => read("exports/moodle.csv").split("\n")[0];

  await update("--format", "moodle");
  expect(firstLine()).toBe(`Full name,ID number,Email address,${first}`);
  await update("--format", "moodle", "--excel", "semicolon");
  expect(firstLine()).toBe(`\ufeffFull name;ID number;Email address;${first}`);
});
