/** Words a verdict, and derives from it the fields of a search's result, which requirements and matchers read. */
import type { Exploration } from "@workbook/explorer";
import { describeEnding } from "@workbook/simulator/internal";
import { formatCount } from "../numbers.ts";
import type { FailedTestRun, LongStall, PassedTests, Verdict } from "./verdict.ts";

export type JudgedExploration = Exploration & { readonly verdict?: Verdict };

export function reportVerdict(verdict: Verdict): JudgedExploration {
  const unproved = describeUnproved(verdict, { mayReassure: true });
  return { ...verdict.search, ...deriveFields(verdict), ...(unproved && { tested: true, unproved }), verdict };
}

/** The fields in which the result differs from that of the exhaustive search. */
function deriveFields(verdict: Verdict): Partial<Exploration> {
  const { search } = verdict;
  switch (verdict.kind) {
    case "proved":
    case "unfinished":
      return {};
    case "refuted":
      return verdict.testRun ? reportFailedRun(search, verdict.testRun) : {};
    case "vacuous": {
      const { tests, unreached, missed } = verdict;
      return { ...(tests && reportTests(search, tests)), unreached, ...(missed && { missed }) };
    }
    case "tested":
      return { ...reportTests(search, verdict.tests), unreached: [] };
    case "shallow":
      return { needsMoreFaults: true, coverage: summarize(search, "tested") };
  }
}

function reportTests(search: Exploration, { runs, todos }: PassedTests): Partial<Exploration> {
  return { todos, coverage: summarize(search, "tested", runs) };
}

function reportFailedRun(search: Exploration, { violation, runs, stall }: FailedTestRun): Partial<Exploration> {
  const notes = [...search.notes];
  if (stall) notes.push(describeStall(stall));
  if (violation.trace.omittedEvents) notes.push(describeEnding(violation));
  return { outcome: "violated", violation, notes, coverage: summarize(search, "violated", runs) };
}

function summarize({ coverage }: Exploration, word: string, testRuns?: number): Exploration["coverage"] {
  const runs = testRuns === undefined ? "" : `, then ${testRuns} test runs`;
  return { ...coverage, summary: `${word}: ${coverage.extent}${runs}` };
}

/**
 * Why code that has passed isn't proved, and what that means for the learner. `undefined` for any other verdict.
 *
 * @param mayReassure false if the requirement has also left something unchecked
 */
export function describeUnproved(verdict: Verdict, { mayReassure }: { mayReassure: boolean }): string | undefined {
  if (verdict.kind === "shallow") {
    const goals = quoteGoals(verdict.search.unreached, "and");
    return `passed with full points, but it takes more lost messages or early timeouts than the search allows to get to ${goals}.`;
  }

  const tests = "tests" in verdict ? verdict.tests : undefined;
  if (!tests) return undefined;

  const { uncheckedGoals } = tests;
  const unchecked = ` The checker couldn't tell whether any run leads to ${quoteGoals(uncheckedGoals, "or")}.`;
  return describePass(tests, mayReassure) + (uncheckedGoals.length === 0 ? "" : unchecked);
}

/** Why code isn't proved, for a note of one line. */
export interface BriefCause {
  readonly text: string;
  readonly location?: string | undefined;
  /** True if the learner should look at it, since the runs may have missed a bug. */
  readonly isWarning: boolean;
}

export function summarizeCause(verdict: Verdict): BriefCause | undefined {
  if (verdict.kind === "shallow") return { text: "a goal takes more faults than a search has", isWarning: false };

  const { growth, multiplier } = ("tests" in verdict && verdict.tests) || {};
  if (growth?.check) return { text: "a counter has a limit", location: growth.check.location, isWarning: true };

  const cause = growth ?? multiplier;
  return cause && { text: cause.brief, location: cause.location, isWarning: growth?.isSuspicious === true };
}

function describePass({ growth, multiplier, isSuspicious }: PassedTests, mayReassure: boolean): string {
  const passed = "passed with full points";
  if (growth?.check) {
    const { limit, location } = growth.check;
    const comparison = `your code compares a counter with ${limit ? formatCount(limit) : "a limit"} (${location})`;
    return `${passed}, but ${comparison}: if it gives up there, make sure that the rules allow that.`;
  }

  const opening = isSuspicious || !mayReassure ? passed : `${passed}, and you don't need to change anything`;
  const cause = (growth ?? multiplier)?.cause;
  if (cause === undefined) return `${opening}: the search was just too large to finish.`;
  return `${opening}; the search didn't finish, and ${cause}.`;
}

function quoteGoals(goals: readonly string[], conjunction: "and" | "or"): string {
  return goals.map((name) => `"${name}"`).join(` ${conjunction} `);
}

/** How the note on a long failing run begins. The self-test finds the note by it. */
export const longFailureOpening = "this failure took a long run";

function describeStall({ timeouts, limit, growth }: LongStall): string {
  const opening = `${longFailureOpening}, with ${formatCount(timeouts)} timeouts in a row`;
  if (!limit) return [`${opening}.`, growth?.text].filter(Boolean).join(" ");

  const { kind, value, location } = limit;
  const comparison = `${value === undefined ? "another" : formatCount(value)}${location ? ` (${location})` : ""}`;
  const question = `${opening}, and your code compares a value with ${comparison}: is that a ${kind} limit?`;
  return location ? question : [question, growth?.text].filter(Boolean).join(" ");
}
