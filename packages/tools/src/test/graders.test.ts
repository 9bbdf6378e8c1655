/**
 * Runs each grader's full self-test (see `self-test.ts`), and then checks the lessons against the same grades. Grading
 * happens in child processes, so concurrent tests run in parallel.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { exerciseIds, findRoot, readExercise, readMutants } from "@workbook/grading";
import { countCheckpoints } from "@workbook/grading/checkpoints";
import { readLesson } from "@workbook/grading/course";
import { describe, expect, it, type TestOptions } from "vitest";
import { checkCheckpoints } from "../checkpoints/check.ts";
import { checkSlipSample, slipsInGate } from "../checkpoints/slips/self-test.ts";
import { checkTables } from "../lessons/adversary-tables.ts";
import { checkLessons } from "../lessons/lessons.ts";
import { listShownMeasurements, readMeasurement, toMeasureArgs } from "../lessons/producers/table.ts";
import { runTurbo } from "../tasks/turbo.ts";
import { surveyReports } from "./decisive-steps.ts";
import { expectAllOk } from "./expect-results.ts";
import { listGuessedDetails } from "./guessed-details.ts";
import { listMisfitHints, listUnguardedHints } from "./hint-misfits.ts";
import { listDisagreements } from "./pointers.ts";
import { prove, proveAll, proveRest, proveVariants } from "./self-test.ts";
import { checkSmallBudget } from "./small-budget.ts";
import { drawScreens, largeWindow, smallWindow, surveyScreens } from "./watch-screens.ts";

const root = findRoot(import.meta.dirname);
const hasSolutions = existsSync(join(root, "solutions"));
/** `npm test -- 01 --full` selects exercises. */
const exercises = process.env["WORKBOOK_TEST_EXERCISES"]?.match(/\S+/g) ?? undefined;
const isWholeCourse = hasSolutions && !exercises;
/** The exercises whose checkpoints are cheap enough to test on every push (`.ci/run`, "the gate"). */
const checkpointsInGate = ["00-warm-up", "01-two-phase-commit"];

// Fills turbo's cache beside the self-tests, so that the lessons don't have to wait for it.
const measurements = isWholeCourse ? listShownMeasurements(root) : [];
if (measurements.length > 0)
  describe.concurrent("measurements", () => {
    it("the programs whose output lessons show run", async ({ expect }) => {
      for (const name of measurements) {
        await runTurbo(root, ...toMeasureArgs(name));
        expect(readMeasurement(root, name), name).not.toBe("");
      }
    });
  });

/** Each exercise's test computes these, and the tests of the whole course use them again. */
const gradeOnSmallBudget = memoize((id) => checkSmallBudget(root, id));
const drawReports = memoize(async (id) => {
  const { records } = await prove(root, id);
  return { screens: drawScreens(root, records), reports: await surveyReports(root, records) };
});

function memoize<T>(compute: (id: string) => Promise<T>): (id: string) => Promise<T> {
  const results = new Map<string, Promise<T>>();
  return (id) => {
    const result = results.get(id) ?? compute(id);
    results.set(id, result);
    return result;
  };
}

/** Checks what a reader sees of some mutants' runs. That takes replays and searches beyond those of their grades. */
function testMutantRuns(id: string, name: string, options: TestOptions, isChosen: (index: number) => boolean): void {
  const listChosen = () => readMutants(root, id).flatMap((mutant, index) => (isChosen(index) ? mutant.name : []));

  it(`the header, marks, selection and code of ${name} point to the same events`, options, async () => {
    const targets = listChosen().map((mutant) => `mutant:${mutant}`);
    const records = (await prove(root, id)).records.filter(({ target }) => targets.includes(target));

    expect(records).toHaveLength(targets.length);
    expect(await listDisagreements(root, records)).toEqual([]);
  });

  it(`labels fit, every hunt replays, and those of ${name} can be won`, options, async (test) => {
    const mutants = listChosen();
    expectAllOk(test, await proveRest(root, id, (mutant) => mutants.includes(mutant)));
  });
}

for (const id of exercises ?? exerciseIds(root))
  describe.concurrent(`exercises/${id}`, () => {
    const inGate = { concurrent: false };
    const inRelease = { concurrent: false, tags: "release" };

    it("reference, starter, mutants, and a smoke run of each variant", inGate, async (test) => {
      expect(existsSync(join(root, "solutions", id)), `solutions/${id} exists`).toBe(hasSolutions);
      expectAllOk(test, (await prove(root, id)).results);
    });
    testMutantRuns(id, "every fourth mutant", inGate, (index) => index % 4 === 0);
    testMutantRuns(id, "the other mutants", inRelease, (index) => index % 4 !== 0);
    it("variants in full", inRelease, async (test) => expectAllOk(test, await proveVariants(root, id)));

    if (countCheckpoints(root, id) > 0) {
      const checkpointOptions = checkpointsInGate.includes(id) ? inGate : inRelease;
      it("each checkpoint moves a learner forward by one step", checkpointOptions, async (test) =>
        expectAllOk(test, await checkCheckpoints(root, id)),
      );
      it("a sample of slips fails its steps", slipsInGate.has(id) ? inGate : inRelease, async (test) =>
        expectAllOk(test, [await checkSlipSample(root, id)]),
      );
    }

    if (!isWholeCourse) return;
    // The limits on reports apply to the whole course, below.
    it("the mutants' reports can be drawn", inGate, async () => {
      expect((await drawReports(id)).screens).not.toEqual([]);
    });
    it("every hint lists the events that it assumes", inGate, () => {
      expect(listUnguardedHints(readLesson(root, id))).toEqual([]);
    });
    it("no mutant gets a hint about a fault or a node that it lacks", inGate, async () => {
      const failures = (await prove(root, id)).records.filter(({ target, run }) => target.startsWith("mutant:") && run);
      expect(failures.length).toBeGreaterThan(0);
      expect(listMisfitHints(readLesson(root, id), failures)).toEqual([]);
    });
    it("a tenth of the budget", inRelease, async (test) => expectAllOk(test, (await gradeOnSmallBudget(id)).results));
  });

if (isWholeCourse)
  describe("a tenth of the budget", { tags: "release" }, () => {
    it("is too little to prove some reference", async () => {
      const grades = await Promise.all(exerciseIds(root).map(gradeOnSmallBudget));
      expect(grades.some(({ hasRunOut }) => hasRunOut)).toBe(true);
    });
  });

const drawAllReports = () => Promise.all(exerciseIds(root).map(drawReports));

// A single exercise has too few mutants for a percentage.
if (isWholeCourse)
  describe("reports", () => {
    it("of the course's own exercises leave nothing to guess from a message", async () => {
      const ownIds = exerciseIds(root).filter((id) => readExercise(root, id).strict);
      const failures = (await proveAll(root, ownIds)).filter(({ run }) => run?.violation);

      expect(new Set(failures.map(({ exercise }) => exercise))).toEqual(new Set(ownIds));
      expect(listGuessedDetails(failures)).toEqual([]);
    });

    it("in a watch of 100×35 have every marked event on screen for at least 95% of the mutants, and fit at 80×24 too", async (test) => {
      const screens = (await drawAllReports()).flatMap(({ screens }) => screens);
      const large = surveyScreens(screens, largeWindow);
      const small = surveyScreens(screens, smallWindow);
      await test.annotate(`marked events on screen: ${large.summary}; ${small.summary}`);

      expect(large.share, `the exceptions: ${large.exceptions.join(", ")}`).toBeGreaterThanOrEqual(0.95);
      expect([...large.defects, ...small.defects]).toEqual([]);
    });

    it("show the decisive step for at least 97% of the mutants, and blame another node for at most 1%", async () => {
      const reports = (await drawAllReports()).flatMap(({ reports }) => reports);
      const exceptions = reports.filter(({ showsDecisiveStep }) => !showsDecisiveStep).map(({ name }) => name);
      const share = 1 - exceptions.length / reports.length;
      expect(share, `the exceptions among ${reports.length}: ${exceptions.join(", ")}`).toBeGreaterThanOrEqual(0.97);

      // The first step that differs can be harmless, and the same bug then strikes on another node.
      const misleading = reports.filter(({ blamesAnotherNode }) => blamesAnotherNode).map(({ name }) => name);
      expect(
        misleading.length / reports.length,
        `another node is red in: ${misleading.join(", ")}`,
      ).toBeLessThanOrEqual(0.01);
    });
  });

describe("lessons", () => {
  it("pages show what the code does", async (test) =>
    expectAllOk(test, await checkLessons(root, { exercises, grade: (ids) => proveAll(root, ids) })));
  it("the adversary's tables match the solutions", async (test) =>
    expectAllOk(test, await checkTables(root, exercises)));
});
