/** The hints that need no citation: the patterns that all exercises share, the general hint, and the choice. */
import type { RequirementRecord } from "@workbook/grading-core";
import type { Trace, TraceStep, TraceViolation } from "@workbook/harness";
import { describe, expect, it } from "vitest";
import type { CitationRow } from "../src/feedback/citation.ts";
import { explain, formatCauseLine, type Lesson, listCauseLines } from "../src/feedback/feedback.ts";

type Effect = TraceStep["effects"][number];
/** A node, what happens to it, and its effects. `gets` and `loses` take the oldest such message in flight to it. */
type Line = readonly [node: string, cause: string, ...effects: Effect[]];

const send = (to: string, type: string): Effect => ({ kind: "send", to, message: { type } });
const timer: Effect = { kind: "setTimer", name: "wait", ms: 1 };
const force: Effect = { kind: "force", record: "done" };
const commit: Effect = { kind: "decide", decision: "commit" };
const abort: Effect = { kind: "decide", decision: "abort" };

function toTrace(lines: readonly Line[], violation: Partial<TraceViolation>): Trace {
  const messages: Trace["messages"] = [];
  const taken = new Set<number>();
  const take = (to: string, type: string | undefined) => {
    const found = messages.find((one) => one.to === to && Object(one.body).type === type && !taken.has(one.number));
    if (!found) throw new Error(`no ${type} is in flight to ${to}`);
    taken.add(found.number);
    return found.number;
  };

  const steps = lines.map(([node, cause, ...effects], sentAt) => {
    const [kind, type, cut] = cause.split(" ");
    const step = { effects, sent: [], lost: [], printed: [] };
    if (kind === "loses") return { ...step, choice: { kind: "drop", message: take(node, type) } };

    const crash = cut ? { afterEffects: effects.length, survivors: 0 } : undefined;
    const choice =
      kind === "gets" ? { kind: "deliver", message: take(node, type), crash } : { kind, node, name: "wait" };
    for (const effect of effects.filter((one) => one.kind === "send"))
      messages.push({
        number: messages.length,
        from: node,
        to: effect.to,
        kind: "message",
        body: effect.message,
        sentAt,
      });
    return { ...step, node, choice };
  });
  const verdict = { property: "the goal", sentence: "", code: "any", step: steps.length - 1, ...violation };
  const setting = { cluster: { name: "toy" }, nodes: [] };
  return { ...setting, steps, messages, violation: verdict, labels: { provided: ["given"] } } as unknown as Trace;
}

const catchAll: CitationRow = { rules: [], properties: ["*"] };

function explainRun(run: Trace | undefined, citations = [catchAll], fields: Partial<RequirementRecord> = {}) {
  const lesson: Lesson = {
    steps: [
      { title: "First", requirements: { safe: 1 } },
      { title: "Second", requirements: { live: 2, sound: 1 } },
    ],
    citations,
    rules: { "rule-1": "Never disagree.", "rule-2": "Always respond." },
    hints: [
      { name: "own", rules: [1], levels: ["Who?", "", ""] },
      { name: "responding", rules: [2], levels: ["When?", "", ""] },
      { name: "recovering", events: ["* crashes"], levels: ["What did the crash erase?", "", ""] },
      { name: "forcing", supposes: ["* crashes"], levels: ["What would a crash erase?", "", ""] },
      { name: "waking", events: ["the run hangs"], levels: ["Who is still waiting?", "", ""] },
    ],
  };
  const record = { id: "safe", title: "nodes agree", status: "failed", hint: "own", searches: [{}], run, ...fields };
  return explain(lesson, { exercise: "toy", message: "", ...record } as RequirementRecord);
}

/** The hints to choose from are in a list of their own. */
const hintNames = (...args: Parameters<typeof explainRun>) =>
  explainRun(...args).hints.map((hint) =>
    hint.kind === "choice" ? hint.candidates.map(({ name }) => name) : hint.name,
  );
const causeLines = (...args: Parameters<typeof explainRun>) => listCauseLines(explainRun(...args)).map(formatCauseLine);

const quiet = { kind: "stuck", data: { reason: "quiet" } } as const;
const loopFrom = (step: number) => ({ kind: "stuck", data: { reason: "cycle" }, loopFrom: step }) as const;
const asks: Line = ["c", "start", send("p", "ask"), timer];
const responds: Line = ["p", "gets ask", send("c", "answer")];
const asksAgain: Line = ["c", "timer", send("p", "ask"), timer];
const deadEnd = toTrace([asks, responds, ["c", "gets answer"]], quiet);

describe("a shared pattern", () => {
  it.each<[pattern: string, says: string, Line[], Partial<TraceViolation>]>([
    ["unforced-record", "c writes a record without forcing", [asks], { data: { unforced: "lost", unforcedAt: "c" } }],
    [
      "timer-after-decision",
      'c decides in event 2, but its timer "wait" is still running, and fires in event 3',
      [asks, responds, ["c", "gets answer", commit], ["c", "timer", abort]],
      {},
    ],
    [
      "effect-before-record",
      "c decides commit in event 2, and crashes",
      [asks, responds, ["c", "gets answer cut", commit], ["c", "restart", send("p", "ask")]],
      {},
    ],
    [
      "ignored-log",
      "it sends the same request again in event 4",
      [asks, responds, ["c", "gets answer", force], ["c", "crash"], ["c", "restart", send("p", "ask")]],
      {},
    ],
    ["idle-restart", "c restarts in event 2, but then sends nothing", [asks, ["c", "crash"], ["c", "restart"]], quiet],
    ["lost-message", "`ask` from c to p is lost in event 1", [asks, ["p", "loses ask"]], quiet],
    [
      "ignored-response",
      "c gets `answer` from p in event 2",
      [asks, responds, ["c", "gets answer"], ["c", "timer", abort]],
      {},
    ],
    ["unanswered-request", "p gets `ask` from c in event 1", [asks, ["p", "gets ask"], asksAgain], loopFrom(1)],
    [
      "idle-timer",
      `c's timer "wait" fires in event 1`,
      [
        ["c", "start", timer],
        ["c", "timer", timer],
      ],
      loopFrom(1),
    ],
    [
      "endless-retry",
      "c keeps getting the same `answer` from p",
      [asks, responds, ["c", "gets answer", send("p", "ask")]],
      loopFrom(1),
    ],
    ["dead-end", "c gets `answer` from p in event 2, but sends nothing", [asks, responds, ["c", "gets answer"]], quiet],
  ])("%s says: %s", (name, says, lines, violation) => {
    const levels = [expect.stringContaining(says)];
    expect(explainRun(toTrace(lines, violation)).hints).toEqual([{ kind: "symptom", name, levels }]);
  });

  it.each<[string, Line[], Partial<TraceViolation>]>([
    ["a timer that was set with the decision", [asks, responds, ["c", "gets answer", commit, timer], asksAgain], {}],
    ["a lost message that is sent again", [asks, asksAgain, ["p", "loses ask"]], loopFrom(1)],
    ["a request that is answered earlier in the loop", [asks, asksAgain, responds, ["p", "gets ask"]], loopFrom(1)],
    ["a request whose receiver crashes", [asks, ["p", "gets ask"], ["p", "crash"], asksAgain], loopFrom(3)],
    [
      "a node that the course provides",
      [
        ["c", "start", send("given", "ask")],
        ["given", "gets ask"],
      ],
      quiet,
    ],
    [
      "a node that has reported its result",
      [asks, responds, ["c", "gets answer", { kind: "emit", observation: 1 }]],
      quiet,
    ],
    ["a restart that hasn't had time to go on", [asks, ["c", "crash"], ["c", "restart"]], { kind: "stuck" }],
    [
      "a request that is rightly repeated after a restart",
      [asks, ["c", "crash"], ["c", "restart", send("p", "ask")]],
      {},
    ],
    [
      "a node that still lacks a response",
      [["c", "start", send("p", "ask"), send("q", "ask")], responds, ["c", "gets answer"], ["c", "timer", abort]],
      {},
    ],
  ])("doesn't blame %s", (_, lines, violation) => {
    expect(hintNames(toTrace(lines, violation))).toEqual([["own"]]);
  });

  it.each<[string, Partial<CitationRow>, string[]]>([
    ["gives way to a row that matches an event", { events: ["c receives answer"] }, ["responding"]],
    ["comes before the hint that a row names for the property", { hints: ["responding"] }, ["dead-end", "responding"]],
    ["replaces a hint that only belongs to the row's rule", { events: ["never * crashes"] }, ["dead-end"]],
  ])("%s", (_, row, names) => {
    expect(hintNames(deadEnd, [{ rules: [2], properties: ["the goal"], ...row }])).toEqual(names);
  });
});

describe("wrong data at the end of a run", () => {
  const wrongData = { ...quiet, kind: "wrong-data" } as const;

  it("isn't explained as a dead end", () => {
    expect(hintNames(toTrace([asks, responds, ["c", "gets answer"]], wrongData))).toEqual([["own"]]);
  });

  it("keeps the symptom of a message that is never sent again", () => {
    expect(hintNames(toTrace([asks, ["p", "loses ask"]], wrongData))).toEqual(["lost-message"]);
  });
});

const cantTell = "Hint: We can't tell which mistake this is. Step 1 has the hint `own`. Run `npm run hint -- toy own`.";

describe("the general hint", () => {
  const run = toTrace([asks], {});

  it("is offered, and called so, in an exercise without citations", () => {
    expect(explainRun(run, []).hints).toMatchObject([{ kind: "general", name: "own" }]);
    expect(causeLines(run, [])).toEqual(["What must hold: Never disagree. (rule 1)", "General hint: Who?"]);
  });

  it("is offered for a requirement without a step", () => {
    expect(explainRun(run, [catchAll], { id: "extra" }).hints).toMatchObject([{ kind: "general", name: "own" }]);
  });

  it("is the one that a row names for any failure", () => {
    const { hints } = explainRun(run, [{ ...catchAll, hints: ["responding"] }]);
    expect(hints).toMatchObject([{ kind: "general", name: "responding" }]);
  });

  it.each(["recovering", "forcing"])("is about a crash only if the run has one: %s", (hint) => {
    expect(hintNames(toTrace([asks, ["c", "crash"]], {}), [], { hint })).toEqual([hint]);
    expect(hintNames(run, [], { hint })).toEqual(["own"]);
  });

  it("speaks of a hang only if the run hangs", () => {
    const hintFor = (violation: Partial<TraceViolation>) =>
      hintNames(toTrace([asks], violation), [], { hint: "waking" });
    expect(hintFor(quiet)).toEqual(["waking"]);
    expect(hintFor({ ...quiet, kind: "wrong-data" })).toEqual(["own"]);
  });

  it("is that of the requirement's rule, if the requirement names none", () => {
    expect(hintNames(undefined, [], { hint: "" })).toEqual(["own"]);
  });
});

describe("a run that doesn't show its mistake", () => {
  const run = toTrace([asks], {});

  it("says so, and names the hints of its step", () => {
    expect(causeLines(run)).toEqual(["What must hold: Nodes agree.", cantTell]);
    expect(causeLines(run, [catchAll], { id: "live" }).at(-1)).toBe(
      "Hint: We can't tell which mistake this is. Step 2 has the hints `own` and `responding`. Run `npm run hint -- toy NAME`.",
    );
  });

  it.each<[string, CitationRow, string[]]>([
    ["no row matches", { rules: [2], properties: ["another goal"] }, ["own"]],
    ["its property leaves two rules", { rules: [2, 1], properties: ["the goal"] }, ["own", "responding"]],
    [
      "the cited hint is about something that it lacks",
      { rules: [], hints: ["recovering"], properties: ["the goal"] },
      ["own"],
    ],
  ])("gets a choice if %s", (_, row, names) => {
    expect(hintNames(run, [row])).toEqual([names]);
  });

  it.each(["recovering", "forcing"])("has a hint about a crash to choose only if it has a crash: %s", (hint) => {
    expect(hintNames(toTrace([asks, ["c", "crash"]], {}), [catchAll], { hint })).toEqual([[hint, "own"]]);
    expect(hintNames(run, [catchAll], { hint })).toEqual([["own"]]);
  });

  it.each(["second-decision", "never-stops-sending"])("gets a choice for %s", (property) => {
    expect(hintNames(toTrace([asks], { property }))).toEqual([["own"]]);
  });
});

it.each<[string, Partial<CitationRow>, Line[], string]>([
  ["pins down one rule", { rules: [2] }, [asks], "responding"],
  ["has a hint whose events the run has", { hints: ["recovering"] }, [asks, ["c", "crash"]], "recovering"],
  ["has a hint that only asks about a missing event", { hints: ["forcing"] }, [asks], "forcing"],
])("a property is evidence if it %s", (_, row, lines, name) => {
  const { hints } = explainRun(toTrace(lines, {}), [{ rules: [], properties: ["the goal"], ...row }]);
  expect(hints).toMatchObject([{ kind: "cited", name }]);
});

describe("code that throws", () => {
  const explainThrow = (change: () => unknown) => {
    try {
      change();
    } catch (error) {
      return explainRun(toTrace([asks], { property: "handler-threw", data: { thrown: String(error) } }));
    }
    throw new Error("the change didn't throw");
  };
  const record: { count?: number; other?: number } = Object.freeze({ count: 1 });
  const list = Object.freeze([2, 1]) as number[];

  it.each<[string, () => unknown]>([
    ["an assignment", () => Object.assign(record, { count: 2 })],
    ["a new field", () => Object.assign(record, { other: 2 })],
    ["delete", () => delete record.count],
    ["push", () => list.push(3)],
    ["pop", () => list.pop()],
    ["shift", () => list.shift()],
    ["unshift", () => list.unshift(3)],
    ["splice", () => list.splice(0, 1)],
    ["sort", () => list.sort()],
    ["reverse", () => list.reverse()],
    ["fill", () => list.fill(0)],
  ])("is told to copy a frozen value after %s", (_, change) => {
    expect(explainThrow(change)).toMatchObject({ slips: [expect.stringContaining("structuredClone")], hints: [] });
  });

  it.each<[string, () => unknown]>([
    ["a missing value", () => (undefined as unknown as number[]).length],
    ["an error of its own", () => JSON.parse("read only")],
  ])("gets no advice and no hint for %s", (_, change) => {
    expect(explainThrow(change)).toMatchObject({ slips: [], hints: [] });
  });
});

describe.each<[string, CitationRow[], string]>([
  ["no citations", [], "General hint: Who?"],
  ["a catch-all", [catchAll], cantTell],
  ["a rule for any failure", [{ rules: [1], properties: ["*"], requirements: ["safe"] }], cantTell],
])("with %s, a missed goal cites neither the requirement's rule nor its title", (_, citations, hintLine) => {
  const always = 'What must hold: Every run eventually leads to "the goal".';
  const sometimes = 'What must hold: At least one run leads to "the goal".';

  it.each<[string, Trace | undefined, string]>([
    ["in a stuck run", toTrace([asks], { kind: "stuck" }), always],
    ["in a script", toTrace([asks], { code: "goal-unreached" }), always],
    ["if no run reaches it", toTrace([asks], { kind: "unreached" }), sometimes],
    ["without a run to show", undefined, sometimes],
  ])("%s", (_, run, line) => {
    expect(causeLines(run, citations, run ? {} : { missedGoal: "the goal" })).toEqual([line, hintLine]);
  });
});
