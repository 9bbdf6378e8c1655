/**
 * An unanswered step before the pivot is compensated as if it had run. If it hasn't, its service leaves a tombstone.
 */
import type { Variant } from "@workbook/grading";
import { machine as table } from "#reference/machine.ts";

export const variant: Variant = {
  replaces: "machine.ts",
  shape:
    "compensates when a step before the pivot goes unanswered, and gives up only if a compensation or the pivot goes unanswered",
};

export { type SagaEvent, statusOf, type Transition } from "#reference/machine.ts";

export const machine: typeof table = {
  ...table,
  reserving: { ...table.reserving, "reserve unanswered": ["releasing", "release"] },
  charging: { ...table.charging, "charge unanswered": ["refunding", "refund"] },
};
