/** Several transactions on one primary key, and busy stores under random faults. `given/plan.ts` has the notation. */

import { requirement } from "@workbook/grading";
import { calm, exponential, logNormal, type Rng, type Swarm } from "@workbook/simulator";
import { expect } from "vitest";
import { type BusyStore, busyStore } from "#given/cluster.ts";
import { checkLongFaults, checkRepeatedLocks } from "../test/outlast.ts";
import { allFinish, canCommit, safety } from "../test/properties.ts";
import { check } from "../test/search.ts";

requirement(
  "a transaction's outcome stands, whatever other transactions do to its primary key",
  { id: "shared-primary", points: 4, concept: "commit point", mutant: "stops-at-another-record", hint: "resolving" },
  async (tools) => {
    // T2 is rolled back on x, between T1's start and T1's commit.
    const T2 = "w x 2, pause, w z 2; pause, r y, r x";
    await check(tools, { T1: "w x 1, pause, w y 1", T2, T3: "pause, w z 3" }, { crashes: { T1: 1 } });

    // T2 rolls back T1.2, the second transaction of T1, and then has to roll itself back on the same keys. A
    // duplicate of T1.2's prewrite is still in flight.
    const plans = { T1: "w bob 1; w x 1, w y 1; pause, r x, r y", T2: "w y 2, w x 2, w bob 2" };
    await check(tools, plans, { duplicates: { "T1->A": 1 }, timeouts: { T2: 1 } });
  },
);

const faultsMs = 10_000;

interface Scenario extends Omit<BusyStore, "each" | "width" | "lastAtMs"> {
  readonly transactionsPerClient: number;
  readonly keysPerTransaction: number;
  /** The probability of a crash in each step. The oracle and the last client never crash. */
  readonly crash: { readonly clients: number; readonly shards: number };
  readonly faults?: Partial<Swarm>;
}

/** A busy store under these faults. It must provide snapshot isolation, and every client must finish. */
function createScenario({ transactionsPerClient: each, keysPerTransaction: width, crash, faults, ...size }: Scenario) {
  const clients = Array.from({ length: size.clients }, (_, index) => `c${index + 1}`);
  const shards = Array.from({ length: size.shards }, (_, index) => `s${index + 1}`);
  const rates = [...clients.map((id) => [id, crash.clients]), ...shards.map((id) => [id, crash.shards])];
  return {
    cluster: busyStore({ ...size, each, width, lastAtMs: 3 * faultsMs }),
    faults: { ...calm, outage: exponential(200), ...faults, crash: Object.fromEntries(rates) },
    always: safety,
    sometimes: [canCommit("c1")],
    eventually: [allFinish([...clients, "last"])],
  };
}

const lossy = { drop: 0.1, duplicate: 0.1, slow: 0.1, partition: 0.001 };

const scenarios = {
  "clients crash in the middle of their commits": (rng: Rng) =>
    createScenario({
      clients: rng.size(4, 6),
      transactionsPerClient: 6,
      keysPerTransaction: 3,
      shards: 2,
      keys: 3,
      crash: { clients: 0.15, shards: 0 },
    }),
  "slow links and duplicates, on a few contended keys": (rng: Rng) =>
    createScenario({
      clients: 1 + rng.size(3),
      transactionsPerClient: rng.size(6, 12),
      keysPerTransaction: 2,
      shards: 2,
      keys: 2,
      crash: { clients: 0, shards: 0 },
      faults: { drop: 0.2, duplicate: 1, slow: 0.5 },
    }),
  "shards restart many times in a row": (rng: Rng) =>
    createScenario({
      clients: rng.size(3),
      transactionsPerClient: rng.size(6, 20),
      keysPerTransaction: 3,
      shards: 2,
      keys: 4,
      crash: { clients: 0.02, shards: 0.05 },
      faults: { ...lossy, crashLoop: 0.5 },
    }),
  "wide transactions on keys with confusable names": (rng: Rng) => {
    const keys = Math.min(2 + rng.size(10, 24), 100);
    return createScenario({
      clients: 2,
      transactionsPerClient: 3,
      keysPerTransaction: keys,
      shards: rng.size(4),
      keys,
      lookalikes: true,
      crash: { clients: 0.3 / keys, shards: 0.05 / keys },
      faults: { drop: 0.02, duplicate: 0.1 },
    });
  },
  "a key gets many versions while another stays locked": (rng: Rng) =>
    createScenario({
      clients: 2,
      transactionsPerClient: rng.size(12, 30),
      keysPerTransaction: 2,
      shards: 2,
      keys: 6,
      crash: { clients: 0.05, shards: 0.01 },
      faults: lossy,
    }),
};

requirement(
  "many clients on several shards get snapshot isolation under random faults",
  { id: "everything", points: 8, concept: "snapshot isolation", mutant: "keeps-four-versions", hint: "duplicates" },
  async (tools) => {
    await checkLongFaults(tools);
    await checkRepeatedLocks(tools);

    const network = { latency: logNormal(8, 120), faultsMs, healingMs: 600_000 };
    expect(await tools.fuzz({ clusters: 10, ...network, scenarios })).toHold();
  },
);
