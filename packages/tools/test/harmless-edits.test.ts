/**
 * A harmless edit never changes a grade. This is a seeded sample; `npm run bench -- --edits` tries every exercise.
 *
 * @module-tag thorough
 */
import { bundleSubmission } from "@workbook/compiler";
import { findRoot } from "@workbook/grading";
import { Rng } from "@workbook/simulator";
import { sampleForGate } from "@workbook/test-kit";
import { expect, it } from "vitest";
import {
  applyEdits,
  backoff,
  journal,
  sizeWarning,
  statistics,
  timestamp,
  truncatedString,
} from "../src/harmless-edits/edits.ts";
import { gradeFolder } from "../src/harmless-edits/grade.ts";
import { listSurvivors, planTrials, withEditedCode } from "../src/harmless-edits/trials.ts";

const root = findRoot(import.meta.dirname);

it("the edits add bookkeeping to each handler, and a backoff to retries only", () => {
  const source = `class A {
    onTimer() {
      this.ctx.setTimer("retry", retryMs);
      this.ctx.setTimer("lease", leaseMs);
    }
  }`;
  expect(applyEdits(source, [statistics, timestamp, journal, backoff])).toMatchInlineSnapshot(`
    "class A { statsOfA = { onTimer: 0 }; lastActiveOfA = 0; journalOfA = []; attemptsOfA = 0;
        onTimer() { this.statsOfA.onTimer++; this.lastActiveOfA = this.ctx.now(); this.journalOfA.push("onTimer");
          this.ctx.setTimer("retry", backOff0(retryMs, this.attemptsOfA++));
          this.ctx.setTimer("lease", leaseMs);
        }
      } function backOff0(ms, attempt) { return Math.min(ms * 1.25 ** attempt, 2 * ms); }"
  `);
});

it("the grader takes the edits' constants for counts, so it tries to exceed them", async () => {
  const id = "00-warm-up";
  const { limits } = await withEditedCode({ root, id, edits: [truncatedString(100), sizeWarning(1_000)] }, (dir) =>
    bundleSubmission({ root, exerciseId: id, target: { kind: "submission", dir } }),
  );
  expect(limits?.capacities).toEqual([100, 1_000]);
});

const editedReferences = [
  { id: "02-coordinator-recovery", combination: "all", requirement: "constant-vote" },
  { id: "03-three-phase-commit", combination: "all", requirement: "concurrency-sets" },
  { id: "18-durable-execution", combination: "constants", requirement: "crash-loop" },
  { id: "22-design-a-protocol", combination: "all", requirement: "everything" },
  { id: "10-paxos-commit", combination: "ticks", requirement: "forces-first" },
  { id: "13-saga-orchestration", combination: "ticks", requirement: "dead-letter" },
  { id: "06-three-phase-commit-protocol", combination: "deadlines", requirement: "sample" },
  { id: "02-coordinator-recovery", combination: "group-commit", requirement: "AC4" },
] as const;
for (const [cases, options] of sampleForGate(editedReferences, ({ requirement }) => requirement !== "dead-letter"))
  it.each(cases)(
    "$id passes $requirement with the edits $combination",
    options,
    async ({ id, combination, requirement }) => {
      const edits = planTrials(root, id).combinations[combination];
      const grade = await withEditedCode({ root, id, edits }, (dir) => gradeFolder(root, id, dir, { requirement }));

      expect(grade.problems).toEqual([]);
      expect(grade.points).toBeGreaterThan(0);
    },
  );

it.each(["00-warm-up", "04-saga"])("mutants of %s still fail with all edits", async (id) => {
  const { combinations, mutants } = planTrials(root, id);
  expect(await listSurvivors({ root, id, edits: combinations.all }, mutants)).toEqual([]);
});

const timedExercises = ["01-two-phase-commit", "19-percolator", "24-move-a-shard"];
for (const [cases, options] of sampleForGate(timedExercises, (id) => id !== "24-move-a-shard"))
  it.each(cases)("mutants of %s that need an early timeout still fail with ticks", options, async (id) => {
    const { combinations, waitingMutants } = planTrials(root, id);
    const rng = new Rng(Number.parseInt(id, 10), 1);
    const sample = [...new Set(rng.list(2, () => rng.oneOf(waitingMutants)))];
    expect(await listSurvivors({ root, id, edits: combinations.ticks }, sample)).toEqual([]);
  });
