/** Which events' lines a report shows, and what it says about a stuck node's timers. */
import type { Choice, Context, Trace, TraceStep, TraceViolation } from "@workbook/harness";
import { describe, expect, it } from "vitest";
import { listCitedRows, listOpeningRows } from "../src/analysis/opening-rows.ts";
import { buildRows } from "../src/layout/rows.ts";
import { drawInOrder } from "../src/text/code-listing.ts";
import { CompactRun } from "../src/text/compact-run.ts";
import { narrateRun } from "../src/view/narrated-run.ts";
import { record } from "./support/record.ts";

const fire = (node: string): Choice => ({ kind: "timer", node, name: "retry", early: false });
const rearm = (ctx: Context) => ctx.setTimer("retry", 10);
const hang = { kind: "stuck", nodes: ["a"] } as const;

/** Both nodes start with a timer, and `b` always sets it again. */
function play(choices: readonly Choice[], details: Partial<TraceViolation>, onTimer = rearm): Promise<Trace> {
  const createNode = (handle: typeof rearm) => (ctx: Context) => ({
    onStart: () => (ctx.restarted ? undefined : rearm(ctx)),
    onTimer: () => handle(ctx),
  });
  const violation = { property: "any", sentence: "it fails", step: choices.length + 1, ...details };
  return record({ a: createNode(onTimer), b: createNode(rearm) }, choices, { violation });
}

/** Gives each step the lines with these numbers. */
function withPaths(trace: Trace, paths: readonly (number[] | undefined)[], source: readonly string[] = []): Trace {
  const toLine = (line: number) => {
    const text = source[line - 1] ?? `line${line}();`;
    return { file: "node.ts", line, text, ran: !text.endsWith("{"), startsFunction: text.endsWith("{") };
  };
  return { ...trace, steps: trace.steps.map((step, index) => ({ ...step, path: paths[index]?.map(toLine) })) };
}

async function playFiveEvents(details: Partial<TraceViolation> = {}): Promise<Trace> {
  const trace = await play([..."aabbb"].map(fire), details);
  // Without their effects, the three firings of `b` aren't a countdown, which would share one row.
  const steps = trace.steps.map((step) => (step.node === "b" ? { ...step, effects: [] } : step));
  return withPaths({ ...trace, steps }, [[1], [1], [2], [3], [4], [5], [5]]);
}

it.each([
  ["the newest events that ran a new line", {}, [5, 3, 2]],
  ["a cited event first", { citedSteps: [2] }, [1, 5, 3]],
  ["each cited event, even if it repeats another's lines", { citedSteps: [5, 6] }, [5, 4, 3]],
  ["only the last three cited events", { citedSteps: [2, 3, 4, 5] }, [4, 3, 2]],
  ["a stuck node's last event first", hang, [2, 5, 3]],
])("shows %s", async (_, details, rows) => {
  const { openingRow, furtherRows = [] } = narrateRun(await playFiveEvents(details));
  expect([openingRow, ...furtherRows]).toEqual(rows);
});

it("a header names only the cited events that a replay will mark", async () => {
  const trace = await play([fire("a"), ...restart, fire("b")], { citedSteps: [2, 3, 4, 5] });
  const withProvidedB = { ...trace, labels: { provided: ["b"] } };
  expect(listCitedRows(withProvidedB, buildRows(trace))).toEqual([3, 1]);

  const { openingRow, furtherRows } = narrateRun(withPaths(withProvidedB, [[1], [], [2]]));
  expect([openingRow, furtherRows?.[0]], "the one that ran code is selected").toEqual([1, 0]);
  expect(furtherRows).toContain(3);
});

/** The lines below the events. */
function drawCode(run: CompactRun, height: number): string[] {
  return run.drawDetails(100, height).map((line) => line.replace(/ +/g, " "));
}

it("changed lines choose no event, but are marked, and follow if only other events ran them", async () => {
  const lines = [
    { file: "node.ts", line: 2, text: "line2();", steps: [2] },
    { file: "node.ts", line: 5, text: "line5();", steps: [5, 6] },
  ];
  const trace = await playFiveEvents({ changedCode: { sinceStep: 4, lines } });
  expect(narrateRun(trace)).toMatchObject({ openingRow: 5, furtherRows: [3, 2] });

  const code = [
    "These lines ran in events 2, 3 and 5. You've changed those with +. The bug may be elsewhere.",
    " 3 line3(); node.ts:3, event 2",
    " 4 line4(); node.ts:4, event 3",
    " 5+ line5(); node.ts:5, event 5",
  ];
  const others = ["Also changed since step 4 passed, and run by other events:", " 2+ line2(); node.ts:2, event 1"];
  expect(drawCode(new CompactRun(trace), 30)).toEqual([...code, ...others]);
  expect(drawCode(new CompactRun(trace), 6), "they displace no event").toEqual(code);
});

describe("a listing", () => {
  const source = [
    "constructor(ctx) {",
    "  this.count = 0;",
    "async onTimer() {",
    "  if (this.isDue()) return;",
    "  await this.retry();",
    "isDue() {",
    "  return this.count > 0;",
    "async retry() {",
    "  this.count += 1;",
  ];

  /** Both events run the timer's handler, and take different branches. */
  async function playBranches(details: Partial<TraceViolation> = {}): Promise<Trace> {
    const paths = [[1, 2], [], [3, 4, 6, 7, 5, 8, 9], [3, 4, 6, 7]];
    const trace = withPaths(await play([..."ab"].map(fire), details), paths, source);
    const addOutcome = (step: TraceStep, index: number) =>
      step.path?.map((line) => (line.line === 4 ? { ...line, outcomes: [index === 3] } : line));
    return { ...trace, steps: trace.steps.map((step, index) => ({ ...step, path: addOutcome(step, index) })) };
  }

  it("has each function once, in source order, with both values of a condition, and no constructor", async () => {
    expect(drawCode(new CompactRun(await playBranches()), 30)).toEqual([
      "These lines ran in events 1 and 2. The bug may be elsewhere.",
      " 3 async onTimer() { node.ts:3, events 1 and 2",
      " 4 if (this.isDue()) return; ← false in event 1, true in 2",
      " 5 await this.retry();",
      " 6 isDue() { node.ts:6, events 1 and 2",
      " 7 return this.count > 0;",
      " 8 async retry() { node.ts:8, event 1",
      " 9 this.count += 1;",
    ]);
  });

  it("names the functions that don't fit, with their folder", async () => {
    expect(drawCode(new CompactRun(await playBranches(), "exercises/00/src"), 4).slice(1)).toEqual([
      " 3 async onTimer() { node.ts:3, events 1 and 2 (1 more ran)",
      " 4 if (this.isDue()) return; ← false in event 1, true in 2",
      "Also ran: isDue (exercises/00/src/node.ts:6), retry (node.ts:8)",
    ]);
  });

  it("has only the event that the reader selects, which shows a constructor if nothing else ran", async () => {
    const run = new CompactRun(await playBranches());
    run.moveSelection(-2);

    expect(drawCode(run, 30).slice(1)).toEqual([" 1 constructor(ctx) { node.ts:1, event 0", " 2 this.count = 0;"]);
    expect(run.drawEvents(100, 30).lines.join("\n").match(/•\d/g)).toEqual(["•0"]);
  });

  it("has a constructor after a restart, and one with a changed line", async () => {
    const restarted = withPaths(await play([...restart, fire("b")], {}), [[], [], [], [1, 2], [6, 7]], source);
    expect(drawCode(new CompactRun(restarted), 30)).toContain(" 2 this.count = 0;");

    const changedCode = { lines: [{ file: "node.ts", line: 2, text: "this.count = 0;", steps: [0] }] };
    const changed = withPaths(await play([fire("a")], { changedCode }), [[1, 2, 8, 9], [], [6, 7]], source);
    expect(drawCode(new CompactRun(changed), 30)).toContain(" 2+ this.count = 0;");
  });

  it("in the order of one event repeats a function to which the event returns", async () => {
    const trace = await playBranches();
    const lines = drawInOrder(trace, buildRows(trace)[1]!, 100).slice(1);
    expect(lines.map((line) => Number.parseInt(`${line}`, 10))).toEqual([3, 4, 6, 7, 3, 5, 8, 9]);
  });
});

it.each([
  ["marks the turn before a crash, and the restart", {}, [6, 3, 1]],
  ["leaves the choice to a cited rule", { citedSteps: [7] }, [6, 5, 4]],
])("a run with a fault %s", async (_, details, rows) => {
  const trace = await play([fire("a"), ...restart, ...[..."bbb"].map(fire)], details);
  const steps = trace.steps.map((step) => (step.node === "b" ? { ...step, effects: [] } : step));
  const replayed = withPaths({ ...trace, steps }, [[1], [1], [2], undefined, [3], [4], [5], [6]]);
  expect(listOpeningRows(replayed, buildRows(replayed))).toEqual(rows);
});

it.each([
  ["leaves out a constructor that only copies its parameters", [1, 2, 4, 5], [4, 5]],
  ["keeps a constructor's other lines", [1, 2, 3], [1, 3]],
  ["keeps a constructor if nothing else ran", [1, 2], [1, 2]],
])("a path %s", async (_, lines, expected) => {
  const source = ["constructor(ctx) {", "this.ctx = ctx;", "this.vote = true;", "onStart() {", "this.vote = vote;"];
  const { told } = narrateRun(withPaths(await play([], {}), [lines], source));
  expect(told[0]?.path?.map(({ line }) => line)).toEqual(expected);
});

function cancel(ctx: Context): void {
  rearm(ctx);
  ctx.cancelTimer("retry");
}

const restart: Choice[] = [
  { kind: "crash", node: "a", survivors: 0 },
  { kind: "restart", node: "a" },
];

it.each([
  ["sets no new timer", [fire("a")], () => {}],
  ["cancels its last timer (retry)", [fire("a")], cancel],
  ["sets no timer", restart, rearm],
])("a figure and a folded run show where a stuck node %s", async (text, choices, onTimer) => {
  const trace = await play([...choices, ...Array<Choice>(20).fill(fire("b"))], hang, onTimer);

  expect(narrateRun(trace).rows[choices.length]?.caption).toContain(`a ${text}.`);
  expect(new CompactRun(trace).draw(80, 7).lines.join("\n")).toContain(text);
});

it("a quiet run shows the last timer of all, whichever node had it", async () => {
  const trace = await play([fire("a")], { ...hang, nodes: [], data: { reason: "quiet" } }, cancel);
  expect(narrateRun(trace).rows[1]?.caption).toContain("a cancels its last timer (retry).");
});

it.each([
  ["still has a timer", hang, rearm],
  ["isn't stuck", { ...hang, nodes: ["b"] }, cancel],
])("says nothing about a node that %s", async (_, details, onTimer) => {
  expect(narrateRun(await play([fire("a")], details, onTimer)).rows[1]?.caption).not.toMatch(/sets no|last timer/);
});
