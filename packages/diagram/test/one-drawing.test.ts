/** The text and the figure of a run say the same, and fold alike. */
import type { Context, Trace } from "@workbook/harness";
import { describe, expect, it } from "vitest";
import { arrangeRun } from "../src/figure/arrange-run.ts";
import { toOverviewSvg } from "../src/figure/overview.ts";
import { buildRows } from "../src/layout/rows.ts";
import { CompactRun } from "../src/text/compact-run.ts";
import { toText } from "../src/text/text.ts";
import { narrateRun } from "../src/view/narrated-run.ts";
import { countingRun } from "./support/counting-run.ts";
import { lessonRuns } from "./support/lesson-runs.ts";
import { deliver, record } from "./support/record.ts";
import { parseXml } from "./support/xml.ts";

const listEvents = (text: string) => [...text.matchAll(/^ *[•✗]?(\d+) /gm)].map(([, number]) => Number(number));
const listSentences = (trace: Trace) => narrateRun(trace).rows.map(({ caption }) => caption);
const arrange = (run: ReturnType<typeof narrateRun>, height: number) =>
  arrangeRun(run, { lanesWidth: 400, height, mayFold: true, measureLines: () => 1 });

const voter = (ctx: Context) => ({ onPrepare: () => ctx.send("coordinator", { type: "yes" }) });
const askTimes = (count: number) => (ctx: Context) => ({
  onStart() {
    for (let sent = 0; sent < count; sent++) ctx.send("p1", { type: "prepare" });
  },
});

describe("an event's sentence", () => {
  it.each([
    { cause: "a retransmission", count: 2, choices: deliver(0, 1) },
    { cause: "a duplicate", count: 1, choices: [{ kind: "duplicate", message: 0 } as const, ...deliver(0, 1)] },
    {
      cause: "an overtaken original",
      count: 1,
      choices: [{ kind: "duplicate", message: 0 } as const, ...deliver(1, 0)],
    },
  ])("says that $cause arrives again", async ({ count, choices }) => {
    const trace = await record({ coordinator: askTimes(count), p1: voter }, choices);
    expect(listSentences(trace).slice(-2)).toEqual(["p1 sends “yes”.", "p1 receives “prepare” again and sends “yes”."]);
    expect(toText(trace, { width: 200 }).match(/from the coordinator( again)? and/g)).toEqual([
      "from the coordinator and",
      "from the coordinator again and",
    ]);
  });

  it("says what a crash loses", async () => {
    const trace = await record({ coordinator: askTimes(1), p1: voter }, [{ kind: "crash", node: "p1", survivors: 0 }]);
    expect(listSentences(trace).at(-1)).toBe("p1 crashes. Lost: prepare to p1.");
  });

  it("says what arrives exactly if the arrow has no label", async () => {
    const trace = await record({ coordinator: askTimes(1), p1: voter }, deliver(0));
    const run = narrateRun(trace);
    const withArrival = "p1 receives “prepare” and sends “yes”.";

    expect([arrange(run, 200).sentenceOf(1), arrange(run, 40).sentenceOf(1)]).toEqual(["p1 sends “yes”.", withArrival]);
    expect(toText(trace, { width: 80, atMost: 9 })).toMatch(/ prepare .* p1 sends “yes”\./);

    const labels = { messages: { prepare: { label: "p".repeat(35), noun: "“prepare”" } } };
    expect(toText({ ...trace, labels }, { width: 80, atMost: 9 })).toContain(withArrival);
  });

  it("is the same in the text as in the figure", () => {
    for (const trace of lessonRuns) {
      const text = toText(trace, { width: 600, atMost: Infinity });
      const isMissing = ({ caption, captionWithArrival = caption }: (typeof rows)[number]) =>
        !text.includes(caption) && !text.includes(captionWithArrival);
      const { rows } = narrateRun(trace);
      expect(rows.filter(isMissing)).toEqual([]);
    }
  });
});

describe("a fold", () => {
  const markedRun = async (markedRows = [3, 9, 14]) => {
    const trace = await countingRun();
    const citedSteps = markedRows.flatMap((row) => buildRows(trace)[row]!.steps);
    const path = [{ file: "node.ts", line: 1, text: "count();", ran: true }];
    const steps = trace.steps.map((step, index) => (citedSteps.includes(index) ? { ...step, path } : step));
    return { ...trace, steps, violation: { ...trace.violation!, citedSteps } };
  };
  const essential = [3, 9, 14, 30];

  it("hides no marked event of the text, which shrinks to any height", async () => {
    const run = new CompactRun(await markedRun());
    for (let height = 1; height <= 35; height++) {
      const { lines } = run.drawEvents(80, height);
      expect(lines.length).toBeLessThanOrEqual(height);
      if (height >= essential.length) expect(listEvents(lines.join("\n"))).toEqual(expect.arrayContaining(essential));
    }
  });

  it("hides no marked event of the figure", async () => {
    const trace = await markedRun();
    const { bands } = arrange(narrateRun(trace), 100);
    expect(bands.flatMap(({ from, isFold }) => (isFold ? [] : from))).toEqual(expect.arrayContaining(essential));

    const texts = parseXml(toOverviewSvg(trace, { width: 808, height: 300 })).map(({ text }) => text);
    expect(texts).toEqual(expect.arrayContaining([...essential.map(String), "events 10 to 13"]));
  });

  it("gives a marked event's changes a line before those of others", async () => {
    const trace = await markedRun([3, 9]);
    const { lines } = new CompactRun(trace).drawEvents(50, 16);
    expect(lines.join("\n")).toContain("count: 1 → 2");

    const { bands } = arrange(narrateRun(trace), 300);
    expect(bands.flatMap(({ from, detailCount }) => (detailCount > 0 ? from : []))).toEqual([3, 9]);
  });
});
