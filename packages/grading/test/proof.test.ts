/** A passing grade is summarized from the scopes of its searches. */

import { summarizeProof } from "@workbook/grading/feedback";
import { type SearchScope, scopeOfExploration } from "@workbook/grading-core/internal";
import { type Faults, none } from "@workbook/harness";
import { describe, expect, it } from "vitest";

function explored(seen: number, faults: Partial<Faults>, network: "multiset" | "forgetless" = "multiset") {
  return { scope: scopeOfExploration({ network, faults: { ...none, ...faults } }), seen };
}

/** A record that has been through the browser's storage. */
function record(...searches: { scope: SearchScope; seen: number }[]) {
  return {
    title: "it works",
    searches: searches.map(({ seen }) => ({ setting: "", seen, elapsedMs: 0 })),
    scopes: JSON.parse(JSON.stringify(searches.map(({ scope }) => scope))),
    complete: true,
  };
}

describe("the summary of a proof", () => {
  it("adds up the states, and names the largest budget of each fault", () => {
    const proof = summarizeProof([
      record(explored(10, { drops: 1, crashes: { p1: 1, p2: 1 }, restarts: 2 }), explored(20, { drops: Infinity })),
      record(explored(5, { duplicates: 1 }), explored(1, {}, "forgetless")),
    ]);
    expect(proof).toMatchObject({ searches: 4, states: 36, sampledEvents: 0, examples: 0, unproved: [] });
    expect(proof.faults).toEqual([
      "any number of lost messages",
      "1 duplicated message",
      "2 crashes",
      "a network that loses, duplicates and reorders without limit",
    ]);
  });

  it("counts neither simulations nor scripts as proved", () => {
    const scopes: SearchScope[] = [
      { kind: "simulation", description: "", runs: 1_200, hasFaults: true },
      { kind: "simulation", description: "", runs: 1, hasFaults: false },
      { kind: "example", description: "" },
    ];
    const proof = summarizeProof([record(...scopes.map((scope) => ({ scope, seen: 7 })))]);
    expect(proof).toMatchObject({ searches: 0, states: 0, faults: [], sampledEvents: 14, examples: 1 });
  });

  it("claims no state and no fault of a requirement whose search didn't finish", () => {
    const unproved = "the search did not finish. Your code passed 150 random runs instead.";
    const proof = summarizeProof([{ ...record(explored(900, { crashes: 1 })), complete: false, unproved }]);
    expect(proof).toMatchObject({ searches: 0, states: 0, faults: [] });
    expect(proof.unproved).toEqual([
      { title: "it works", reason: "the search did not finish. Your code passed 150 random runs instead." },
    ]);
  });
});
