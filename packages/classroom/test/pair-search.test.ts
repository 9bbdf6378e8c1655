/** The search for similar submissions finds the pairs that a comparison of all pairs finds. */
import { expect, test } from "vitest";
import { findOverlappingPairs } from "../src/report/similarity.ts";

/** Pseudo-random numbers below a limit, the same in each run. */
function numbers(): (limit: number) => number {
  let state = 7;
  return (limit) => {
    state = (state * 48271) % 2147483647;
    return state % limit;
  };
}

/** Sets of which some are copies with changes, and others have only common members. */
function classOf(students: number): Map<string, number[]> {
  const next = numbers();
  const sets: number[][] = [];
  for (let index = 0; index < students; index++) {
    const copied = index % 3 === 0 && index > 0 ? sets[next(index)]! : [];
    const own = Array.from({ length: next(30) }, () => next(60));
    sets.push([...new Set([...copied.slice(next(4)), ...own.slice(0, copied.length > 0 ? 2 : 30)])]);
  }
  return new Map(sets.map((set, index) => [`s${index}`, set]));
}

function sharesOf(prints: ReadonlyMap<string, readonly number[]>, minShare: number): number[] {
  const sets = [...prints.values()].filter(({ length }) => length >= 5);
  const shares = sets.flatMap((left, index) =>
    sets.slice(index + 1).map((right) => {
      const [small, large] = left.length <= right.length ? [left, right] : [right, left];
      return small.filter((print) => large.includes(print)).length / small.length;
    }),
  );
  return shares.filter((share) => share >= minShare).sort((a, b) => b - a);
}

test.each([0.5, 0.8, 1])("finds all pairs with an overlap of at least %d", (minShare) => {
  const prints = classOf(150);
  const expected = sharesOf(prints, minShare);
  expect(expected.length).toBeGreaterThan(3);
  expect(findOverlappingPairs(prints, { minShare, maxPairs: 100_000 }).map(({ share }) => share)).toEqual(expected);
});

test("a truncated list keeps the most similar pairs, each in roster order", () => {
  const prints = classOf(150);
  const pairs = findOverlappingPairs(prints, { minShare: 0.5, maxPairs: 10 });
  expect(pairs.map(({ share }) => share)).toEqual(sharesOf(prints, 0.5).slice(0, 10));
  for (const { left, right } of pairs) expect(Number(left.slice(1))).toBeLessThan(Number(right.slice(1)));
});
