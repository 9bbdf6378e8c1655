/**
 * Symmetry reduction saves states, and hides no bug.
 *
 * @module-tag thorough
 */
import {
  always,
  type Context,
  decisions,
  eventually,
  inProcessExecutor,
  macrotaskEnvironment,
  none,
  playback,
  possible,
  sometimes,
  sourceOf,
} from "@workbook/harness";
import { describe, expect, it } from "vitest";
import { paxosCommit } from "../oracle/paxos-commit.ts";
import { searchSpecification } from "../oracle/search-specification.ts";
import type { Process } from "../oracle/table-system.ts";
import { twoPhase as specification } from "../oracle/two-phase.ts";
import type { ExploreOptions } from "../src/index.ts";
import { clusterOf, exploreHere } from "./support/toy.ts";
import { Coordinator, twoPhase } from "./support/two-phase.ts";

const consistent = always("consistent", (view) => {
  const committed = decisions(view).find(({ decision }) => decision === "commit");
  const aborted = decisions(view).find(({ decision }) => decision === "abort");
  return committed && aborted && `${committed.id} committed, ${aborted.id} aborted`;
});

const managers = (count: number) => Array.from({ length: count }, (_, index) => `m${index + 1}`);

describe("symmetry reduction of specifications", () => {
  it.each([
    { count: 3, orbits: 80 },
    { count: 4, orbits: 166 },
    { count: 5, orbits: 314 },
    { count: 6, orbits: 553 },
  ])("TwoPhase has $orbits states up to symmetry with $count managers", async ({ count, orbits }) => {
    expect((await searchSpecification(specification(count), { interchangeable: [managers(count)] })).distinct).toBe(
      orbits,
    );
  });

  it("a coordinator that doesn't wait for the last manager is caught in as few steps as without the reduction", async () => {
    const plain = await searchSpecification(specification(4, 3), { always: [consistent] });
    const reduced = await searchSpecification(specification(4, 3), {
      always: [consistent],
      interchangeable: [managers(4)],
    });
    expect(reduced.violation?.steps).toHaveLength(plain.violation!.steps.length);
    expect(reduced.distinct).toBeLessThan(plain.distinct);
  });

  it("a manager that behaves differently is rejected as not interchangeable", async () => {
    const [coordinator, first, ...others] = specification(3);
    const lazy: Process = { ...first!, actions: (state) => first!.actions(state).slice(1) };
    await expect(
      searchSpecification([coordinator!, lazy, ...others], { interchangeable: [managers(3)] }),
    ).rejects.toThrow(
      "the search cannot treat m1, m2, m3 as interchangeable: when two of them are swapped, m1 waits for something else",
    );
  });

  it("PaxosCommit is reduced although its guards and majorities name the acceptors", async () => {
    const process = paxosCommit({ managers: 1, acceptors: 3, ballots: 2 });
    const { distinct } = await searchSpecification(process, { interchangeable: [["a1", "a2", "a3"]] });
    // Each state stands for at most six.
    expect(distinct).toBeGreaterThan(1_461 / 6);
    expect(distinct).toBeLessThan(1_461 / 3);
  });
});

const three = { ...twoPhase(["yes", "yes", "yes"]), interchangeable: [["p1", "p2", "p3"]] };
const atomic = { crashCuts: "handlers", faults: { ...none, crashes: 1, restarts: 1 } } as const;
const everybodyCommits = sometimes("everybody commits", ({ nodes }) =>
  nodes.every((node) => node.decision === "commit"),
);

/** The results of a search that tells nodes apart, and of one that does not. */
async function searchBothWays(cluster: typeof three, options: Partial<ExploreOptions>) {
  return {
    plain: await exploreHere(cluster, options),
    reduced: await exploreHere(cluster, { ...options, symmetry: true }),
  };
}

describe("symmetry reduction of clusters", () => {
  it("the reduction gives the same verdict with fewer states, and the coverage mentions it", async () => {
    const asked = { ...atomic, always: [consistent], sometimes: [everybodyCommits] };
    const { plain, reduced } = await searchBothWays(three, asked);
    expect(reduced).toMatchObject({ outcome: plain.outcome, unreached: [], notes: [] });
    expect(plain).toMatchObject({ outcome: "exhausted", unreached: [], coverage: { reductions: [] } });
    expect(reduced.coverage.reductions).toEqual(["symmetry"]);
    expect(reduced.coverage.summary).toMatch(/ states up to symmetry$/);
    expect(reduced.coverage.states).toBeGreaterThanOrEqual(plain.coverage.states / 6);
    expect(reduced.coverage.states).toBeLessThan(plain.coverage.states / 4);
  });

  it.each<[string, Partial<ExploreOptions>]>([
    ["a lost message", { faults: { ...none, drops: 1 } }],
    ["a duplicated message", { faults: { ...none, duplicates: 1 } }],
    ["a partition", { faults: { ...none, partitions: 1 } }],
    ["an early timeout", { faults: { ...none, timeouts: 1 } }],
    ["a pause", { faults: { ...none, pauses: 1 } }],
  ])("the reduction keeps the verdict under %s", async (_, options) => {
    const nobody = always("nobody aborts", (view) => decisions(view).some((d) => d.decision === "abort") && "aborted");
    const goal = possible("the coordinator decides", ({ nodes }) => nodes[0]?.decision !== undefined);
    const { plain, reduced } = await searchBothWays(three, {
      ...options,
      possible: [goal],
      sometimes: [everybodyCommits],
    });
    expect(reduced).toMatchObject({ outcome: plain.outcome, unreached: plain.unreached });
    expect(reduced.coverage.states).toBeGreaterThanOrEqual(plain.coverage.states / 6);
    expect(reduced.coverage.states).toBeLessThan(plain.coverage.states / 3);
    const broken = await searchBothWays(three, { ...options, always: [nobody] });
    expect(broken.reduced.violation?.steps).toBe(broken.plain.violation?.steps);
  });

  it("a reduced search finds an equally short counterexample, which replays", async () => {
    class Impatient extends Coordinator {
      override onVote(from: string, vote: Parameters<Coordinator["onVote"]>[1]) {
        super.onVote(from, vote);
        if (this.yes.size === 2) this.decide("abort");
      }
    }
    const cluster = { ...twoPhase(["yes", "yes", "yes"], Impatient), interchangeable: [["p1", "p2", "p3"]] };
    const twice = always("two participants agree", ({ nodes }) => {
      const found = nodes.filter(({ id, decision }) => id !== "coordinator" && decision !== undefined);
      return found.length > 1 && `${found.map(({ id }) => id).join(" and ")} have decided`;
    });
    const { plain, reduced } = await searchBothWays(cluster, { always: [twice] });
    expect(reduced.violation?.steps).toBe(plain.violation!.steps);
    expect(reduced.coverage.states).toBeLessThan(plain.coverage.states);
    const executor = inProcessExecutor(sourceOf(cluster), macrotaskEnvironment(setImmediate));
    const { choices, trace, sentence } = reduced.violation!;
    expect(await playback({ cluster, network: "multiset", executor }, choices, trace.violation)).toEqual(trace);
    const decided = trace.steps.flatMap(({ node, effects }) =>
      node !== undefined && node !== "coordinator" && effects.some(({ kind }) => kind === "decide") ? [node] : [],
    );
    expect(sentence).toBe(`${decided.sort().join(" and ")} have decided`);
  });
});

describe("nodes that are declared interchangeable, but aren't", () => {
  const note = /^the search cannot treat (p1, p2, p3|nodes) as interchangeable: /;
  class Biased extends Coordinator {
    override onVote(from: string, vote: Parameters<Coordinator["onVote"]>[1]) {
      if (from === "p1" && this.yes.size === 2) return;
      super.onVote(from, vote);
    }
  }
  const biased = { ...twoPhase(["yes", "yes", "yes"], Biased), interchangeable: three.interchangeable };
  const mixed = { ...twoPhase(["yes", "no", "yes"]), interchangeable: three.interchangeable };
  const p1 = always("p1 does not decide before the others", ({ nodes }) => {
    const [, first, ...others] = nodes;
    return first?.decision && others.every(({ decision }) => !decision) && "p1 decided first";
  });
  it.each<[string, typeof three, Partial<ExploreOptions>]>([
    ["when a node favours one of them", biased, {}],
    ["when they behave differently", mixed, {}],
    ["when a crash falls between two sends, whose order names them", three, { faults: { ...none, crashes: 1 } }],
    ["when a property names one of them", three, { always: [p1] }],
    ["when a goal names one of them", three, { sometimes: [sometimes("p2 decides", (w) => !!w.nodes[2]?.decision)] }],
    ["when fairness follows each of them", three, { eventually: [eventually("all decide", () => true)] }],
    ["when blocking follows each of them", three, { nonBlocking: "all" }],
  ])("the search drops the reduction and adds a note %s", async (_, cluster, options) => {
    const { plain, reduced } = await searchBothWays(cluster, options);
    expect(reduced.notes).toEqual([expect.stringMatching(note)]);
    expect(reduced.coverage.reductions).toEqual([]);
    expect({ ...reduced, coverage: {}, notes: [] }).toEqual({ ...plain, coverage: {} });
    expect(reduced.coverage.states).toBe(plain.coverage.states);
  });

  it("a node with its own fault budget is left out, and the others are still reduced", async () => {
    const { plain, reduced } = await searchBothWays(three, { faults: { ...none, timeouts: { p1: 1 } } });
    expect(reduced.notes).toEqual([]);
    expect(reduced.coverage.states).toBeGreaterThanOrEqual(plain.coverage.states / 2);
    expect(reduced.coverage.states).toBeLessThan(plain.coverage.states);
  });

  it("a node whose behavior depends on its own name is detected, even late in a run", async () => {
    const client = (ctx: Context) => ({
      onStart: () => ctx.send("server", { type: "hello" }),
      onWelcome: () => (ctx.id === "c2" ? ctx.decide("abort") : ctx.decide("commit")),
    });
    const server = (ctx: Context) => ({ onHello: (from: string) => ctx.send(from, { type: "welcome" }) });
    const cluster = { ...clusterOf({ server, c1: client, c2: client }), interchangeable: [["c1", "c2"]] };
    const aborts = sometimes("somebody aborts", ({ nodes }) => nodes.some(({ decision }) => decision === "abort"));
    const { notes, unreached } = await exploreHere(cluster, { symmetry: true, sometimes: [aborts] });
    expect(unreached).toEqual([]);
    expect(notes).toHaveLength(1);
  });
});

it("an unknown interchangeable node gets a note, and the search runs without the reduction", async () => {
  const { plain, reduced } = await searchBothWays({ ...three, interchangeable: [["p1", "p2", "p4"]] }, {});

  expect(reduced.notes).toEqual(["the search cannot treat p4 as interchangeable: the cluster has no such node"]);
  expect(reduced).toMatchObject({ outcome: "exhausted", coverage: { states: plain.coverage.states } });
});
