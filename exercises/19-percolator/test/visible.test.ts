/**
 * The visible requirements, in the order of the steps. A client that crashes never comes back.
 *
 * `check(tools, plans, faults, mustCommit)` runs one client per plan, each with your `Transaction`, on two of your
 * shards: A holds ann, x and z, and B holds bob and y. Every schedule must provide snapshot isolation, and no
 * transaction in `mustCommit` may abort. `T1.2` is T1's second transaction.
 *
 * The plan "w x 1; pause, r y" writes 1 to x and commits, lets the other clients run, and then reads y in a second
 * transaction. Ann and Bob start with 100 each: the plan `transfer` moves 30 between them, and `audit` reads both. The
 * fault `timeouts` lets a client's timers fire early, so that it takes a slow client for a crashed one.
 */
import { requirement } from "@workbook/grading";
import { calm, constant } from "@workbook/simulator";
import { expect } from "vitest";
import { store } from "#given/cluster.ts";
import { checkEqualValues } from "./equal-values.ts";
import { checkSecondLock } from "./outlast.ts";
import { commitsInTheEnd, safety } from "./properties.ts";
import { audit, auditAfter, check, checkKeyIsFreed, primaries, restarts, transfer } from "./search.ts";
import { checkSlowCommit } from "./slow-commit.ts";

requirement(
  "a transaction sees its own writes, and later transactions see them too",
  { id: "own-writes", points: 6, concept: "transactions", mutant: "ignores-its-own-writes", hint: "snapshots" },
  async (tools) => {
    await check(tools, { T1: "r x, w x 1, r x, w x 0, r x; pause, r x" }, {}, ["T1"]);
    await check(tools, { T1: "w x 1, w y 2, w z 3; pause, r z, r y, r x, w x 4; pause, r x" }, {}, ["T1", "T1.2"]);
  },
);

requirement(
  "a transaction reads one snapshot of all shards, whatever commits in the meantime",
  { id: "snapshot", points: 8, concept: "snapshot isolation", mutant: "reads-the-latest-version", hint: "snapshots" },
  async (tools) => {
    await check(tools, { transfer: `pause, ${transfer}`, auditor: "r ann, pause, r bob" }, {}, ["transfer"]);

    // The writer begins before the reader, and commits after the reader has begun.
    await check(tools, { T1: "r z, pause, w x 1, w y 1", T2: "r x, pause, r y, r x" }, {}, ["T1"]);
  },
);

requirement(
  "no lost update: of two concurrent transactions that write the same key, at most one commits",
  { id: "lost-update", points: 8, concept: "write conflict", mutant: "last-committer-wins", hint: "conflicts" },
  async (tools) => {
    await check(tools, { T1: "r x, pause, w x 1", T2: "r x, pause, w x 2" });
    await check(tools, { T1: "w x 1, w y 1; pause, r x, r y", T2: "w x 2, w y 2" });
    await checkEqualValues(tools);
  },
);

requirement(
  "an aborted transaction leaves no trace, and doesn't disturb the winner",
  { id: "abort", points: 6, concept: "rollback", mutant: "commits-despite-a-conflict", hint: "conflicts" },
  async (tools) => {
    await check(tools, { T1: "r y, pause, w x 1, w y 1; pause, r x, w x 3", T2: "pause, r y, w y 2" });
    await check(tools, { T1: "w x 1, w y 1; pause, r x, r y", T2: "w y 2" });

    // T1 loses y to a newer version. Whichever key it prewrites first, it has locked x or z by then.
    for (const key of ["x", "z"])
      await checkKeyIsFreed(tools, { T1: "r y, pause, w x 1, w y 1, w z 1", T2: "w y 2" }, key);

    // Each writer runs into the other's lock.
    await checkKeyIsFreed(tools, { T1: "w x 1, w y 1", T2: "w y 2, w x 2" }, "x");
  },
);

requirement(
  "transactions that write different keys both commit, even if each has read the other's key",
  { id: "disjoint", points: 4, concept: "write skew", mutant: "one-conflict-check-per-shard", hint: "conflicts" },
  async (tools) => {
    await check(tools, { T1: "w x 1", T2: "w z 2" }, {}, ["T1", "T2"]);
    await check(tools, { T1: "r x, r y, pause, w x 1", T2: "r x, r y, pause, w y 2" }, {}, ["T1", "T2"]);
  },
);

requirement(
  "the auditor finds 200, even in the middle of a commit",
  { id: "audit", points: 10, concept: "read skew", mutant: "reads-past-a-lock", hint: "locks" },
  async (tools) => {
    await check(tools, { transfer, auditor: audit });
    await check(tools, { T1: "w x 1, w y 1; r y, r x" }, {}, ["T1"]);

    // A read that ignores a lock can also cause a lost update.
    await check(tools, { T1: "r y, w x 1, w y 1", T2: "r y, w y 2" });

    // The commit is so slow that the auditor's retries find the lock again.
    await checkSlowCommit(tools);
  },
);

requirement(
  "a reader finishes a crashed client's transaction, on all keys or on none",
  { id: "client-crash", points: 10, concept: "commit point", mutant: "rolls-back-without-asking", hint: "resolving" },
  async (tools) => {
    await check(tools, { transfer, auditor: audit }, { crashes: { transfer: 1 } });
    await check(tools, { T1: "w y 1, w x 1, w z 1", T2: "pause, r z, r x, r y" }, { crashes: { T1: 1 } });

    // The crashed transaction's version isn't the newest one of its primary anymore.
    await check(tools, { T1: "w x 1, w y 1", T2: "pause, r x, w x 2; r y" }, { crashes: { T1: 1 } });

    // Once the reader has resolved a lock, its next attempt finds another crashed client's.
    await checkSecondLock(tools);
  },
);

requirement(
  "a crashed client's locks don't stop a writer that keeps trying",
  { id: "stale-locks", points: 6, concept: "lock resolution", mutant: "only-readers-resolve", hint: "resolving" },
  async (tools) => {
    const faults = { crashes: { T1: 1 } };
    await check(tools, { T1: "w x 1, w y 1", T2: "pause, w y 2; r x, r y" }, faults);

    // The primary key has a newer version by the time that somebody asks about the crashed transaction.
    await check(tools, { T1: "w x 1, w y 1", T2: "pause, r x, w x 2; r x, r y" }, faults);

    // T2 rolls T1's lock on y forward, so its next prewrite of y meets a newer version.
    await check(tools, { T1: "r y, w x 1, w y 1", T2: "r y, w z 2, w y 2" }, { timeouts: { T2: 1 } });

    // Your shard may use a timer to expire locks. A search has no clock, and could delay that timer until T2 has used
    // up its retries. So this case is simulated, with timers that fire on time.
    const result = await tools.simulate(store({ T1: "w x 1, w y 1", T2: "pause, w y 2, retry" }), {
      seeds: 30,
      latency: constant(1),
      faults: { ...calm, crash: { T1: 0.5 }, outage: constant(Infinity) },
      faultsMs: 50,
      healingMs: 600_000,
      always: safety,
      eventually: [commitsInTheEnd("T2")],
    });
    expect(result).toHold();
  },
);

requirement(
  "a slow client whose locks time out either commits everywhere or aborts everywhere",
  { id: "slow-client", points: 10, concept: "commit point", mutant: "commits-all-keys-at-once", hint: "commit-point" },
  async (tools) => {
    // The auditor first reads one account, which may roll the slow transfer back, and then audits both.
    await check(tools, { transfer, auditor: auditAfter("ann") }, { timeouts: { auditor: 2 } });
    await check(tools, { transfer, auditor: auditAfter("bob") }, { timeouts: { auditor: 2 } });

    // The transaction that ends the slow client's lock takes the key for itself.
    await check(tools, { T1: "w x 1, w y 1; pause, r x, r y", T2: "w x 2, w y 2" }, { timeouts: { T2: 1 } });
    await check(tools, { T1: "w x 1, w y 1", T2: "w z 2, w y 2; r z, r y" }, { timeouts: { T2: 1 } });

    // Each writer can hold the lock that the other one needs, until one of them times out.
    await check(tools, { T1: "w x 1, w y 1", T2: "w y 2, w x 2; r x, r y" });

    // A reader that never resolves a lock would pass all of the above.
    await check(tools, { T1: "w x 1", T2: "pause, r x" }, { crashes: { T1: 1 } });
  },
);

requirement(
  "a client learns the true outcome, whichever messages are lost or duplicated",
  { id: "lost-messages", points: 6, concept: "idempotency", mutant: "a-second-commit-fails", hint: "duplicates" },
  async (tools) => {
    await check(tools, { T1: "w x 1, w y 1; r y, r x" }, { drops: 2 });
    await check(tools, { T1: "w x 1" }, { duplicates: 1 }, ["T1"]);
    await check(tools, { T1: "w x 1; r x" }, { drops: { "A->T1": Infinity } });
    await check(tools, { transfer, auditor: "pause, r bob, r ann" }, { drops: 1 });
  },
);

requirement(
  "a delayed prewrite can't revive a transaction that was rolled back",
  { id: "late-prewrite", points: 6, concept: "rollback record", mutant: "leaves-no-record", hint: "duplicates" },
  async (tools) => {
    // Your code chooses the transfer's primary key, so both choices are tried. `shard` is the one with the primary.
    for (const { shard, secondary } of primaries) {
      const faults = { duplicates: { [`transfer->${shard}`]: 1 }, timeouts: { auditor: 2 } };
      await check(tools, { transfer, auditor: auditAfter(secondary) }, faults);
    }
  },
);

requirement(
  "locks, commits and rollbacks survive a shard's restart",
  { id: "restart", points: 8, concept: "write-ahead log", mutant: "does-not-force-locks", hint: "restarts" },
  async (tools) => {
    for (const shard of ["A", "B"]) await check(tools, { T1: "w x 1, w y 1; r x, r y" }, restarts(shard, 2));
    for (const { shard, secondary } of primaries) {
      const faults = { ...restarts(shard), timeouts: { auditor: 1 } };
      await check(tools, { transfer, auditor: auditAfter(secondary) }, faults);
    }

    // A restored lock still has to expire, although the shard's timers are gone.
    await check(tools, { T1: "w x 1", T2: "pause, r x" }, { crashes: { T1: 1, A: 1 }, restarts: { A: 1 } });

    // A restored rollback still has to stop a delayed prewrite.
    const latePrewrite = { ...restarts("A"), duplicates: { "T1->A": 1 }, timeouts: { T2: 1 } };
    await check(tools, { T1: "w x 1", T2: "r x, r x" }, { ...latePrewrite, deliverAfterRestart: true });
  },
);
