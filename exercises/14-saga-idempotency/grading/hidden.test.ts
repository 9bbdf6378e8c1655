/** Your sender and your receiver under lost, duplicated and late messages, and crashes. */

import { requirement } from "@workbook/grading";
import { eventually, none } from "@workbook/harness";
import { conserved } from "@workbook/properties";
import type { Rng } from "@workbook/simulator";
import { expect } from "vitest";
import { order, patienceTest, silence } from "#given/cluster.ts";
import type { Passes } from "#given/lookalikes.ts";
import { orderOf, patience } from "#given/payments.ts";
import { isAnswered } from "../test/answers.ts";
import { checkConversations } from "../test/conversations.ts";
import { duplicates, receiverCrashes } from "../test/faults.ts";
import { money } from "../test/ledger.ts";
import { allOutcomesReported, reportsOutcome } from "../test/outcomes.ts";
import { checkLongFaults } from "../test/outlast.ts";
import { endToEndInvariants, senderInvariants } from "../test/properties.ts";
import {
  concurrentCharges,
  expiringKeys,
  faultsOfOrders,
  manySagas,
  type Scenario,
  senderProperties,
  twoClientsScenario,
  unavailableReceiver,
} from "../test/settings.ts";

/** Two crashes: of one node, or one of each. */
const twoCrashes = [{ receiver: 2 }, { sender: 2 }, { sender: 1, receiver: 1 }];
/** Links that can lose a request or a response. */
const lossyLinks = ["sender->receiver", "receiver->sender"];

/**
 * The number of payments, senders or keys. The properties take too long for more than 150, except with the given
 * clients.
 */
const randomCount = (rng: Rng, max = 150) => Math.min(rng.size(12, 24), max);

/**
 * Two clients use the same keys, three at a time. The bank may decline at first, and the receiver may get a `timing` of
 * a hundred years.
 */
function sharedKeys(rng: Rng, bank: "idempotent" | "forgetful", passes: Passes["passes"]): Scenario {
  const keys = randomCount(rng, Infinity);
  const years = bank === "idempotent" ? rng.oneOf([0, 100]) : 0;
  return twoClientsScenario({ keys, atOnce: 3, declines: rng.oneOf([0, 0, keys]), passes, bank, years });
}

const scenarios: Record<string, (rng: Rng) => Scenario> = {
  "one sender with many payments": (rng) => manySagas(1, randomCount(rng)),
  "many charges at the bank at once": (rng) => concurrentCharges(randomCount(rng)),
  "a charge, then any requests under its key": (rng) => sharedKeys(rng, "idempotent", ["charge", "any", "any"]),
  "keys that expire": (rng) => expiringKeys(randomCount(rng), rng.oneOf([8_000, 2_000, 100]), rng.oneOf([50, 3_000])),
  "many senders": (rng) => manySagas(randomCount(rng), 2),
  "a refund before its charge": (rng) => sharedKeys(rng, "idempotent", ["refund", "any"]),
  "a bank that knows no keys": (rng) => sharedKeys(rng, "forgetful", ["any", "any", "charge"]),
  "a receiver that is busy or silent for long": (rng) =>
    unavailableReceiver(rng.oneOf(["conflict", "silence"]), randomCount(rng)),
};

requirement(
  "a payment takes effect once or not at all, despite two crashes, two early timeouts, a lost message and a duplicate",
  {
    id: "exactly-once",
    points: 20,
    concept: "exactly-once semantics",
    mutant: "stores-the-key-after-the-effect",
    hint: "one-step",
  },
  async (tools) => {
    const { explore, fuzz } = tools;
    const faultPairs = twoCrashes.flatMap((crashes) => lossyLinks.map((link) => ({ crashes, drops: { [link]: 1 } })));
    for (const { crashes, drops } of faultPairs) {
      const result = await explore(order({ payments: 1, bank: "idempotent", declines: 0 }), {
        network: "multiset",
        faults: { crashes, restarts: crashes, drops, timeouts: 2, duplicates: 1, partitions: 0 },
        always: endToEndInvariants,
        sometimes: [reportsOutcome("paid"), reportsOutcome("withdrawn")],
        eventually: [allOutcomesReported(1), conserved(eventually, money)],
      });
      expect(result).toHold();
    }

    // The sender gives up both payments, and a duplicate of the first `refunded` arrives while it waits for the second.
    // A sender that looks for its answer after each sleep needs two early timeouts more for that.
    const lateRefunded = await explore(silence({ unheard: patience }), {
      network: "multiset",
      faults: { ...none, duplicates: { "receiver->sender": 1 }, timeouts: patience + 2 },
      ...senderProperties({ sender: orderOf(2) }),
    });
    expect(lateRefunded).toHold();

    // The sender restarts twice, and may have given up on either payment by then.
    const restartsTwice = await explore(silence({ unheard: patience }), {
      network: "multiset",
      faults: { ...none, crashes: { sender: 2 }, restarts: { sender: 2 } },
      deliverAfterRestart: false,
      ...senderProperties({ sender: orderOf(2) }),
    });
    expect(restartsTwice).toHold();

    await checkLongFaults(tools);
    expect(await fuzz({ clusters: 40, faults: faultsOfOrders, scenarios })).toHold();
  },
);

requirement(
  "a charge that was refused is refused again, even if the bank would accept it by now",
  { id: "stored-failure", points: 8, concept: "idempotency", mutant: "forgets-a-failure", hint: "stored-answers" },
  async (tools) => {
    for (const says of ["charge k 4200, charge k 4200", "charge k 4200, refund k, charge k 4200"])
      await checkConversations(tools, { declines: 1, sometimes: [isAnswered("refused")] }, [
        { says, bank: "forgetful", faults: { duplicates } },
        { says, bank: "idempotent", faults: { ...receiverCrashes, duplicates } },
      ]);
  },
);

requirement(
  "a sender that receives a conflict pauses before it retries",
  { id: "pause", points: 5, concept: "message retries", mutant: "asks-again-at-once", hint: "asking-again" },
  async ({ explore }) => {
    for (const busy of [1, 3]) {
      const result = await explore(patienceTest({ busy }), {
        network: "multiset",
        faults: none,
        always: senderInvariants,
        sometimes: busy === 1 ? [reportsOutcome("paid")] : [],
        eventually: [allOutcomesReported(1)],
      });
      expect(result).toHold();
    }
  },
);
