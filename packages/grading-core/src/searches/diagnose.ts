/** Finds out why a search couldn't finish, and why a random run took so long to fail. */
import type { Exploration, LongHistory } from "@workbook/explorer";
import { findGrowth, findMultiplier, type Growth } from "../diagnosis/growth.ts";
import type { TargetCode } from "../platform.ts";
import type { LongRun } from "../unbounded/long-run.ts";
import { shortRounds } from "../unbounded/random-testing.ts";
import type { Widening } from "../unbounded/widening.ts";
import type { LongStall, PassedTests } from "./verdict.ts";

export interface Diagnosis {
  /** A sequence of one node's steps, in which to look for a value that keeps growing. */
  readonly history: LongHistory | undefined;
  /** The value that grows in that history. */
  readonly growth: Growth | undefined;
  /** True if the search reached its bound, and a node calls `ctx.sleep` faster than its sleeps end. */
  readonly hasPiledSleeps: boolean;
}

export function diagnose(widening: Widening, code: TargetCode, search: Exploration): Diagnosis {
  // Prefer a history that is known to show the problem. The search's longest one is the last resort.
  const [sleepHistory] = search.outcome === "bounded" ? widening.piledSleeps.values() : [];
  const history = sleepHistory ?? widening.history ?? search.longest;

  // Widening finds growing values by *pumping*, which is feeding a node the same input over and over.
  const growth = history && findGrowth(history, code, widening.isEndless ? "pumped" : "searched");
  return { history, growth, hasPiledSleeps: sleepHistory !== undefined };
}

/**
 * Code is suspicious if it has a likely slip, if its timers pile up, or if it has both a growing value and a limit,
 * since the runs can miss a limit.
 *
 * @param hasPiledUp true if a node started timers or calls faster than they ended
 */
export function diagnosePass(
  { history, growth }: Diagnosis,
  code: TargetCode,
  hasPiledUp: boolean,
): Pick<PassedTests, "growth" | "multiplier" | "isSuspicious"> {
  const { limitChecks = [], slips = [] } = code;
  const mayHideLimit = growth !== undefined && limitChecks.some(({ limit }) => limit !== undefined);
  const isSuspicious = slips.length > 0 || hasPiledUp || growth?.isSuspicious === true || mayHideLimit;

  const multiplier = history && !growth ? findMultiplier(history, code) : undefined;
  return { growth, multiplier, isSuspicious };
}

/** `undefined` for a run that failed within the usual number of timeouts. */
export function diagnoseStall(run: LongRun, growth: Growth | undefined, code: TargetCode): LongStall | undefined {
  const timeouts = run.rounds + run.extraTicks;
  if (timeouts <= shortRounds) return undefined;

  const { capacities = [], durations = [], limitChecks = [] } = code;
  const elapsedMs = Math.max(...run.walk.model.nodes.map(({ local }) => local.clock));
  const isTime = run.plan.untilMs !== undefined;
  const passed = isTime ? durations.filter((ms) => ms <= elapsedMs) : capacities.filter((count) => count <= run.rounds);

  const value = passed.at(-1);
  const location = limitChecks.findLast((check) => check.isTime === isTime && check.limit === value)?.location;
  const hasLimit = value !== undefined || location !== undefined;
  return { timeouts, growth, limit: hasLimit ? { kind: isTime ? "time" : "retry", value, location } : undefined };
}
