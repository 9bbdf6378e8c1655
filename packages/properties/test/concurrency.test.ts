import type { StateGraph } from "@workbook/harness";
import { describe, expect, it } from "vitest";
import {
  besideBothOutcomes,
  concurrencySet,
  isCommittable,
  isNonBlocking,
  noncommittableBesideCommit,
  noStateBesideBothOutcomes,
  type Votes,
} from "../src/index.ts";

const voters = ["p1", "p2"];

/**
 * A graph from its global states, each written as the states of c, p1 and p2: q before the vote, w after a Yes, p
 * prepared to commit, c and a decided. A node that has left q without aborting there has voted Yes; c may be in w from
 * the beginning.
 */
function graphOf(...globals: string[]): StateGraph<Votes> {
  const nodes = ["c", ...voters];
  const names = [...new Set(globals.flatMap((global) => [...global].map((state, node) => `${nodes[node]} ${state}`)))];
  const decision = (name: string) => (name.endsWith(" c") ? "commit" : name.endsWith(" a") ? "abort" : undefined);
  return {
    nodes,
    clusters: ["toy"],
    locals: names.map((name) => ({ node: name.split(" ")[0]!, decision: decision(name), up: true, shown: name })),
    globals: globals.map((global, steps) => ({
      locals: [...global].map((state, node) => names.indexOf(`${nodes[node]} ${state}`)),
      seen: { yes: voters.filter((_, index) => "wpc".includes(global[index + 1]!)), no: [], told: [] },
      next: [],
      cluster: 0,
      steps,
    })),
  };
}

const named = (graph: StateGraph, name: string) => graph.locals.findIndex(({ shown }) => shown === name);
const stateNames = (graph: StateGraph, states: Iterable<number>) =>
  [...states].map((state) => graph.locals[state]!.shown);

const beginning = ["wqq", "wwq", "wqw", "wwa", "waw", "waa", "awa", "aaw", "aaa", "www"];
const twoPhase = graphOf(...beginning, "cww", "ccw", "cwc", "ccc");
const threePhase = graphOf(...beginning, "pww", "ppw", "pwp", "ppp", "cpp", "ccp", "cpc", "ccc");

describe("the concurrency set", () => {
  it("contains the concurrent states of other nodes, and none of the node's own", () => {
    const beside = stateNames(twoPhase, concurrencySet(twoPhase, named(twoPhase, "p1 c")));
    expect(beside.sort()).toEqual(["c c", "p2 c", "p2 w"]);
  });

  it("of a waiting participant in three-phase commit has a pre-commit, but no commit", () => {
    const beside = stateNames(threePhase, concurrencySet(threePhase, named(threePhase, "p1 w")));
    expect(beside).not.toContain("p2 c");
    expect(beside).toContain("p2 p");
  });
});

describe("Skeen's theorem", () => {
  it("distinguishes two-phase commit from three-phase commit", () => {
    expect(isNonBlocking(twoPhase, voters)).toBe(false);
    expect(isNonBlocking(threePhase, voters)).toBe(true);
  });

  it("names the states in which two-phase commit blocks", () => {
    expect(
      stateNames(
        twoPhase,
        besideBothOutcomes(twoPhase).map(({ state }) => state),
      ),
    ).toEqual(["p1 w", "p2 w"]);
  });

  it("calls a state committable if reaching it requires every Yes", () => {
    expect(isCommittable(threePhase, named(threePhase, "p1 p"), voters)).toBe(true);
    expect(isCommittable(threePhase, named(threePhase, "p1 w"), voters)).toBe(false);
  });

  it("can fail on its first condition alone: a state is concurrent with both commit and abort", () => {
    const graph = graphOf("www", "ppp", "cpp", "app");
    expect(besideBothOutcomes(graph).length).toBeGreaterThan(0);
    expect(noncommittableBesideCommit(graph, voters)).toEqual([]);
    expect(isNonBlocking(graph, voters)).toBe(false);
  });

  it("can fail on its second condition alone: a noncommittable state is concurrent with a commit", () => {
    const graph = graphOf("wqq", "wwq", "www", "cww", "ccc");
    expect(besideBothOutcomes(graph)).toEqual([]);
    const breaking = noncommittableBesideCommit(graph, voters).map(({ state }) => state);
    expect(stateNames(graph, breaking)).toEqual(["p1 w"]);
    expect(isNonBlocking(graph, voters)).toBe(false);
  });
});

describe("a violation of the first condition", () => {
  it("names the state and both outcomes, and shows the run with the commit", () => {
    const flaw = noStateBesideBothOutcomes(twoPhase);
    expect(flaw?.sentence).toMatch(
      /^p1 can't tell this run, in which c has committed, from one in which p2 has aborted \(not shown: toy/,
    );
    expect(flaw?.global).toBe(beginning.length);
    expect(noStateBesideBothOutcomes(threePhase)).toBeUndefined();
  });
});
