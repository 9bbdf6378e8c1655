/** Searches of your receiver with a scripted client. */
import type { RequirementTools } from "@workbook/grading";
import { type Always, type Faults, type Goal, none } from "@workbook/harness";
import { expect } from "vitest";
import { conversation } from "#given/cluster.ts";
import { receiverGoals, receiverInvariants } from "./properties.ts";

/** One search. Its properties come on top of those that the receiver always has to meet. */
export interface Conversation {
  /** The client's requests. A comma waits for the responses so far, and a plus doesn't: `charge k 4200 + refund k`. */
  readonly says: string;
  /**
   * Default: `idempotent`. Don't crash the receiver with a `forgetful` bank, which ignores keys: after the restart, no
   * receiver could find out whether the money has moved.
   */
  readonly bank?: "idempotent" | "forgetful";
  /** How many debits the bank declines at first. */
  readonly declines?: number;
  readonly faults?: Partial<Faults>;
  readonly deliverAfterRestart?: boolean;
  readonly always?: readonly Always[];
  readonly sometimes?: readonly Goal[];
  readonly eventually?: readonly Goal[];
}

/** Checks every schedule of each row. `defaults` has what the rows have in common. */
export async function checkConversations(
  { explore }: RequirementTools,
  defaults: Partial<Conversation>,
  rows: readonly Conversation[],
): Promise<void> {
  for (const row of rows) {
    const {
      says,
      bank = "idempotent",
      declines = 0,
      faults,
      always = [],
      eventually = [],
      ...options
    } = { ...defaults, ...row };
    const result = await explore(conversation({ says, bank, declines }), {
      ...options,
      network: "multiset",
      faults: { ...none, ...faults },
      always: [...receiverInvariants, ...always],
      eventually: [...receiverGoals, ...eventually],
    });
    expect(result).toHold();
  }
}
