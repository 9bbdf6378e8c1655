/**
 * Determinism audits, which make it safe to memoize transitions and to merge local states. A node's *history* is the
 * list of its inputs since it started. Each new transition is executed a second time in freshly evaluated modules. If
 * two histories lead to the same local state, the node must also respond to every input the same way after both. A node
 * that disagrees with itself after the same history is nondeterministic; one that disagrees only after the other
 * history has state outside its fields.
 */
import type { Cluster, Executor, Input, NodeId, StepRequest, StepResult } from "@workbook/harness";
import { mayHoldOpaqueFunction, resultsEqual } from "@workbook/harness/internal";
import { type History, inputsOf, type Local, memoEntryOf } from "./interning.ts";

/** How often a local state's second history may be replaced. Each replacement audits all memoized inputs again. */
const maxReplacements = 3;
/** The same limit if a field holds a function, which can hide a counter that shows only after many inputs. */
const maxReplacementsWithFunctions = 12;

/**
 * Thrown when a node behaves differently after two merged histories. The search restarts without merging that node's
 * histories.
 */
export class UnsoundMerge extends Error {
  readonly node: number;

  constructor(node: number) {
    super("two histories with equal fields behave differently");
    this.node = node;
  }
}

/**
 * Thrown when a node first reads the clock, in a state that merges histories whose clocks differ. The search restarts
 * with the time as part of that node's state.
 */
export class MergedTimes extends UnsoundMerge {}

/**
 * Thrown when a memoized transition that the search has used turns out to be nondeterministic. The search reruns with
 * the corrected one.
 */
export class MemoInvalidated extends Error {}

/**
 * An executor that drops the parts of a node's state that static analysis found irrelevant. If an audit shows that they
 * do matter, the node's full state is used from then on.
 */
export class EffectiveState implements Executor {
  private readonly nodes: readonly NodeId[];
  private readonly executor: Executor;
  private readonly reducedNodes = new Set<NodeId>();
  private readonly fullStateNodes = new Set<NodeId>();
  private readonly timedNodes = new Set<NodeId>();
  private readonly onFailedAudit: (() => void) | undefined;

  constructor(cluster: Cluster, executor: Executor, onFailedAudit?: () => void) {
    this.onFailedAudit = onFailedAudit;
    this.nodes = Object.keys(cluster.nodes);
    this.executor = executor;
  }

  async execute(requests: readonly StepRequest[]): Promise<readonly StepResult[]> {
    const results = await this.executor.execute(requests);
    return results.map((result, index) => {
      const { node } = requests[index]!;
      const reduced = this.reduce(node, result);
      return this.timedNodes.has(node) ? { ...reduced, readsClock: true } : reduced;
    });
  }

  private reduce(node: NodeId, result: StepResult): StepResult {
    if (!result.effective || this.fullStateNodes.has(node)) return result;

    this.reducedNodes.add(node);
    return { ...result, ...result.effective, proof: undefined };
  }

  /** Makes the time part of a node's state from its start, and not only from its first reading of the clock. */
  keepTime(node: number): void {
    this.timedNodes.add(this.nodes[node]!);
  }

  /** Uses a node's full state from now on. Returns false if nothing had been dropped. */
  useFullState(node: number): boolean {
    const name = this.nodes[node]!;
    this.onFailedAudit?.();
    this.fullStateNodes.add(name);
    return this.reducedNodes.delete(name);
  }
}

/** An execution whose result is only compared with the memoized one. */
export interface Audit {
  readonly local: Local;
  readonly number: number;
  readonly history: History;
}

/** Makes a request that replays a history, and then gives the node one more input. */
export function replayRequest(node: string, history: History | undefined, input: Input, fresh = false): StepRequest {
  const isStart = input.kind === "start";
  return { node, history: isStart ? [] : inputsOf(history), input, fresh, compares: false };
}

/** Keeps a second history of each local state, and lists the audits that are due. */
export class Auditor {
  private dueAudits: Audit[] = [];

  /** Records another history of a known local state. It becomes the second history if it's likely to reveal more. */
  addHistory(local: Local, history: History): void {
    if (local.status !== "up") return;

    const { firstHistory, secondHistory } = local;
    const isKnown = isSameHistory(history, firstHistory) || isSameHistory(history, secondHistory);
    if (isKnown) return;

    if (secondHistory) {
      if (!this.isWorthReplacing(local, history.length - secondHistory.length)) return;
      local.replacements++;
    }

    local.secondHistory = history;
    for (const number of local.memo.keys()) this.dueAudits.push({ local, number, history });
  }

  /** Returns the audits that became due since the last call. */
  takeDueAudits(): Audit[] {
    const audits = this.dueAudits;
    this.dueAudits = [];
    return audits;
  }

  /**
   * Prefers longer histories, which can hide more state. Between equally long ones, the choice is arbitrary but
   * deterministic.
   */
  private isWorthReplacing({ replacements, number, reported }: Local, extraLength: number): boolean {
    const limit = mayHoldOpaqueFunction(reported.fields) ? maxReplacementsWithFunctions : maxReplacements;
    if (replacements >= limit) return false;

    const winsTie = (number + replacements) % 2 === 0;
    return extraLength > 0 || (extraLength === 0 && winsTie);
  }
}

/** Comparing references is enough, because inputs are interned and histories share their prefixes. */
function isSameHistory(left: History, right: History | undefined): boolean {
  return left.input === right?.input && left.previous === right.previous;
}

/**
 * Finds the cause of a disagreement. If both runs had the same history, the node is not deterministic. If the histories
 * differ, the merge may be wrong.
 * @throws UnsoundMerge if the first history, run again, gives the memoized result, which proves the merge wrong
 */
export async function diagnoseDisagreement(
  executor: Executor,
  node: string,
  audit: Audit,
  result: StepResult,
): Promise<void> {
  const { local, number, history } = audit;
  if (isSameHistory(history, local.firstHistory)) return;

  const { input } = memoEntryOf(local, number);
  const [rerunResult] = await executor.execute([replayRequest(node, local.firstHistory, input, true)]);
  if (rerunResult && resultsEqual(rerunResult, result)) throw new UnsoundMerge(local.node);
}

/**
 * Runs a search until no audit fails. If a node turns out to hide state, a new attempt begins. If a transition turns
 * out to be nondeterministic, the same attempt reruns with the corrected one.
 *
 * @param unmergeable the nodes known to hide state; those that are found here are added
 * @param begin makes a new attempt
 * @param state the executor that drops irrelevant state, if the search uses one
 */
export async function retryAfterAudit<A, R>(
  unmergeable: Set<number>,
  begin: () => A,
  run: (attempt: A) => Promise<R>,
  state?: EffectiveState,
): Promise<R> {
  let attempt = begin();
  while (true) {
    try {
      return await run(attempt);
    } catch (error) {
      if (error instanceof MemoInvalidated) continue;
      if (!(error instanceof UnsoundMerge) || unmergeable.has(error.node)) throw error;

      // The hidden state may just be the time, or what the static analysis dropped, so try those before giving up.
      if (state && error instanceof MergedTimes) state.keepTime(error.node);
      else if (!state?.useFullState(error.node)) unmergeable.add(error.node);
      attempt = begin();
    }
  }
}

/** The note for the author of a node that hides state. */
export function hiddenStateNote(node: string): string {
  return `${node} keeps state outside its public fields, so the checker has to compare its whole history and explores more states; keep all state in fields`;
}
