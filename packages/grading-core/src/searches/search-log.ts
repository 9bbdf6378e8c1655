/** The searches of one requirement so far, with the failed one and the `todo`s that they reached. */
import type { Cluster, Conditions, Property, SearchResult } from "@workbook/harness";
import type { FloodSign } from "../floods/rounds.ts";
import { WorkBudget } from "../limits/work-budget.ts";
import { sum } from "../numbers.ts";
import type { TargetCode } from "../platform.ts";
import { Widening } from "../unbounded/widening.ts";
import type { SearchScope } from "./search-scope.ts";
import type { Verdict } from "./verdict.ts";

/** A search with its cluster and conditions, which a token of its counterexample needs, and with its properties. */
export interface Search {
  /** An exploration has the verdict from which its other fields are derived. */
  readonly result: SearchResult & { readonly verdict?: Verdict };
  readonly cluster: Cluster;
  readonly conditions: Pick<Conditions, "network" | "crashCuts"> &
    Partial<Readonly<Record<Property["kind"], readonly Property[]>>>;
  readonly scope: SearchScope;
  readonly elapsedMs: number;
}

export class SearchLog {
  readonly searches: Search[] = [];
  /** The settings of searches that the grade didn't select. */
  readonly skipped: string[] = [];
  readonly budget: WorkBudget;
  /** What the searches so far have learned about values that grow. */
  readonly widening: Widening;
  /** Multiplies what the searches allow before they suspect a flood. It rises with each false alarm. */
  readonly floodTolerance: Record<FloodSign, number> = { growth: 1, copies: 1 };
  /** The code that is searched, once it has been loaded. */
  code: TargetCode | undefined;
  /** The number of states that the current search has found so far. */
  currentStates = 0;
  /** True if a search has frozen the time from which the code computes a delay. */
  hasFrozenDelays = false;
  /** The numbers in the code that may limit a size, and that some workload was too small to exceed. */
  readonly unexceededCounts: number[] = [];
  /** The search on which a matcher failed. */
  failed: Search | undefined;
  /** The body gets a failing result behind a proxy, which notices whether it's read. */
  readonly resultsByProxy = new Map<SearchResult, SearchResult>();

  /** @param budgetScale multiplies the budget of work */
  constructor(budgetScale?: number) {
    this.budget = new WorkBudget(budgetScale);
    this.widening = new Widening(this.budget);
  }

  searchOf(result: SearchResult): Search | undefined {
    const original = this.resultsByProxy.get(result) ?? result;
    return this.searches.find((search) => search.result === original);
  }

  /** The number of executions of protocol code. */
  get executions(): number {
    return sum(this.searches, ({ result }) => result.coverage.executions);
  }

  /** The texts of the `todo`s that were reached. */
  get todos(): readonly string[] {
    return [...new Set(this.searches.flatMap(({ result }) => result.todos))];
  }
}

let current: SearchLog | undefined;

/** The log of the requirement that is running. Requirements run one after another. */
export function currentLog(): SearchLog | undefined {
  return current;
}

/** Sets the log that matchers report to. */
export function setCurrentLog(log: SearchLog | undefined): void {
  current = log;
}
