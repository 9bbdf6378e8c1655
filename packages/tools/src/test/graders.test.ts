/**
 * Runs each grader's full self-test (see `self-test.ts`), and then checks the lessons against the same grades. Grading
 * happens in child processes, so concurrent tests run in parallel.
 */
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { exerciseIds, findRoot, type RequirementRecord, readExercise } from "@workbook/grading";
import { countCheckpoints } from "@workbook/grading/checkpoints";
import { itemAt } from "@workbook/harness/internal";
import { describe, expect, inject, it, type TestContext } from "vitest";
import { checkCheckpoints } from "../checkpoints/check.ts";
import { checkTables } from "../lessons/adversary-tables.ts";
import { checkLessons } from "../lessons/lessons.ts";
import { listShownMeasurements } from "../lessons/producers/table.ts";
import { turboExecArgs } from "../tasks/turbo.ts";
import { listCompatUses } from "./compat-use.ts";
import { surveyReports } from "./decisive-steps.ts";
import { expectAllOk } from "./expect-results.ts";
import { runStage, type Stage } from "./self-test.ts";
import { surveyScreens } from "./watch-screens.ts";

const root = findRoot(import.meta.dirname);
const hasSolutions = existsSync(join(root, "solutions"));
const exercises = inject("selectedExercises");
const records: RequirementRecord[] = [];
/** The exercises whose checkpoints are cheap enough to test on every push (`.ci/run`, "the gate"). */
const checkpointsInGate = ["00-warm-up", "01-two-phase-commit"];

// Fills turbo's cache beside the self-tests, so that the lessons don't have to wait for it.
const measurements = hasSolutions && !exercises ? listShownMeasurements(root) : [];
if (measurements.length > 0)
  describe.concurrent("measurements", () => {
    it("the programs whose output lessons show run", async (test) => {
      await promisify(execFile)(...turboExecArgs(root, ...measurements, "--filter=@workbook/tools", "--concurrency=1"));
      expectAllOk(test, []);
    });
  });

for (const id of exercises ?? exerciseIds(root))
  describe.concurrent(`exercises/${id}`, () => {
    const testStage = (stage: Stage) => async (test: TestContext) => {
      expect(existsSync(join(root, "solutions", id)), `solutions/${id} exists`).toBe(hasSolutions);
      const output = await runStage(root, id, stage);
      records.push(...output.records);
      expectAllOk(test, output.results);
    };
    const inOrder = { concurrent: false };
    it("reference, starter, mutants, and a smoke run of each variant", inOrder, testStage("prove"));
    it("hunts and labels", inOrder, testStage("prove-rest"));
    it("variants in full", { ...inOrder, tags: "release" }, testStage("prove-variants"));
    if (countCheckpoints(root, id) > 0) {
      const options = { ...inOrder, tags: checkpointsInGate.includes(id) ? [] : ["release"] };
      it("each checkpoint moves a learner forward by one step", options, async (test) =>
        expectAllOk(test, await checkCheckpoints(root, id)),
      );
    }
  });

// A single exercise has too few mutants for a percentage.
if (hasSolutions && !exercises)
  describe("reports", () => {
    it("of the course's own exercises need no compat file", () => {
      const ownIds = exerciseIds(root).filter((id) => readExercise(root, id).strict);
      const failures = records.filter(({ exercise, run }) => ownIds.includes(exercise) && run?.violation);

      expect(new Set(failures.map(({ exercise }) => exercise))).toEqual(new Set(ownIds));
      expect(listCompatUses(failures)).toEqual([]);
    });

    it("in a watch of 100×35 have every marked event on screen for at least 95% of the mutants, and fit at 80×24 too", async (test) => {
      const surveys = surveyScreens(root, records, [
        { columns: 100, rows: 35 },
        { columns: 80, rows: 24 },
      ]);
      const large = itemAt(surveys, 0);
      const small = itemAt(surveys, 1);
      await test.annotate(`marked events on screen: ${large.summary}; ${small.summary}`);

      expect(large.share, `the exceptions: ${large.exceptions.join(", ")}`).toBeGreaterThanOrEqual(0.95);
      expect([...large.defects, ...small.defects]).toEqual([]);
    });

    it("show the decisive step for at least 97% of the mutants, and blame another node for at most 1%", async () => {
      const reports = await surveyReports(root, records);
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
    expectAllOk(test, await checkLessons(root, { exercises, grade: async () => records })));
  it("the adversary's tables match the solutions", async (test) =>
    expectAllOk(test, await checkTables(root, exercises)));
});
