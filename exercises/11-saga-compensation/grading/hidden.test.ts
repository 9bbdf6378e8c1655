/**
 * The hidden requirements. The learner's coordinator runs an order as a saga, between a provided client and provided
 * inventory, payment and shipping services. Only the coordinator crashes, and it always restarts.
 *
 * Every search checks that the client is told the truth, and the saga guarantee: either all steps take effect (T1 …
 * Tn), or the first j do and are then compensated in reverse (T1 … Tj Cj … C1).
 *
 * A plan lists a saga's steps: "ship-decides" is reserve, charge, ship, and "two-items" is reserve, reserve, charge. An
 * environment is a plan, the step that gets rejected (if any), and how often services reply `busy` (try again).
 */
import { type RequirementTools, requirement } from "@workbook/grading";
import { expect } from "vitest";
import type { PlanName } from "#given/plan.ts";
import { environments } from "../test/order-properties.ts";
import {
  checkEndlessBusy,
  checkEndlessLosses,
  checkLongFaults,
  checkOrders,
  coordinatorFaults,
  logLimit,
} from "../test/properties.ts";
import { scenarios } from "./scenarios.ts";

interface Search {
  readonly plans: readonly PlanName[];
  /** How often each service replies `busy`. */
  readonly busyReplies: number;
  /** How often the coordinator may crash. */
  readonly crashes: number;
  /** How many of its timers may fire early, while the request or the reply is still in flight. */
  readonly timeouts: number;
}

/** Searches every schedule of each plan, with no step rejected and with each one in turn. The saga must end. */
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
    // Catches a coordinator that logs a step as done before the service confirms it, and so skips it after a crash.
    await checkBusyOrders(tools, { plans: ["ship-decides"], busyReplies: 1, crashes: 2, timeouts: 2 });

    // Random runs add long plans, concurrent orders and lost messages. A correct coordinator may double its pause after
    // each attempt, so the sagas get a simulated year to finish once the faults stop (`healingMs`).
    const yearMs = 31_536_000_000;
    expect(await tools.fuzz({ clusters: 24, healingMs: yearMs, scenarios })).toHold();
  },
);

requirement(
  "the coordinator retries a compensation until it succeeds, even after a crash",
  { id: "persists", points: 5, concept: "compensation", mutant: "gives-up-going-back", hint: "the-way-back" },
  async (tools) => {
    // Catches a coordinator that moves on although the service replied `busy` to a compensation.
    await checkBusyOrders(tools, { plans: ["ship-decides", "two-items"], busyReplies: 2, crashes: 1, timeouts: 1 });

    // These two catch a limit on retries. First a service stays busy forever, and every `busy` must lead to a retry.
    // Then losses and outages last longer than any retry count or duration in the code, and the saga must still end.
    await checkEndlessBusy(tools);
    await checkLongFaults(tools);
  },
);

requirement(
  "the log holds only what recovery needs: a retry adds no record",
  { id: "log", points: 5, concept: "write-ahead log", mutant: "logs-every-attempt", hint: "the-saga-log" },
  async (tools) => {
    // Both searches force any number of retries, so a coordinator that logs each attempt exceeds the limit.
    await checkEndlessBusy(tools, logLimit);
    await checkEndlessLosses(tools, logLimit);
  },
);
