/** Duplicate votes, and busy stores under random faults. `given/script.ts` explains the notation of scripts. */
import { requirement } from "@workbook/grading";
import { calm, constant, exponential, logNormal, type Rng, type Swarm } from "@workbook/simulator";
import { expect } from "vitest";
import { type BusyStore, busyStore, listReplicas } from "#given/cluster.ts";
import { resolvesDoubts } from "../test/announcements.ts";
import { abortsOnlyIfSlow, allFinish, safety, someCommit } from "../test/properties.ts";
import { replicatedDecision, replicatedYes } from "../test/replication.ts";
import { checkStore, failover } from "../test/search.ts";

requirement(
  "a duplicate of one group's Yes doesn't count for another group",
  { id: "duplicate-votes", points: 4, concept: "idempotency", mutant: "counts-votes-not-groups", hint: "counting" },
  async (tools) => {
    const twoGroups = { script: "begin T1 ann=1 bob=1", replicas: "C1 A1 B1" };
    await checkStore(tools, twoGroups, { duplicates: { "A1->C1": 1 } }, [abortsOnlyIfSlow]);

    // The old and the new leader of group A both vote.
    const twoVoters = { script: "abandon T1 ann=1 bob=1", replicas: "C1 A1 A2 B1" };
    await checkStore(tools, twoVoters, { timeouts: failover("A") });
  },
);

const faultsMs = 4_000;

/** `each` is the number of transactions per client. Replicas crash at the rate `crash`, except each group's last. */
function createScenario(
  size: Omit<BusyStore, "calmAtMs">,
  { crash = 0, ...faults }: Partial<Swarm> & { crash?: number },
) {
  const params = { ...size, calmAtMs: faultsMs };
  const crashable = listReplicas(params).filter((id) => Number(id.slice(1)) < size.replicas);
  const clients = Array.from({ length: size.clients }, (_, index) => `u${index + 1}`);
  return {
    cluster: busyStore(params),
    faults: {
      ...calm,
      outage: constant(Infinity),
      ...faults,
      crash: Object.fromEntries(crashable.map((id) => [id, crash])),
    },
    always: [...safety, replicatedYes, replicatedDecision],
    sometimes: [someCommit],
    eventually: [resolvesDoubts, allFinish([...clients, "last"])],
  };
}

const scenarios = {
  "leaders die in the middle of commits": (rng: Rng) =>
    createScenario(
      { clients: Math.min(rng.size(3), 8), each: 4, groups: 2, keys: 2, replicas: 3, termMs: 500 },
      { crash: 0.05 },
    ),
  "deposed leaders keep running, on slow links with duplicates": (rng: Rng) =>
    createScenario(
      { clients: 3, each: Math.min(rng.size(4, 6), 12), groups: 2, keys: 2, replicas: 4, termMs: 300 },
      { duplicate: 0.3, slow: 0.3 },
    ),
  "wide transactions on a lossy network": (rng: Rng) =>
    createScenario(
      { clients: 2, each: 4, groups: Math.min(1 + rng.size(3), 4), keys: 3, replicas: 2, termMs: 900 },
      { crash: 0.01, drop: 0.15, duplicate: 0.05 },
    ),
  "a long log, and partitions": (rng: Rng) =>
    createScenario(
      { clients: 2, each: Math.min(rng.size(10, 16), 40), groups: 1, keys: 4, replicas: 3, termMs: 1_200 },
      { drop: 0.05, partition: 0.003, outage: exponential(300) },
    ),
};

requirement(
  "many transactions stay atomic while all groups change their leaders under random faults",
  { id: "everything", points: 6, concept: "failover", mutant: "inquires-once", hint: "in-doubt" },
  async ({ fuzz, simulate }) => {
    const network = { latency: logNormal(8, 120), faultsMs, healingMs: 300_000 };
    expect(await fuzz({ clusters: 8, ...network, scenarios })).toHold();

    // Writes often equal each other, or the value that their key already has.
    const size = { clients: 2, each: 4, groups: 1, keys: 2, values: 3, replicas: 3, termMs: 300 };
    const { cluster, ...options } = createScenario(size, { crash: 0.05, drop: 0.05, duplicate: 0.1 });
    expect(
      await simulate({ ...cluster, inFlightCap: 10_000 }, { ...network, ...options, seeds: 12, waitsForGoals: true }),
    ).toHold();
  },
);
