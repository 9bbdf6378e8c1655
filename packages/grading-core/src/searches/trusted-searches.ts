/** Searches of the course's own, trusted protocols. They are the oracle for a learner's answers. */
import { type Exploration, explore, type Survey, survey } from "@workbook/explorer";
import {
  type Cluster,
  inProcessExecutor,
  type LiveExecutor,
  type Message,
  type Plain,
  sourceOf,
  type Violation,
} from "@workbook/harness";
import { platform } from "../platform.ts";
import type { SearchOptions, SurveyTargetOptions } from "./search-options.ts";

/**
 * Returns an in-process executor for one of the course's own clusters.
 *
 * @param cluster one whose nodes are the course's code, not a learner's
 */
export function ownNodes(cluster: Cluster): LiveExecutor {
  return inProcessExecutor(sourceOf(cluster), platform().hostEnvironment());
}

/** Searches the course's own protocols, and adds up their states and transitions. */
export class OwnSearches {
  /** The states that this object's searches have visited, summed over all of them. */
  states = 0;
  /** The transitions that this object's searches have taken, summed over all of them. */
  transitions = 0;

  /**
   * Explores a cluster of the course's own nodes.
   *
   * @param cluster one whose nodes are the course's code, not a learner's
   * @param options the network, the fault budgets and the properties
   */
  async explore(cluster: Cluster, options: SearchOptions): Promise<Exploration> {
    return this.addCoverage(await explore(cluster, { ...options, executor: ownNodes(cluster) }));
  }

  /**
   * Surveys clusters of the course's own nodes.
   *
   * @param clusters the same protocol with different parameters, such as each combination of votes
   * @param options the monitor to run beside the nodes, and the check of the resulting state graph
   */
  async survey<S>(clusters: readonly Cluster[], options: SurveyTargetOptions<S>): Promise<Survey<S>> {
    const subjects = clusters.map((cluster) => ({ cluster, executor: ownNodes(cluster) }));
    return this.addCoverage(await survey(subjects, options));
  }

  private addCoverage<R extends Exploration>(result: R): R {
    this.states += result.coverage.states;
    this.transitions += result.coverage.transitions;
    return result;
  }
}

/** The questions of an examination, and the check of their answers. */
export interface ExamineOptions {
  /** The subject in a few words. Together with the cluster it names this examination. */
  readonly about: string;
  /** Generates the questions. Each is delivered to a node that has just started, and is answered by one observation. */
  readonly questions: (own: OwnSearches) => Promise<readonly Message[]>;
  /** Finds a run that shows a bug in the answers, if there is one. Searches of the course's own protocols may help. */
  readonly judge: (
    answers: readonly Plain[],
    own: OwnSearches,
    questions: readonly Message[],
  ) => Promise<Violation | undefined>;
}
