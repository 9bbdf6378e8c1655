/**
 * Three concurrent transactions, short and long transactions, and many clients. In a workload, `r` reads a key, `s`
 * scans a prefix, and `w` writes a key. `|` separates concurrent clients, and `;` one client's transactions. `Workload`
 * in `given/cluster.ts` explains `times` and `or`.
 */
import { type RequirementTools, requirement } from "@workbook/grading";
import { calm, constant, type Rng } from "@workbook/simulator";
import { expect } from "vitest";
import type { Workload } from "#given/cluster.ts";
import { checkStore, type Kind, storeWithProperties } from "../test/properties.ts";

const threeTransactions = {
  "each reads what another one writes, in a ring": "r ann, w bob 1 | r bob, w zoe 2 | r zoe, w ann 3",
  "a read-only scan closes the cycle": "r bob, w ann 1 | w bob 2 | s",
  "an unrelated commit follows a write skew": "r ann, w bob 1 | r bob, w ann 2; w zoe 3",
  "a later writer reads what the pivot writes": "r ann, w bob 1 | w ann 2; w zoe 3, r bob",
  "a read closes the cycle after the pivot has committed": "r bob, w ann 1 | w bob 2; r bob, r ann",
  "a scan closes the cycle after the pivot has committed": "r bob, w room/ann 1 | w bob 2; r bob, s room/, w zoe 3",
};

requirement(
  "both stores are correct with three concurrent transactions",
  { id: "three", points: 3, concept: "serializability", mutant: "looks-at-the-last-commit-only", hint: "still-true" },
  async (tools) => {
    await checkStore(tools, "snapshot", ["w ann 1 | w ann 2 | w bob 3, r ann"]);
    await checkStore(tools, "serializable", Object.values(threeTransactions));
  },
);

/**
 * Runs a workload on a network on which each message takes the same time, so that the shorter transaction commits
 * first.
 */
async function checkInLockstep(
  { simulate }: RequirementTools,
  kind: Kind,
  { seeds = 1, ...workload }: Workload & { readonly seeds?: number },
): Promise<void> {
  const { cluster, ...properties } = storeWithProperties(kind, workload);
  expect(await simulate(cluster, { seeds, latency: constant(1), faults: calm, ...properties })).toHold();
}

/** Each key is a prefix of the next. Only the first exists, with the value 0. */
const anyOperation = "r k or r kk or r kkk or s k or s kk or s kkk or w k 0 or w k 1 or w kk 1 or w kkk 1";
const anyWrite = "w k 2 or w kk 2 or w kkk 2";

requirement(
  "a transaction's operations don't make a store lose track of its other operations",
  { id: "pairs", points: 3, concept: "serializability", mutant: "skips-a-scan-of-own-rows", hint: "absent-keys" },
  async (tools) => {
    // T2 probes one key. If it also reads what T1 writes, a missed conflict closes a cycle. If not, a rejection may be
    // needless.
    const rows = { k: 0 };
    await checkInLockstep(tools, "snapshot", {
      rows,
      transactions: `${anyOperation}, ${anyOperation}, s k | ${anyWrite}`,
      seeds: 300,
    });
    await checkInLockstep(tools, "serializable", {
      rows,
      transactions: `${anyOperation}, ${anyOperation}, w x 1 | r x or r y, ${anyWrite}`,
      seeds: 1000,
    });
  },
);

/** After these, T1 needs the oldest version or the oldest conflict. */
const manyCommits = [12, 300].map((count) => `${count} times w ann -#; r ann`);

/** T2 conflicts with none of T1's queries, with the first, or with the last. */
const manyQueries = ["r k#/a", "s k#/"].flatMap((query) =>
  ["w bob 2", "r ann, w k1/a 2", "r ann, w k100/a 2"].map((t2) => `100 times ${query}, w ann 1 | ${t2}`),
);

requirement(
  "both stores are correct with long transactions",
  { id: "long", points: 3, concept: "snapshot isolation", mutant: "gives-up-after-many-reads", hint: "versions" },
  async (tools) => {
    const pauseMs = 2_000;
    for (const commits of manyCommits) {
      await checkInLockstep(tools, "snapshot", {
        pauseMs,
        transactions: `r zoe, r ann, w bob 1 | w bob 2; ${commits}`,
      });
      await checkInLockstep(tools, "serializable", {
        pauseMs,
        transactions: `r bob, w kim 1 | r kim, w bob 2; ${commits}`,
      });
    }

    await checkInLockstep(tools, "snapshot", { transactions: "100 times w k# 1, s k | w bob 2" });
    for (const transactions of manyQueries) await checkInLockstep(tools, "serializable", { transactions });
  },
);

/** Some keys start with others, and some contain a prefix in their middle. */
const keys = ["k1", "k10", "k2", "room/1", "room/10", "room/k1", "room/zzzzzzzzzz", "Room/1", "x/room/1", "9", "10"];
const prefixes = ["", "k", "k1", "room/", "room/1", "x/", "1"];

/** Clients with many small transactions. T1 runs one long transaction, and waits `pauseMs` between its operations. */
function busyStore(rng: Rng, kind: Kind, pauseMs: number) {
  const usedKeys = keys.filter((_, index) => index < 2 || rng.below(3) > 0);

  let nextValue = 0;
  // The snapshot store also gets repeated values. Serializability is checked by value, so there every value is unique.
  const value = () => (kind === "snapshot" ? rng.below(4) - 1 : nextValue++);
  const read = () => `r ${rng.oneOf(usedKeys)}`;
  const write = () => `w ${rng.oneOf(usedKeys)} ${value()}`;
  const scan = () => `s ${rng.oneOf(prefixes)}`.trim();
  const transaction = (maxOperations: number) => {
    const operations = rng.list(1 + rng.below(maxOperations), () => rng.oneOf([read, read, scan, write, write])());
    return [...operations, ...(rng.below(8) === 0 ? ["abort"] : [])].join(", ");
  };

  const otherClients = rng.size(5, 34);
  const perClient = rng.size(Math.ceil(30 / otherClients));
  const longTransaction = transaction(12);
  const shortTransactions = rng.list(otherClients, () => rng.list(perClient, () => transaction(4)).join("; "));
  const clients = [longTransaction, ...shortTransactions];
  const rows = Object.fromEntries(usedKeys.filter(() => rng.below(2) === 0).map((key) => [key, value()]));
  return storeWithProperties(kind, { transactions: clients.join(" | "), rows, pauseMs });
}

requirement(
  "both stores are correct with many concurrent clients",
  { id: "storm", points: 3, concept: "snapshot isolation", mutant: "keeps-three-versions", hint: "versions" },
  async ({ fuzz }) => {
    const result = await fuzz({
      clusters: 9,
      faults: calm,
      scenarios: {
        "snapshot isolation, with an old snapshot": (rng) => busyStore(rng, "snapshot", rng.oneOf([300, 3000])),
        "serializability, with an old snapshot": (rng) => busyStore(rng, "serializable", rng.oneOf([300, 3000])),
        "snapshot isolation, with fast clients": (rng) => busyStore(rng, "snapshot", 0),
        "serializability, with fast clients": (rng) => busyStore(rng, "serializable", 0),
      },
    });
    expect(result).toHold();
  },
);
