/**
 * A grade with full points still mentions logs, type errors and the learner's own tests.
 *
 * @module-tag thorough
 */
import { appendFileSync, cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "@workbook/course/internal/installation";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { copyCourse, runNode } from "./course-copy.ts";

let home: string;
beforeAll(() => {
  home = copyCourse("a clone");
});
afterAll(() => rmSync(home, { recursive: true, force: true }));

function workbook(...words: string[]) {
  const programs = ["launcher/src/run-source.js", "workbook/src/main.ts"];
  return runNode(home, ...programs.map((path) => join(home, "packages", path)), ...words);
}

/** Puts the reference into an exercise's `src/`, and returns that folder. */
function solve(id: string): string {
  const src = join(home, "exercises", id, "src");
  rmSync(src, { recursive: true, force: true });
  cpSync(join(root, "solutions", id, "src"), src, { recursive: true });
  return src;
}

function edit(file: string, pattern: RegExp, replacement: string): void {
  writeFileSync(file, readFileSync(file, "utf8").replace(pattern, replacement));
}

describe("correct code with a log, a type error and a test in src/", () => {
  let graded: ReturnType<typeof workbook>;
  let src: string;
  beforeAll(() => {
    src = solve("00-warm-up");
    // Only a duplicate or a retry reaches this line.
    edit(join(src, "shop.ts"), /if \(!this\.shipped/, 'if (this.shipped.has(id)) console.log("again", id); $&');
    appendFileSync(join(src, "shop.ts"), 'export const count: number = "one";\n');
    const test = `import { expect, it } from "vitest";
import { count } from "./shop.ts";
it("counts", () => expect(count).toBe(1));
it("is there", () => expect(count).toBeDefined());`;
    writeFileSync(join(src, "shop.test.ts"), test);
    graded = workbook("grade", "00");
  });

  it("gets its points, and the type error", () => {
    expect(graded.out).toMatch(/100 of 100 points[\s\S]*shop\.ts:\d+: Type 'string' is not assignable[\s\S]*Next: 01/);
  });

  it("gets the results of its test", () => {
    expect(graded.out).toMatch(/Your own tests: 1 passed, 1 failed[\s\S]*src\/shop\.test\.ts:3 > counts/);
    expect(graded.code).toBe(1);
  });

  it("gets a command that shows the log", () => {
    const command = /console\.log[\s\S]*npm run (replay) -- (.+)/.exec(graded.out) ?? [];
    expect(command[0], graded.out).toBeDefined();
    const { out, code } = workbook(command[1]!, ...command[2]!.split(" "));
    expect(out).toContain("again 1");
    expect(code).toBe(0);
  });

  it("gets the same remarks under Vitest", () => {
    const { out } = runNode(join(src, ".."), join(root, "node_modules", "vitest", "vitest.mjs"), "run");
    expect(out).toMatch(/100 of 100 points[\s\S]*shop\.ts:\d+: Type 'string' is not assignable/);
    expect(out).toMatch(/console\.log.*npm run replay -- 00 --sample/);
  });

  it("has its points in the status until it changes", () => {
    expect(workbook("status").out).toMatch(/100\/100\n(?! +changed since)/);
    appendFileSync(join(src, "shop.ts"), "export const other = 2;\n");
    expect(workbook("status").out).toMatch(/100\/100\n +changed since/);
  });

  it("has none of its tests run as somebody's submission", () => {
    const { out } = workbook("grade", "00", "--submission", src);
    expect(out).toContain("100 of 100 points");
    expect(out).not.toContain("own tests");
  });
});

it("correct code whose log is commented out gets no remark, and a test that doesn't load costs no progress", () => {
  const src = solve("00-warm-up");
  appendFileSync(join(src, "shop.ts"), '// console.log("here");\n/* console.log("there"); */\n');
  writeFileSync(join(src, "broken.spec.ts"), 'import "./missing.ts";\nconsole.log("a test may print");');
  rmSync(join(home, ".workbook", "progress.json"), { force: true });
  const { out } = workbook("grade", "00");
  expect(out).toMatch(/100 of 100 points[\s\S]*src\/broken\.spec\.ts[\s\S]*Next: 01/);
  expect(out).not.toMatch(/console\.log|type error/i);
});
