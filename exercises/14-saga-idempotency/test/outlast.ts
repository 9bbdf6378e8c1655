/**
 * Catches code that gives up or forgets too soon. `outlast` keeps each fault going for longer than any retry limit or
 * deadline in your code. `exempt` lists the faults to skip, each with the reason.
 */
import type { RequirementTools } from "@workbook/grading";
import { eventually } from "@workbook/harness";
import { conserved } from "@workbook/properties";
import { expect } from "vitest";
import { conversation, order } from "#given/cluster.ts";
import { money } from "./ledger.ts";
import { allOutcomesReported } from "./outcomes.ts";
import { endToEndInvariants, receiverGoals, receiverInvariants } from "./properties.ts";

const reliable = "Nothing happens to the bank, or to its messages.";
const toAndFromBank = { "*->bank": reliable, "bank->*": reliable };
const exempt = { drops: toAndFromBank, duplicates: toAndFromBank, crashes: { bank: reliable } };

const noCrashes = { ...exempt, crashes: "With a bank that ignores keys, the receiver doesn't crash." };
const onlyPauses = { ...noCrashes, drops: "The client's retries are provided." };
/** The responses that mean "try again later". `outlast` keeps these coming past any retry limit too. */
const refusals = ["conflict"];

const receiverProperties = { always: receiverInvariants, eventually: receiverGoals };

/** The bank ignores keys, and takes longer than any limit over a debit or a credit, while the client keeps retrying. */
export async function checkSlowBank({ outlast }: RequirementTools): Promise<void> {
  const cluster = conversation({ says: "charge k 4200, refund k", bank: "forgetful", declines: 0 });
  expect(await outlast(cluster, { ...receiverProperties, exempt: onlyPauses, refusals })).toHold();
}

/** Checks both nodes under long faults. The receiver isn't given a retry window, so it must keep every key. */
export async function checkLongFaults({ outlast }: RequirementTools): Promise<void> {
  const properties = { always: endToEndInvariants, eventually: [allOutcomesReported(2), conserved(eventually, money)] };
  const orders = [
    { bank: "idempotent", declines: 0, exempt },
    { bank: "forgetful", declines: 1, exempt: noCrashes },
  ] as const;
  for (const { exempt, ...banking } of orders)
    expect(await outlast(order({ payments: 2, ...banking }), { ...properties, exempt, refusals })).toHold();

  // After a long outage, the receiver must still know that l was refunded before its charge (a tombstone), that k was
  // refunded, and that k's amount was 4200.
  const says = "refund l, charge k 4200, refund k, charge k 4300 + charge l 500";
  const cluster = conversation({ says, bank: "idempotent", declines: 0 });
  const crashes = { bank: reliable, client: "It has no log." };
  const onlyCrashes = { ...onlyPauses, crashes, pauses: "A crash takes as long." };
  expect(await outlast(cluster, { ...receiverProperties, exempt: onlyCrashes })).toHold();
}
