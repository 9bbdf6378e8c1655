/**
 * Counterexample-guided refinement of the order of timers. A search first orders a node's timers only by their lengths,
 * which keeps a polling loop finite, and allows every real run. If its counterexample fires a timer ahead of one that
 * is due earlier, the search starts over, and tracks the deadlines.
 */
import type { Exploration, ExploreOptions } from "@workbook/explorer";
import { TimerZone } from "@workbook/explorer/internal";
import {
  type Choice,
  type Conditions,
  type Effect,
  type Envelope,
  type Executor,
  type Input,
  inputOf,
  LocalState,
  type Trace,
} from "@workbook/harness";
import { type BudgetName, budgetNames, budgetOf, isAllowed, isNodeEvent, nodeEvents } from "@workbook/harness/internal";

/** How long a node may wait for a message if nothing can hold it up. */
const promptMessageMs = 1000;

/** Whether a fault can hold up a message, or the node that would send it. */
const delaysMessages: Record<BudgetName, boolean> = {
  crashes: true,
  restarts: false,
  drops: false,
  duplicates: false,
  timeouts: true,
  partitions: true,
  pauses: true,
};

export class TimerOrder {
  private readonly nodesWithTimers = new Set<string>();
  private mayDelayMessages: boolean;

  constructor({ network, faults }: Conditions) {
    const hasDelayingFault = budgetNames.some((name) => delaysMessages[name] && isAllowed(budgetOf(faults, name)));
    this.mayDelayMessages = network === "forgetless" || hasDelayingFault;
  }

  /** Wraps an executor, to learn from its steps what can delay a message. */
  watch(executor: Executor): Executor {
    return {
      execute: async (requests) => {
        const results = await executor.execute(requests);
        for (const [index, { effects }] of results.entries())
          for (const effect of effects) this.noteEffect(requests[index]!.node, effect);
        return results;
      },
    };
  }

  /** Returns whether each node's timers can fire in the order of this run. */
  isPossible({ steps, nodes, messages }: Trace): boolean {
    return nodes.every((node) => {
      let local = new LocalState(0, []);
      let zone = new TimerZone(this.maxWaitMs);

      for (const { choice, effects } of steps.filter((step) => step.node === node)) {
        const pausesNode = isNodeEvent(choice) && nodeEvents[choice.kind].to === "paused";
        if (pausesNode) zone = zone.afterPause();
        const input = findInput(choice, messages);
        if (!input) continue;
        if (!zone.allows(input)) return false;

        if (input.kind === "start") local = new LocalState(0, []);
        local.receive(input);
        for (const effect of effects) local.apply(effect as Effect);
        zone = zone.afterStep(input, local);
      }
      return true;
    });
  }

  async searchInOrder(search: (options: Pick<ExploreOptions, "zone">) => Promise<Exploration>): Promise<Exploration> {
    const { maxWaitMs } = this;
    const result = await search({ zone: new TimerZone(maxWaitMs) });

    // The search may have found that messages can take longer than it assumed.
    const isConclusive = result.violation !== undefined || maxWaitMs === this.maxWaitMs;
    return isConclusive ? result : this.searchInOrder(search);
  }

  /**
   * The longest that a message may take. If several nodes have timers, a message may be waiting for another node's
   * timer. Deadlines aren't compared across nodes, so there is no bound then.
   */
  private get maxWaitMs(): number {
    return this.mayDelayMessages || this.nodesWithTimers.size > 1 ? Infinity : promptMessageMs;
  }

  private noteEffect(node: string, effect: Effect): void {
    const hasTimeout = effect.kind === "call" && effect.timeoutMs !== undefined;
    if (hasTimeout || effect.kind === "setTimer" || effect.kind === "sleep") this.nodesWithTimers.add(node);
    if (effect.kind === "call" && effect.retry) this.mayDelayMessages = true;
  }
}

/** The input that a choice gives its node, as far as it affects timers. */
function findInput(choice: Choice, messages: Trace["messages"]): Input | undefined {
  switch (choice.kind) {
    case "start":
    case "restart":
      return { kind: "start", incarnation: 0, log: [] };
    case "deliver":
      return inputOf(messages.find(({ number }) => number === choice.message) as Envelope);
    case "timer":
    case "wake":
    case "expire":
      return choice;
    default:
      return undefined;
  }
}
