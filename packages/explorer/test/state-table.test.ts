/**
 * A table of states gives back every vector that it got, however the vectors were packed and widened, and numbers equal
 * vectors alike.
 */
import fc from "fast-check";
import { expect, it } from "vitest";
import type { VectorShape } from "../src/state/packing.ts";
import { StateTable } from "../src/state/state-table.ts";
import { type StateVector, VectorDeltas } from "../src/state/state-vector.ts";

const words = (length: number, word: fc.Arbitrary<number>) => fc.array(word, { minLength: length, maxLength: length });

/** The words after the fixed ones. A set in bits never ends with an empty word. */
const tails = {
  list: fc.array(fc.nat(5_000), { maxLength: 6 }),
  bits: fc.array(fc.integer(), { maxLength: 4 }).map((words) => words.slice(0, words.findLastIndex(Boolean) + 1)),
};

/** Vectors of one shape, in batches. A batch is packed as changes of a vector that was read before. */
const searches = fc
  .record({ ranked: fc.integer({ min: 1, max: 3 }), more: fc.nat(4), tail: fc.constantFrom("list", "bits") })
  .chain(({ ranked, more, tail }) => {
    const vector = fc
      .tuple(words(ranked, fc.nat(5_000)), words(more, fc.nat()), tails[tail])
      .map((parts) => parts.flat());
    const batch = fc.record({ after: fc.nat(), vectors: fc.array(vector, { minLength: 1, maxLength: 6 }) });
    const shape: VectorShape = { ranked, fixed: ranked + more, tail };
    return fc.record({ shape: fc.constant(shape), batches: fc.array(batch, { minLength: 1, maxLength: 8 }) });
  });

/** Adds successors of a vector as a search does, and returns their numbers. */
function add(table: StateTable, origin: StateVector, vectors: readonly (readonly number[])[]): number[] {
  const changed = new VectorDeltas();
  for (const vector of vectors) {
    changed.stageDelta(Int32Array.from(vector), vector.length, origin);
    changed.commitDelta(vector.length);
  }
  if (!table.pack(changed)) {
    table.widenFor(changed);
    table.pack(changed);
  }
  table.prefetch();
  const numbers = new Int32Array(vectors.length);
  table.lookUp(vectors.length, numbers);
  for (const number of numbers) table.recordPath(number, 0, 0, 0);
  return [...numbers];
}

it("the state table returns every vector unchanged, and gives equal vectors the same id", () => {
  const comesBack = fc.property(searches, ({ shape, batches }) => {
    const table = new StateTable(shape);
    const known = new Map<string, number>();
    for (const { after, vectors } of batches) {
      const origin = known.size > 0 ? table.read(after % known.size) : { words: new Int32Array(0), length: 0 };
      for (const [index, number] of add(table, origin, vectors).entries()) {
        const vector = vectors[index]!.join();
        expect(number).toBe(known.get(vector) ?? known.size);
        known.set(vector, number);
      }
    }
    expect(table.size).toBe(known.size);
    for (const [vector, number] of known) {
      const { words, length } = table.read(number);
      expect(words.subarray(0, length).join()).toBe(vector);
    }
  });
  fc.assert(comesBack, { seed: 1, numRuns: 60 });
});
