/**
 * The visible requirements, in the order of the lesson's steps.
 *
 * The first six check `schedules.ts`. `analysis({})` is a single node that calls your functions there. `examine` asks
 * it for a schedule or for your table, and `judge-schedules.ts` checks the answer on the course's model database.
 *
 * The rest run one of your stores through every interleaving of each workload, and check its responses against
 * `properties.ts`. In a workload, `r` reads a key, `s` scans a prefix, and `w` writes a key. Transactions separated by
 * `|` run concurrently, and those separated by `;` run in sequence. At first, ann and bob hold 100, and doctor/eve and
 * doctor/max hold 1.
 */
import { requirement } from "@workbook/grading";
import { expect } from "vitest";
import { analysis } from "#given/cluster.ts";
import { yourAudit, yourSchedule, yourTable } from "./judge-schedules.ts";
import { checkStore } from "./properties.ts";

requirement(
  "the auditor finds a wrong total even though the transfer is atomic",
  { id: "audit", points: 8, concept: "isolation", mutant: "audits-before-the-commits", hint: "between-the-commits" },
  async ({ examine }) => {
    expect(await examine(analysis({}), yourAudit)).toHold();
  },
);

requirement(
  "your schedule shows a lost update",
  { id: "lost-update", points: 6, concept: "isolation levels", mutant: "reads-after-the-commit", hint: "in-between" },
  async ({ examine }) => {
    expect(await examine(analysis({}), yourSchedule("lost update"))).toHold();
  },
);

requirement(
  "your schedule shows a read skew",
  { id: "read-skew", points: 6, concept: "isolation levels", mutant: "reads-before-the-commit", hint: "in-between" },
  async ({ examine }) => {
    expect(await examine(analysis({}), yourSchedule("read skew"))).toHold();
  },
);

requirement(
  "your schedule shows a phantom",
  { id: "phantom", points: 6, concept: "phantom", mutant: "updates-instead-of-inserting", hint: "in-between" },
  async ({ examine }) => {
    expect(await examine(analysis({}), yourSchedule("phantom"))).toHold();
  },
);

requirement(
  "your schedule shows write skew at the strongest level that permits it",
  { id: "write-skew", points: 6, concept: "write skew", mutant: "doctors-write-one-key", hint: "two-doctors" },
  async ({ examine }) => {
    expect(await examine(analysis({}), yourSchedule("write skew"))).toHold();
  },
);

requirement(
  "your table says which anomalies each level permits",
  { id: "table", points: 8, concept: "isolation levels", mutant: "trusts-repeatable-read", hint: "try-each-level" },
  async ({ examine }) => {
    expect(await examine(analysis({}), yourTable)).toHold();
  },
);

requirement(
  "a transaction sees the commits from before it began, and no others",
  { id: "snapshot", points: 10, concept: "snapshot isolation", mutant: "reads-the-latest-version", hint: "versions" },
  async (tools) => {
    await checkStore(tools, "snapshot", [
      "r ann, r bob | w ann 70, w bob 130",
      "s doctor/, s doctor/ | w doctor/zoe 1, w doctor/eve 0; s doctor/",
      "w bob 0, r ann, r zoe | w ann 0, w zoe 5; r ann",
      "r bob, r ann | w ann 1; w ann 2",
      "w room/zzz 1, w room0 2, w x/room/1 3; s room/",
    ]);
  },
);

requirement(
  "a transaction sees its own writes, and an abort leaves none behind",
  {
    id: "own-writes",
    points: 5,
    concept: "snapshot isolation",
    mutant: "scan-misses-own-inserts",
    hint: "own-writes",
  },
  async (tools) => {
    await checkStore(tools, "snapshot", [
      "w ann 1, r ann, w ann 0, r ann; r ann",
      "w doctor/zoe 1, w doctor/eve 0, w bob 5, s doctor/",
      "w ann 1, w zoe 1, abort; s | r ann, r zoe",
    ]);
  },
);

requirement(
  "when two concurrent transactions write the same key, the first committer wins, and nothing else is rejected",
  {
    id: "first-committer",
    points: 10,
    concept: "snapshot isolation",
    mutant: "last-committer-wins",
    hint: "first-committer",
  },
  async (tools) => {
    await checkStore(tools, "snapshot", [
      "r ann, w ann 110 | r ann, w ann 120",
      "w zoe 1 | w zoe 2; r zoe",
      "w bob 1, w ann 1; s | w ann 2",
      "w ann 1, w bob 1 | w ann 2",
      // An unrelated commit comes between the two that conflict.
      "w ann 1 | w ann 2; w bob 3",
      "w ann 1, abort | w ann 2",
      "r ann, w ann 110 | w ann 100",
      "s doctor/, w doctor/eve 0 | s doctor/, w doctor/max 0",
      // The loser retries, and nothing that its first attempt has left behind may stop it.
      "w ann 1 | w ann 2; w ann 3",
    ]);
  },
);

requirement(
  "transactions that read and write single keys are serializable",
  { id: "serializable", points: 8, concept: "serializability", mutant: "validates-only-writes", hint: "still-true" },
  async (tools) => {
    await checkStore(tools, "serializable", [
      "r doctor/max, w doctor/eve 0 | r doctor/eve, w doctor/max 0",
      "r ann, w ann 110 | r ann, w ann 120",
      "r ann, r bob | w ann 70, w bob 130",
      "r zoe, w kim 1 | r kim, w zoe 1",
      "r ann, w bob 1, w zoe 1; r bob, r zoe | w ann 2, w bob 2",
      // The stale read is one of several, the stale key's commit isn't the latest, and a rejected write must not stay.
      "r kim, r ann, r zoe, w bob 1 | r bob, w ann 2",
      "r ann, w bob 1; r bob | r bob, w ann 2; w kim 3",
      // Two writes of the same value, and a write of the value that ann already has.
      "r ann, w ann 110 | r ann, w ann 110",
      "w ann 100 | w ann 70; r ann",
    ]);
  },
);

requirement(
  "the serializable store rejects a transaction only because of a conflict",
  {
    id: "no-needless-refusal",
    points: 7,
    concept: "serializability",
    mutant: "refuses-after-any-commit",
    hint: "a-reason",
  },
  async (tools) => {
    await checkStore(tools, "serializable", [
      "r ann, w ann 1 | r bob, w bob 2",
      "r ann, w kim 1 | r ann, w zoe 2",
      "r ann, w ann 1; r ann, w ann 2",
      "r ann, w bob 1 | w ann 2, abort",
      "r ann, abort | w ann 2",
      "r doctor/e, w ann 1 | w doctor/eve 0",
      // The retry of a rejected transaction doesn't conflict with its first attempt.
      "r ann, w ann 1; r ann, w ann 3 | r ann, w ann 2",
    ]);
  },
);

requirement(
  "transactions that scan are serializable, even if a scan finds nothing",
  { id: "scans", points: 8, concept: "phantom", mutant: "validates-only-found-keys", hint: "absent-keys" },
  async (tools) => {
    await checkStore(tools, "serializable", [
      "s room/, w room/ann 1 | s room/, w room/bob 1",
      "s doctor/, w doctor/eve 0 | s doctor/, w doctor/max 0; s doctor/",
      "s room/, w room/ann 1 | s doctor/, w doctor/zoe 1",
      "s room/, s doctor/, w ann 1 | r ann, w room/bob 1",
      "s doctor/, s room/, w ann 1 | r ann, w room/bob 1",
      // The empty prefix matches every key, and a prefix matches only at the start of a key.
      "s, w kim 1 | r kim, w zoe 2",
      "s room/, w ann 1 | w x/room/1 2",
    ]);
  },
);
