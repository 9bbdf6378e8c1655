/**
 * The promises of the commands for a class to instructors.
 *
 * @module-tag thorough
 * @module-tag classes
 */

import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type ClassFolder, classFolder, type Gradebook, lockClass, type Result, Results } from "@workbook/classroom";
import { gradedClass } from "@workbook/classroom/internal/test/graded-class";
import { createTempFolder, newClass, writeFiles } from "@workbook/test-kit";
import { beforeAll, describe, expect, it } from "vitest";
import { root } from "../src/installation.ts";
import { inThisProcess } from "./command.ts";

const task = "00-warm-up";
const scratch = createTempFolder();

const read = (file: string) => JSON.parse(readFileSync(file, "utf8")) as unknown;
const firstLine = (text: string) => text.split("\n")[0];
const bookOf = ({ gradebook }: ClassFolder) => read(gradebook) as Gradebook;

/** Ann's work is right, Bob's is the starter, and Cyd has handed nothing in. */
const { dir, from } = newClass(["ann", "bob", "cyd"], [task]);
const manner = ["--jobs", "1", "--level", "D", "--i-trust-this-code"];

/** A copy of the graded class, for one test. */
function copied(): ClassFolder {
  const copy = mkdtempSync(join(scratch, "class-"));
  cpSync(dir, copy, { recursive: true });
  return classFolder(copy);
}

beforeAll(async () => {
  cpSync(join(root, "solutions", task, "src"), join(from, "ann", task), { recursive: true });
  cpSync(join(root, "exercises", task, "starter"), join(from, "bob", task), { recursive: true });
  await inThisProcess("collect", dir, "--from", from);
  await inThisProcess("grade-class", dir, ...manner);
});

describe("override", () => {
  const give = ({ dir }: ClassFolder, ...words: string[]) => inThisProcess("override", dir, "cyd", task, ...words);

  it("changes one grade of the published table, whatever was handed in or has changed since", async () => {
    const folder = copied();
    const { grades, ...head } = bookOf(folder);
    const [ann, bob, cyd] = grades;
    const published = { ...head, grader: "an earlier one", grades: [{ ...ann, points: 50, final: 50 }, bob, cyd] };
    const again = join(scratch, "again");
    writeFiles(again, { [`bob/${task}/shop.ts`]: "again" });
    await inThisProcess("collect", folder.dir, "--from", again);
    writeFileSync(folder.gradebook, JSON.stringify(published));
    writeFiles(folder.dir, { "grader.json": '{ "schema": "workbook.grader/1", "version": "0", "tasks": {} }' });
    expect(await give(folder, "--points", "80", "--reason", "ill")).toMatchObject({ code: 0, err: "" });
    const given = { ...cyd, final: 80, override: { points: 80, reason: "ill" } };
    expect(bookOf(folder)).toMatchObject({ ...published, grades: [published.grades[0], bob, given] });
    expect((await give(folder, "--take-back", "--reason", "well")).code).toBe(0);
    expect(bookOf(folder)).toEqual(published);
  });

  it("takes points in the scale of the task, and shares", async () => {
    const folder = copied();
    const { grades, ...head } = bookOf(folder);
    writeFileSync(folder.gradebook, JSON.stringify({ ...head, grades: grades.map((one) => ({ ...one, worth: 20 })) }));
    for (const points of ["16", "16/20", "80%", "80"]) {
      const { out } = await give(folder, "--points", points, "--reason", "ill");
      expect(firstLine(out)).toBe(`cyd, ${task}: 16 of 20 points (80%); ill`);
      expect(bookOf(folder).grades[2]).toMatchObject({ final: 16, override: { points: 80 } });
    }
    const { out } = await inThisProcess("override", folder.dir, "cyd", "0", "--take-back", "--reason", "well");
    expect(firstLine(out)).toBe(`cyd, ${task}: as graded, 0 of 20 points (0%); well`);
  });

  it("finds the student by address or name, and the exercise by title", async () => {
    const folder = copied();
    writeFileSync(folder.roster, "id,name,email\nann,Ann Lee,\nbob,Bob Ray,\ncyd,Cyd Zed,c.zed@example.org\n");
    for (const student of ["Zed, Cyd", "c.zed@example.org", "CYD"]) {
      const words = ["override", folder.dir, student, "Warm-up", "--points", "80", "--reason", "ill"];
      expect(firstLine((await inThisProcess(...words)).out)).toBe(`cyd, ${task}: 80 of 100 points (80%); ill`);
    }
    const { code, err } = await inThisProcess("override", folder.dir, "Cyd", task, "--take-back", "--reason", "well");
    expect([code, err]).toEqual([0, ""]);
    const unknown = await inThisProcess("override", folder.dir, "Zoe", task, "--points", "80", "--reason", "ill");
    expect(unknown.err).toContain("roster.csv has no student Zoe; use the id, the email address or the full name");
  });

  it("says when there is no published grade that it could change", async () => {
    const folder = copied();
    rmSync(folder.gradebook);
    expect((await give(folder, "--points", "80", "--reason", "ill")).out).toContain(
      "will apply once the task is graded",
    );
    expect(existsSync(folder.gradebook)).toBe(false);
  });

  it.each([
    [["--points", "", "--reason", "ill"], "'--points <N>' argument '' is invalid. write points as in 100/100"],
    [
      ["--points", "101", "--reason", "ill"],
      "'--points <N>' argument '101' is invalid. 101 is above the maximum; if you mean that, write 101/100 or 101%",
    ],
    [["--points", "80", "--reason", " "], "'--reason <TEXT>' argument ' ' is invalid. enter at least one word"],
    [
      ["--points", "80", "--reason", "ill", "--by", ""],
      "'--by <NAME>' argument '' is invalid. enter at least one word",
    ],
  ])("%j is answered with a sentence, and nothing is written", async (words, sentence) => {
    const folder = copied();
    const { code, err } = await give(folder, ...words);
    expect([code, err]).toEqual([1, expect.stringContaining(sentence)]);
    expect(existsSync(folder.overrides)).toBe(false);
  });

  it("gives nothing when the published table cannot be read", async () => {
    const folder = copied();
    writeFileSync(folder.gradebook, "{");
    const { code, out, err } = await give(folder, "--points", "80", "--reason", "ill");
    expect([code, out]).toEqual([1, ""]);
    expect(err.replace(folder.gradebook, "gradebook.json")).toMatchInlineSnapshot(`
      "gradebook.json is not valid JSON: line 1: a } is missing here
      "
    `);
    expect(existsSync(folder.overrides)).toBe(false);
  });
});

it.each(["grade-class", "regrade"])("%s grades again what has no verdict, and nothing else", async (command) => {
  const folder = copied();
  const results = new Results(folder.results);
  const [ann, bob] = bookOf(folder).grades.map(({ key }) => results.get(key) as Result);
  results.put({ ...ann!, verdict: "fault", sentence: "once: gave no answer", records: [] });
  results.put({ ...bob!, elapsedMs: 4711 });
  expect((await inThisProcess(command, folder.dir, ...manner, "--patience", "9")).out).toContain(
    "1 to grade, 1 graded before",
  );
  expect(results.get(ann!.key)).toMatchObject({ verdict: "graded", sentence: "" });
  expect(results.get(bob!.key)?.elapsedMs).toBe(4711);
});

it.each([
  ["collect", "--from", from],
  ["forget", "ann", "--yes"],
  ["override", "ann", task, "--points", "1", "--reason", "ill"],
  ["grade-class"],
])("%s waits for whoever is using the class", async (command, ...words) => {
  const folder = copied();
  const before = readFileSync(folder.collected, "utf8");
  const unlock = lockClass(folder.dir);
  const { code, err } = await inThisProcess(command, folder.dir, ...words);
  unlock();
  expect([code, err]).toEqual([1, expect.stringContaining(`process ${process.pid} is using ${folder.dir}`)]);
  expect([readFileSync(folder.collected, "utf8"), existsSync(folder.overrides)]).toEqual([before, false]);
  expect((await inThisProcess("forget", folder.dir, "ann")).code).toBe(0);
});

it("report takes a comment back when it is told to, not when its text was forgotten", async () => {
  const { dir, comments, report } = classFolder(gradedClass());
  await inThisProcess("report", dir);
  const [, name = ""] = /<section id="(\w+)">/.exec(readFileSync(join(report, "index.html"), "utf8")) ?? [];
  const say = (...words: string[]) => inThisProcess("report", dir, "--comment", name, ...words);
  expect((await say("--text", "Think.")).out).toContain("comment saved for 1 student\n");
  expect(await say()).toMatchObject({ code: 1, err: expect.stringContaining("--comment needs --text TEXT") });
  expect(read(comments)).toEqual({ [name]: "Think." });
  expect((await say("--text", "")).out).toContain("comment removed for 1 student\n");
  expect(read(comments)).toEqual({});
});
