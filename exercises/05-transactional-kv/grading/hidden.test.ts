/**
 * Provided clients run transactions against the learner's transaction manager (`manager`) and shards. Shard A holds the
 * keys x and z, and shard B holds y. In a workload, `r x` reads x, `w x 1` writes 1 to it, and `|` separates the
 * concurrent clients T1, T2, … A transaction asks to commit unless it ends in `abort`. Those in `last` run after all
 * others have ended.
 *
 * `serializable` explores every schedule of a workload with up to the given number of faults, and checks that the
 * history is strictly serializable and that every client finishes. `checkUnderEach` does that for each fault budget in
 * a list. A crashed node can restart. G1a, G1b and G1c are Adya's names for three kinds of dirty read: all three
 * requirements catch a shard that returns uncommitted data.
 */

import { requirement } from "@workbook/grading";
import type { Rng } from "@workbook/simulator";
import { expect } from "vitest";
import { learnsTheDecision } from "../test/decisions.ts";
import * as store from "../test/faults.ts";
import { checkLongFaults } from "../test/outlast.ts";
import {
  onOneShard as anyCrashOrTwoOfA,
  checkUnderEach,
  crashes,
  crashOfEach,
  type StoreSearch,
  serializable,
} from "../test/serializable.ts";
import { checkLongHistory, checkOpenTransaction } from "./long-history.ts";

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
  (tools) => checkUnderEach(tools, "w x 1, abort | r x", anyCrashOrTwoOfA),
);

requirement(
  "no intermediate read (G1b): a transaction never reads a value that its writer overwrites before the commit",
  { id: "G1b", points: 5, concept: "dirty read", mutant: "reads-uncommitted-data", hint: "where-writes-wait" },
  (tools) => checkUnderEach(tools, "w x 1, w x 2 | r x", anyCrashOrTwoOfA),
);

requirement(
  "no circular information flow (G1c): two transactions never both read what the other one wrote",
  { id: "G1c", points: 5, concept: "dirty read", mutant: "reads-uncommitted-data", hint: "where-writes-wait" },
  // One search per node that may crash. Crashes of B and T2 are left to the visible requirement "G2", whose workload
  // also has two transactions that cross on x and y. The two halves mirror each other, except that only the older
  // transaction, T1, waits for a lock, and it waits on B.
  (tools) => checkUnderEach(tools, "w x 1, r y | w y 2, r x", crashOfEach("A", "T1", "manager")),
);

// Catches a node that doesn't retransmit, such as a manager that never asks again for a lost vote.
requirement(
  "every client finishes, even if messages are lost and nodes crash",
  { id: "ends", points: 5, concept: "failure recovery", mutant: "asks-for-votes-once", hint: "asking-again" },
  async (tools) => {
    for (const search of Object.values(interruptedCommits)) await serializable(tools, search);
  },
);

/**
 * The fuzzing scenarios, which `test/faults.ts` describes. Their order matters, because the fuzzer takes them in turn.
 * After the 22 regular clusters (two per scenario), it reruns the first six with extreme faults, such as crash loops.
 * If the learner's code has a constant that could be a limit, as in `slice(-500)`, it also reruns the second to the
 * ninth with workloads that are scaled up to exceed it.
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
    // The first two checks catch a node that gives up retrying, which fuzzing would miss because its faults last only
    // seconds. Here, any number of the manager's messages to A are lost, and A must still learn the decision.
    const faults = { drops: { "manager->A": Infinity } };
    await serializable(tools, { transactions: transfer, faults, goals: [learnsTheDecision("A")] });

    // Losses and outages last longer than any retry count or timeout in the learner's code.
    await checkLongFaults(tools);

    // A late duplicate of a read takes a lock for a transaction that has ended. The shard must release it on its own.
    const { cluster, ...conditions } = store.orphanedLocks();
    expect(await tools.simulate(cluster, conditions)).toHold();

    // Fuzzing can find a bad compaction too, but its run wouldn't show the cause.
    await checkOpenTransaction(tools);

    expect(await tools.fuzz({ clusters: 22, ...store.faultProfile, scenarios })).toHold();
    await checkLongHistory(tools);
  },
);
