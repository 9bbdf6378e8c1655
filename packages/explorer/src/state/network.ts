/**
 * The in-flight messages at the end of a state vector: a sorted list, a queue for each FIFO link, or a bitset on a
 * `forgetless` network, which keeps every message forever so that it can be delivered again.
 */

import type { System } from "../search/system.ts";
import type { ScratchVector } from "./state-vector.ts";

/** Operations on the in-flight messages of a state vector. */
export interface MessageStore {
  has(words: Int32Array, length: number, message: number): boolean;
  /** @param isCopy true for a duplicate of a message that could be delivered next */
  insert(vector: ScratchVector, message: number, isCopy?: boolean): void;
  /** Removes one copy of a message. The vector must hold one. */
  remove(vector: ScratchVector, message: number): void;
  clear(vector: ScratchVector): void;
  /** Counts the messages, including duplicates. */
  count(vector: ScratchVector): number;
  /** Writes the messages of a vector to `into`, in order and including duplicates. Returns their number. */
  list(words: Int32Array, length: number, into: Int32Array): number;
}

/** A sorted list of message ids, with duplicates. */
export class Multiset implements MessageStore {
  declare protected readonly first: number;

  /** @param first the first word of a vector that holds messages */
  constructor(first: number) {
    this.first = first;
  }

  has(words: Int32Array, length: number, message: number): boolean {
    for (let at = this.first; at < length; at++) if (words[at] === message) return true;
    return false;
  }

  insert(vector: ScratchVector, message: number): void {
    vector.ensureCapacity(vector.length + 1);
    const { words } = vector;
    const first = this.first;
    let at = vector.length++;
    for (; at > first && words[at - 1]! > message; at--) words[at] = words[at - 1]!;
    words[at] = message;
  }

  remove(vector: ScratchVector, message: number): void {
    const { words } = vector;
    let at = this.first;
    while (words[at] !== message) at++;
    for (vector.length--; at < vector.length; at++) words[at] = words[at + 1]!;
  }

  clear(vector: ScratchVector): void {
    vector.length = this.first;
  }

  count(vector: ScratchVector): number {
    return vector.length - this.first;
  }

  list(words: Int32Array, length: number, into: Int32Array): number {
    let count = 0;
    for (let at = this.first; at < length; at++) into[count++] = words[at]!;
    return count;
  }
}

/** A list of message ids that is sorted by link, and in the order of sending within a link. */
export class FifoQueues extends Multiset {
  declare private readonly system: System;

  constructor(first: number, system: System) {
    super(first);
    this.system = system;
  }

  linkOf(message: number): number {
    const { system } = this;
    return system.sender(message) * system.processes + system.receiver(message);
  }

  /** A duplicate goes to the head of its queue, next to its original. */
  override insert(vector: ScratchVector, message: number, isCopy = false): void {
    vector.ensureCapacity(vector.length + 1);
    const { words } = vector;
    const lastLinkAhead = this.linkOf(message) - Number(isCopy);

    let at = vector.length++;
    for (; at > this.first && this.linkOf(words[at - 1]!) > lastLinkAhead; at--) words[at] = words[at - 1]!;
    words[at] = message;
  }
}

/** A bitset of message ids. The last word is never 0, so that equal sets give equal vectors. */
export class ForgetlessSet implements MessageStore {
  declare private readonly first: number;

  /** @param first the first word of a vector that holds messages */
  constructor(first: number) {
    this.first = first;
  }

  has(words: Int32Array, length: number, message: number): boolean {
    const at = this.first + (message >>> 5);
    return at < length && (words[at]! & (1 << (message & 31))) !== 0;
  }

  insert(vector: ScratchVector, message: number): void {
    const at = this.first + (message >>> 5);
    vector.ensureCapacity(at + 1);
    while (vector.length <= at) vector.words[vector.length++] = 0;
    vector.words[at]! |= 1 << (message & 31);
  }

  remove(vector: ScratchVector, message: number): void {
    vector.words[this.first + (message >>> 5)]! &= ~(1 << (message & 31));
    while (vector.length > this.first && vector.words[vector.length - 1] === 0) vector.length--;
  }

  clear(vector: ScratchVector): void {
    vector.length = this.first;
  }

  count(vector: ScratchVector): number {
    let count = 0;
    for (let at = this.first; at < vector.length; at++) {
      for (let bits = vector.words[at]!; bits !== 0; bits &= bits - 1) count++;
    }
    return count;
  }

  list(words: Int32Array, length: number, into: Int32Array): number {
    const first = this.first;
    let count = 0;
    for (let at = first; at < length; at++) {
      for (let bits = words[at]!; bits !== 0; bits &= bits - 1) {
        into[count++] = ((at - first) << 5) + 31 - Math.clz32(bits & -bits);
      }
    }
    return count;
  }
}
