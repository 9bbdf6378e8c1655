/** A requirement's searches give up sooner once one of them hasn't finished. */
import { expect, it } from "vitest";
import type { SearchContext } from "../src/run-search.ts";
import { chooseBound } from "../src/search-target.ts";

it.each([
  ["finished", false, 150_000, undefined],
  ["met a counter, which takes few executions", true, 900, { states: 50_000 }],
  ["met a node that remembers every input", true, 200_000, { states: 50_000, executions: 5_000 }],
])("the bound after a search that %s", (_, tested, executions, expected) => {
  const log = { searches: [{ result: { tested, coverage: { executions } } }] };
  const context = { testCase: { graded: {} }, log } as unknown as SearchContext;
  expect(chooseBound(context, {}).bound).toEqual(expected);
});
