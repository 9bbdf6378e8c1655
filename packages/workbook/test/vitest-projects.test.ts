/**
 * Vitest's own commands grade the learner's code.
 *
 * @module-tag thorough
 */
import { appendFileSync, cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { packageName } from "@workbook/course/internal/init/learner-files";
import { root } from "@workbook/course/internal/installation";
import { exerciseIds, type Report, readMutants } from "@workbook/grading";
import { beforeAll, describe, expect, it } from "vitest";
import { type CourseForm, copyCourse, runNode } from "./course-copy.ts";

const warmUp = "00-warm-up";
const twoPhase = "01-two-phase-commit";
const vitestProgram = join(root, "node_modules", "vitest", "vitest.mjs");

describe("in a clone", () => testIn("a clone"));
describe("in an installed course", { tags: "release" }, () => testIn("an installed course"));

function testIn(form: CourseForm): void {
  let home: string;
  beforeAll(() => {
    home = copyCourse(form);
  });
  const at = (id: string, path = "") => join(home, "exercises", id, path);
  const solve = (id: string) => cpSync(join(root, "solutions", id, "src"), at(id, "src"), { recursive: true });
  const vitest = (cwd: string, ...words: string[]) =>
    runNode(cwd, vitestProgram, "run", "--reporter=default", ...words);
  const workbook = (...words: string[]) => {
    const course = form === "a clone" ? home : join(home, "node_modules", packageName);
    const programs = ["launcher/src/run-source.js", "workbook/src/main.ts"];
    return runNode(home, ...programs.map((path) => join(course, "packages", path)), ...words);
  };
  const state = (id: string) => {
    const { exercises } = JSON.parse(readFileSync(join(home, ".workbook", "progress.json"), "utf8"));
    return exercises[id];
  };

  it("a bare command finds each exercise, and nothing else", () => {
    const { out } = runNode(home, vitestProgram, "list", "--filesOnly");
    const files = exerciseIds(root).map((id) => `[${id}] exercises/${id}/test/visible.test.ts`);
    expect(out.trim().split("\n").sort()).toEqual(files);
  });

  it("an unstarted exercise is skipped, and names the file and line of its todo", () => {
    const { code, out } = vitest(at(twoPhase));
    expect(out).toMatch(/Test Files {2}1 skipped \(1\)\s+Tests {2}11 skipped/);
    expect(code).toBe(0);
    const [, file = "", line] = /To do: (\S+):(\d+): 1a:/.exec(out) ?? [];
    expect(readFileSync(join(home, file), "utf8").split("\n")[Number(line) - 1]).toContain('todo("1a:');
  });

  it("buggy code fails with the verdicts of a grade, in the order of the steps", () => {
    solve(twoPhase);
    const { texts } = readMutants(root, twoPhase).find(({ name }) => name === "counts-votes-not-voters")!;
    for (const [path, text] of Object.entries(texts)) writeFileSync(at(twoPhase, `src/${path}`), text);
    const { code, out } = vitest(home, "exercises/01", "--reporter=json", "--outputFile=vitest.json");
    expect(code).toBe(1);
    for (const words of [
      "receives a Yes vote again",
      "Step 2 doesn't pass yet",
      "What must hold: The coordinator counts voters",
      "In this run, both participants can commit. One message is duplicated.",
      "#rule-1",
      "What does your coordinator count?",
    ])
      expect(out).toContain(words);
    const tests: { title: string; status: string; ancestorTitles: string[]; failureMessages: string[] }[] = JSON.parse(
      readFileSync(join(home, "vitest.json"), "utf8"),
    ).testResults[0].assertionResults;
    expect(tests.map(({ ancestorTitles }) => ancestorTitles[0]!.replace("Step ", "")[0]).join("")).toBe("11122345HHH");
    expect(tests.find(({ status }) => status === "failed")?.failureMessages[0]).toContain("this.ctx.decide(decision);");
    workbook("grade", "01", "--json", "grade.json");
    const [graded] = (JSON.parse(readFileSync(join(home, "grade.json"), "utf8")) as Report).exercises;
    expect(new Map(tests.map(({ title, status }) => [title.split(":")[0], status]))).toEqual(
      new Map(graded!.requirements.map(({ id, status }) => [id, status])),
    );
    expect(out).toContain(`${twoPhase}: ${graded!.points} of 100 points`);
  });

  it("only a whole run solves an exercise, and it names the next one", () => {
    solve(warmUp);
    rmSync(join(home, ".workbook", "progress.json"));
    expect(vitest(at(warmUp), "-t", "hidden").out).toContain("for the requirements that ran");
    expect(state(warmUp).solved).toBeUndefined();
    const { code, out } = vitest(at(warmUp));
    expect(out).toContain(`${warmUp}: 100 of 100 points\nNext: 01 Two-phase commit`);
    expect([code, state(warmUp).solved]).toEqual([0, true]);
  });

  it("a run that is cancelled between two requirements saves nothing", () => {
    const reporter = `export default class {
  onInit(vitest) { this.vitest = vitest; }
  onTestCaseResult() { void this.vitest.cancelCurrentRun("keyboard-input"); }
}`;
    writeFileSync(join(home, "cancel.mjs"), reporter);
    const { out } = vitest(home, "exercises/04", "-t", "completes:", "--reporter=./cancel.mjs");
    expect(out).toMatch(/Test Files/);
    expect(out).not.toContain(" points for the requirements that ran");
    expect(state("04-saga")).toBeUndefined();
  });

  it("Vitest and grade both point out an edited starter, until reset has moved the edit", () => {
    const course = form === "a clone" ? home : join(home, "node_modules", packageName);
    const id = "16-isolation-levels";
    const repair = "npm run reset -- 16 --starter";
    expect(vitest(at(id)).out).not.toContain(repair);

    appendFileSync(join(course, "exercises", id, "starter/snapshot-store.ts"), "// mine\n");
    expect(vitest(at(id)).out).toContain(repair);
    expect(workbook("grade", "16").out).toContain(repair);

    expect(workbook("reset", "16", "--starter").code).toBe(0);
    expect(readFileSync(at(id, "src/snapshot-store.ts"), "utf8")).toContain("// mine");
    expect(workbook("grade", "16").out).not.toContain("starter");
  });

  it("a learner's own tests run as theirs, on their real code", () => {
    // The warm-up must be the latest work, or an exercise that another test has edited would come next.
    rmSync(join(home, ".workbook", "progress.json"), { force: true });
    solve(warmUp);
    const mine = `import { describe, expect, it } from "vitest";
import { Shop } from "../src/shop";
import { Shop as Same } from "#submission/shop.ts";
describe("mine", () => {
  it("imports", () => expect(Same).toBe(Shop));
  it("adds", () => expect(1 + 1).toBe(3));
});`;
    writeFileSync(at(warmUp, "test/mine.test.ts"), `\ufeff${mine}`, "utf16le");
    const tested = vitest(at(warmUp));
    const graded = workbook("grade", "00");
    rmSync(at(warmUp, "test/mine.test.ts"));
    expect(tested.out).toMatch(/Tests {2}1 failed \| 5 passed/);
    expect(graded.out).toMatch(
      /100 of 100 points[\s\S]*Your own tests: 1 passed, 1 failed[\s\S]*mine > adds[\s\S]*Next: 01/,
    );
    expect(tested.out + graded.out).not.toContain("bug in the workbook");
    expect([tested.code, graded.code]).toEqual([1, 1]);
  });

  it.each([
    ["a syntax error", "export class Shop {", /shop\.ts:1/],
    ["a rejected import", 'import assert from "node:assert";\nexport const Shop = assert;', /node:assert/],
  ])("%s cites no rule and no hint", (_, source, message) => {
    solve(warmUp);
    writeFileSync(at(warmUp, "src/shop.ts"), source);
    for (const { out } of [vitest(at(warmUp)), workbook("grade", "00")]) {
      expect(out).toMatch(message);
      expect(out).toContain("Your code doesn't load");
      expect(out).not.toMatch(/rule \d|hint/i);
    }
  });
}
