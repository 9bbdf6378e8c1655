/** Catches code that gives up: faults and locks here last longer than any retry limit or timeout in your code. */
import type { RequirementTools } from "@workbook/grading";
import { calm, constant, type Witness } from "@workbook/simulator";
import { expect } from "vitest";
import { hotKey, store } from "#given/cluster.ts";
import { allFinish, safety } from "./properties.ts";

const exempt = { crashes: { oracle: "The oracle never crashes.", T2: "It has to finish, and no client restarts." } };

/** If T1 dies, T2 has to resolve its locks. */
export async function checkLongFaults({ outlast }: RequirementTools): Promise<void> {
  const cluster = store({ T1: "w x 1, w y 1", T2: "pause, r y, r x" });
  const properties = { always: safety, eventually: [allFinish(["T1", "T2"])] };
  expect(await outlast(cluster, { ...properties, staysDown: ["T1"], exempt })).toHold();
}

const lockedOut: Witness = {
  name: 'the reply "locked"',
  matches: (event) => event.kind === "send" && event.to === "T1" && Object(event.message).type === "locked",
  times: 12,
  exceedsCounts: true,
};

/** However often a key is locked, a reader neither throws nor makes up a value, and a writer at most aborts. */
export async function checkRepeatedLocks(tools: RequirementTools): Promise<void> {
  for (const T1 of ["r ann", "w ann 1"]) await checkHotKey(tools, T1, lockedOut);
}

/** The same for a reader alone, and just long enough for it to meet a second lock. */
export function checkSecondLock(tools: RequirementTools): Promise<void> {
  return checkHotKey(tools, "r ann", { ...lockedOut, times: 6, exceedsCounts: false });
}

async function checkHotKey({ simulate }: RequirementTools, T1: string, witness: Witness): Promise<void> {
  const oneRun = { seeds: 1, latency: constant(1), faults: calm, audits: false, shrinkingEvents: 500 };

  // New writers keep locking the key forever, so the run ends once T1 has been told "locked" often enough. With a
  // backoff that can take very long, so there's practically no time limit.
  const length = { witness, faultsMs: 1e12, healingMs: 0 };

  expect(await simulate(hotKey({ T1 }), { ...oneRun, ...length, always: safety })).toHold();
}
