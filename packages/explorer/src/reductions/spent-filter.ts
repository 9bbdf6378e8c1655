/**
 * Removes *spent* messages, which their receiver will never react to again, from state vectors, so that states that
 * differ only in those are merged. `spent-messages.ts` works out which messages are spent.
 */

import { NoOpDeliveries } from "../search/compiled-reactions.ts";
import { SuccessorWriter, type WriterOptions } from "../search/successors.ts";
import type { Layout } from "../state/layout.ts";
import type { ScratchVector } from "../state/state-vector.ts";

/** A message, and a local state of its receiver in which it's spent. */
export type SpentPair = readonly [local: number, message: number];

export class SpentFilter {
  private readonly spent = new NoOpDeliveries();
  private readonly pairs: readonly SpentPair[];
  private readonly layout: Layout;

  constructor(pairs: readonly SpentPair[], layout: Layout) {
    this.pairs = pairs;
    this.layout = layout;
    for (const [local, message] of pairs) this.spent.add(local, message, 1);
  }

  /** Removes the messages that are spent in this vector's local states. */
  removeSpent(vector: ScratchVector): void {
    const { words } = vector;
    const { messages, processes } = this.layout;
    for (let at = messages; at < vector.length; at++) words[at]! &= ~this.spent.of(at - messages, words, processes);
    // The last word of a set is never 0, so that equal sets make equal vectors.
    while (vector.length > messages && words[vector.length - 1] === 0) vector.length--;
  }

  /** Returns whether all removed messages are still known to be spent. */
  agreesWith(liveMessages: MessageSets): boolean {
    return this.pairs.every(([local, message]) => !liveMessages.has(local, message));
  }
}

/**
 * Writes successors without spent messages. It's a subclass, because a branch in the inner loop would slow down all
 * other searches. Vectors are filtered before they are compared, so that resending a spent message doesn't count as a
 * change.
 */
export class FilteringWriter extends SuccessorWriter {
  private readonly spentFilter: SpentFilter;

  constructor(options: WriterOptions, spentFilter: SpentFilter) {
    super(options);
    this.spentFilter = spentFilter;
  }

  override emit(...args: Parameters<SuccessorWriter["emit"]>): boolean {
    this.spentFilter.removeSpent(this.vector);
    return super.emit(...args);
  }
}

/** One bitset of messages for each local state. */
export class MessageSets {
  private readonly sets: Int32Array[] = [];
  private readonly width: number;

  /** @param messages the maximum number of messages */
  constructor(messages: number) {
    this.width = (messages >>> 5) + 1;
  }

  /** The set of a local state, in words of 32 messages each. */
  of(local: number): Int32Array {
    return (this.sets[local] ??= new Int32Array(this.width));
  }

  has(local: number, message: number): boolean {
    return ((this.of(local)[message >>> 5]! >>> (message & 31)) & 1) === 1;
  }

  add(local: number, message: number): void {
    this.of(local)[message >>> 5]! |= 1 << (message & 31);
  }

  /** Propagates each local state's messages along these edges, up to a fixed point. */
  propagate(steps: readonly (readonly [from: number, to: number])[]): void {
    let hasChanged = true;
    while (hasChanged) {
      hasChanged = false;
      for (const [from, to] of steps) if (this.join(from, to)) hasChanged = true;
    }
  }

  /** Adds the messages of one local state to those of another. Returns whether any of them is new there. */
  private join(from: number, to: number): boolean {
    const source = this.of(from);
    const target = this.of(to);
    let addedBits = 0;
    for (let word = 0; word < source.length; word++) {
      addedBits |= source[word]! & ~target[word]!;
      target[word]! |= source[word]!;
    }
    return addedBits !== 0;
  }
}
