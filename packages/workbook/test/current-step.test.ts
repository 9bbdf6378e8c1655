/**
 * The grade and the dashboard name the same step, and the grade cites the rule that the run breaks.
 *
 * @module-tag thorough
 */

import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { readCourseStatus } from "@workbook/course/internal/course-status";
import { root } from "@workbook/course/internal/installation";
import { recordGrade, recordReset } from "@workbook/course/internal/progress";
import { advise } from "@workbook/course/internal/vitest/scoreboard";
import type { RequirementRecord } from "@workbook/grading";
import { createTempFolder } from "@workbook/test-kit";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { findStepToOffer } from "../src/checkpoints/access.ts";
import { findShownSteps } from "../src/checkpoints/shown-steps.ts";
import { reportGrade } from "./report-grade.ts";

const exercise = "02-coordinator-recovery";

function fail(id: string, property: string, more: Partial<RequirementRecord> = {}, network = "multiset") {
  const step = { choice: { kind: "start", node: "c" }, node: "c", effects: [], sent: [], lost: [], printed: [] };
  const run = {
    schema: "workbook.trace/1",
    cluster: { name: "toy", params: {} },
    network,
    crashCuts: "effects",
    nodes: ["c"],
    messages: [],
    steps: [step],
    violation: { property, sentence: "it broke", step: 0 },
  };
  return {
    id,
    title: id,
    exercise,
    points: 0,
    outOf: 5,
    visibility: "public",
    status: "failed",
    message: "it broke",
    trace: "",
    hint: "the-end",
    notes: [],
    states: 1,
    searches: [{ setting: "toy; multiset" }],
    run,
    ...more,
  } as RequirementRecord;
}

function show(...records: RequirementRecord[]) {
  const requirements = Object.fromEntries(records.map((record) => [record.id, { ...record }]));
  const progress = { [exercise]: { requirements, whole: true, hints: {}, shown: false } };
  const { exercises } = readCourseStatus(root, { schema: "workbook.progress/1", exercises: progress });
  const grade = reportGrade(records, { kind: "submission", dir: "no-such-folder" }).replace(/\s+/g, " ");
  return { grade, standing: exercises.find(({ id }) => id === exercise)! };
}

it("the grade and the dashboard show the earliest step's failure, even if a later step has a plainer run", () => {
  const { grade, standing } = show(
    fail("one-crash", "constant vote"),
    fail("recovers", "commit point", {}, "forgetless"),
  );
  expect(standing.step).toMatch(/^Step 2 of/);
  expect(standing.failure?.requirement).toBe("recovers");
  expect(grade).toMatch(/^ Step 2 doesn't pass yet \(recovers\) ✗ It broke What must hold: .* \(rule 1\) /);
});

it("the test of checkpoints reads the same step from each front end", () => {
  const shown = findShownSteps(exercise, [fail("recovers", "commit point")], { kind: "submission", dir: "nowhere" });
  expect(shown).toEqual({ "the grade": 2, status: 2, Vitest: 2 });
});

it("the grade and the dashboard name an unstarted step, and no later failure", () => {
  const todo = fail("AC4", "", { status: "not-started", message: "What now?", run: undefined });
  const { grade, standing } = show(todo, fail("one-crash", "constant vote"));
  expect(grade).toContain(`${standing.step} What now?`);
  expect(grade).not.toContain("it broke");
  expect(standing.failure).toBeUndefined();
});

it("the grade says that a requirement is hidden, and the dashboard has no step to go on with", () => {
  const { grade, standing } = show(fail("two-crashes", "forced writes", { visibility: "hidden" }));
  expect(standing.step).toBeUndefined();
  expect(grade).toMatch(/^ Step \d fails a hidden requirement \(two-crashes\) .* \(rule 8\) /);
});

it("a hidden requirement's title doesn't head a run that breaks no rule", () => {
  const { grade } = show(fail("two-crashes", "AC1 agreement", { visibility: "hidden" }));
  expect(grade).toMatch(/^ Step \d fails a hidden requirement \(two-crashes\) ✗ /);
});

it("heading, rules and hint follow the violated property", () => {
  expect(show(fail("recovers", "constant vote")).grade).toMatch(
    /Step 2 doesn't pass yet .* What must hold: .* \(rule 2\) .*#rule-2 hint: .* the-promise/,
  );
  expect(show(fail("recovers", "the `end` record after a commit")).grade).toMatch(
    /Step 2 doesn't pass yet .* \(rule 6\) And: .* \(rule 7\) .*#rule-6 and: .*#rule-7 hint: /,
  );
});

it("a run that doesn't show its cause states the guarantee and the step's hints, without the step's title", () => {
  const { grade } = show(fail("forgets", "AC1 agreement"));
  expect(grade).toMatch(
    /Step 6 doesn't pass yet \(forgets\) .* What must hold: All nodes that decide reach the same decision\./,
  );
  expect(grade).not.toMatch(/rule[ -]\d/i);
  expect(grade).toContain(
    "hint: We can't tell which mistake this is. Step 6 has the hint `the-end`. choose: npm run hint -- 02 the-end",
  );
});

it("a second hint is labeled as an alternative", () => {
  const diagnosis = { rules: [1, 2], hintChoice: { kind: "evident", hints: ["the-end", "the-promise"] }, plainness: 0 };
  const { grade } = show({ ...fail("recovers", "commit point"), diagnosis } as RequirementRecord);
  expect(grade).toContain("hint: npm run hint -- 02 the-end or: npm run hint -- 02 the-promise");
});

it("code that throws cites nothing", () => {
  expect(show(fail("forgets", "handler-threw")).grade).not.toMatch(/rule[ -]\d|hint:/i);
});

it("the grade names the step when nothing fails and only a todo is left", () => {
  const { grade, standing } = show(fail("AC4", "", { status: "not-started", message: "What now?", run: undefined }));
  expect(grade).toContain(`${standing.step} What now?`);
});

describe("a learner who has reached step 6", () => {
  const target = { kind: "submission" } as const;
  const atStep6 = [fail("recovers", "", { status: "passed" }), fail("forgets", "forgotten")];
  const broken = [fail("recovers", "commit point"), fail("promise", "commit point"), fail("forgets", "forgotten")];
  let folder: string;

  beforeEach(() => {
    folder = createTempFolder("reached-");
    vi.stubEnv("WORKBOOK_STATE_DIR", folder);
    recordGrade(root, atStep6, true);
  });
  afterEach(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });

  it("stays there when earlier steps break, and sees a failure of the earliest", () => {
    recordGrade(root, broken, true);
    recordGrade(root, broken, true);

    expect(reportGrade(broken, target)).toMatch(/^\s+Your work on step 6 breaks step 2 \(recovers\)\n/);
    expect(reportGrade(broken, target)).toContain("Steps: 1 ✓  2 ✗  3 ✗  4 ✓  5 ✓  6 ●\n");
    const standing = readCourseStatus(root).exercises.find(({ id }) => id === exercise);
    expect([standing?.step?.slice(0, 6), standing?.failure?.requirement]).toEqual(["Step 6", "recovers"]);

    const [heading] = advise({ exercise, target, records: broken.slice(0, 1), isComplete: true });
    expect(heading).toBe("Your work on step 6 breaks step 2 (recovers).");
    expect(findStepToOffer(exercise)).toBe(6);
  });

  it("stays there if an earlier version saved the progress", () => {
    const requirements = Object.fromEntries(atStep6.map((record) => [record.id, record]));
    const exercises = { [exercise]: { requirements, whole: true, hints: {}, shown: false } };
    writeFileSync(join(folder, "progress.json"), JSON.stringify({ schema: "workbook.progress/1", exercises }));

    recordGrade(root, broken, true);
    expect(findStepToOffer(exercise)).toBe(6);
  });

  it.each([
    ["a reset", () => recordReset(root, exercise)],
    ["a grade of the starter", () => recordGrade(root, [fail("AC4", "", { status: "not-started" })], true)],
  ])("starts over after %s", (_, startOver) => {
    startOver();
    recordGrade(root, broken, true);
    expect(findStepToOffer(exercise)).toBe(2);
  });
});
