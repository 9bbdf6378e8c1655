/** Several kinds of faults at once, and larger markets. */

import { requirement } from "@workbook/grading";
import { exponential, type Rng, uniform } from "@workbook/simulator";
import { expect } from "vitest";
import type { Market } from "#given/cluster.ts";
import { checkLongFaults } from "../test/outlast.ts";
import { restarting, sample, search, single, withLaterCustomer } from "../test/search.ts";

const networkFaults = { drop: 0.3, duplicate: 0.6, delayedDuplicate: 0.5, slow: 0.3 };
const pause = { agency: 0.2, airline: 0.3, hotel: 0.3 };
const providerCrashes = { airline: 0.3, hotel: 0.3 };

requirement(
  "the rules hold when a late message meets a restart",
  { id: "mixed-faults", points: 8, concept: "crash recovery", mutant: "does-not-force-a-refusal", hint: "restart" },
  async (tools) => {
    for (const provider of ["airline", "hotel"]) {
      await search(tools, [single], { ...restarting({ [provider]: 1 }), timeouts: 1 });
      await search(tools, [single], { ...restarting({ [provider]: 1 }), duplicates: 1 });
    }
    await search(tools, [single], { crashes: { agency: 1 }, timeouts: 1, drops: 1 });

    const crash = { ...providerCrashes, agency: 0.1 };
    const seeds = 150;
    await sample(tools, { ...networkFaults, pause, crash, outage: exponential(1_500), sparesStarts: true }, seeds);
  },
);

/** Four customers at two agencies, with stock for this share of their trips. */
function createMarket(rng: Rng, share: number): Market {
  // In a larger market, a slow design could run out of events before the later customer has bought everything.
  const trips = Math.min(rng.size(3, 11), 12);
  const stock = Math.ceil(4 * trips * share);
  return { seats: stock + rng.below(2), rooms: stock + rng.below(2), customers: 4, agencies: 2, trips };
}

const briefFaults = { ...networkFaults, drop: 0.1, outage: exponential(300), sparesStarts: true };

const scenarios = {
  "many customers want few trips": (rng: Rng) => withLaterCustomer(createMarket(rng, 0.3), { ...briefFaults, pause }),
  "the providers restart many times": (rng: Rng) =>
    withLaterCustomer(createMarket(rng, 0.7), { ...briefFaults, crash: providerCrashes }),
  "an agency dies with several trips under way": (rng: Rng) =>
    withLaterCustomer(createMarket(rng, 1), { ...briefFaults, crash: { agency: 0.2, airline: 0.1, hotel: 0.1 } }),
};

requirement(
  "the rules hold for many trips, and through long outages",
  { id: "everything", points: 8, concept: "commit point", mutant: "recovers-only-recent-trips", hint: "late" },
  async (tools) => {
    const { fuzz, simulate } = tools;
    await checkLongFaults(tools);

    const outages = { crash: { agency: 0.3, airline: 0.6, hotel: 0.6 }, outage: uniform(60_000, 120_000) };
    const faultsMs = 120_000;
    const { cluster, ...options } = withLaterCustomer(single, outages, faultsMs);
    expect(await simulate(cluster, { ...options, seeds: 60, waitsForGoals: true })).toHold();

    expect(await fuzz({ clusters: 9, scenarios })).toHold();
  },
);
