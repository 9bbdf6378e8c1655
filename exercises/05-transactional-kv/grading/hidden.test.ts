/**
 * Further anomalies, lost messages, and a busy store. In a workload, `r x` reads key x, `w x 1` writes 1 to it, and `|`
 * separates concurrent transactions. Shard A holds x and z, and shard B holds y. The transactions in `last` run after
 * all others have ended. Every search checks that the history is strictly serializable, and that every client finishes.
 */

import { requirement } from "@workbook/grading";
import type { Rng } from "@workbook/simulator";
import { expect } from "vitest";
import { learnsTheDecision } from "../test/decisions.ts";
import * as store from "../test/faults.ts";
import { checkLongFaults } from "../test/outlast.ts";
import {
  checkUnderEach,
  crashes,
  crashOfEach,
  onOneShard,
  type StoreSearch,
  serializable,
} from "../test/serializable.ts";

const transfer = "w x 1, w y 1";

/** Commits that a fault or another transaction gets in the way of. */
const interruptedCommits: Record<string, StoreSearch> = {
  "two messages are lost": { transactions: transfer, faults: { drops: 2 } },
  "a node crashes, and a message is lost": { transactions: transfer, faults: { ...crashes(1), drops: 1 } },
  "a message is lost during a deadlock": { transactions: "w x 1, w y 1 | w y 2, w x 2", faults: { drops: 1 } },
  "two transactions commit on one shard at once": { transactions: "w x 1 | w z 2", last: "r z" },
  "B votes No after a crash, and A is down when the abort arrives": {
    transactions: transfer,
    faults: crashes({ A: 1, B: 1 }),
    goals: [learnsTheDecision("A")],
  },
};

requirement(
  "no aborted read (G1a): a committed transaction never read a value written by an aborted one",
  { id: "G1a", points: 5, concept: "dirty read", mutant: "reads-uncommitted-data", hint: "where-writes-wait" },
  (tools) => checkUnderEach(tools, "w x 1, abort | r x", onOneShard),
);

requirement(
  "no intermediate read (G1b): a transaction never reads a value that its writer overwrites before the commit",
  { id: "G1b", points: 5, concept: "dirty read", mutant: "reads-uncommitted-data", hint: "where-writes-wait" },
  (tools) => checkUnderEach(tools, "w x 1, w x 2 | r x", onOneShard),
);

requirement(
  "no circular information flow (G1c): two transactions never both read what the other one wrote",
  { id: "G1c", points: 5, concept: "dirty read", mutant: "reads-uncommitted-data", hint: "where-writes-wait" },
  // "G2" has the other half of the crashes. The two workloads are symmetric, except for the ages: only the older
  // transaction waits, and it waits on B.
  (tools) => checkUnderEach(tools, "w x 1, r y | w y 2, r x", crashOfEach("A", "T1", "manager")),
);

requirement(
  "every client finishes, even if messages are lost and nodes crash",
  { id: "ends", points: 5, concept: "failure recovery", mutant: "asks-for-votes-once", hint: "asking-again" },
  async (tools) => {
    for (const search of Object.values(interruptedCommits)) await serializable(tools, search);
  },
);

/**
 * The order matters: the first six also run with extreme faults, and the second to the ninth are scaled up past a limit
 * in the code.
 */
const scenarios = {
  "a busy store with every kind of fault": (rng: Rng) => store.anyStore(rng, false),
  "duplicates arrive after many transactions": (rng: Rng) => store.rushHour(rng, "late duplicates"),
  "shards restart many times in a row": store.crashLoops,
  "long transactions on many keys": store.manyKeys,
  "a shard crashes with many transactions in doubt": (rng: Rng) => store.rushHour(rng, "one crash"),
  "one client writes the same few values again and again": store.fewValues,
  "long transactions on many shards": store.manyShards,
  "one client only reads, without faults": store.reader,
  "one client writes many keys, without faults": store.writer,
  "a busy store with confusable names": (rng: Rng) => store.anyStore(rng, true),
  "clients crash while they wait for locks": store.restlessClients,
};

requirement(
  "200 transactions from five clients on three shards are strictly serializable under random faults",
  {
    id: "load",
    points: 10,
    concept: "strict serializability",
    mutant: "retries-a-commit-as-new",
    hint: "what-has-ended",
  },
  async (tools) => {
    // Faults last only seconds in a simulation, so it takes a search to outlast every limit on retries.
    const faults = { drops: { "manager->A": Infinity } };
    await serializable(tools, { transactions: transfer, faults, goals: [learnsTheDecision("A")] });

    await checkLongFaults(tools);

    const { cluster, ...conditions } = store.orphanedLocks();
    expect(await tools.simulate(cluster, conditions)).toHold();

    expect(await tools.fuzz({ clusters: 22, ...store.faultProfile, scenarios })).toHold();
  },
);
