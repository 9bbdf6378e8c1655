/** Simulations of a submission's nodes: byte for byte the same in this process and in a child process. */

import { pingPong } from "@workbook/compiler/internal/test/fixtures/steps";
import { toyCourse } from "@workbook/compiler/internal/test/fixtures/toy-course";
import { calm, exponential, simulate } from "@workbook/simulator";
import { describe, expect, test } from "vitest";
import { openToy } from "./fixtures/executors.ts";

const cluster = { ...pingPong, nodes: { pinger: () => ({}), ponger: () => ({}) }, inFlightCap: 20 };

async function resultOf(kind: "in-process" | "child") {
  const executor = await openToy(toyCourse(), kind);
  const faults = { ...calm, crash: 0.05, drop: 0.05, duplicate: 0.05, outage: exponential(20) };
  const result = await simulate(cluster, { seeds: 40, latency: exponential(5), faults, faultsMs: 300, executor });
  await executor.close();
  return result;
}

describe("a simulation", () => {
  test("gives the same result in this process and in a child process", async () => {
    const here = await resultOf("in-process");
    const there = await resultOf("child");
    expect(JSON.stringify(there)).toBe(JSON.stringify(here));
    expect(here.outcome).toBe("held");
    expect(here.coverage.faults.crashes).toBeGreaterThan(0);
  });
});
