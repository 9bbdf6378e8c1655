/**
 * Requirements run in worker processes, whatever their files contain.
 *
 * @module-tag thorough
 * @module-tag course
 */

import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { findRoot, homeOf } from "@workbook/compiler";
import { createTempFolder } from "@workbook/test-kit";
import { beforeAll, describe, expect, it } from "vitest";
import type { GradeSettings, RequirementRecord } from "../../src/index.ts";
import type { Preview } from "../../src/run/grade-run.ts";
import { type CheckResult, runRequirements, runSelfTest } from "../../src/run/index.ts";
import { smokeTest } from "../../src/run/self-test.ts";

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
  const settings = { root, version: "1", executor: "in-process", targets, ...more } as const;
  const preview: Preview | undefined = firstIds && {
    lastFailure: undefined,
    requirements: firstIds,
    onRetry: () => {},
    onFailure: ({ id }) => told.push(`preview of ${id}`),
  };
  const onFailure = preview && (() => {});
  const run = await runRequirements(settings, ({ id }) => told.push(id), undefined, onFailure, preview);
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
    const { errors, ids } = await graded("\nconst = 1;\n");
    expect(errors).toEqual([expect.stringMatching(/^exercises\/00-warm-up\/test\/mine\.test\.ts:2:7: /)]);
    expect(ids).toEqual(courses);
  });

  it("continues if a requirement exits its process", async () => {
    const { errors, ids } = await graded(`import { requirement } from "@workbook/grading";
requirement("ends", { id: "ends", points: 0 }, async () => process.kill(process.pid, "SIGKILL"));`);
    expect(errors).toEqual([expect.stringContaining("00-warm-up ends: the grading process exited")]);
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

  it("of the grader itself leaves out a learner's tests", async () => {
    writeFileSync(join(root, "exercises", warmUp, "test", "mine.test.ts"), "not ( TypeScript");
    const facts: CheckResult[] = [];
    await smokeTest({ root, version: "1", executor: "in-process" }, [warmUp], (_, found) => facts.push(...found));
    expect(facts.map(({ ok }) => ok)).toEqual(Array(5).fill(true));
    const all = await runSelfTest({ root, version: "1", executor: "in-process" }, [warmUp], undefined, "quick");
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
