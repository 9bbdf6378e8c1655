/**
 * Differential testing of the compiler and the search's reductions, on generated programs. `PROGRAMS` and `SEED` in the
 * environment choose more programs, or other ones.
 *
 * @module-tag thorough
 */
import fc from "fast-check";
import { expect, test } from "vitest";
import { programs } from "./grammar.ts";
import { type Scenario, Searches, scenarios } from "./searches.ts";

const names = Object.keys(scenarios) as Scenario[];
const numRuns = Math.ceil(Number(process.env["PROGRAMS"] ?? 25) / names.length);
const seed = Number(process.env["SEED"] ?? 1);

test.for(names)(
  "with %s, the grader and the library reach what an unreduced search does",
  // Whoever asks for more programs decides how long to wait.
  process.env["PROGRAMS"] ? { timeout: 0 } : {},
  async (scenario) => {
    const counts = { compared: 0, declined: 0, reduced: 0, violated: 0, withoutVerdict: 0 };

    const property = fc.asyncProperty(programs, async (program) => {
      const searches = new Searches(program, scenario);
      const expected = await searches.unreduced();
      fc.pre(expected !== "bounded");

      const reached = await searches.grader();
      // A node whose states are kept apart never stops taking a forgetless network's duplicates.
      fc.pre(scenario !== "spent messages" || reached !== "bounded");
      expect(reached, "the grader's search").toEqual(expected);

      const reachedByLibrary = await searches.library();
      if (reachedByLibrary === "bounded") counts.withoutVerdict++;
      else if (reachedByLibrary === undefined) counts.declined++;
      else expect(reachedByLibrary, "the library's search").toEqual(expected);

      counts.compared++;
      if (expected === "violated") counts.violated++;
      if (searches.reductions.includes(scenario)) counts.reduced++;
    });
    await fc.assert(property, { seed: seed * names.length + names.indexOf(scenario), numRuns });
    if (process.env["PROGRAMS"]) console.log(scenario, JSON.stringify(counts));

    // The library checks some programs as service code, which has many more states.
    expect(counts.withoutVerdict).toBeLessThanOrEqual(counts.compared / 5);
    // It may decline only the programs that `mayBeDeclined` names, and those mustn't be all that was generated.
    expect(counts.declined + counts.withoutVerdict).toBeLessThan(counts.compared);

    // A search that reduces nothing would pass, too.
    if (scenario === "symmetry" || scenario === "spent messages") expect(counts.reduced).toBeGreaterThan(0);
  },
);
