/**
 * Exhaustive crash testing of a coordinator: count its effects in a run without a crash, and then crash it after each
 * of them.
 */
import { labelOf } from "@workbook/diagram";
import type { CrashPoint, LiveRun } from "@workbook/harness";
import type { LogFile } from "@workbook/runtime/internal";
import { type CrashPlan, type FinalState, type Restart, runWithCrash, type Scenario } from "./crash-run.ts";
import type { Database } from "./database.ts";
import { classifyTransfer, type TransferOutcome, violationsOf } from "./violations.ts";

/** The transfers to test: one that both databases can commit, and one that p1 rejects. */
export const scenarios: readonly Scenario[] = [
  { title: "p1 pays 30 of its 100 to p2", balances: [100, 100], changes: [-30, 30], outcome: "commit" },
  {
    title: "p1 is asked to pay 300 of its 100 to p2, and votes No",
    balances: [100, 100],
    changes: [-300, 300],
    outcome: "abort",
  },
];

const restarts: readonly Restart[] = ["at once", "later"];

/** The result of one run. */
export interface RunResult {
  readonly restart: Restart;
  readonly outcome: TransferOutcome;
  readonly decisions: FinalState["decisions"];
  readonly balances: readonly number[];
  /** The violations, as messages. */
  readonly violations: readonly string[];
}

/** The runs of one crash point. */
export interface CrashPointResult {
  /** The number of effects before the crash. Left out for the run without a crash. */
  readonly crashAfter?: number;
  /** A label for the last effect before the crash. */
  readonly effect: string;
  readonly runs: readonly RunResult[];
}

/** All crash points of one transfer. */
export interface ScenarioResult {
  readonly title: string;
  readonly points: readonly CrashPointResult[];
}

/** The environment in which the crash points are tried. */
export interface CrashTest {
  readonly databases: readonly Database[];
  readonly log: LogFile;
  /** Starts a run of the coordinator's cluster. */
  readonly begin: () => LiveRun;
  /** Aborts the test before the next message. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * Tries every crash point of every transfer. If it is aborted, it returns the transfers that are complete.
 *
 * @throws NotStarted when the coordinator reaches a `todo`
 */
export async function crashEverywhere(test: CrashTest): Promise<ScenarioResult[]> {
  const results: ScenarioResult[] = [];
  let count = 0;
  const attempt: Attempt = (scenario, plan) => runAndCheck(test, scenario, plan, `transfer-${++count}`);
  try {
    for (const scenario of scenarios)
      results.push({ title: scenario.title, points: await tryCrashPoints(scenario, attempt) });
  } catch (error) {
    if (!test.signal?.aborted) throw error;
  }
  return results;
}

/** Executes one run, with a fresh transaction id. */
type Attempt = (scenario: Scenario, plan: CrashPlan) => Promise<{ ending: FinalState; result: RunResult }>;

async function tryCrashPoints(scenario: Scenario, attempt: Attempt): Promise<CrashPointResult[]> {
  const baseline = await attempt(scenario, { restart: "later" });
  const points: CrashPointResult[] = [{ effect: "no crash", runs: [baseline.result] }];
  // A run that hit the message limit has hundreds of crash points, and each would only report the same problem.
  if (baseline.ending.isCutOff) return points;
  const labels = ["nothing yet", ...baseline.ending.effects.map(effectLabel)];
  for (const [crashAfter, effect] of labels.entries()) {
    const runs: RunResult[] = [];
    for (const restart of restarts) runs.push((await attempt(scenario, { crashAfter, restart })).result);
    points.push({ crashAfter, effect, runs });
  }
  return points;
}

async function runAndCheck(test: CrashTest, scenario: Scenario, plan: CrashPlan, transaction: string) {
  const { databases, log, begin, signal } = test;
  signal?.throwIfAborted();
  const run = begin();
  try {
    const ending = await runWithCrash(scenario, plan, { run, log, databases, signal, transaction });
    const { decisions, balances } = ending;
    const violations = violationsOf(scenario, plan, ending);
    const outcome = classifyTransfer(scenario, ending);
    return { ending, result: { restart: plan.restart, outcome, decisions, balances, violations } };
  } finally {
    run.close();
  }
}

function effectLabel(effect: CrashPoint): string {
  switch (effect.kind) {
    case "send":
      return `${labelOf({ ...effect.message })} → ${effect.to}`;
    case "write":
    case "force":
      return `${effect.kind} ${labelOf(effect.record)}`.trim();
    case "compact":
      return `compact log to [${effect.records.map(labelOf).join(", ")}]`;
    case "decide":
      return `decides ${effect.decision}`;
    case "emit":
      return `emits ${labelOf(effect.observation)}`;
    default:
      return effect.kind;
  }
}
