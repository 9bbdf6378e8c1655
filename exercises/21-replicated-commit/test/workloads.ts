/**
 * Generates short workloads. Each runs a few transactions, and ends with an audit: it repeats old requests, reads the
 * keys, and writes again. The checker can't interpret your log records, whose format is up to you. So it elects a new
 * leader, which knows only what the log says, and audits that leader.
 */
import type { NodeId } from "@workbook/harness";
import type { Rng } from "@workbook/simulator";
import type { Workload } from "#given/cluster.ts";
import { appendTimeoutMs, type Group, type Tx } from "#given/messages.ts";
import { lastTx } from "./free-keys.ts";

/** What can become of a transaction at a participant before the audit. */
const fates = {
  committed: (tx: Tx, write: string) => `prepare ${tx} ${write}; decide ${tx}`,
  aborted: (tx: Tx, write: string) => `prepare ${tx} ${write}; abort ${tx}`,
  overtaken: (tx: Tx, write: string) => `prepare ${tx} ${write}, abort ${tx}`,
  inDoubt: (tx: Tx, write: string) => `prepare ${tx} ${write}`,
};

type Fate = keyof typeof fates;

/** Scripts for a search: one for each pair of fates of two writers of a key. An election can fall into any pause. */
export function listHistories(firstFates: readonly Fate[], secondFates: readonly Fate[]): string[] {
  return firstFates.flatMap((first) =>
    secondFates.map((second) => {
      const history = `${fates[first]("T1", "ann=1")}; ${fates[second]("T2", "ann=2")}`;
      const audit =
        second === "inDoubt"
          ? "prepare T3 ann=3; abort T3; pause; decide T2; pause; get ann"
          : `prepare T1 ann=1; decide T1; pause; get ann; pause; prepare ${lastTx} ann=99; abort ${lastTx}`;
      return `${history}; pause; ${audit}`;
    }),
  );
}

/** How long faults last in a random run. */
export const faultsMs = 3_000;

/** Longer than the longest timeout that the rules allow. */
const longPause = "pause 12000";

/** Two or three transactions. Their ids come in any order, one is a prefix of another, and one value is zero. */
function pickTransactions(rng: Rng): { readonly tx: Tx; readonly value: number }[] {
  const numbers = interleave(rng, [[1], [2], [10]]).slice(0, rng.oneOf([2, 3, 3]));
  return numbers.map((number) => ({ tx: `T${number}`, value: number % 10 }));
}

/** Merges sequences at random, keeping the order within each. */
function interleave<T>(rng: Rng, sequences: readonly (readonly T[])[]): T[] {
  const queues = sequences.map((sequence) => [...sequence]);
  return sequences.flat().flatMap(() => rng.oneOf(queues.filter(({ length }) => length > 0)).splice(0, 1));
}

/**
 * The times of up to two elections. They fall while the transactions run, or between those and the audit. Some runs
 * have no late election, because it would hide a lock that the old leader has leaked in memory.
 */
function pickElections(rng: Rng): number[] {
  const times = rng.list(rng.oneOf([0, 1, 1, 2]), () => 1 + rng.below(rng.oneOf([300, 1_200])));
  if (times.length < 2 && rng.happens(0.6)) times.push(2 * faultsMs);
  return times.sort((left, right) => left - right);
}

/** A scripted coordinator and two readers for group A. */
export function generateForParticipant(rng: Rng, hasElections: boolean): Workload {
  const transactions = pickTransactions(rng).map(({ tx, value }) => {
    const write = `${rng.oneOf(["ann", "ann", "ann", "amy"])}=${value}`;
    const fate = rng.oneOf<Fate>(["committed", "committed", "committed", "aborted", "overtaken", "inDoubt"]);
    const phases = [...fates[fate](tx, write).split("; "), `pause ${1 + rng.below(300)}`];
    return { phases, repeat: fates.committed(tx, write) };
  });

  const phasesByTransaction = transactions.map(({ phases }) => phases);
  const history = rng.happens(0.4) ? interleave(rng, phasesByTransaction) : phasesByTransaction.flat();
  const repeats = transactions.map(({ repeat }) => repeat).reverse();
  const audit = [...repeats, "get ann, get amy", longPause, `prepare ${lastTx} ann=99; decide ${lastTx}`];

  const scripts = {
    coordinator: [...history, `pause ${2 * faultsMs}`, ...audit].join("; "),
    u1: `pause ${1 + rng.below(400)}; get ann`,
    u2: `pause ${1 + rng.below(1_200)}; get ann, get amy`,
  };
  return { scripts, elections: { A: hasElections ? pickElections(rng) : [] }, calmAtMs: faultsMs };
}

/**
 * Three transactions write one key in turn. Each begins just after the append of the previous one's outcome would have
 * timed out. Then a new leader is elected, and has to return the right value.
 */
export function createHandovers(): Workload {
  const writers = [1, 2, 3].map((number) => fates.committed(`T${number}`, `ann=${number}`));
  const history = writers.join(`; pause ${appendTimeoutMs + 20}; `);
  const scripts = { coordinator: `${history}; pause ${2 * faultsMs}; get ann` };
  return { scripts, elections: { A: [faultsMs + 1_000] }, calmAtMs: faultsMs };
}

/** A client for each transaction, and the client `last`, for the groups C, A and B. */
export function generateForStore(rng: Rng): Workload {
  const scripts: Record<NodeId, string> = {};
  for (const [index, { tx, value }] of pickTransactions(rng).entries()) {
    const keys = rng.oneOf([["ann"], ["ann", "bob"], ["bob", "ann"], ["amy", "bob"]]);
    const request = `${tx} ${keys.map((key) => `${key}=${value}`).join(" ")}`;
    const reads = keys.map((key) => `get ${key}`).join(", ");
    const askAgain = `pause ${2 * faultsMs}; ${rng.oneOf([`begin ${request}`, `inquire ${tx}`])}`;
    const behavior = rng.oneOf([
      `abandon ${request}`,
      `begin ${request}; ${reads}; ${askAgain}`,
      `begin ${request}; begin ${request}; ${askAgain}`,
      `abandon ${request}; pause ${1 + rng.below(300)}; inquire ${tx}; ${reads}; ${askAgain}`,
    ]);
    scripts[`u${index + 1}`] = `pause ${1 + rng.below(1 + 500 * index)}; ${behavior}`;
  }
  scripts["last"] = `${longPause}; get ann, get amy, get bob`;

  const elections: Record<Group, number[]> = { C: pickElections(rng), A: pickElections(rng), B: [] };
  return { scripts, elections, calmAtMs: faultsMs };
}
