/** The hidden requirements: the saga guarantee with the most faults, and the rules that recovery depends on. */
import { type RequirementTools, requirement } from "@workbook/grading";
import { logHoldsAtMost } from "@workbook/properties";
import { expect } from "vitest";
import type { Environment } from "#given/cluster.ts";
import type { PlanName } from "#given/plan.ts";
import { environments } from "../test/order-properties.ts";
import {
  checkEndlessBusy,
  checkEndlessLosses,
  checkLongFaults,
  checkOrders,
  coordinatorFaults,
} from "../test/properties.ts";
import { recordsOf, scenarios } from "./scenarios.ts";

const logLimit = (environment: Environment) => [logHoldsAtMost("coordinator", recordsOf(environment))];

interface Search {
  readonly plans: readonly PlanName[];
  /** How often each service replies `busy`. */
  readonly busyReplies: number;
  /** The coordinator's crashes and early timeouts. */
  readonly crashes: number;
  readonly timeouts: number;
}

/** Checks the saga guarantee for each plan, whichever of its steps is rejected, if any. */
function checkBusyOrders(tools: RequirementTools, { plans, busyReplies, crashes, timeouts }: Search): Promise<void> {
  return checkOrders(tools, environments(plans, busyReplies), coordinatorFaults(crashes, timeouts));
}

requirement(
  "every saga ends as T1 … Tn or T1 … Tj Cj … C1, despite a rejection, two crashes and two timeouts",
  {
    id: "guarantee",
    points: 20,
    concept: "saga orchestrator",
    mutant: "logs-completion-before-the-reply",
    hint: "before-or-after",
  },
  async (tools) => {
    await checkBusyOrders(tools, { plans: ["ship-decides"], busyReplies: 1, crashes: 2, timeouts: 2 });

    // The pause between two attempts may double each time, so the sagas get a year to finish.
    const yearMs = 31_536_000_000;
    expect(await tools.fuzz({ clusters: 24, healingMs: yearMs, scenarios })).toHold();
  },
);

requirement(
  "the coordinator retries a compensation until it succeeds, even after a crash",
  { id: "persists", points: 5, concept: "compensation", mutant: "gives-up-going-back", hint: "the-way-back" },
  async (tools) => {
    await checkBusyOrders(tools, { plans: ["ship-decides", "two-items"], busyReplies: 2, crashes: 1, timeouts: 1 });
    await checkEndlessBusy(tools);
    await checkLongFaults(tools);
  },
);

requirement(
  "the log holds only what recovery needs: a retry adds no record",
  { id: "log", points: 5, concept: "write-ahead log", mutant: "logs-every-attempt", hint: "the-saga-log" },
  async (tools) => {
    await checkEndlessBusy(tools, logLimit);
    await checkEndlessLosses(tools, logLimit);
  },
);
