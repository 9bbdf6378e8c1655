/** What a grade tells the learner: which failure, with which rule and hint. */
import type { RequirementRecord } from "@workbook/grading-core";
import { describe, expect, it } from "vitest";
import { withCitedSteps } from "../src/feedback/citation.ts";
import {
  createFeedback,
  extendHistory,
  formatCauseLine,
  formatVerdict,
  type History,
  type Lesson,
  listCauseLines,
  listHiddenFindings,
} from "../src/feedback/feedback.ts";
import { formatPosition } from "../src/text/report-text.ts";

const lesson: Lesson = {
  steps: [
    { title: "First", requirements: { a: 1 } },
    { title: "Second", requirements: { b: 1, c: 1, secret: 1 } },
    { title: "Third", requirements: { d: 2 } },
    { title: "Fourth", requirements: { e: 2 } },
  ],
  citations: [
    { rules: [1], properties: ["cited", "stuck"] },
    { rules: [2], properties: ["after a crash"], events: ["n crashes"] },
    { rules: [1, 2], properties: ["either"] },
    { rules: [1, 2], properties: ["either, on evidence"], events: ["the run ends"] },
    { rules: [], properties: ["*"] },
  ],
  rules: { "rule-1": "Count voters.", "rule-2": "Force first." },
  situations: { clusters: { toy: "n works" } },
  hints: [
    { name: "voters", rules: [1], levels: ["Who?", "", ""] },
    { name: "forcing", rules: [2], levels: ["When?", "", ""] },
  ],
};

/** How a requirement ends. The others name the property that its run violates. */
type Outcome =
  | "passed"
  | "not-started"
  | "no run"
  | "cited"
  | "after a crash"
  | "stuck"
  | "either"
  | "either, on evidence"
  | "uncited"
  | "handler-threw";

function grade(outcomes: Record<string, Outcome>): RequirementRecord[] {
  const step = { choice: { kind: "start", node: "n" }, effects: [], sent: [], lost: [], printed: [] };
  const crash = { ...step, node: "n", choice: { kind: "crash", node: "n" } };
  return ["a", "b", "c", "d", "e", "secret"].map((id) => {
    const property = outcomes[id] ?? "passed";
    const status = property === "passed" || property === "not-started" ? property : "failed";
    // The run that cites a rule is the longer one.
    const crashes = property === "after a crash";
    const steps = [step, ...(property === "cited" ? [step] : []), ...(crashes ? [crash] : [])];
    const hasRun = status === "failed" && property !== "no run";
    const setting = { cluster: { name: "toy" }, nodes: ["n"] };
    const waits = property === "stuck" ? [] : undefined;
    const run = hasRun
      ? { ...setting, steps, messages: [], violation: { property, sentence: "", step: 0, waits } }
      : undefined;
    const visibility = id === "secret" ? "hidden" : "public";
    return {
      id,
      title: id,
      message: `${id} went wrong`,
      status,
      visibility,
      run,
      trace: run ? "wb1.token" : "",
      outOf: 1,
      hint: "",
      searches: [{}],
    } as unknown as RequirementRecord;
  });
}

describe("the failure to show", () => {
  it.each<[string, Record<string, Outcome>, History | undefined, string]>([
    ["has a run if another of its step has", { b: "no run", c: "uncited" }, { reached: 2 }, "c"],
    ["is a visible one, even if only a hidden one has a run", { b: "no run", secret: "cited" }, { reached: 2 }, "b"],
    ["cites a rule if another of its step does", { b: "uncited", c: "cited" }, { reached: 2 }, "c"],
    ["is of a broken step, even if the learner's is plainer", { b: "uncited", d: "cited" }, { reached: 3 }, "b"],
    ["is of the earliest broken step", { a: "uncited", b: "cited" }, { reached: 3 }, "a"],
    ["is of an earlier step if the learner's has only a todo", { a: "cited", d: "not-started" }, { reached: 3 }, "a"],
    ["is of a submission's first failing step", { b: "uncited", d: "cited" }, undefined, "b"],
    ["isn't from a step that the learner hasn't reached", { b: "uncited", d: "cited" }, { reached: 2 }, "b"],
    ["isn't from a later step, even if the learner's passes", { a: "uncited", e: "cited" }, { reached: 3 }, "a"],
    ["is a hidden one once all steps pass", { secret: "cited" }, { reached: 4 }, "secret"],
  ])("%s", (_, outcomes, history, id) => {
    const records = grade(outcomes);
    expect(createFeedback(lesson, records, history).failure?.record.id).toBe(id);

    const later = extendHistory(lesson.steps, records, history, new Map());
    expect(createFeedback(lesson, records, later).failure?.record.id, "in the next grade").toBe(id);
    expect(extendHistory(lesson.steps, records, later, new Map())).toEqual(later);
  });
});

describe("a long run", () => {
  const show = (outcomes: Record<string, Outcome>) => {
    const records = grade(outcomes).map(({ run, ...record }) => ({
      ...record,
      run: run && record.id === "b" ? { ...run, omittedEvents: 100 } : run,
    }));
    return createFeedback(lesson, records).failure;
  };

  it("gives way to a short one of its step that cites a rule", () => {
    expect(show({ b: "cited", c: "stuck" })?.record.id).toBe("c");
  });

  it("stays if the short one cites no rule, or is from a later step", () => {
    expect(show({ b: "cited", c: "uncited" })?.record.id).toBe("b");
    expect(show({ b: "cited", d: "cited" })?.record.id).toBe("b");
  });
});

const calm = "In this run, n works. No node crashes, and no message is lost.";

it.each<[Outcome, string[]]>([
  [
    "after a crash",
    ["What must hold: Force first. (rule 2; see event 1)", "In this run, n works. n crashes once.", "Hint: When?"],
  ],
  [
    "either",
    [
      "What must hold: Count voters. (rule 1)",
      "And: Force first. (rule 2)",
      calm,
      expect.stringContaining("has the hints `voters` and `forcing`."),
    ],
  ],
  ["uncited", ["What must hold: A.", calm, expect.stringContaining("has the hint `voters`.")]],
  ["handler-threw", ["What must hold: A handler doesn't throw.", calm]],
])("a violation of %j gets its labelled lines", (outcome, lines) => {
  const records = grade({ a: outcome }).map((record) => withCitedSteps(() => lesson, record));
  expect(listCauseLines(createFeedback(lesson, records).failure!).map(formatCauseLine)).toEqual(lines);
});

it("each cited rule has its text and a hint, even if its row names none", () => {
  const { rules, hints } = createFeedback(lesson, grade({ a: "either, on evidence" })).failure!;
  expect(rules.map(({ text }) => text)).toEqual(["Count voters.", "Force first."]);
  expect(hints.map(({ name }) => name)).toEqual(["voters", "forcing"]);
});

it.each<[Record<string, Outcome>, string]>([
  [{}, "move on"],
  [{ b: "not-started" }, "write"],
  [{ b: "not-started", d: "cited" }, "write"],
  [{ b: "not-started", c: "cited" }, "fix"],
  [{ secret: "cited" }, "fix"],
])("after %o, the next action is to %s", (outcomes, next) => {
  expect(createFeedback(lesson, grade(outcomes)).next).toBe(next);
});

it.each<[Record<string, Outcome>, number, string]>([
  [{ b: "cited" }, 1, "Step 2 doesn't pass yet."],
  [{ b: "cited", d: "cited" }, 3, "Your work on step 3 breaks step 2."],
  [{ d: "cited" }, 3, "Step 3 doesn't pass yet."],
  [{ b: "cited" }, 4, "Your work on step 4 breaks step 2."],
  [{ b: "no run" }, 4, "Your work on step 4 breaks step 2."],
  [{ b: "not-started", d: "cited" }, 2, "Step 2 has a todo left."],
  [{ secret: "cited" }, 4, "Step 2 fails a hidden requirement."],
])("after %o, a learner who was at step %i reads: %s", (outcomes, reached, text) => {
  expect(formatVerdict(createFeedback(lesson, grade(outcomes), { reached }).verdict!)).toBe(text);
});

it.each<[Record<string, Outcome>, number, string]>([
  [{ b: "cited" }, 3, "Steps: 1 ✓  2 ✗  3 ●  4 ·"],
  [{ b: "cited", secret: "cited" }, 1, "Steps: 1 ✓  2 ●  3 ·  4 ·"],
  [{ secret: "cited" }, 1, "Steps: 1 ✓  2 ✗  3 ✓  4 ✓  hidden ✗"],
])("after %o, the position of a learner who was at step %i is %s", (outcomes, reached, text) => {
  const records = grade(outcomes);
  expect(formatPosition(lesson.steps, records, createFeedback(lesson, records, { reached }).position)).toBe(text);
});

it.each<[Record<string, Outcome>, string, string]>([
  [{ b: "uncited", e: "cited" }, "Step 2 no longer passes.", "Steps: 1 ✓  2 ✗  3 ✓  4 ✗"],
  [{ d: "cited" }, "Step 3 no longer passes.", "Steps: 1 ✓  2 ✓  3 ✗  4 ✓"],
  [{ e: "cited" }, "Step 4 no longer passes.", "Steps: 1 ✓  2 ✓  3 ✓  4 ✗"],
  [{ e: "not-started" }, "Step 4 has a todo left.", "Steps: 1 ✓  2 ✓  3 ✓  4 ●"],
])("after %o, a learner who has solved the exercise reads: %s", (outcomes, text, steps) => {
  const history = extendHistory(lesson.steps, grade({}), undefined, new Map());
  const records = grade(outcomes);
  const { verdict, position } = createFeedback(lesson, records, history);
  expect([formatVerdict(verdict!), formatPosition(lesson.steps, records, position)]).toEqual([text, steps]);
});

it("a step's hidden requirement says what it found, unless it only reached a todo", () => {
  const list = (secret: Outcome, step: number) => listHiddenFindings(lesson.steps, grade({ secret }), step);
  expect(list("cited", 2)).toEqual(["A hidden requirement of step 2 fails: secret went wrong"]);
  expect([...list("cited", 1), ...list("not-started", 2)]).toEqual([]);
});
