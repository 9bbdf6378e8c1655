/**
 * `grade --tests` in a learner's folder, where the course is an installed package.
 *
 * @module-tag thorough
 */
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { packageName } from "@workbook/course/internal/init/learner-files";
import { root } from "@workbook/course/internal/installation";
import { afterAll, beforeAll, expect, it } from "vitest";
import { firstTest } from "../src/exercise/own-tests.ts";
import { copyCourse, runNode } from "./course-copy.ts";

const id = "00-warm-up";
let home: string;
beforeAll(() => {
  home = copyCourse("an installed course");
});
afterAll(() => rmSync(home, { recursive: true, force: true, maxRetries: 5 }));

function gradeTests(source: string) {
  writeFileSync(join(home, "exercises", id, "test", "mine.test.ts"), source);
  return runNode(home, join("node_modules", packageName, "packages", "launcher", "bin.cjs"), "grade", "00", "--tests");
}

it("the first test catches nothing while it's a copy, and the report still shows a bug to catch", () => {
  const report = /unchanged copy.*"mine"\..*catch 0 of \d+ bugs.*The shortest counterexample/s;
  expect(gradeTests(firstTest(root, id))).toEqual({ code: 1, out: expect.stringMatching(report) });
});

it("a changed test counts, may import @workbook/checker, and exits with 1 while it misses a bug", () => {
  const source = `import { always } from "@workbook/checker";\nalways("is true", () => true);\n${firstTest(root, id).replace("rules(2, none)", "rules(2, { ...none })")}`;
  expect(gradeTests(source)).toEqual({
    code: 1,
    out: expect.stringMatching(/Your tests catch [1-9]\d* of \d+ bugs, and accept/),
  });
});
