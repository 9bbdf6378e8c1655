/** `repeatRun` with its earlier signature, which takes a `Repetition` and returns the trace itself. */

import { bundleSubmission } from "@workbook/compiler";
import { toy, toyCourse } from "@workbook/compiler/internal/test/fixtures/toy-course";
import { nodeSurroundings, type Repetition, repeatRun } from "@workbook/grading/submission";
import type { Choice } from "@workbook/harness";
import { expect, it } from "vitest";

it("repeating a run performs each choice, and returns a trace with source lines", async () => {
  const target = { kind: "submission" } as const;
  const bundle = await bundleSubmission({ root: toyCourse(), exerciseId: toy, target, debug: true });
  const choices: Choice[] = [
    { kind: "start", node: "pinger" },
    { kind: "start", node: "ponger" },
    { kind: "deliver", message: 0 },
  ];
  const performed: number[] = [];
  const repetition: Repetition = {
    surroundings: nodeSurroundings(),
    perform: (run, choice, index) => {
      performed.push(index);
      return run.perform(choice);
    },
  };
  const cluster = { name: "ping-pong", params: { rounds: 1 } };
  const trace = await repeatRun(bundle, { cluster, choices, network: "multiset" }, repetition);
  expect(performed).toEqual([0, 1, 2]);
  expect(trace.steps[2]?.code?.place).toMatch(/^ponger\.ts:\d+$/);
});
