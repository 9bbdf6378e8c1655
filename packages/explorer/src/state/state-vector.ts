/** State vectors in three forms: in full, as deltas from a parent state, and bit-packed. */

/** Copies an array into a longer one. */
export function growArray(words: Int32Array, length: number): Int32Array<ArrayBuffer> {
  const larger = new Int32Array(length);
  larger.set(words);
  return larger;
}

/** A read-only view of a state vector: the first `length` words of the array. */
export interface StateVector {
  readonly words: Int32Array;
  readonly length: number;
}

export function copyOf({ words, length }: StateVector): StateVector {
  return { words: words.slice(0, length), length };
}

/** A mask of this many bits is still a small integer in V8. */
const trackedWords = 30;

/** The scratch vector of the state that is being expanded. Each move changes it, and is undone before the next. */
export class ScratchVector {
  words = new Int32Array(1 << 8);
  length = 0;
  /** One bit for each of the first `trackedWords` words that `set` has written since the last undo. */
  dirty = 0;

  copy(from: Int32Array, length: number): void {
    this.length = length;
    this.ensureCapacity(length);
    const { words } = this;
    for (let at = 0; at < length; at++) words[at] = from[at]!;
  }

  get(at: number): number {
    return this.words[at]!;
  }

  set(at: number, word: number): void {
    this.words[at] = word;
    if (at < trackedWords) this.dirty |= 1 << at;
  }

  ensureCapacity(length: number): void {
    if (length <= this.words.length) return;
    this.words = growArray(this.words, length * 2);
  }
}

/**
 * A list of vectors, stored as deltas from a common origin, because a successor differs from its parent in only a few
 * words.
 */
export class VectorDeltas {
  /** Pairs of index and new word. */
  changes = new Int32Array(1 << 8);
  /** The end of each vector's changes. */
  ends = new Int32Array(1 << 6);
  lengths = new Int32Array(1 << 6);
  count = 0;
  /** The range of the staged delta in `changes`. */
  private stagedBegin = 0;
  private stagedEnd = 0;

  clear(): void {
    this.count = 0;
    this.stagedBegin = 0;
    this.stagedEnd = 0;
  }

  /**
   * Stages a vector's delta from the origin, and returns whether the two differ. {@link commitDelta} adds it to the
   * list.
   */
  stageDelta(words: Int32Array, length: number, origin: StateVector): boolean {
    if (this.stagedBegin + 2 * length > this.changes.length) this.growChanges(this.stagedBegin + 2 * length);
    const { changes } = this;
    const { words: before } = origin;
    const commonLength = Math.min(length, origin.length);
    let end = this.stagedBegin;

    for (let at = 0; at < commonLength; at++) {
      const word = words[at]!;
      if (word === before[at]) continue;
      changes[end++] = at;
      changes[end++] = word;
    }
    for (let at = commonLength; at < length; at++) {
      changes[end++] = at;
      changes[end++] = words[at]!;
    }

    this.stagedEnd = end;
    return end > this.stagedBegin || length !== origin.length;
  }

  /** Stages a move's delta and undoes it, in one pass. Words before `tail` must have been written by `set`. */
  stageAndUndo(vector: ScratchVector, origin: StateVector, tail: number): boolean {
    const { words, length } = vector;
    const { words: before, length: oldLength } = origin;
    const begin = this.stagedBegin;
    if (begin + 2 * length > this.changes.length) this.growChanges(begin + 2 * length);
    const { changes } = this;
    let end = begin;

    for (let bits = vector.dirty; bits !== 0; bits &= bits - 1) {
      const at = 31 - Math.clz32(bits & -bits);
      if (words[at] === before[at]) continue;
      changes[end++] = at;
      changes[end++] = words[at]!;
      words[at] = before[at]!;
    }

    for (let at = Math.min(tail, trackedWords); at < length; at++) {
      const word = words[at]!;
      if (at < oldLength) {
        if (word === before[at]) continue;
        words[at] = before[at]!;
      }
      changes[end++] = at;
      changes[end++] = word;
    }
    for (let at = length; at < oldLength; at++) words[at] = before[at]!;

    vector.length = oldLength;
    vector.dirty = 0;
    this.stagedEnd = end;
    return end > begin || length !== oldLength;
  }

  /** Adds the staged delta to the list, as a vector of this length. */
  commitDelta(length: number): void {
    if (this.count === this.ends.length) this.grow();
    this.ends[this.count] = this.stagedEnd;
    this.lengths[this.count++] = length;
    this.stagedBegin = this.stagedEnd;
  }

  /** Reconstructs one of the vectors in full. */
  write(index: number, origin: StateVector, into: ScratchVector): void {
    into.copy(origin.words, origin.length);
    const length = this.lengths[index]!;
    into.ensureCapacity(length);
    into.length = length;
    for (let at = index === 0 ? 0 : this.ends[index - 1]!; at < this.ends[index]!; at += 2)
      into.words[this.changes[at]!] = this.changes[at + 1]!;
  }

  private growChanges(length: number): void {
    this.changes = growArray(this.changes, length * 2);
  }

  private grow(): void {
    this.ends = growArray(this.ends, this.count * 2);
    this.lengths = growArray(this.lengths, this.count * 2);
  }
}

/** Packed vectors, one after another, with their hashes. */
export class PackedVectors {
  words = new Int32Array(1 << 10);
  hashes = new Int32Array(1 << 8);
  /** The first hash table slot of each vector, as read during prefetching. */
  prefetchedSlots = new Int32Array(1 << 8);
  count = 0;

  ensureCapacity(extraCount: number, stride: number): void {
    const count = this.count + extraCount;
    if (count > this.hashes.length) {
      this.hashes = growArray(this.hashes, count * 2);
      this.prefetchedSlots = new Int32Array(count * 2);
    }
    if (count * stride > this.words.length) this.words = growArray(this.words, count * stride * 2);
  }
}
