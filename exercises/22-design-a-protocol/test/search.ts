/**
 * The searches and simulations that the requirements share.
 *
 * Searches check rules 1 to 3. Rules 4 and 5 need a clock, so simulations check those: in a search, the later customer
 * could come before a provider's timer has fired, and a correct design may then refuse her.
 */
import type { RequirementTools } from "@workbook/grading";
import { type Faults, none } from "@workbook/harness";
import { calm, logNormal, type Swarm, uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { type Market, travel } from "#given/cluster.ts";
import { createProperties } from "./properties.ts";

/** One customer, and just enough for one trip. */
export const single: Market = { seats: 1, rooms: 1 };

/** One customer, who can or can't be served. */
export const alone: readonly Market[] = [single, { seats: 1, rooms: 0 }, { seats: 0, rooms: 1 }];

/** Two customers who want the last trip. */
export const rivals: Market = { ...single, customers: 2 };

/** Two customers at different agencies. Both can get a seat, so it's up to the hotel not to sell its room twice. */
export const fewRooms: Market = { seats: 2, rooms: 1, customers: 2, agencies: 2 };

/** Its mirror image, because a design may treat the providers differently. */
export const fewSeats: Market = { ...fewRooms, seats: 1, rooms: 2 };

/** All markets with two customers. */
export const pairs: readonly Market[] = [rivals, fewRooms, fewSeats, { seats: 2, rooms: 2, customers: 2 }];

/** Checks every schedule of each market under these faults. */
export async function search(
  { explore }: RequirementTools,
  markets: readonly Market[],
  faults: Partial<Faults> = {},
): Promise<void> {
  for (const market of markets) {
    const { safety, liveness } = createProperties(market);
    const result = await explore(travel(market), {
      network: "multiset",
      faults: { ...none, ...faults },
      bound: { states: 100_000, executions: 2_000 },
      always: safety,
      // The goals only have to stay reachable. A search ignores the lengths of different nodes' timers, so a correct
      // design that starts over after a timeout could lose the same race forever.
      possible: liveness.map((goal) => ({ ...goal, kind: "possible" })),
    });
    expect(result).toHold();
  }
}

/** The budgets for providers that crash this often, and always restart. */
export function restarting(crashes: Readonly<Record<string, number>>): Partial<Faults> {
  return { crashes, restarts: crashes };
}

const latency = uniform(1, 10);
const healingMs = 20_000;

/**
 * The cluster and options of a simulation in which a later customer must be able to buy all that's left. She comes a
 * second after the delayed duplicates, which arrive halfway through the fault-free healing phase.
 */
export function withLaterCustomer(earlier: Market, faults: Partial<Swarm>, faultsMs = 8_000) {
  const market = { ...earlier, laterMs: faultsMs + healingMs / 2 + 1_000 };
  const { safety, liveness, nothingStaysReserved } = createProperties(market);
  return {
    // Retries pile up in front of a paused node.
    cluster: { ...travel(market), inFlightCap: 10_000 },
    latency,
    faults: { ...calm, outage: uniform(0, faultsMs), staysDown: ["agency"], ...faults },
    faultsMs,
    healingMs,
    always: safety,
    eventually: [...liveness, nothingStaysReserved],
  };
}

/** Checks random runs under these faults, after which the later customer must get whatever is left. */
export async function sample({ simulate }: RequirementTools, faults: Partial<Swarm>, seeds = 30): Promise<void> {
  for (const market of [single, ...pairs]) {
    const { cluster, ...options } = withLaterCustomer(market, faults);
    const runs = market === single ? 2 * seeds : seeds;
    expect(await simulate(cluster, { ...options, seeds: runs, waitsForGoals: true })).toHold();
  }
}

/** Checks that the duplicates of a refused trip's messages don't harm its rival, whose trip is still under way. */
export async function sampleRivals({ simulate }: RequirementTools): Promise<void> {
  // The long tail lets one trip overtake the other, and is still too short for a timeout.
  const network = { latency: logNormal(0.5, 10), faults: { ...calm, duplicate: 1 } };
  for (const market of [fewRooms, fewSeats]) {
    const { safety, liveness } = createProperties(market);
    const options = { seeds: 40, ...network, healingMs, always: safety, eventually: liveness };
    expect(await simulate({ ...travel(market), inFlightCap: 10_000 }, { ...options, waitsForGoals: true })).toHold();
  }
}

/** Checks that a lone customer gets one trip after another, until they run out. */
export async function checkAvailability({ simulate }: RequirementTools, seats: number, rooms: number): Promise<void> {
  const market = { seats, rooms, trips: Math.min(seats, rooms) + 1, gapMs: 20_000 };
  const { safety, liveness, noNeedlessRefusal } = createProperties(market);
  const properties = { always: [...safety, noNeedlessRefusal], eventually: liveness };
  const timing = { latency, healingMs: 100_000, waitsForGoals: true };
  expect(await simulate(travel(market), { seeds: 4, ...timing, faults: calm, ...properties })).toHold();
}
