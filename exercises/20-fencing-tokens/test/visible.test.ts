/**
 * The visible requirements, in the order of the steps. For each job, your worker takes the lease, which lasts 3
 * seconds, and adds one entry to the list in the storage.
 *
 * `search` checks every schedule, and `sample` checks `seeds` random runs. Both take a workload, the invariants, and
 * then the faults: counts for `search`, and probabilities for `sample`. The workload `{ jobs: [2, 1] }` runs the lease
 * service, the storage, w1 with two jobs, and w2 with one; `pair` is `{ jobs: [1, 1] }`. Each job takes `workMs`, and
 * the last worker starts at `lastAtMs`. A `zombie` is a provided client that keeps using the token of an ended lease.
 */

import { requirement } from "@workbook/grading";
import { uniform } from "@workbook/simulator";
import { checkScatteredLosses } from "./outlast.ts";
import {
  doneMeansWritten,
  noLostUpdate,
  noNeedlessRejection,
  noStaleRenewal,
  noStaleWrite,
  oneHolder,
  tokensGrow,
} from "./properties.ts";
import {
  checkDeadWaiter,
  checkNoTakeover,
  checkOneLoss,
  checkRenewals,
  checkStartsOver,
  checkTakeover,
  pair,
  probe,
  safety,
  sample,
  sampledSafety,
  search,
  shortJobs,
} from "./search.ts";
import { stopsRenewing } from "./worker-model.ts";

requirement(
  "workers take turns, and no job's entry is lost",
  { id: "take-turns", points: 12, concept: "distributed lock", mutant: "takes-no-lock", hint: "lock" },
  async (tools) => {
    await search(tools, pair, [noLostUpdate, noNeedlessRejection]);
    await search(tools, { jobs: [1, 1, 1] }, [...safety, oneHolder]);

    // A worker's second job needs the lock too.
    await search(tools, { jobs: [2] }, [...safety, oneHolder]);

    // The job takes so long that the other worker hears `busy` several times.
    await checkNoTakeover(tools, { ...pair, workMs: 2_000 });
  },
);

requirement(
  "another worker takes over when the holder dies",
  { id: "takeover", points: 12, concept: "lease", mutant: "never-expires", hint: "expiry" },
  async (tools) => {
    await checkTakeover(tools);

    // Every job fits into its lease, but a timer that is left over from an earlier lease would cut it short.
    await checkNoTakeover(tools, { jobs: [1, 1, 1, 1], workMs: 2_000 });
    await checkDeadWaiter(tools);
  },
);

requirement(
  "a late release doesn't end a newer lease",
  { id: "late-release", points: 10, concept: "lease", mutant: "releases-any-lease", hint: "release" },
  async (tools) => {
    await search(tools, { ...pair, zombie: "releases-twice" }, [...safety, oneHolder]);
    await search(tools, { jobs: [1], zombie: "releases-the-old" }, [...safety, oneHolder]);
    await search(tools, { jobs: [2, 1] }, [...safety, oneHolder]);

    // The newer lease must still expire.
    await sample(tools, { jobs: [1], lastAtMs: 1_000, zombie: "releases-the-old-and-leaves" }, safety, { seeds: 1 });
  },
);

requirement(
  "a paused worker can't overwrite its successor's write, and starts over",
  { id: "stale-write", points: 14, concept: "fencing token", mutant: "checks-the-lease-instead", hint: "fence" },
  async (tools) => {
    await search(tools, pair, [noStaleWrite, doneMeansWritten], { pauses: { w1: 1 } });
    await sample(tools, shortJobs, [noStaleWrite, doneMeansWritten], { seeds: 30, faults: { pause: { w1: 0.4 } } });
    await checkStartsOver(tools);

    // A fenced write arrives again, because its reply was lost.
    await search(tools, pair, [noStaleWrite], { pauses: { w1: 1 }, drops: { "storage->w1": 1 } });

    // A worker that has started over is fenced again.
    await search(tools, { jobs: [1, 2] }, [noStaleWrite, doneMeansWritten], { pauses: { w1: 2 } });

    // A lock that never expires would pass the checks above.
    await checkTakeover(tools);
  },
);

requirement(
  "no entry is lost, whenever a worker pauses or a lease expires",
  { id: "any-pause", points: 14, concept: "fencing token", mutant: "fences-only-writes", hint: "reads" },
  async (tools) => {
    await search(tools, pair, safety, { pauses: { w1: 1 } });
    await search(tools, pair, safety, { timeouts: { leases: 2 } });
    await sample(tools, shortJobs, sampledSafety, { seeds: 60, faults: { pause: 0.2, drop: 0.2, duplicate: 0.2 } });
    await checkTakeover(tools);
  },
);

requirement(
  "a worker keeps its lease during a long job, for as long as it's alive",
  { id: "long-job", points: 8, concept: "lease renewal", mutant: "never-renews", hint: "renewal" },
  async (tools) => {
    await checkNoTakeover(tools, { ...pair, workMs: 30_000, lastAtMs: 2_800 });

    const longJobMs = 7_000;
    await checkTakeover(tools, longJobMs);

    // w2 starts late, so the run goes on after w1 has finished.
    await sample(tools, { ...pair, lastAtMs: 10_000 }, [stopsRenewing], { seeds: 2 });
    await checkOneLoss(tools);

    const longJobs = { jobs: [2, 1], workMs: 12_000 };
    const lossy = { drop: { "w1->leases": 0.5, "w2->leases": 0.5 } };
    await checkRenewals(tools, longJobs, { seeds: 20, faults: lossy });
    await checkRenewals(tools, longJobs, { seeds: 20, faults: { pause: { w1: 0.2, w2: 0.05, storage: 0.3 } } });

    // These jobs end while a renewal is in flight, so its reply can arrive during the next lease.
    await checkRenewals(tools, { jobs: [4], workMs: 3_830 }, { seeds: 100, faults: lossy });
    await checkScatteredLosses(tools);
  },
);

requirement(
  "an old token can't renew a newer lease",
  { id: "stale-renewal", points: 6, concept: "lease renewal", mutant: "renews-any-lease", hint: "renewal" },
  async (tools) => {
    const workload = { jobs: [1], lastAtMs: 1_000, zombie: "renews-the-old" } as const;
    await sample(tools, workload, [noStaleRenewal], { seeds: 2, healingMs: 60_000 });

    // Provided clients send random requests to the lease service alone, and each reply is checked.
    await probe(tools);
  },
);

requirement(
  "tokens keep growing when the lease service restarts",
  { id: "service-restart", points: 8, concept: "crash recovery", mutant: "counts-from-zero-again", hint: "restarts" },
  async (tools) => {
    await search(tools, pair, safety, { crashes: { leases: 2 }, restarts: { leases: 2 } });
    await probe(tools, { crash: { leases: 0.4 }, outage: uniform(0, 1_000) });
    await sample(tools, shortJobs, [tokensGrow], { seeds: 20, faults: { crash: { leases: 0.2 } } });

    // The holder dies too, so a lease that the service recovers from its log can only end by expiring.
    const faults = { crash: { leases: 0.5, w1: 0.5 }, staysDown: ["w1"], outage: uniform(0, 200) };
    await sample(tools, { ...pair, lastAtMs: 500 }, [tokensGrow], { seeds: 40, faults, survivors: ["w2"] });
  },
);

requirement(
  "the list and the fence survive a restart of the storage",
  { id: "storage-restart", points: 8, concept: "crash recovery", mutant: "forgets-the-fence", hint: "restarts" },
  async (tools) => {
    await search(tools, pair, safety, { crashes: { storage: 1 }, restarts: { storage: 1 }, timeouts: { leases: 1 } });

    // Lost renewals let w2 take over while w1 is still working.
    const faults = { crash: { storage: 0.8 }, drop: { "w1->leases": 0.9 }, outage: uniform(0, 200) };
    await sample(tools, { ...pair, workMs: 8_000, lastAtMs: 2_000 }, sampledSafety, { seeds: 40, faults });

    // A paused worker sends a stale request, and the storage restarts. The extra jobs then read what it has recovered.
    const zombies = { crash: { storage: 0.5 }, pause: { w1: 0.4, w2: 0.4 } };
    await sample(tools, { jobs: [2, 2, 2] }, sampledSafety, { seeds: 40, faults: zombies });
  },
);
