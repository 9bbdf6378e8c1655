/**
 * A state-space reduction for `forgetless` networks, which keep every message forever so that it can be delivered
 * again. It's similar to dead-variable elimination. A message is spent if its receiver will never react to it again,
 * whatever else happens.
 *
 * Dropping spent messages is sound: every run with one is also possible without it, with the same faults or fewer. The
 * analysis assumes nothing about the nodes' code. It's a dataflow analysis on each receiver's graph of local states,
 * which executes any delivery that isn't memoized yet.
 */
import type { NodeStatus } from "@workbook/harness";
import type { ClusterSystem } from "../cluster/cluster-system.ts";
import { changesNothing } from "../search/compiled-reactions.ts";
import { Kind, type PossibleEvent } from "../search/move.ts";
import type { Search } from "../search/search.ts";
import type { Reaction } from "../search/system.ts";
import { MessageSets, SpentFilter, type SpentPair } from "./spent-filter.ts";

/**
 * The maximum number of deliveries to probe per round. Executions are limited, and few are missing after a large
 * search.
 */
const maxProbes = 2_000;
/** The maximum number of probing rounds. Each can lead receivers into new local states that no real run reaches. */
const maxRounds = 8;

interface SpentOptions {
  readonly system: ClusterSystem;
  /** The events that may happen to a process between its steps, by its status. */
  readonly eventsAt: (status: NodeStatus) => readonly PossibleEvent[];
  /** The maximum number of distinct messages. */
  readonly maxMessages: number;
}

/** Finds spent messages, from what searches have seen so far. */
export class SpentMessages {
  /** The messages that may have been sent while their receiver is in a local state. */
  private readonly sentMessages: MessageSets;
  private readonly options: SpentOptions;

  constructor(options: SpentOptions) {
    this.options = options;
    this.sentMessages = new MessageSets(options.maxMessages);
  }

  /** Records which messages are in flight in which local states of their receivers. */
  observe(search: Search): void {
    const { system } = this.options;
    const { messages } = search.layout;
    for (let state = 0; state < search.table.size; state++) {
      const { words, length } = search.table.read(state);
      for (let at = messages; at < length; at++) {
        for (let bits = words[at]!; bits !== 0; bits &= bits - 1) {
          const message = ((at - messages) << 5) + 31 - Math.clz32(bits & -bits);
          this.sentMessages.add(words[system.receiver(message)]!, message);
        }
      }
    }
  }

  /**
   * Computes the live messages for each local state of a receiver. Any other message that may have been sent to it is
   * spent.
   *
   * @returns `undefined` if there are too many messages, or too many deliveries to probe
   */
  async findLive(): Promise<MessageSets | undefined> {
    const { system, maxMessages } = this.options;
    for (let round = 0; round < maxRounds && !system.endless; round++) {
      if (system.messages.size > maxMessages) return undefined;

      const steps = this.listSteps();
      // The network never forgets a message, so it's still in flight in all later local states.
      this.sentMessages.propagate(steps);
      const liveMessages = this.addReactingMessages(new MessageSets(maxMessages));
      liveMessages.propagate(steps.map(([from, to]) => [to, from]));

      const probes = this.listUnprobed(liveMessages);
      if (probes.length === 0) return liveMessages;
      if (probes.length > maxProbes) return undefined;

      for (const [local, message] of probes) system.deliver(local, message);
      await system.resolve();
    }
    return undefined;
  }

  /** Lists the pairs of local state and message in which the message may have been sent, but isn't live. */
  listSpent(liveMessages: MessageSets): SpentPair[] {
    const pairs: SpentPair[] = [];
    this.forEachSent((local, message) => {
      if (!liveMessages.has(local, message)) pairs.push([local, message]);
    });
    return pairs;
  }

  /** All known edges between local states, including crashes and restarts. */
  private listSteps(): [number, number][] {
    const { system, eventsAt } = this.options;
    const steps: [number, number][] = [];
    for (let local = 0; local < system.locals.size; local++) {
      const memoizedOutcomes = [...system.locals.get(local).memo.values()].flatMap(
        ({ reaction: { outcomes, crashOutcomes } }) => [...outcomes, ...crashOutcomes],
      );
      const events = eventsAt(system.status(local)).filter(({ kind }) => kind !== Kind.restart);
      const afterEvents = events.flatMap(({ kind }) => system.applyEvent(local, kind).outcomes);

      const next = new Set([...memoizedOutcomes, ...afterEvents].map((outcome) => outcome.local));
      for (const to of next) if (to !== local) steps.push([local, to]);
    }
    return steps;
  }

  /** Adds the messages to which a local state is known to react. */
  private addReactingMessages(liveMessages: MessageSets): MessageSets {
    this.forEachSent((local, message) => {
      const reaction = this.memoizedReaction(local, message);
      const changesState = reaction && !changesNothing(local, reaction);
      // A call's messages change when the call ends.
      const belongsToCall = this.options.system.concerns(message) >= 0;
      if (changesState || belongsToCall) liveMessages.add(local, message);
    });
    return liveMessages;
  }

  /** The pairs of local state and message that look spent, but whose delivery hasn't been executed yet. */
  private listUnprobed(liveMessages: MessageSets): SpentPair[] {
    const { system } = this.options;
    return this.listSpent(liveMessages).filter(([local, message]) => {
      return system.status(local) === "up" && !this.memoizedReaction(local, message);
    });
  }

  private forEachSent(visit: (local: number, message: number) => void): void {
    const { locals, messages } = this.options.system;
    for (let local = 0; local < locals.size; local++)
      for (let message = 0; message < messages.size; message++)
        if (this.sentMessages.has(local, message)) visit(local, message);
  }

  private memoizedReaction(local: number, message: number): Reaction | undefined {
    const { system } = this.options;
    return system.locals.get(local).memo.get(system.deliveryInput(message))?.reaction;
  }
}

/**
 * The maximum number of reduced searches. One can reveal that a message wasn't spent after all, and the next one then
 * keeps it.
 */
const maxTries = 3;

/**
 * Searches again, without spent messages.
 *
 * @param largeSearch a search that has stopped at its size threshold
 * @param begin makes a new search
 * @returns the reduced search, if it's proven to have omitted only spent messages
 */
export async function searchWithoutSpent(
  largeSearch: Search,
  options: SpentOptions,
  begin: (spentFilter: SpentFilter) => Search,
): Promise<Search | undefined> {
  const analysis = new SpentMessages(options);
  analysis.observe(largeSearch);
  let liveMessages = await analysis.findLive();

  for (let tries = 0; liveMessages && tries < maxTries; tries++) {
    const filter = new SpentFilter(analysis.listSpent(liveMessages), largeSearch.layout);
    const search = begin(filter);
    await search.run();
    if (search.stopReason) return undefined;

    analysis.observe(search);
    // The search may have led receivers into new local states. They, too, must not react to what was left out.
    liveMessages = await analysis.findLive();
    if (liveMessages && filter.agreesWith(liveMessages)) return search;
  }
  return undefined;
}
