/**
 * A run that is fitted to a window.
 *
 * @module-tag thorough
 */
import type { Trace } from "@workbook/harness";
import { expect, it } from "vitest";
import { story, toSvg, toText } from "../src/index.ts";
import { displayWidth } from "../src/strings/printable.ts";
import { CompactRun } from "../src/text/compact-run.ts";
import { lessonRuns } from "./support/lesson-runs.ts";
import { randomRun } from "./support/random-runs.ts";

const listEvents = (lines: readonly string[]) =>
  lines.flatMap((line) => /^ *[•✗]?([1-9]\d*) /.exec(line)?.[1] ?? []).map(Number);

it.each([
  [100, 29],
  [80, 19],
  [40, 8],
])("a run stays within %i columns and %i lines, in order, and counts what it leaves out", async (width, height) => {
  const randomRuns = await Promise.all([1, 2, 3].map((seed) => randomRun(seed, seed + 1, 15 * seed)));
  for (const trace of [...lessonRuns, ...randomRuns]) {
    const run = new CompactRun(trace);
    const { lines } = run.draw(width, height);
    // The violation's sentence is never cut, so in a narrow window, it may be all there is.
    const isOneSentence = lines.slice(1).every((line) => /^ +[│┊║]/.test(line));
    if (isOneSentence && lines.length >= height) continue;

    const events = listEvents(lines);
    const allEvents = listEvents(run.draw(200, 200).lines);

    expect(lines.length).toBeLessThanOrEqual(height);
    expect(Math.max(...lines.map(displayWidth))).toBeLessThanOrEqual(width);
    expect(events).toEqual(allEvents.filter((number) => events.includes(number)));
    expect(Number(/Not shown: (\d+)/.exec(lines.join("\n"))?.[1] ?? 0), lines.join("\n")).toBe(
      allEvents.length - events.length,
    );

    // The start may take a line too. The names and the remarks take what they need, and so does the violation.
    const marked = run.listMarkedEvents();
    const text = lines.join("\n");
    const [violation = ""] = new RegExp(`^ *[•✗]?${marked[0]} .*(\\n +[│┊║].*)*`, "m").exec(text) ?? [];
    const aroundCount = lines.filter((line) => !/^ *([•✗]?\d+ |[│┊║])/.test(line)).length;
    const neededCount = marked.length + violation.split("\n").length + aroundCount;
    if (neededCount <= height) expect(events, text).toEqual(expect.arrayContaining(marked));
  }
});

it("the violation's sentence is whole at any height", () => {
  for (const trace of lessonRuns.filter(({ violation }) => violation)) {
    const run = new CompactRun(trace);
    for (const height of [1, 6, 12]) {
      const text = run.drawEvents(60, height).lines.join("\n");
      const [event = ""] = /^ *✗.*(\n +[│┊║].*)*/m.exec(text) ?? [];
      const [sentence] = event.split("·");
      expect(sentence).toMatch(/\.[\s│┊║]*$/);
    }
  }
});

/** A client's request arrives, and its timer fires while the reply is in flight. */
function createRun(at?: number): Trace {
  const step = { effects: [], sent: [], lost: [], printed: [] };
  const send = (to: string, type: string) => ({ kind: "send", to, message: { type } }) as const;
  return {
    schema: "workbook.trace/1",
    cluster: { name: "toy", params: {} },
    network: "multiset",
    crashCuts: "effects",
    nodes: ["client", "server"],
    messages: [
      { number: 0, kind: "send", from: "client", to: "server", body: { type: "put" }, sentAt: 0 },
      { number: 1, kind: "send", from: "server", to: "client", body: { type: "ok" }, sentAt: 1 },
    ],
    steps: [
      {
        ...step,
        choice: { kind: "start", node: "client" },
        node: "client",
        effects: [send("server", "put")],
        sent: [0],
      },
      {
        ...step,
        choice: { kind: "deliver", message: 0 },
        node: "server",
        effects: [send("client", "ok"), { kind: "force", record: { type: "value" } }],
        sent: [1],
      },
      { ...step, choice: { kind: "timer", node: "client", name: "retry", early: true, at }, node: "client" },
    ],
    violation: { property: "patience", sentence: "the client gave up", step: 2 },
  } as unknown as Trace;
}

it("an arrow and its sentence share a line", () => {
  expect(new CompactRun(createRun()).draw(80, 10).lines.join("\n")).toMatchInlineSnapshot(`
    "    client   server  ■ forced to disk
      0 ├        │  The client sends “put”.
      1 ├─ put ─►■  The server sends “ok” and forces “value”.
     ✗2 ├        │  The client's “retry” timer fires early."
  `);
});

it("only a timer that the adversary has fired is called early, and not one that was due in a simulation", () => {
  const drawAll = (trace: Trace) => [
    toText(trace),
    toSvg(trace),
    String(story(trace)),
    new CompactRun(trace).draw(80, 10).lines.join(),
  ];
  const saysEarly = (text: string) => /fires early|\(early\)/.test(text);

  expect(drawAll(createRun()).map(saysEarly)).toEqual([true, true, true, true]);
  expect(drawAll(createRun(50)).map(saysEarly)).toEqual([false, false, false, false]);
});
