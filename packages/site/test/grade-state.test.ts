/** Which of a grade's failures a lesson's page shows. */
import { diagnose } from "@workbook/grading/feedback";
import type { RequirementRecord } from "@workbook/grading-core";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { GradeState } from "../src/grader/grade-state.ts";
import type { WorkbenchExercise } from "../src/grader/messages.ts";

const step = { choice: { kind: "start", node: "a" }, effects: [], sent: [], lost: [] };

function failAfter(length: number, loopFrom?: number) {
  const violation = { property: "a right total", sentence: "the total is wrong", loopFrom };
  return {
    status: "failed",
    run: { cluster: { name: "toy" }, nodes: [], steps: Array.from({ length }, () => step), messages: [], violation },
  };
}

const outcomes = {
  todo: { status: "not-started" },
  livelock: failAfter(5, 3),
  long: failAfter(30),
  short: failAfter(20),
  hidden: { ...failAfter(2), visibility: "hidden" },
  later: failAfter(1),
};
const records = Object.entries(outcomes).map(
  ([id, outcome]) => ({ id, title: id, message: "", points: 0, visibility: "public", ...outcome }) as RequirementRecord,
);
const steps = [
  { requirements: { todo: 1, livelock: 1, long: 1, short: 1, hidden: 1 } },
  { requirements: { later: 2 } },
];
const exercise = {
  steps,
  rules: {},
  hints: [],
  version: "1",
  starter: {},
  given: {},
  tests: [],
} as unknown as WorkbenchExercise;

beforeEach(() => {
  const values = new Map<string, string>();
  vi.stubGlobal("localStorage", {
    getItem: (key: string) => values.get(key) ?? null,
    setItem: values.set.bind(values),
  });
  vi.stubGlobal("location", { port: "" });
  vi.stubGlobal("document", { cookie: "" });
  vi.stubGlobal("dispatchEvent", () => true);
});
afterEach(() => void vi.unstubAllGlobals());

it("shows the plainest failure of the open step, also after a reload", () => {
  const graded = new GradeState("19", exercise);
  graded.requirements.value = records;
  graded.begin(new Map());
  for (const record of records) graded.receive({ record, ...diagnose(exercise, record) });
  graded.end();
  for (const state of [graded, new GradeState("19", exercise)]) {
    state.viewStep(0);
    expect(state.failure.value?.record.id).toBe("short");
    const ids = state.failures.value.map(({ record }) => record.id);
    expect(ids).toEqual(["short", "long", "livelock", "todo", "later", "hidden"]);
    expect(state.stepsAhead.value).toBeUndefined();
    state.viewStep(1);
    expect(state.stepsAhead.value).toEqual({ own: 2, current: 1 });
  }
});

it("stays at the reached step when an earlier one breaks, until the files are replaced", () => {
  const graded = new GradeState("19", exercise);
  graded.requirements.value = records;
  const passing = records.map((record) => (record.id === "later" ? record : { ...record, status: "passed" as const }));
  for (const grade of [passing, records]) {
    graded.begin(new Map());
    for (const record of grade) graded.receive({ record });
    graded.end();
  }

  for (const state of [graded, new GradeState("19", exercise)]) {
    state.viewStep(1);
    expect(state.openIndex.value).toBe(1);
    expect(state.brokenSteps.value).toEqual([1]);
    expect(state.stepsAhead.value).toBeUndefined();
  }

  graded.reset(new Map());
  expect(new GradeState("19", exercise).openIndex.value).toBe(0);
});

it("keeps a learner at their step while only an earlier one fails, also after a reload", () => {
  const graded = new GradeState("19", exercise);
  graded.requirements.value = records;
  for (const passingIds of [Object.keys(outcomes), ["todo", "later"]]) {
    graded.begin(new Map());
    for (const record of records)
      graded.receive({ record: passingIds.includes(record.id) ? { ...record, status: "passed" } : record });
    graded.end();
  }

  for (const state of [graded, new GradeState("19", exercise)]) {
    state.viewStep(1);
    expect(state.viewedStep.value?.isPassed).toBe(false);
    expect(state.failure.value?.record.status).toBe("failed");
    expect(state.verdict.value).toMatchObject({ step: 2, text: "Your work on step 2 breaks step 1" });
  }
});

it("shows an earlier step's failure at a step that passes, also after a reload", () => {
  const graded = new GradeState("19", exercise);
  const passingIds = ["todo", "later"];
  graded.requirements.value = records;
  graded.begin(new Map());
  for (const record of records)
    graded.receive({ record: passingIds.includes(record.id) ? { ...record, status: "passed" } : record });
  graded.end();

  for (const state of [graded, new GradeState("19", exercise)]) {
    state.viewStep(1);
    expect(state.viewedStep.value?.isPassed).toBe(true);
    expect(state.failure.value?.record.status).toBe("failed");
    expect([state.verdict.value?.step, state.nextIndex.value]).toEqual([1, 0]);
  }
});

it("shows no grade of files that have been replaced, until they are restored", () => {
  const graded = new GradeState("19", exercise);
  const files = new Map([["a.ts", "mine"]]);
  graded.requirements.value = records;
  graded.begin(files);
  for (const record of records) graded.receive({ record });
  graded.end();

  graded.reset(new Map([["a.ts", "starter"]]));
  for (const state of [graded, new GradeState("19", exercise)])
    expect([state.stage.value, state.failure.value]).toEqual(["none", undefined]);

  graded.reset(files);
  expect(graded.stage.value).toBe("ended");
});

it.each([
  [{}, ["cited own"]],
  [{ hints: ["other"], symptom: { pattern: "dead-end", text: "" } }, ["symptom dead-end", "cited other"]],
  [{ hints: ["own"], generalHint: "other" }, ["general other"]],
])("shows the hints of a grade that an earlier version stored as %j", (stored, expected) => {
  const hints = ["own", "other"].map((name) => ({ name, levels: ["", "", ""] as [string, string, string] }));
  const record = { ...records.find(({ id }) => id === "short")!, hint: "own" };
  const state = new GradeState("19", { ...exercise, hints });
  state.requirements.value = [record];
  state.begin(new Map());
  state.receive({ record, ...stored });
  state.end();
  state.viewStep(0);
  expect(state.explanation.value?.hints.map(({ kind, name }) => `${kind} ${name}`)).toEqual(expected);
});
