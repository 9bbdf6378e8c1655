/**
 * What a debrief shows, and what can't reach it.
 *
 * @module-tag thorough
 * @module-tag course
 */
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { contentsOf } from "@workbook/intake";
import { createTempFolder, writeFiles } from "@workbook/test-kit";
import { expect, test } from "vitest";
import { writeReport } from "../src/index.ts";
import { classWithBugs } from "./class-with-bugs.ts";
import { keyFor, task } from "./graded-class.ts";

const root = join(import.meta.dirname, "../../..");
const debrief = `debrief/${task}.html`;

function writePages(dir: string, course = root) {
  writeReport(course, dir);
  return (path: string) => readFileSync(join(dir, "report", path), "utf8");
}

test("the report links to a debrief with each rule, its count, and the lesson's figure of it", () => {
  const read = writePages(classWithBugs());
  expect(read("index.html")).toContain(`href="${debrief}"`);
  expect(read(debrief)).toMatch(/Rule 1<\/b> · broken in 2 of 4 submissions.*<h2>The receiver.*<svg/s);

  const picture = readFileSync(join(root, "exercises", task, "pictures/forgets-what-it-shipped.svg"), "utf8");
  expect(read(debrief)).toContain(/<title>.*?<\/title>/.exec(picture)![0]);
  expect(read(debrief)).not.toMatch(/(href|src)="(?!#|data:)/);
});

test("a name in a student's code, messages, prints and verdicts doesn't reach the debrief", () => {
  const name = "Zebulon";
  const dir = classWithBugs();
  const messages = [{ number: 0, from: "shop", to: "shop", body: { type: name, text: name } }];
  for (const [path, contents] of contentsOf(dir)) {
    const text = String(contents).replace(/injected|Ann|a brace/g, name);
    const planted = path.includes(keyFor("cyd")) ? text.replace("no effect twice", name) : text;
    writeFiles(dir, { [path]: planted.replace('"messages":[]', `"messages":${JSON.stringify(messages)}`) });
  }

  const read = writePages(dir);
  expect(read("index.html")).toContain(`id=${name}`);
  expect(read(debrief)).toContain("Rule 1");
  expect(read(debrief)).not.toMatch(/Zebulon|\b(ann|bob|cyd|dan|eve)\b|of 20/i);
});

test("a lesson without rules is debriefed by requirement, and a picture without a story is shown as it is", () => {
  const course = createTempFolder("course-");
  for (const path of [join("exercises", task), join("solutions", task)])
    cpSync(join(root, path), join(course, path), { recursive: true });
  writeFiles(join(course, "exercises", task), {
    "README.md": "# Mine",
    "exercise.json": JSON.stringify({ id: task, title: "Mine" }),
    "pictures/forgets-what-it-shipped.svg": "<svg><metadata><rdf/></metadata></svg>",
  });

  expect(writePages(classWithBugs(), course)(debrief)).toMatch(/<h2>each order is shipped once.*<img alt/s);
});
