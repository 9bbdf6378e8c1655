/** The report on a run of the cluster: its numbers, and the anomalies of its history. */
import { plural } from "@workbook/harness/internal";
import { type Anomaly, checkIsolation } from "@workbook/properties";
import type { ClusterRun } from "./cluster.ts";

/** The report as data. */
export interface ClusterReport {
  readonly schema: "workbook.cluster/1";
  readonly target: string;
  readonly attempts: number;
  readonly committed: number;
  readonly aborted: number;
  /** Transactions whose clients have not learned the outcome. */
  readonly unknown: number;
  /** The number of restarts of each of the store's nodes. */
  readonly restarts: ClusterRun["restarts"];
  /** The number of partitions, for a network that can have them. */
  readonly partitions?: number;
  readonly elapsedMs: number;
  readonly ended: boolean;
  /** How long no client got a response, in milliseconds, if that is what ended the run. */
  readonly blockedMs?: number;
  readonly strictlySerializable: boolean;
  readonly anomalies: readonly Pick<Anomaly, "name" | "sentence" | "transactions">[];
  readonly faults: readonly string[];
}

/** Checks a run's history for strict serializability, and summarizes the run. */
export function clusterReport(target: string, run: ClusterRun): ClusterReport {
  const { history, ended, blockedMs, restarts, partitions, elapsedMs, faults } = run;
  const { anomalies } = checkIsolation(history);
  const count = (outcome: string) => history.transactions.filter((it) => it.outcome === outcome).length;
  return {
    schema: "workbook.cluster/1",
    target,
    attempts: history.transactions.length,
    committed: count("committed"),
    aborted: count("aborted"),
    unknown: count("unknown"),
    restarts,
    ...(partitions === undefined ? {} : { partitions }),
    elapsedMs: Math.round(elapsedMs),
    ended,
    ...(blockedMs === undefined ? {} : { blockedMs }),
    strictlySerializable: anomalies.length === 0,
    anomalies: anomalies.map(({ name, sentence, transactions }) => ({ name, sentence, transactions })),
    faults,
  };
}

/**
 * Returns whether a run passes: every client finished, a transaction committed, the history is strictly serializable,
 * and no node stopped.
 */
export function hasPassed({ ended, committed, strictlySerializable, faults }: ClusterReport): boolean {
  return ended && committed > 0 && strictlySerializable && faults.length === 0;
}

/** The report as text. */
export function clusterText(report: ClusterReport): string {
  const { attempts, committed, aborted, unknown, elapsedMs } = report;
  const seconds = (elapsedMs / 1000).toFixed(1);
  const summary = `${attempts} attempts in ${seconds} s: ${committed} committed, ${aborted} aborted, ${unknown} unknown; ${describeFaults(report)}`;
  return `${[summary, ...listVerdicts(report)].join("\n")}\n`;
}

function describeFaults({ restarts, partitions }: ClusterReport): string {
  const killCounts = Object.entries(restarts).filter(([, count]) => count > 0);
  const kills = killCounts.reduce((sum, [, count]) => sum + count, 0);
  const killsByNode = killCounts.map(([id, count]) => `${id} ${count}`).join(", ");
  const killsText = kills === 0 ? "no kills" : `${plural(kills, "kill")} (${killsByNode})`;
  return partitions === undefined ? killsText : `${killsText}, ${plural(partitions, "partition")}`;
}

/** The maximum number of anomalies to print. The rest are usually of the same kind. */
const maxAnomalies = 5;

function* listVerdicts(report: ClusterReport): Generator<string> {
  const { faults, ended, blockedMs, committed, strictlySerializable, anomalies } = report;
  for (const fault of faults) yield `✗ a node stopped: ${fault}`;
  if (blockedMs !== undefined)
    yield `✗ the store is blocked: for ${blockedMs / 1000} s, no client learned the outcome of a transaction, so the run was stopped`;
  if (!ended) yield "✗ some clients did not finish their transactions";
  if (committed === 0) yield "✗ no transaction committed, so there is nothing to check";
  else if (strictlySerializable)
    yield "✓ the history of all clients is strictly serializable: nothing that was committed is lost";
  for (const { name, sentence } of anomalies.slice(0, maxAnomalies)) yield `✗ ${name}: ${sentence}`;
  if (anomalies.length > maxAnomalies) yield `  and ${anomalies.length - maxAnomalies} more`;
}
