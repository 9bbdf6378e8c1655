/** The same saga in a different sequence: it charges first and then reserves, and compensates in reverse. */
import type { Variant } from "@workbook/grading";
import type { Place, Reply } from "#given/messages.ts";
import type { State } from "#reference/checkout-steps.ts";
import { steps as reference } from "#reference/checkout-steps.ts";

export { type State, statusOf } from "#reference/checkout-steps.ts";

export const variant: Variant = {
  replaces: "checkout-steps.ts",
  shape: "charges before it reserves, and refunds when there is nothing to reserve",
};

/**
 * The orchestrator calls the first state `reserving`. So the names of the states stay, and their commands change
 * places.
 */
export const steps: typeof reference = {
  ...reference,
  reserving: { ...reference.charging!, done: "charging", refused: "cancelled" },
  charging: { ...reference.reserving!, done: "shipping", refused: "releasing" },
  refunding: { ...reference.releasing!, done: "releasing" },
  releasing: { ...reference.refunding!, done: "cancelled" },
};

export function after(state: State, place: Place, { type, command }: Reply): State | undefined {
  const step = steps[state];
  return step?.command(place, 0).type === command ? step[type] : undefined;
}
