/**
 * The command `review`, with the real grader.
 *
 * @module-tag thorough
 */

import { cpSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { withoutHighlighting } from "@workbook/classroom/internal/test/graded-class";
import { root } from "@workbook/course/internal/installation";
import { readMutants, readVariants } from "@workbook/grading";
import { createTempFolder, folderWith, writeFiles } from "@workbook/test-kit";
import { expect, onTestFinished, test } from "vitest";
import { inThisProcess } from "./command.ts";

const task = "00-warm-up";

async function review(...words: string[]) {
  const { code, out, err } = await inThisProcess("review", "00", ...words);
  expect(code, err).toBe(0);
  const file = fileURLToPath(/^file:.*/m.exec(out)![0]);
  const page = readFileSync(file, "utf8");
  rmSync(file);
  return { out, page, file };
}

test("without a folder, the page has the reference, its notes, each alternative solution and each known bug", async () => {
  const { page } = await review();
  for (const text of [
    "this.shipped.add(id);",
    "Every later exercise builds on this pair",
    "How many orders can your number hold?",
  ])
    expect(withoutHighlighting(page)).toContain(text);
  // The stored run of this bug has the message of an earlier version.
  expect(page).toMatch(/"verdict">The shop shipped order 1 twice<\/p>\s*<p class="advice"><b>What must hold:/);
  expect(page).toContain("<strong>Design.</strong>");
  expect(page).toContain('<span class="keyword">class</span>');
  const count = (text: string) => page.split(text).length - 1;
  expect(count("--mutant ")).toBe(readMutants(root, task).length);
  expect(count('<div class="run"><template>')).toBe(readMutants(root, task).length);
  expect(count("<details><summary>")).toBe(readVariants(root, task).length);
  expect(page).toMatch(/<section id="hasty"><h3>hasty: [^<]+<span class="muted">\(\d+ points, hidden\)/);
});

test("a platform's download with several students is rejected", async () => {
  const download = folderWith({
    "leeann_41001_7001_00-warm-up.zip": "",
    "leeann_LATE_41001_7003_00-warm-up.zip": "",
    "parkbo_41002_7002_00-warm-up.zip": "",
  });
  const { code, err } = await inThisProcess("review", "00", download);
  expect(code).toBe(1);
  expect(err).toMatch(/has the work of 2 students, such as leeann.* and parkbo.*npm run class/s);
});

test("of several folders with work, the output and the page name the one that is graded", async () => {
  const work = { "shop.ts": "class {", "customer.ts": "class {" };
  const dir = realpathSync(createTempFolder("students-"));
  for (const student of ["ann", "bo"]) writeFiles(join(dir, student), work);

  const { out, page } = await review(dir, "--level", "D", "--i-trust-this-code");
  expect(out).toContain(`Grading ${join(dir, "bo")}`);
  expect(page).toContain(`<h1>${join(dir, "bo")}`);
});

test("a student's folder gets its score, then one run for its one bug with the lines that ran, then the reference", async () => {
  const dir = createTempFolder("student-");
  onTestFinished(() => rmSync(dir, { recursive: true }));
  expect((await inThisProcess("review", "00", dir)).err).toContain(`has no work for ${task}`);
  cpSync(join(root, "solutions", task, "src"), dir, { recursive: true });
  writeFileSync(join(dir, "shop.ts"), readFileSync(join(dir, "shop.ts"), "utf8").replace("this.shipped.add(id);", ""));
  const { out, page } = await review(dir, "--questions", "--level", "D", "--i-trust-this-code");
  expect(out).toContain(`${task}: 30 of 100 points`);
  expect(page).toMatch(
    /30 of 100<\/h2>.*Fails once: [^<]*Also (heard, hasty|hasty, heard)\..*<td class="line">18<\/td>/s,
  );
  expect(page).toMatch(/class="failed">[^/]*\/span><b>once<.*class="passed">[^/]*\/span><b>shipped</s);
  expect(page).toContain('"path":[{"file":"shop.ts"');
  expect(page).toMatch(/ask about its failure instead\. Start at <a href="#00-warm-up-\w+">Rule 1/);
  expect(page.match(/<img /g)).toHaveLength(1);
  expect((await inThisProcess("review", "00", dir, "--level", "D")).err).toContain("--i-trust-this-code");
});

test("two submissions with the same name get two pages, each titled by its path", async () => {
  const files = new Set<string>();
  for (const student of ["ann-", "bo-"]) {
    const dir = join(realpathSync(createTempFolder(student)), task);
    cpSync(join(root, "solutions", task, "src"), dir, { recursive: true });
    writeFileSync(join(dir, "shop.ts"), "class {");

    const { page, file } = await review(dir, "--level", "D", "--i-trust-this-code");
    expect(page).toContain(`<h1>${dir}</h1>`);
    files.add(file);
  }
  expect(files.size).toBe(2);
});

test("passing code gets the same questions each time, with folded answers", async () => {
  const ask = async () => {
    const { page } = await review(
      join(root, "solutions", task, "src"),
      "--questions",
      "--level",
      "D",
      "--i-trust-this-code",
    );
    return page.match(/<h3>Question \d.*?<\/summary>/gs);
  };
  const questions = await ask();
  expect(questions?.join()).toMatch(
    /shop\.ts:\d+.*only once.*<del>.*<details name="answer" data-edit="[^"]*shop\.ts:\d+[^"]*"><summary>Answer: one such run/s,
  );
  expect(await ask()).toEqual(questions);
  expect((await inThisProcess("review", "00", "--questions")).err).toContain("--questions needs a student's folder");
});

test.each([
  { name: "a folder that is no class", files: {}, words: [], advice: "has no class.json; pass a class's folder" },
  { name: "a class without grades", files: { "class.json": "{}" }, words: [], advice: "has no grades yet" },
  { name: "a class with --questions", files: { "class.json": "{}" }, words: ["--questions"], advice: "takes no DIR" },
])("$name is rejected", async ({ files, words, advice }) => {
  const { code, err } = await inThisProcess("review", folderWith(files as Record<string, string>), ...words);
  expect({ code, err }).toEqual({ code: 1, err: expect.stringContaining(advice) });
});
