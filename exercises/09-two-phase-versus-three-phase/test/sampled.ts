/** Simulates transactions without faults, and measures their latencies. */
import { ownNodes } from "@workbook/grading";
import type { Observed } from "@workbook/harness";
import { allYes } from "@workbook/properties";
import type { Protocol } from "@workbook/protocols";
import { calm, logNormal, simulate } from "@workbook/simulator";

/** Half of all messages take 5 ms or less, and one in a hundred takes 50 ms or more. */
export const network = logNormal(5, 50);

/** The number of participants. */
export const participants = 3;

/**
 * The milliseconds until all nodes have decided, for each transaction.
 *
 * @param seeds the number of lists
 * @param transactions the number of transactions in each list
 */
export async function latenciesOf(protocol: Protocol, seeds: number, transactions: number): Promise<number[][]> {
  const cluster = protocol({ votes: allYes(participants) });
  const lastDecisionMsBySeed = new Map<number, number>();
  const observe = (event: Observed, atMs: number, seed: number) => {
    if (event.kind === "decide") lastDecisionMsBySeed.set(seed, atMs);
  };

  await simulate(cluster, {
    seeds: seeds * transactions,
    latency: network,
    faults: calm,
    faultsMs: 0,
    executor: ownNodes(cluster),
    observe,
  });

  const latenciesMs = [...lastDecisionMsBySeed.entries()]
    .sort(([leftSeed], [rightSeed]) => leftSeed - rightSeed)
    .map(([, ms]) => ms);
  return Array.from({ length: seeds }, (_, seed) => latenciesMs.slice(seed * transactions, (seed + 1) * transactions));
}
