/** The search options that a requirement sets. The grader adds the others, such as the executor. */
import type { ExploreOptions, SurveyOptions } from "@workbook/explorer";
import type { Always, Cluster } from "@workbook/harness";
import type { Rng, SimulateOptions, SimulationConfig } from "@workbook/simulator";

type GraderOptions = "executor" | "onProgress" | "onFailedAudit" | "pause" | "signal";

/** Options of an exploration. */
export interface SearchOptions extends Omit<ExploreOptions, GraderOptions> {
  /** @deprecated It has no effect: long random runs decide every search that doesn't finish. @hidden */
  readonly mayHaveNoEnd?: boolean;
}

/** Options of a survey. */
export type SurveyTargetOptions<S> = Omit<SurveyOptions<S>, GraderOptions>;

/** Options of a simulation. */
export type SimulationOptions = Omit<SimulateOptions, GraderOptions | "shrinks">;

/** A generated cluster, with the properties to check and any network and fault settings of its own. */
export interface FuzzCase
  extends Partial<SimulationConfig>,
    Pick<SimulateOptions, "always" | "sometimes" | "eventually"> {
  readonly cluster: Cluster;
}

/** What to fuzz, and the network and fault settings that differ from the defaults in `fuzz.ts`. */
export interface FuzzOptions extends Partial<SimulationConfig> {
  /** The number of clusters. The first ones are small. */
  readonly clusters: number;
  /**
   * What to test, by name. The scenarios take turns, each generating one cluster, and a failure names its scenario. A `sometimes` goal must be
   * reached in at least one run.
   */
  readonly scenarios?: Readonly<Record<string, (rng: Rng) => FuzzCase>>;
  /**
   * A single scenario without a name.
   * @deprecated Use {@link scenarios}.
   */
  readonly draw?: (rng: Rng) => FuzzCase;
}

/** Options for playing a script. */
export interface PlayOptions {
  /** Invariants to check after each step. */
  readonly always?: readonly Always[];
}
