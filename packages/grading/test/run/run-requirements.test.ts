/**
 * Requirements run in worker processes, whatever their files contain.
 *
 * @module-tag thorough
 */

import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { findRoot, homeOf } from "@workbook/compiler";
import { createTempFolder } from "@workbook/test-kit";
import { beforeAll, describe, expect, it } from "vitest";
import { type CheckResult, reportOf, runRequirements } from "../../src/grade/index.ts";
import { smokeTest, testAllButVariants } from "../../src/grade/self-test.ts";
import type { GradeSettings, RequirementRecord } from "../../src/index.ts";
import type { Preview } from "../../src/run/grade-run.ts";

const project = findRoot(import.meta.dirname);
const warmUp = "00-warm-up";

/** A copy of the warm-up, so that a test may write files into it. */
let root: string;

beforeAll(() => {
  root = createTempFolder("run-requirements-");
  copyCourse(root);
});

function copyCourse(folder: string): void {
  copyWarmUp(folder);
  for (const file of ["package.json", "tsconfig.base.json"]) cpSync(join(project, file), join(folder, file));
  for (const name of ["node_modules", "packages", "solutions"])
    symlinkSync(join(project, name), join(folder, name), "junction");
}

function copyWarmUp(folder: string): void {
  const exercise = join("exercises", warmUp);
  const work = ["src", ".workbook"].map((name) => join(project, exercise, name));

  cpSync(join(project, exercise), join(folder, exercise), { recursive: true, filter: (path) => !work.includes(path) });
  cpSync(join(project, exercise, "starter"), join(folder, exercise, "src"), { recursive: true });
}

/** Installs the course below a learner's folder, as npm does, and returns its path. */
function installCourse(home: string): string {
  const course = join(home, "node_modules", "distributed-transactions-workbook");
  mkdirSync(course, { recursive: true });
  copyCourse(course);
  copyWarmUp(home);
  cpSync(join(project, "tsconfig.base.json"), join(home, "tsconfig.base.json"));
  rmSync(join(home, "exercises", warmUp, "grading"), { recursive: true });
  symlinkSync(join(project, "node_modules", "vitest"), join(home, "node_modules", "vitest"), "junction");
  return course;
}

/** Grades the reference, with one more file of requirements. */
async function graded(mine: string, more: Partial<GradeSettings> = {}, firstIds?: readonly string[]) {
  const file = join(homeOf(more.root ?? root), "exercises", warmUp, "test", "mine.test.ts");
  writeFileSync(file, mine);
  const told: string[] = [];
  const targets = { [warmUp]: [{ target: { kind: "solution" } as const }] };
  const settings = { root, version: "1", executor: "in-process", includesOwnTests: true, targets, ...more } as const;
  const preview: Preview | undefined = firstIds && {
    lastFailure: undefined,
    requirements: firstIds,
    onRetry: () => {},
    onFailure: ({ id }) => told.push(`preview of ${id}`),
  };
  const onFailure = preview && (() => {});
  const run = await runRequirements(settings, ({ id }) => told.push(id), undefined, { onFailure }, preview);
  return { ...run, told, ids: run.records.map(({ id }) => id) };
}

const courses = ["shipped", "once", "heard", "hasty"];
const timeless = (records: readonly RequirementRecord[]) =>
  JSON.parse(JSON.stringify(records, (key, value) => (key === "elapsedMs" ? 0 : value)));

describe("a grade", () => {
  it("reports the same records in the same order with one process or three", async () => {
    const one = await graded("");
    const three = await graded("", { processes: 3 });
    expect(one.told).toEqual(courses);
    expect(three.told).toEqual(courses);
    expect(timeless(three.records)).toEqual(timeless(one.records));
  });

  it("in watch mode begins with the requirement that failed last, and previews it only while it fails", async () => {
    const mutant = { kind: "mutant", name: "gives-up" } as const;
    const broken = { isRepeated: true, targets: { [warmUp]: [{ target: mutant }] } };

    const failing = await graded("", broken, ["heard"]);
    const repaired = await graded("", { isRepeated: true }, ["heard"]);

    expect(failing.told).toEqual(["preview of heard", ...courses]);
    expect(failing.ids).toEqual(courses);
    expect(repaired.told).toEqual(courses);
  });

  it("locates an error in one file, and still runs the others", async () => {
    const { errors, ownErrors, ids } = await graded("\nconst = 1;\n");
    expect(errors).toEqual([]);
    expect(ownErrors).toEqual([expect.stringMatching(/^exercises\/00-warm-up\/test\/mine\.test\.ts:2:7: /)]);
    expect(ids).toEqual(courses);
  });

  it("continues if a requirement exits its process", async () => {
    const { errors, ownErrors, ids } = await graded(`import { requirement } from "@workbook/grading";
requirement("ends", { id: "ends", points: 0 }, async () => process.kill(process.pid, "SIGKILL"));`);
    expect(errors).toEqual([]);
    expect(ownErrors).toEqual([expect.stringContaining('mine.test.ts: "ends" ended its process')]);
    expect(ids).toEqual(courses);
  });

  it("uses Vitest for files that need more of it than expect", async () => {
    const { errors, ownTests, ids } = await graded(`import { expect, it } from "vitest";
it("adds", () => expect(1 + 1).toBe(3));`);
    const name = "exercises/00-warm-up/test/mine.test.ts:2 > adds";
    expect(ownTests).toEqual([{ name, failure: expect.stringContaining("expected 2 to be 3") }]);
    expect(errors).toEqual([]);
    expect(ids).toEqual(courses);
  });

  it.each(["expect", "expect.soft"])(
    "gives no points for an own test that uses %s, even for a copy",
    async (assert) => {
      const mine = `import { requirement } from "@workbook/grading";
import { expect } from "vitest";
for (const id of ["mine", "once"]) requirement("an idea", { id, points: 50 }, () => ${assert}(1).toBe(2));`;

      const forAuthor = await graded(mine);
      const forClass = await graded(mine, { includesOwnTests: false });

      const unscored = forAuthor.records.filter(({ outOf }) => outOf === 0);
      expect(unscored.map(({ id, status }) => [id, status])).toEqual([
        ["mine", "failed"],
        ["once (yours)", "failed"],
      ]);
      expect(reportOf(forAuthor).exercises).toMatchObject([{ points: 100, outOf: 100 }]);
      expect(forClass.ids).toEqual(courses);
    },
  );

  it("stops an own requirement that never ends, and names it", async () => {
    const { errors, ownErrors, ids } = await graded(`import { requirement } from "@workbook/grading";
requirement("spins", { id: "spins", points: 0 }, async () => { for (;;); });`);
    expect(ownErrors).toEqual([expect.stringContaining('mine.test.ts: "spins" was stopped')]);
    expect(errors).toEqual([]);
    expect(ids).toEqual(courses);
  }, 120_000);

  it("leaves out an own test that ends its process while it loads", async () => {
    const { errors, ownErrors, ids } = await graded("await new Promise((done) => setTimeout(done));\nprocess.exit(3);");
    expect(ownErrors).toEqual([expect.stringMatching(/mine\.test\.ts: .* exit code 3/)]);
    expect(errors).toEqual([]);
    expect(ids).toEqual(courses);
  });

  it("stops a plain test that never ends, and keeps the results before it", async () => {
    const { errors, ownTests, ids } = await graded(`import { it } from "vitest";
it("ends", () => {});
it("spins", async () => { for (;;) await null; });
it("is skipped", () => {});`);
    expect(ownTests).toEqual([
      { name: "exercises/00-warm-up/test/mine.test.ts > ends", failure: undefined },
      { name: "exercises/00-warm-up/test/mine.test.ts > spins", failure: expect.stringContaining("was stopped") },
    ]);
    expect(errors).toEqual([]);
    expect(ids).toEqual(courses);
  }, 120_000);

  it("of the grader itself leaves out a learner's tests", async () => {
    writeFileSync(join(root, "exercises", warmUp, "test", "mine.test.ts"), "not ( TypeScript");
    const facts: CheckResult[] = [];
    await smokeTest({ root, version: "1", executor: "in-process" }, [warmUp], (_, found) => facts.push(...found));
    expect(facts.map(({ ok }) => ok)).toEqual(Array(5).fill(true));
  });

  // In the gate: the smoke run above, which finds the files of requirements in the same way.
  it("of the grader's full self-test leaves out a learner's tests", { tags: "release" }, async () => {
    writeFileSync(join(root, "exercises", warmUp, "test", "mine.test.ts"), "not ( TypeScript");
    const all = await testAllButVariants({ root, version: "1", executor: "in-process" }, warmUp);
    expect(all.filter(({ ok }) => !ok)).toEqual([]);
  });

  it.each([
    ["plain expect", ""],
    ["a test of the learner", 'import { expect, it } from "vitest";\nit("adds", () => expect(1 + 1).toBe(2));'],
  ])("has the hidden requirements of an installed course, too, with %s", async (_, mine) => {
    const home = mkdtempSync(join(root, "home-"));
    const { errors, ids } = await graded(mine, { root: installCourse(home) });
    expect(errors).toEqual([]);
    expect(ids).toEqual(courses);
  });
});
