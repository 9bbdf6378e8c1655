/** The checkpoint test finds each way in which a step can fail a learner. */
import { expect, it } from "vitest";
import { findStepProblems, type StepEvidence } from "../src/checkpoints/check.ts";
import { findReportProblems, type NextReport } from "../src/checkpoints/next-report.ts";
import { measureStep } from "../src/checkpoints/step-size.ts";

const grade = (...passedIds: string[]) =>
  ["a", "b", "c"].map((id) =>
    passedIds.includes(id)
      ? ({ id, visibility: "public", status: "passed", points: 10, message: "" } as const)
      : ({ id, visibility: "public", status: "failed", points: 0, message: "it broke" } as const),
  );

const goodStep: StepEvidence = {
  step: 2,
  promises: [["a"], ["b"], ["c"]],
  size: { lines: 25, methods: ["x", "y", "z"] },
  before: grade("a"),
  after: { records: grade("a", "b"), shownSteps: { status: 3 } },
};

it.each<[string, Partial<StepEvidence>, string[]]>([
  ["a good step", {}, []],
  ["two long methods", { size: { lines: 40, methods: ["x", "y"] } }, []],
  [
    "a requirement that needs a later step",
    { promises: [["a", "c"], ["b"], []] },
    ["step 1 promises c, which doesn't pass: it broke"],
  ],
  [
    "a step that costs points",
    { before: grade("a", "b", "c") },
    ["c passed before this step, and no longer does: it broke", "the points fall from 30 to 20"],
  ],
  [
    "a front end that disagrees",
    { after: { records: grade("a", "b"), shownSteps: { status: 3, Vitest: 1, "the page": undefined } } },
    ["Vitest shows step 1, and should show step 3", "the page shows no step, and should show step 3"],
  ],
  [
    "a large step",
    { size: { lines: 26, methods: ["x", "y", "z"] } },
    ["the step takes 26 lines in 3 methods (x, y, z); split it into steps of at most 2 methods or 25 lines"],
  ],
])("%s", (_, change, problems) => {
  expect(findStepProblems({ ...goodStep, ...change })).toEqual(problems);
});

const goodReport = { requirement: "b", hasHint: true, openingFiles: ["kept.ts", "changed.ts"] };

it.each<[string, NextReport, string[]]>([
  ["asks for the step's todo", { todo: "2: now" }, []],
  ["asks for a later todo", { todo: "3: later" }, ["leaves that todo in place"]],
  ["has a hint and the step's file", goodReport, []],
  ["has no hint", { ...goodReport, hasHint: false }, ["offers no hint"]],
  ["opens on another file", { ...goodReport, openingFiles: ["kept.ts"] }, ["opens on kept.ts"]],
  ["has no run", { ...goodReport, openingFiles: [] }, ["opens on no code"]],
])("a report that %s", (_, report, problems) => {
  const before = { "changed.ts": 'todo("2: now");', "kept.ts": 'todo("3: later");' };
  const after = { ...before, "changed.ts": "run();" };
  expect(findReportProblems(report, before, after)).toEqual(problems.map((text) => expect.stringContaining(text)));
});

it("a step's size counts the code that the learner writes", () => {
  const before = `class A {
  emptied() {
    todo();
  }
  kept() {
    run();
  }
}`;
  const after = `import { b } from "./b.ts";
class A {
  // A comment.
  field = 1;

  emptied() {}
  kept() {
    if (b) {
      run();
    }
  }
}`;
  const helper = "export const b = () => [1].map(() => 2);\n";
  const size = measureStep({ "a.ts": before }, { "a.ts": after, "b.ts": helper });
  expect(size).toEqual({ lines: 4, methods: ["kept", "b"] });
});
