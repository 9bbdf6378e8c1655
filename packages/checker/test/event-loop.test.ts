/**
 * Differential testing of the virtual event loop, with the Node.js that runs this test as the oracle.
 *
 * @module-tag thorough
 */
import { stat } from "node:fs";
import { always, defineCluster, explore, simulate } from "@workbook/checker";
import fc from "fast-check";
import { test } from "vitest";
import { interpret, kinds, type Program } from "./support/event-loop-program.ts";

const interpreting = defineCluster("interpreting", (program: Program) => ({
  nodes: { node: (ctx) => ({ onStart: async () => ctx.emit(await interpret(program)) }) },
}));

function bodies(depth: number, allowed: typeof kinds): fc.Arbitrary<Program["body"]> {
  if (depth === 0) return fc.constant([]);
  const statement = fc.record(
    { kind: fc.constantFrom(...allowed), body: bodies(depth - 1, allowed) },
    { noNullPrototype: true },
  );
  return fc.array(statement, { maxLength: depth + 1 });
}

function runInNode(program: Program): Promise<string[]> {
  return new Promise((resolve) => stat(".", () => resolve(interpret(program))));
}

/** In a search, the ticks of an asynchronous interval don't pile up. */
const searchableKinds = kinds.filter((kind) => kind !== "ticks");

test.for([
  ["simulate", simulate, { runs: 1 }, bodies(3, kinds), 100],
  ["explore", explore, {}, bodies(2, searchableKinds), 50],
] as const)(
  "%s runs callbacks in the order of Node.js",
  { timeout: 600_000 },
  async ([, check, size, programs, numRuns]) => {
    const agrees = fc.asyncProperty(fc.boolean(), programs, async (usesTimers, body) => {
      const expected = JSON.stringify(await runInNode({ usesTimers, body }));
      // The checker inspects all that a predicate can reach, and `expect` would lead it through all of Vitest.
      const isSame = always(`the order is ${expected}`, ({ emitted }) =>
        emitted.every((order) => JSON.stringify(order) === expected),
      );
      await check(interpreting({ usesTimers, body }), { properties: [isSame], ...size });
    });

    await fc.assert(agrees, { seed: 1, numRuns });
  },
);
