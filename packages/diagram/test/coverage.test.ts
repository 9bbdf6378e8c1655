import type { Choice, Trace } from "@workbook/harness";
import { type NodeEventName, nodeEvents } from "@workbook/harness/internal";
import { beforeAll, describe, expect, it } from "vitest";
import { buildMarks, type MarkKind } from "../src/layout/rows.ts";
import { indexMessages } from "../src/layout/run-index.ts";
import * as runs from "./support/runs.ts";

const choices: Record<Exclude<Choice["kind"], NodeEventName>, true> = {
  deliver: true,
  drop: true,
  duplicate: true,
  timer: true,
  wake: true,
  expire: true,
  retransmit: true,
  partition: true,
  heal: true,
};

const marks: Record<Exclude<MarkKind, NodeEventName>, true> = {
  arrival: true,
  timer: true,
  send: true,
  force: true,
  write: true,
  commit: true,
  abort: true,
  emit: true,
  printed: true,
  failure: true,
};

let traces: Trace[];
beforeAll(async () => {
  traces = await Promise.all(Object.values(runs).map((run) => run()));
});

describe("the runs that the tests draw", () => {
  it("include every kind of choice", () => {
    const kinds = traces.flatMap(({ steps }) => steps.map(({ choice }) => choice.kind));
    expect([...new Set(kinds)].sort()).toEqual(Object.keys({ ...choices, ...nodeEvents }).sort());
  });

  it("include every kind of mark", () => {
    const kinds = traces.flatMap((trace) =>
      trace.steps.flatMap((_, step) => buildMarks(trace, step, indexMessages(trace))),
    );
    expect([...new Set(kinds.map(({ kind }) => kind))].sort()).toEqual(Object.keys({ ...marks, ...nodeEvents }).sort());
  });

  it("include every kind of effect", () => {
    const kinds = traces.flatMap(({ steps }) => steps.flatMap(({ effects }) => effects.map(({ kind }) => kind)));
    expect([...new Set(kinds)].sort()).toEqual([
      "call",
      "cancelTimer",
      "compact",
      "decide",
      "emit",
      "force",
      "reply",
      "send",
      "setTimer",
      "sleep",
      "write",
    ]);
  });
});
