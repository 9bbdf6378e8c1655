/** The search options that a requirement sets. The grader adds the others, such as the executor. */
import type { ExploreOptions, SurveyOptions } from "@workbook/explorer";
import type { Always, Cluster, Goal, NodeId } from "@workbook/harness";
import type { Rng, SimulateOptions, SimulationConfig } from "@workbook/simulator";

type GraderOptions = "executor" | "onProgress" | "onFailedAudit" | "countdowns" | "pause" | "signal";

/** Options of an exploration. */
export interface SearchOptions extends Omit<ExploreOptions, GraderOptions> {
  /**
   * Lets a node resend or poll until it gives up, for the price of one early timeout or one lost message. Turn it off
   * if a property holds only because the faults can't use up a node's attempts. The default comes from `exercise.json`.
   */
  readonly freeResends?: boolean | undefined;
}

/** Options of a survey. */
export type SurveyTargetOptions<S> = Omit<SurveyOptions<S>, GraderOptions>;

/** Options of a simulation. */
export type SimulationOptions = Omit<SimulateOptions, GraderOptions | "shrinks"> & {
  /** True for a workload so large that correct code may reach the checker's own limits in it. @internal */
  readonly isStressTest?: boolean;
};

/** A generated cluster, with the properties to check and any network and fault settings of its own. */
export interface FuzzCase
  extends Partial<SimulationConfig>,
    Pick<SimulateOptions, "always" | "sometimes" | "eventually"> {
  /** Built by a definition in the exercise's `given/cluster.ts`. */
  readonly cluster: Cluster;
}

/** What to fuzz, and the network and fault settings that differ from the defaults in `fuzz.ts`. */
export interface FuzzOptions extends Partial<SimulationConfig> {
  /** The number of clusters. The first ones are small. */
  readonly clusters: number;
  /** The latency of each message. Default: `logNormal(10, 300)`. */
  readonly latency?: SimulationConfig["latency"];
  /**
   * The faults that may happen until `faultsMs`. Default: `crash` 0.03, `drop` and `duplicate` 0.1, `partition` 0.01,
   * `slow` 0.2, and an `outage` of `exponential(500)`.
   */
  readonly faults?: SimulationConfig["faults"];
  /** What to test, by name. */
  readonly scenarios: Readonly<Record<string, (rng: Rng) => FuzzCase>>;
}

/**
 * Why a fault doesn't apply: one reason for the whole cluster, or one for each node or link (`a->b`). `*` stands for
 * any node.
 */
export type Exemption = string | Readonly<Record<string, string>>;

/** What must hold however long a fault lasts, and the faults that the exercise's rules don't allow. */
export interface OutlastOptions extends Pick<SimulateOptions, "always" | "eventually"> {
  /** Every fault is tried everywhere, except for these. Default: none. */
  readonly exempt?: {
    /** The links that lose no messages. */
    readonly drops?: Exemption;
    /** The links that lose only every other message, and never two in a row. */
    readonly bursts?: Exemption;
    /** The links that deliver no message twice. */
    readonly duplicates?: Exemption;
    /** The nodes that never crash. */
    readonly crashes?: Exemption;
    /** The nodes that never pause. */
    readonly pauses?: Exemption;
  };
  /** The nodes that never restart after a crash. At most one of them crashes in a run. Default: none. */
  readonly staysDown?: readonly NodeId[];
  /**
   * The types of the replies that mean "try again later". If a fault causes such replies, it lasts until there have
   * been more of them than any retry limit in the code. The reference solution must meet such a fault. Default: none.
   */
  readonly refusals?: readonly string[];
}

/** Options for playing a script. */
export interface PlayOptions {
  /** Invariants to check after each step. */
  readonly always?: readonly Always[];
  /** Goals that must hold when the script ends. */
  readonly eventually?: readonly Goal[];
}

/** A table that a requirement can return. A passing grade shows it. */
export interface Debrief {
  /** The sentence above the table. */
  readonly caption: string;
  /** The headings. */
  readonly columns: readonly string[];
  /** The cells, row by row. */
  readonly rows: readonly (readonly string[])[];
}
