/**
 * The visited set: an open-addressing hash table of bit-packed state vectors, with each state's parent and distance. It
 * stores and compares whole vectors rather than fingerprints, so a hash collision can never hide a state.
 */
import { maxWidths, type Origin, Packing, Repacker, type VectorShape } from "./packing.ts";
import { PackedVectors, type StateVector, type VectorDeltas } from "./state-vector.ts";

/** The number of states in a chunk of memory, as a power of two. */
const chunkBits = 11;
const chunkMask = (1 << chunkBits) - 1;

/** The layout of a record, which is contiguous for cache locality. The packed vector takes the remaining words. */
const record = { hash: 0, parent: 1, distance: 2, vector: 3 } as const;

export class StateTable {
  size = 0;
  declare private packing: Packing;
  /** Records in chunks, so that growing copies nothing. */
  private chunks: Int32Array[] = [];
  /** The number of words in a record. */
  declare private recordLength: number;
  /**
   * The hash table, with linear probing. A slot's low bits hold the state's id plus one, and its high bits those of the
   * state's hash.
   */
  private slots = new Int32Array(2 << chunkBits);
  /** The vector that was read last. New vectors are packed as deltas from it, because most are its successors. */
  private readonly origin: Origin = {
    words: new Int32Array(64),
    length: 0,
    packed: new Int32Array(1),
    at: 0,
    hash: 0,
  };
  private lastRead = -1;
  /** Packed vectors that are waiting to be looked up. */
  private readonly packed = new PackedVectors();
  /** How many of them have been looked up. */
  private lookedUpCount = 0;
  /** A sink for the prefetching reads, which the JIT compiler would otherwise eliminate. */
  prefetchSink = 0;

  constructor(shape: VectorShape) {
    this.packing = new Packing(shape);
    this.recordLength = record.vector + this.packing.stride;
  }

  /** Reads the vector of a state, which is valid until the next call. */
  read(state: number): StateVector {
    const { packing, origin } = this;
    if (packing.maxLength > origin.words.length) origin.words = new Int32Array(packing.maxLength * 2);
    this.lastRead = state;
    this.findOrigin();
    origin.length = packing.unpack(origin.packed, origin.at, origin.words);
    return origin;
  }

  /** Reads a word from the fixed-length part of a state's vector. */
  word(state: number, at: number): number {
    return this.packing.word(
      this.chunks[state >>> chunkBits]!,
      (state & chunkMask) * this.recordLength + record.vector,
      at,
    );
  }

  /**
   * Records a path to a state.
   *
   * @returns true if the state is new, or the path is shorter than the known one
   */
  recordPath(state: number, parent: number, faults: number, depth: number): boolean {
    const chunk = this.chunks[state >>> chunkBits]!;
    const at = (state & chunkMask) * this.recordLength;
    const oldDistance = chunk[at + record.distance]!;
    if (oldDistance !== noDistance && depthOf(oldDistance) <= depth) return false;

    // Faults needn't be compared: the vector holds the remaining budgets, so all paths to a state use the same number.
    chunk[at + record.distance] =
      oldDistance === noDistance ? encodeDistance(faults, depth) : withDepth(oldDistance, depth);
    chunk[at + record.parent] = parent;
    return true;
  }

  parent(state: number): number {
    return this.chunks[state >>> chunkBits]![(state & chunkMask) * this.recordLength + record.parent]!;
  }

  /** A state's distance from the initial state, as an integer that sorts in BFS order. */
  distance(state: number): number {
    return withoutExpandedBit(this.distanceWord(state));
  }

  depth(state: number): number {
    return depthOf(this.distanceWord(state));
  }

  /** Returns whether a state that was found at this depth is still to be expanded there. */
  isDue(state: number, depth: number): boolean {
    const distance = this.distanceWord(state);
    return !isExpanded(distance) && depthOf(distance) >= depth;
  }

  setExpanded(state: number): void {
    const chunk = this.chunks[state >>> chunkBits]!;
    const at = (state & chunkMask) * this.recordLength + record.distance;
    chunk[at] = withExpandedBit(chunk[at]!);
  }

  /**
   * Packs vectors that are given as deltas from the most recently read vector. {@link lookUp} then finds their ids.
   *
   * @returns false if a value doesn't fit in its field; call {@link widenFor} and try again
   */
  pack(vectors: VectorDeltas): boolean {
    const { packed } = this;
    if (this.lookedUpCount === packed.count) this.lookedUpCount = packed.count = 0;
    return this.packing.pack(vectors, this.origin, packed);
  }

  /**
   * Prefetches the memory that {@link lookUp} will need for all packed vectors. Independent loads overlap their cache
   * misses, whereas comparing vectors one by one would stall on each.
   */
  prefetch(): void {
    const { packed, slots, lookedUpCount, chunks, recordLength } = this;
    const { hashes, prefetchedSlots, count } = packed;
    const mask = slots.length - 1;

    for (let index = lookedUpCount; index < count; index++)
      prefetchedSlots[index] = slots[hashes[index]! & mask]! & mask;

    let words = 0;
    for (let index = lookedUpCount; index < count; index++) {
      const state = prefetchedSlots[index]! - 1;
      if (state >= 0) words |= chunks[state >>> chunkBits]![(state & chunkMask) * recordLength + record.distance]!;
    }
    this.prefetchSink = words;
  }

  /** Looks up the next `count` packed vectors, inserts the new ones, and writes their ids to `numbers`. */
  lookUp(count: number, numbers: Int32Array): void {
    const { packed, lookedUpCount } = this;
    this.lookedUpCount += count;
    while (this.size + count > this.chunks.length << chunkBits) this.grow();

    const { words, hashes } = packed;
    const { stride } = this.packing;
    for (let index = 0, at = lookedUpCount; index < count; index++, at++)
      numbers[index] = this.findOrInsert(words, at * stride, hashes[at]!);
  }

  private findOrInsert(vectors: Int32Array, at: number, hash: number): number {
    const { slots } = this;
    const mask = slots.length - 1;
    for (let slot = hash & mask; ; slot = (slot + 1) & mask) {
      const entry = slots[slot]!;
      if (entry === 0) {
        slots[slot] = (hash & ~mask) | (this.size + 1);
        return this.add(vectors, at, hash);
      }
      if (((entry ^ hash) & ~mask) === 0 && this.hasVector((entry & mask) - 1, vectors, at)) return (entry & mask) - 1;
    }
  }

  private add(vectors: Int32Array, from: number, hash: number): number {
    const state = this.size++;
    const { stride } = this.packing;
    const chunk = this.chunks[state >>> chunkBits]!;
    const at = (state & chunkMask) * this.recordLength;
    chunk[at + record.hash] = hash;
    for (let word = 0; word < stride; word++) chunk[at + record.vector + word] = vectors[from + word]!;
    return state;
  }

  private hasVector(state: number, vectors: Int32Array, from: number): boolean {
    const { stride } = this.packing;
    const chunk = this.chunks[state >>> chunkBits]!;
    const at = (state & chunkMask) * this.recordLength + record.vector;
    for (let word = 0; word < stride; word++) if (chunk[at + word] !== vectors[from + word]) return false;
    return true;
  }

  private grow(): void {
    this.chunks.push(new Int32Array(this.recordLength << chunkBits));
    const isAtMostTwoThirdsFull = (this.chunks.length << chunkBits) * 3 <= this.slots.length * 2;
    if (isAtMostTwoThirdsFull) return;

    const slots = new Int32Array(this.slots.length * 2);
    const mask = slots.length - 1;
    this.forEachRecord((chunk, at, state) => {
      const hash = chunk[at + record.hash]!;
      let slot = hash & mask;
      while (slots[slot] !== 0) slot = (slot + 1) & mask;
      slots[slot] = (hash & ~mask) | (state + 1);
    });
    this.slots = slots;
  }

  /**
   * Widens the fields so that these vectors fit. New values mostly come early in a search, while there are few vectors
   * to pack again.
   */
  widenFor(vectors: VectorDeltas): void {
    const packing = this.packing.withHeadroom(maxWidths(this.usedWidths(), this.packing.widthsFor(vectors)));
    const length = record.vector + packing.stride;

    // Ranks stay the same, so fields can be copied without decoding them.
    const repacker = new Repacker(this.packing, packing);
    const chunks = this.chunks.map(() => new Int32Array(length << chunkBits));
    this.forEachRecord((chunk, from, state) => {
      const newChunk = chunks[state >>> chunkBits]!;
      const to = (state & chunkMask) * length;
      for (let word = 0; word < record.vector; word++) newChunk[to + word] = chunk[from + word]!;
      repacker.repack(chunk, from + record.vector, newChunk, to + record.vector);
    });

    this.packing = packing;
    this.recordLength = length;
    this.chunks = chunks;
    this.findOrigin();
  }

  /** The field widths that the stored vectors need. ORing them all shows which bits were ever set. */
  private usedWidths(): number[] {
    const { recordLength } = this;
    const overlay = new Int32Array(recordLength - record.vector);
    this.forEachRecord((chunk, at) => {
      for (let word = record.vector; word < recordLength; word++) overlay[word - record.vector]! |= chunk[at + word]!;
    });
    return this.packing.usedWidths(overlay);
  }

  private forEachRecord(visit: (chunk: Int32Array, at: number, state: number) => void): void {
    const { chunks, recordLength, size } = this;
    for (let state = 0; state < size; state++)
      visit(chunks[state >>> chunkBits]!, (state & chunkMask) * recordLength, state);
  }

  private distanceWord(state: number): number {
    return this.chunks[state >>> chunkBits]![(state & chunkMask) * this.recordLength + record.distance]!;
  }

  private findOrigin(): void {
    const { lastRead, origin } = this;
    // Before the first read, vectors are packed as deltas from an empty vector.
    const chunk = lastRead < 0 ? new Int32Array(this.recordLength) : this.chunks[lastRead >>> chunkBits]!;
    const at = lastRead < 0 ? 0 : (lastRead & chunkMask) * this.recordLength;
    origin.packed = chunk;
    origin.at = at + record.vector;
    origin.hash = chunk[at + record.hash]!;
  }
}

// A distance from the initial state is one integer: the faults in its upper bits, the depth in its lower ones.

const depthBits = 21;
const depthMask = (1 << depthBits) - 1;
const maxFaults = (1 << (31 - depthBits)) - 1;
/** The sign bit says that a state was expanded. */
const expandedBit = 1 << 31;

/** No path to the state has been recorded yet. */
const noDistance = 0;

function encodeDistance(faults: number, depth: number): number {
  if (faults > maxFaults || depth >= depthMask)
    throw new Error(`a run of ${depth} steps and ${faults} faults is too long`);
  return (faults << depthBits) | (depth + 1);
}

function depthOf(distance: number): number {
  return (distance & depthMask) - 1;
}

/** A distance with the same faults and another number of steps. */
function withDepth(distance: number, depth: number): number {
  return (distance & ~depthMask) | (depth + 1);
}

function withExpandedBit(distance: number): number {
  return distance | expandedBit;
}

function withoutExpandedBit(distance: number): number {
  return distance & ~expandedBit;
}

function isExpanded(distance: number): boolean {
  return distance < 0;
}
