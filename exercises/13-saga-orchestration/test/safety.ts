/**
 * The orchestrator's safety properties. Every search checks them all, except those that its faults make impossible to
 * keep.
 */
import { type Always, type Faults, none } from "@workbook/harness";
import type { Deal } from "#given/fate.ts";
import { maxAttempts } from "#given/retry.ts";
import { capped, everyChance } from "./chances.ts";
import { nothingFollows, onlyThePoisonedDie, overIsOver, truthfulHistory, wholeHistory } from "./dead-letters.ts";
import { guarantee } from "./saga-effects.ts";
import { rightStatus } from "./statuses.ts";

/** The safety properties that hold for sagas with these fates under these faults. */
export function safety(dealt: Deal, { crashes, timeouts }: Faults = none): readonly Always[] {
  // If every attempt at a command times out early, the orchestrator gives up on a healthy service, while the command
  // is still in flight.
  const waitsForReplies = atOrchestrator(timeouts) < maxAttempts;
  // After a restart the orchestrator may count the attempts from one again.
  const neverCrashes = atOrchestrator(crashes) === 0;
  return [
    guarantee,
    rightStatus,
    truthfulHistory,
    wholeHistory,
    overIsOver,
    ...(waitsForReplies ? [nothingFollows, onlyThePoisonedDie(dealt)] : []),
    ...(neverCrashes ? [capped, everyChance] : []),
  ];
}

function atOrchestrator(budget: Faults["crashes"]): number {
  return typeof budget === "number" ? budget : (budget.orchestrator ?? 0);
}
