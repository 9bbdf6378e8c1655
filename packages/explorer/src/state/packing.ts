/**
 * Bit packing of state vectors. Each word becomes a bit field just wide enough for the largest value that it has held,
 * so a global state of ten processes takes only a few words. When a value doesn't fit, all states are repacked with
 * wider fields.
 */
import { growArray, type PackedVectors, type VectorDeltas } from "./state-vector.ts";

/** Dictionary encoding: ranks a field's values in order of first appearance, so that they need few bits. */
class Ranks {
  /** Ranks by value, each plus one; 0 where there is none yet. */
  private byValue = new Int32Array(64);
  readonly values: number[] = [];

  rank(value: number): number {
    const { byValue } = this;
    const rankPlusOne = value < byValue.length ? byValue[value]! : 0;
    return (rankPlusOne === 0 ? this.assignRank(value) : rankPlusOne) - 1;
  }

  /** Gives a value the next rank, and returns that rank plus one. */
  private assignRank(value: number): number {
    if (value >= this.byValue.length) this.byValue = growArray(this.byValue, value * 2);
    const rankPlusOne = this.values.push(value);
    this.byValue[value] = rankPlusOne;
    return rankPlusOne;
  }
}

function bitLength(value: number): number {
  return 32 - Math.clz32(value);
}

/** The field-wise maximum of two lists of widths. */
export function maxWidths(left: readonly number[], right: readonly number[]): number[] {
  const length = Math.max(left.length, right.length);
  return Array.from({ length }, (_, field) => Math.max(left[field] ?? 0, right[field] ?? 0));
}

/** The shape of vectors, which all packings of a table share. */
export interface VectorShape {
  /** The number of leading words that are dictionary-encoded. Each has few distinct values, which may be large. */
  readonly ranked: number;
  /** The number of words that every vector has. */
  readonly fixed: number;
  /** The format of the remaining words: a terminated list, or a bitset whose missing words are 0. */
  readonly tail: "list" | "bits";
}

/** A vector whose successors are being packed: its words, its packed words, and its hash. */
export interface Origin {
  words: Int32Array;
  length: number;
  packed: Int32Array;
  at: number;
  hash: number;
}

/** One assignment of bit fields. */
export class Packing {
  /** The number of words in a packed vector. */
  declare readonly stride: number;
  declare private readonly shape: VectorShape;
  declare private readonly ranks: readonly Ranks[];
  /** For each field: its word, its shift and its mask. */
  declare readonly words: Int32Array;
  declare readonly shifts: Int32Array;
  declare readonly masks: Int32Array;
  /** List items are stored one higher: 0 is the end of the list. */
  declare private readonly bias: number;

  constructor(
    shape: VectorShape,
    widths: readonly number[] = [],
    ranks: readonly Ranks[] = Array.from({ length: shape.ranked }, () => new Ranks()),
  ) {
    const fields = allocateFields(widths);
    this.shape = shape;
    this.ranks = ranks;
    this.bias = shape.tail === "list" ? 1 : 0;
    this.words = Int32Array.from(fields, ({ word }) => word);
    this.shifts = Int32Array.from(fields, ({ shift }) => shift);
    this.masks = Int32Array.from(fields, ({ width }) => (width === 32 ? -1 : (1 << width) - 1));
    this.stride = fields.reduce((stride, { word }) => Math.max(stride, word + 1), 1);
  }

  /**
   * Packs vectors, and adds them and their hashes to `into`. Each vector is a patched copy of its origin, and its hash
   * is updated incrementally.
   *
   * @returns true if all vectors fit; if not, none is added
   */
  pack(vectors: VectorDeltas, origin: Readonly<Origin>, into: PackedVectors): boolean {
    const { stride } = this;
    const { changes, ends, lengths, count } = vectors;
    into.ensureCapacity(count, stride);
    const { words: packed, hashes, count: before } = into;

    for (let index = 0, change = 0; index < count; index++) {
      const at = (before + index) * stride;
      const length = lengths[index]!;
      if (length > this.maxLength) return false;
      for (let word = 0; word < stride; word++) packed[at + word] = origin.packed[origin.at + word]!;

      let overflowBits = 0;
      let hash = origin.hash;
      for (const end = ends[index]!; change < end; change += 2) {
        const field = changes[change]!;
        const value = changes[change + 1]!;
        overflowBits |= this.writeField(packed, at, field, this.encode(field, value));
        hash ^= mix(field, value);
        if (field < origin.length) hash ^= mix(field, origin.words[field]!);
      }
      for (let field = length; field < origin.length; field++) {
        this.writeField(packed, at, field, 0);
        hash ^= mix(field, origin.words[field]!);
      }

      if (overflowBits !== 0) return false;
      hashes[before + index] = hash;
    }

    into.count += count;
    return true;
  }

  /** Overwrites a field of a packed vector, and returns the bits that don't fit. */
  private writeField(packed: Int32Array, at: number, field: number, value: number): number {
    const word = at + this.words[field]!;
    const shift = this.shifts[field]!;
    const mask = this.masks[field]!;
    packed[word] = (packed[word]! & ~(mask << shift)) | ((value & mask) << shift);
    return value & ~mask;
  }

  /** Writes the words of a packed vector to the front of `vector`, and returns their number. */
  unpack(packed: Int32Array, at: number, vector: Int32Array): number {
    const { words, shifts, masks, bias, ranks } = this;
    const { ranked, fixed } = this.shape;
    let length = masks.length;
    // The fields after the last message are empty.
    while (length > fixed && this.readField(packed, at, length - 1) === 0) length--;

    for (let field = 0; field < length; field++) {
      const value = (packed[at + words[field]!]! >>> shifts[field]!) & masks[field]!;
      vector[field] = field < ranked ? ranks[field]!.values[value]! : field < fixed ? value : value - bias;
    }
    return length;
  }

  /** Reads a word from the fixed-length part of a packed vector. */
  word(packed: Int32Array, at: number, field: number): number {
    const value = this.readField(packed, at, field);
    return field < this.shape.ranked ? this.ranks[field]!.values[value]! : value;
  }

  private readField(packed: Int32Array, at: number, field: number): number {
    return (packed[at + this.words[field]!]! >>> this.shifts[field]!) & this.masks[field]!;
  }

  /** The greatest number of words in an unpacked vector. */
  get maxLength(): number {
    return this.masks.length;
  }

  /** The field widths needed for `usedBits`, the bitwise OR of all packed vectors. */
  usedWidths(usedBits: Int32Array): number[] {
    return Array.from(this.words, (_, field) => bitLength(this.readField(usedBits, 0, field)));
  }

  /** The field widths needed for these deltas. */
  widthsFor({ changes, ends, count }: VectorDeltas): number[] {
    const widths = new Array<number>(this.shape.fixed).fill(0);
    for (let change = 0; change < ends[count - 1]!; change += 2) {
      const field = changes[change]!;
      const value = changes[change + 1]!;
      while (widths.length <= field) widths.push(0);
      widths[field] = Math.max(widths[field]!, bitLength(this.encode(field, value)));
    }
    return widths;
  }

  /**
   * Returns a packing with headroom, because repacking all states is slow. A field that has had many values will get
   * more, an item in one position of a list can appear in any other, and a set gains messages one bit at a time.
   */
  withHeadroom(widths: readonly number[]): Packing {
    const { fixed, tail } = this.shape;
    const widestItem = Math.max(0, ...widths.slice(fixed));
    const roundUpToBytes = (width: number) => (width + 7) & ~7;

    const paddedWidths = widths.map((width, field) => {
      if (field >= fixed) return tail === "list" ? widestItem : roundUpToBytes(width);

      const isLikelyToGrow = width > 3 && width < 32;
      return isLikelyToGrow ? width + 1 : width;
    });
    return new Packing(this.shape, paddedWidths, this.ranks);
  }

  private encode(field: number, value: number): number {
    if (field < this.shape.ranked) return this.ranks[field]!.rank(value);
    return field < this.shape.fixed ? value : value + this.bias;
  }
}

interface BitField {
  readonly word: number;
  shift: number;
  width: number;
}

/** First-fit bin packing of fields into words. No field straddles two words. */
function allocateFields(widths: readonly number[]): BitField[] {
  const bitsPerWord: number[] = [];
  const fields = widths.map((width) => {
    if (width === 0) return { word: 0, shift: 0, width };

    let word = bitsPerWord.findIndex((bits) => bits + width <= 32);
    if (word < 0) word = bitsPerWord.push(0) - 1;
    bitsPerWord[word]! += width;
    return { word, shift: 0, width };
  });

  for (const word of bitsPerWord.keys()) {
    distributeFreeBits(fields.filter((field) => field.word === word && field.width > 0));
  }
  return fields;
}

/** Shares the free bits of a word among its fields, so that they need not be widened soon. */
function distributeFreeBits(fields: readonly BitField[]): void {
  let freeBits = fields.reduce((bits, { width }) => bits - width, 32);
  for (let i = 0; freeBits > 0; i++) {
    const field = fields[i % fields.length]!;
    const extraBits = Math.min(freeBits, 1 + (field.width >> 2));
    field.width += extraBits;
    freeBits -= extraBits;
  }

  let shift = 0;
  for (const field of fields) {
    field.shift = shift;
    shift += field.width;
  }
}

/** Copies packed vectors into a wider packing. */
export class Repacker {
  declare private readonly from: Int32Array;
  declare private readonly shifts: Int32Array;
  declare private readonly masks: Int32Array;
  declare private readonly to: Int32Array;
  declare private readonly toShifts: Int32Array;

  constructor(old: Packing, wider: Packing) {
    const fields = Array.from(old.masks.keys()).filter((field) => old.masks[field] !== 0);
    const column = (values: Int32Array) => Int32Array.from(fields, (field) => values[field]!);
    this.from = column(old.words);
    this.shifts = column(old.shifts);
    this.masks = column(old.masks);
    this.to = column(wider.words);
    this.toShifts = column(wider.shifts);
  }

  /** Copies the vector at `at` to `begin`, where `into` must hold zeros. */
  repack(vectors: Int32Array, at: number, into: Int32Array, begin: number): void {
    const { from, shifts, masks, to, toShifts } = this;
    for (let field = 0; field < from.length; field++)
      into[begin + to[field]!]! |=
        ((vectors[at + from[field]!]! >>> shifts[field]!) & masks[field]!) << toShifts[field]!;
  }
}

// Zobrist hashing: the hash of a vector is the XOR of the hashes of its (index, word) pairs, so it can be updated
// incrementally when a word changes. It doesn't depend on the packing.

function mix(index: number, word: number): number {
  let hash = Math.imul(word ^ Math.imul(index + 1, 0x9e3779b1), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 15), 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}
