/** What the grader adds to a search: its bound in a smoke run, progress reports, and the result if it's skipped. */
import type { Exploration, ExploreOptions } from "@workbook/explorer";
import type { Simulation } from "@workbook/simulator";
import { noFaults } from "@workbook/simulator/internal";
import type { TestCase } from "../graded-case.ts";
import { formatCount } from "../numbers.ts";
import { platform } from "../platform.ts";
import { type SearchContext, smokeLimits } from "./run-search.ts";

type BoundOptions = Pick<ExploreOptions, "bound">;

/** Lowers the bound in a smoke run. */
function chooseBound({ testCase: { graded }, log }: SearchContext, { bound }: BoundOptions): BoundOptions {
  if (graded.depth !== "smoke") return bound ? { bound } : {};
  const states = Math.min(smokeLimits.states, bound?.states ?? Infinity);
  return { bound: { states, executions: smokeLimits.executions - log.executions } };
}

/** A smoke run treats the states beyond its bound as correct. */
export function hitSmokeLimit({ graded }: TestCase, { outcome }: Pick<Exploration, "outcome">): boolean {
  return graded.depth === "smoke" && outcome === "bounded";
}

export function createProgressLine({ exercise, options, settings }: TestCase): (text: string) => void {
  return platform().progress(`${exercise} ${options.id}`, settings);
}

/** The options that the grader adds to an exploration or a survey: its bound, progress reports and cancellation. */
export function controlSearch(context: SearchContext, options: BoundOptions, showProgress: (line: string) => void) {
  const startMs = performance.now();
  const onProgress: NonNullable<ExploreOptions["onProgress"]> = ({ states, frontier }) => {
    context.log.currentStates = states;
    const rate = Math.round((states / (performance.now() - startMs)) * 1_000);
    showProgress(`${formatCount(states)} states, ${formatCount(rate)} per second, ${formatCount(frontier)} queued`);
  };
  return { ...chooseBound(context, options), onProgress, pause: platform().turn, signal: context.signal };
}

const noFindings = { unreached: [], todos: [], notes: [] };
const noCoverage = { states: 0, transitions: 0, executions: 0, summary: "not asked" };

/** The placeholder result of a skipped search. */
export function emptyExploration(setting: string): Exploration {
  return { outcome: "exhausted", setting, ...noFindings, coverage: { ...noCoverage, audits: 0, reductions: [] } };
}

/** The placeholder result of a skipped simulation. */
export function emptySimulation(setting: string): Simulation {
  const coverage = { ...noCoverage, runs: 0, events: 0, virtualMs: 0, faults: { ...noFaults } };
  return { outcome: "held", setting, ...noFindings, coverage, runs: [] };
}
