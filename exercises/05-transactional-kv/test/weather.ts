/** The busy store's network and its faults. */
import { eventually } from "@workbook/harness";
import { calm, constant, type Dice, exponential, logNormal, type SimulationConfig, uniform } from "@workbook/simulator";
import { busyStore } from "#given/cluster.ts";
import { allAreOver, strictlySerializable } from "./history.ts";

const crash = 0.002;

/** Most messages take some milliseconds, and a few take very long. Any node may crash, and parts of the network fail. */
export const weather = {
  latency: logNormal(8, 120),
  faults: {
    crash,
    drop: 0.02,
    duplicate: 0.02,
    partition: 0.0002,
    slow: 0.1,
    outage: exponential(500),
  },
  stormMs: 10_000,
} satisfies SimulationConfig;

/** Twelve clients, whose shards restart many times between two steps of one transaction. */
export const crashLoops = {
  cluster: busyStore({ clients: 12, each: 6, shards: 2 }),
  latency: weather.latency,
  faults: { ...weather.faults, crash: { A: 0.03, B: 0.03 }, relapse: 0.7, outage: constant(2) },
  always: [strictlySerializable],
  eventually: [allAreOver(eventually, 12)],
};

/**
 * Twelve clients on one shard with many keys, so that many transactions are in doubt at once. In an oversized crowd, copies of
 * old messages come when the clients have ended. At last, one more client reads every key.
 */
export function rushHour(dice: Dice) {
  const each = 3 + Math.ceil(dice.oversize / 6);
  const [stormMs, healingMs] = [each * 1_000, 300_000 + each * 20_000];
  // A second restart, or a late copy of a decision, could make up for a shard that forgets to ask.
  const once = { crash: { A: 0.02 }, slow: { "manager->A": 1, "A->manager": 1 }, atMost: { crashes: 1 } };
  const late = { crash: { [dice.inTurn(["manager", "A"])]: 0.1 / each }, duplicate: 1, straggle: 1, relapse: 0 };
  return {
    cluster: busyStore({ clients: 12, each, shards: 1, keysEach: 24, readsAtMs: stormMs + healingMs / 2 + 10_000 }),
    latency: uniform(0, 2),
    faults: { ...calm, drop: { "manager->A": 0.5 }, ...(dice.oversize > 0 ? late : once) },
    stormMs,
    healingMs,
    always: [strictlySerializable],
    eventually: [allAreOver(eventually, 13)],
  };
}

const clientCrash = 0.05;

/**
 * Clients crash often, also while they wait for a lock, and come back at once. Shards never crash: a restart would free a lock that
 * a shard has forgotten to release.
 */
export function restlessClients(count: number): SimulationConfig {
  const names = Array.from({ length: count }, (_, index) => `c${index + 1}`);
  return {
    latency: logNormal(8, 120),
    faults: {
      crash: Object.fromEntries(names.map((id) => [id, clientCrash])),
      drop: 0,
      duplicate: 0,
      partition: 0,
      slow: 0.3,
      outage: exponential(20),
    },
    stormMs: 2_000,
  };
}
