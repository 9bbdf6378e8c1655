/**
 * A platform shows a group's feedback to every member, so it has nothing that is meant for one.
 *
 * @module-tag thorough
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { unzipSync } from "fflate";
import { expect, test } from "vitest";
import { code, course, first, gradebook, onCanvas, stubCourse, type, worksheet, zip } from "./class-course.ts";
import { inThisProcess } from "./command.ts";

stubCourse();

const right = await zip(code(100));
const half = await zip(code(50));
const canvasGroups = `name,canvas_user_id,group_name,canvas_group_id
"Lee, Ann",501,Red,7\n"Ek, Bo",502,Red,7\n"Roy, Cy",503,,\n`;
const moodleGroups =
  "email,name,groups\ns0@example.org,Ann Lee,Red\ns1@example.org,Bo Ek,Red\ns2@example.org,Cy Roy,\n";

const decisions = ["--due", "2020-03-24", "--points", "13/20", "--reason", "took little part", "--comment", "Get well"];
const secrets = /24 Mar|13 of 20|took little part|Get well|Bo Ek|Ek, Bo/;

function readPages(dir: string, platform: string): Record<string, string> {
  const files = unzipSync(readFileSync(join(dir, "exports", platform, `${first}-feedback.zip`)));
  const toText = (name: string, bytes: Uint8Array) =>
    Buffer.from(name.endsWith(".zip") ? unzipSync(bytes)["feedback.html"]! : bytes).toString();
  return Object.fromEntries(Object.entries(files).map(([name, bytes]) => [name, toText(name, bytes)]));
}

async function onCanvasWith(uploads: Readonly<Record<string, Buffer>>, lists: Readonly<Record<string, string>>) {
  const made = course();
  made.download(14, { "Grades.csv": gradebook(["", "", ""]), ...lists, "submissions.zip": await zip(uploads) });
  await made.update();
  return made;
}

test.each([
  ["after the group", { "red_502_9000_work.zip": right }, { "groups.csv": canvasGroups }],
  ["after each member", { "leeann_501_9000_work.zip": right, "ekbo_502_9000_work.zip": right }, {}],
])("a group whose upload Canvas names %s gets one page, with nothing personal", async (_, uploads, lists) => {
  const { dir, update, read } = await onCanvasWith({ ...uploads, [onCanvas(2, "work.zip")]: half }, lists);
  await update("--student", "Cy Roy", "--comment", "Well tried");
  await update("--student", "Bo Ek", ...decisions);
  const [group, own, ...others] = Object.values(readPages(dir, "canvas"));

  expect(group).toContain(`${first}: 20 of 20`);
  expect(group).not.toMatch(secrets);
  expect([own?.includes("Well tried"), others]).toEqual([true, []]);
  expect(read("report/students/502.html")).toContain("Get well");

  const { out } = await inThisProcess("class", dir);
  expect(out.replace(/\s+/g, " ")).toMatch(/their own pages: 502 \(Ek, Bo\) 00-warm-up: \S+students.502\.html $/);
});

test("one member's extension and another's emailed work don't change a group's page", async () => {
  const uploads = { "red_LATE_501_9000_work.zip": await zip(code(100), 13) };
  const { dir, downloads, download, update } = await onCanvasWith(uploads, {
    "groups.csv": canvasGroups.replace("503,,", "503,Red,7"),
  });
  const before = Object.values(readPages(dir, "canvas"));
  expect(before).toEqual([expect.stringContaining("3 days late")]);

  await update("--student", "Ann Lee", "--due", "2020-03-24");
  download(15, { "mail.zip": half });
  const emailed = await type(dir, join(downloads, "mail.zip"), "--student", "Bo Ek");

  expect(emailed).toMatchObject({ personal: [{ student: "501" }, { student: "502" }] });
  expect(Object.values(readPages(dir, "canvas"))).toEqual(before);
});

test("the last known member of a group gets no personal page", async () => {
  const { dir } = await onCanvasWith({ "red_502_9000_work.zip": right }, { "groups.csv": canvasGroups });
  await inThisProcess("forget", dir, "501", "--yes");
  await type(dir, "--student", "Bo Ek", ...decisions);
  expect(Object.values(readPages(dir, "canvas"))).toEqual([expect.not.stringMatching(secrets)]);
});

test("without a list of groups, a group's upload brings nobody a personal page", async () => {
  const { dir, update } = await onCanvasWith({ "red_502_9000_work.zip": right, [onCanvas(2, "work.zip")]: half }, {});
  await update("--student", "Bo Ek", ...decisions);
  expect(Object.keys(readPages(dir, "canvas"))).toEqual([onCanvas(2, "work.zip")]);
});

test("in Moodle, a group's page has the group's number, and no page has a participant's", async () => {
  const { dir, download, update } = course();
  download(11, {
    "participants.csv": moodleGroups,
    "Grades-DS-Warm-up--51.csv": worksheet([{}, {}, { status: "No submission", on: 0 }]),
    "DS-Warm-up-51.zip": await zip({ "Red_7_assignsubmission_file/work.zip": right }),
  });
  await update();
  await update("--student", "Cy Roy", "--comment", "Find a group");
  const decided = await update("--student", "Bo Ek", ...decisions);

  expect(decided).toMatchObject({ personal: [{ name: "Bo Ek" }, { name: "Cy Roy" }] });
  expect(readPages(dir, "moodle")).toEqual({
    [`Red_7_assignsubmission_file_${first}.html`]: expect.not.stringMatching(secrets),
  });
});

test.each(["gradescope", "prairielearn"])("a group's members have the same results for %s", async (format) => {
  const { update, read } = await onCanvasWith({ "red_502_9000_work.zip": right }, { "groups.csv": canvasGroups });
  await update("--student", "Ann Lee", ...decisions);
  await update("--format", format);
  const [ann, bo] = ["501", "502"].map((id) => read(`exports/${format}/${first}/${id}/results.json`));

  expect(ann).toBe(bo);
  expect(ann).not.toMatch(secrets);
});
