/**
 * What the player gets to show of a failing run: who is at fault, what the nodes store, and which rows are folded.
 *
 * @module-tag thorough
 */
import { describe, expect, it } from "vitest";
import { fitRows } from "../src/board/folding.ts";
import { narrateRun } from "../src/board/narrated-run.ts";
import type { RowOnBoard, RunOnBoard } from "../src/board/run.ts";
import { countingRun } from "./support/counting-run.ts";
import { lessonRuns } from "./support/lesson-runs.ts";
import * as runs from "./support/runs.ts";

const numbersOf = ({ rows }: RunOnBoard, flag: keyof RowOnBoard) =>
  rows.filter((row) => row[flag]).map(({ number }) => number);

describe("a run that gets stuck", () => {
  it("marks the stuck node and none of its events, and has the verdict on the last event", async () => {
    const trace = await countingRun({ nodes: ["counter"] });
    const steps = trace.steps.map((step) => ({ ...step, code: { place: `${step.node}.ts:1`, text: "" } }));
    const run = narrateRun({ ...trace, steps });
    expect(run.lanes.map(({ fault }) => fault)).toEqual(["stuck", undefined]);
    expect(numbersOf(run, "isAtFault")).toEqual([]);
    expect(run.told.at(-1)).toMatchObject({
      broken: ["counter never stops"],
    });
  });

  it("marks one turn of its loop", async () => {
    expect(numbersOf(narrateRun(await countingRun({ loopFrom: 30 })), "isInLoop")).toEqual([29, 30]);
  });
});

describe("what the nodes store", () => {
  it("is shown under the events of the learner's nodes", async () => {
    const { rows, told } = narrateRun(await countingRun());
    expect(rows.slice(1, 3)).toMatchObject([{ change: "count: 0 → 1" }, { storesNothing: true }]);
    expect(told[1]!.changes).toEqual(["count: 0 → 1"]);
  });

  it("isn't shown for a scripted node, which is named instead", async () => {
    const run = narrateRun({ ...(await countingRun()), labels: { scripted: { Counter: "count forever" } } });
    expect(numbersOf(run, "change")).toEqual([]);
    expect(run.remarks).toEqual([expect.stringContaining("count forever")]);
  });

  it("is embedded only where a table changes", async () => {
    const { tables } = narrateRun(await countingRun());
    expect(tables).toMatchObject([{ lane: 0, versions: { length: 16 } }]);
    expect(tables![0]!.versions[2]).toMatchObject({ fromRow: 3, changed: [[1, 1]] });
  });
});

describe("a row's summary", () => {
  it("separates the event from what the node does", () => {
    const [start, prepare] = narrateRun(lessonRuns[0]!).rows;
    expect(start!.summary).toEqual({ event: "start" });
    expect(prepare!.summary).toEqual({ event: "prepare", sender: 0, records: ["forces prepared"] });
  });

  it("has an event in every row of every kind of run", async () => {
    const traces = [...lessonRuns, ...(await Promise.all(Object.values(runs).map((record) => record())))];
    const events = traces.flatMap((trace) => narrateRun(trace).rows.map(({ summary }) => summary!.event));
    expect(events).not.toContain("");
    expect(events).toContain("crashes");
  });
});

describe("the rows of a compact board", () => {
  const fitInto = (run: RunOnBoard, height: number, selected?: number) =>
    fitRows(run, { height, preferred: height }, selected);
  const sum = (heights: readonly number[]) => heights.reduce((total, height) => total + height, 0);

  it("shrink before any is folded", async () => {
    const run = narrateRun(await countingRun());
    expect(fitInto(run, 31 * 25)).toMatchObject({ rowHeight: 25, folds: [] });
    expect(fitInto(run, 31 * 17)).toMatchObject({ rowHeight: 17, folds: [] });
  });

  it("are folded only as far as the height demands, and never if they are marked, in a loop, or selected", async () => {
    const run = narrateRun(await countingRun({ loopFrom: 28 }));
    const mustStay = [...run.rows.keys()].filter((row) => row === 9 || run.rows[row]!.isKey || run.rows[row]!.isInLoop);
    for (let height = 31 * 17 - 1; height > 300; height -= 7) {
      const { heights } = fitInto(run, height, 9);
      expect(sum(heights)).toBeLessThanOrEqual(height);
      expect(sum(heights)).toBeGreaterThan(height - 2 * 17);
      expect(mustStay.filter((row) => heights[row] !== 17)).toEqual([]);
    }
  });

  it("overflow rather than lose a marked event", async () => {
    const run = narrateRun(await countingRun());
    const { heights } = fitInto(run, 50);
    expect(run.rows.filter(({ isKey }, row) => isKey && heights[row] !== 17)).toEqual([]);
  });
});
