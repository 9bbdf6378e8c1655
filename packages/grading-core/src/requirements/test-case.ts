/**
 * The tools that a requirement's body can call, and their options.
 */

import type { Bound, Exploration, Survey } from "@workbook/explorer";
import type { Always, Cluster, Faults, Goal, SearchResult } from "@workbook/harness";
import type { Rng, Simulation } from "@workbook/simulator";
import type { FunctionTest } from "../calls/function-test.ts";
import type { NodeCommand } from "../scripting/script-run.ts";
import type { Measurement, MeasureOptions } from "../searches/measure-target.ts";
import type {
  Debrief,
  FuzzCase,
  FuzzOptions,
  OutlastOptions,
  SearchOptions,
  SimulationOptions,
  SurveyTargetOptions,
} from "../searches/search-options.ts";
import type { ExamineOptions } from "../searches/trusted-searches.ts";
import type { Property } from "./observer.ts";

/** A requirement's id and points, and the concept, bug and hint that belong to it. */
export interface RequirementOptions {
  /** Unique in its exercise. */
  readonly id: string;
  /** Any total works, because a class scales it. The points of each of the course's own exercises sum to 100. */
  readonly points: number;
  /** The concept that it is about. */
  readonly concept?: string;
  /** The common bug that breaks it, by the name of its mutant. */
  readonly mutant?: string;
  /** The name of the hint that helps. */
  readonly hint?: string;
}

/**
 * The properties of a search. Each is a one-line property of `@workbook/checker`, or one with a monitor of
 * `@workbook/harness`.
 */
export interface StatedProperties {
  /** Properties of any kind. Default: none. */
  readonly properties?: readonly (Property | Always | Goal)[];
  /** Invariants. Default: none. */
  readonly always?: readonly (Property | Always)[] | undefined;
  /** Goals that some run must reach. Default: none. */
  readonly sometimes?: readonly (Property | Goal)[] | undefined;
  /** Goals that must remain reachable, which only `explore` checks. Default: none. */
  readonly possible?: readonly Goal[] | undefined;
  /** Goals that every run must reach once the faults stop. Default: none. */
  readonly eventually?: readonly (Property | Goal)[] | undefined;
}

/** Options that also accept one-line properties. */
type Stated<Options> = Omit<Options, keyof StatedProperties> & StatedProperties;

/** The options of {@link RequirementTools.explore | explore}. */
interface ExploreToolOptions extends Stated<Omit<SearchOptions, "network" | "faults">> {
  /** Default: `multiset`, which reorders messages freely, but loses or duplicates them only as `faults` allows. */
  readonly network?: SearchOptions["network"];
  /** The faults that may happen. Default: none, and as many `restarts` as `crashes`. */
  readonly faults?: Partial<Faults>;
  /** Limits of the search. Default: this search's share of the requirement's work budget. */
  readonly bound?: Bound;
}

/** The options of {@link RequirementTools.simulate | simulate}. */
interface SimulateToolOptions extends Stated<SimulationOptions> {}

/** The options of {@link RequirementTools.outlast | outlast}. */
interface OutlastToolOptions extends Stated<OutlastOptions> {}

/** A generated cluster with its properties. Its network and fault settings default to those of the whole `fuzz`. */
interface FuzzScenario extends Stated<FuzzCase> {}

/** The options of {@link RequirementTools.fuzz | fuzz}. */
interface FuzzToolOptions extends Omit<FuzzOptions, "scenarios" | "draw"> {
  /**
   * What to test, by name. The scenarios take turns, each generating one cluster, and a failure names its scenario. A
   * `sometimes` goal must be reached in at least one run.
   */
  readonly scenarios: Readonly<Record<string, (rng: Rng) => FuzzScenario>>;
}

/**
 * The searches that a requirement's body can run. They run the code that is being graded: a learner's, the reference,
 * or a mutant.
 */
export interface RequirementTools {
  /**
   * Checks the properties in every schedule of a cluster of the learner's nodes, within the fault budgets.
   *
   * @param cluster built by a definition in the exercise's `given/cluster.ts`
   * @param options the network, the fault budgets and the properties
   * @example
   * ```ts
   * import { requirement } from "@workbook/grading";
   * import { none } from "@workbook/harness";
   * import { noEffectTwice } from "@workbook/properties";
   * import { expect } from "vitest";
   * import { warmUp } from "#given/cluster.ts";
   *
   * requirement("a retried order ships once", { id: "retried", points: 10 }, async ({ explore }) => {
   *   const faults = { ...none, drops: 1, timeouts: 1 };
   *   expect(await explore(warmUp({ orders: 2 }), { network: "multiset", faults, always: [noEffectTwice] })).toHold();
   * });
   * ```
   */
  explore(cluster: Cluster, options: ExploreToolOptions): Promise<Exploration>;
  /**
   * Enumerates the global states of several clusters in failure-free runs, and checks them together.
   *
   * @param clusters the same protocol with different parameters, such as each combination of votes
   * @param options the monitor to run beside the nodes, and the check of the resulting state graph
   * @example In a requirement of exercise 03
   * ```ts
   * const clusters = assignments(2).map((votes) => threePhaseCommit({ votes }));
   * const result = await survey(clusters, {
   *   network: "multiset",
   *   watch: votesCast,
   *   judge: noStateBesideBothOutcomes,
   * });
   * expect(result).toHold();
   * ```
   */
  survey<S>(clusters: readonly Cluster[], options: SurveyTargetOptions<S>): Promise<Survey<S>>;
  /**
   * Sends questions to a cluster of one node, and checks its answers.
   *
   * @param cluster has one node, which wraps the learner's function
   * @param options generates the questions, and judges the answers
   * @example In a requirement of exercise 08
   * ```ts
   * const quorums = { commit: 2, abort: 2 };
   * const result = await examine(analysis({}), {
   *   about: "a side that knows the outcome",
   *   questions: async () => [{ type: "classify", sides: [["committed"]], quorums }],
   *   async judge([verdicts]) {
   *     expect(verdicts).toEqual(["commit"]);
   *     return undefined; // Or a run that shows the harm of a wrong answer.
   *   },
   * });
   * expect(result).toHold();
   * ```
   */
  examine(cluster: Cluster, options: ExamineOptions): Promise<Exploration>;
  /** Tests a function, and reports the smallest call that fails. @internal */
  examine(cluster: Cluster, options: ExamineOptions | FunctionTest): Promise<Exploration>;
  /**
   * Runs a cluster of the learner's nodes once for each seed, under virtual time. It is for clusters that are too large
   * to explore.
   *
   * @param cluster built by a definition in the exercise's `given/cluster.ts`
   * @param options the seeds, the latency, the probabilities of faults and the properties
   * @example
   * ```ts
   * import { requirement } from "@workbook/grading";
   * import { noEffectTwice } from "@workbook/properties";
   * import { calm, uniform } from "@workbook/simulator";
   * import { expect } from "vitest";
   * import { warmUp } from "#given/cluster.ts";
   *
   * requirement("each of 40 orders ships once", { id: "many", points: 10 }, async ({ simulate }) => {
   *   const network = { latency: uniform(1, 50), faults: { ...calm, drop: 0.1 } };
   *   expect(await simulate(warmUp({ orders: 40 }), { ...network, seeds: 20, always: [noEffectTwice] })).toHold();
   * });
   * ```
   */
  simulate(cluster: Cluster, options: SimulateToolOptions): Promise<Simulation>;
  /**
   * Fuzzes the learner's nodes: simulates many generated clusters, small and large, under every kind of fault.
   *
   * @param options `clusters` is how many to generate, and `scenarios` has named functions that each generate a cluster
   * with its properties
   * @example In a requirement of exercise 00
   * ```ts
   * const result = await fuzz({
   *   clusters: 4,
   *   faults: { ...calm, drop: 0.2, duplicate: 0.2 },
   *   scenarios: {
   *     "up to ten orders": (rng) => ({
   *       cluster: warmUp({ orders: 1 + rng.below(10) }),
   *       always: [noEffectTwice],
   *     }),
   *   },
   * });
   * expect(result).toHold();
   * ```
   */
  fuzz(options: FuzzToolOptions): Promise<Simulation>;
  /**
   * Checks that the learner's nodes never give up, and never rely on time. It loses messages on each link, and crashes
   * and pauses each node, for longer than any number or duration in their code. Then the `eventually` goals must be
   * reached.
   *
   * @param cluster a small one, because each of its messages and steps is the start of several runs
   * @param options the properties, and the faults that the rules don't allow, each with its reason
   * @example
   * ```ts
   * import { eventually } from "@workbook/checker";
   * import { requirement } from "@workbook/grading";
   * import { expect } from "vitest";
   * import { warmUp } from "#given/cluster.ts";
   *
   * const receipt = eventually("the receipt arrives", ({ emittedBy }) => emittedBy("customer").length > 0);
   * const exempt = { crashes: "These nodes have no log." };
   *
   * requirement("the customer never gives up", { id: "persistent", points: 10 }, async ({ outlast }) => {
   *   expect(await outlast(warmUp({ orders: 1 }), { properties: [receipt], exempt })).toHold();
   * });
   * ```
   * @example Repeating a refusal, in a requirement of exercise 14
   * ```ts
   * // While the bank is paused, the receiver answers each retry with `conflict`.
   * const cluster = conversation({ says: "charge k 4200", bank: "forgetful", declines: 0 });
   * const reason = "This requirement is about a slow bank.";
   * const result = await outlast(cluster, {
   *   refusals: ["conflict"],
   *   exempt: { drops: reason, duplicates: reason, crashes: reason },
   *   eventually: [effect(eventually, "the last reply", "client", { type: "done" })],
   * });
   * expect(result).toHold();
   * ```
   */
  outlast(cluster: Cluster, options: OutlastToolOptions): Promise<Simulation>;
  /**
   * Plays one schedule on a cluster of the learner's nodes, and keeps the run for a diagram. Only the script drops or
   * duplicates messages.
   *
   * @param cluster built by a definition in the exercise's `given/cluster.ts`
   * @param script the commands to carry out, in order, once all nodes have started
   * @param options the invariants to check after each step
   * @example
   * ```ts
   * import { requirement } from "@workbook/grading";
   * import { noEffectTwice } from "@workbook/properties";
   * import { warmUp } from "#given/cluster.ts";
   *
   * requirement("a duplicate order ships once", { id: "mine", points: 10 }, async ({ play }) => {
   *   const duplicate = { do: "repeat", from: "customer", to: "shop" } as const;
   *   await play(warmUp({ orders: 1 }), [duplicate, { do: "settle" }], { always: [noEffectTwice] });
   * });
   * ```
   */
  play(
    cluster: Cluster,
    script: readonly NodeCommand[],
    options?: Pick<StatedProperties, "always" | "eventually" | "properties">,
  ): Promise<SearchResult>;
  /**
   * The numbers in the graded code that may limit its attempts or a size. Absent where no code is loaded.
   *
   * @param limit the lowest number that the requirement can't exceed. From there up, they're left out, and reported as not checked
   * @internal
   */
  retryCounts?(limit?: number): Promise<readonly number[]>;
  /**
   * Runs a cluster once, without faults and at 1 ms per message, for a {@link Debrief}. A run that fails returns
   * `undefined`, and costs no points. Absent where no code is loaded.
   *
   * @param cluster built by a definition in the exercise's `given/cluster.ts`
   * @param options how long to run, and what to look at
   * @internal
   */
  measure?(cluster: Cluster, options: MeasureOptions): Promise<Measurement | undefined>;
}

/** A requirement's body runs searches, and asserts on their results with `expect(…).toHold()`. */
// biome-ignore lint/suspicious/noConfusingVoidType: most bodies are a `Promise<void>`, which `undefined` wouldn't accept
export type RequirementBody = (tools: RequirementTools) => Promise<void | {
  /** A table for a passing grade to show. */
  readonly debrief: Debrief;
}>;
