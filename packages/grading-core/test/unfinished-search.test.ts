/**
 * What decides the grade after a search that didn't finish: widening, the search for a witness, and random runs.
 *
 * @module-tag thorough
 */
import { always, type Context, decisions, defineCluster, type Faults, none, sometimes } from "@workbook/harness";
import { nodeHostEnvironment } from "@workbook/sandbox";
import { afterAll, describe, expect, it } from "vitest";
import { WorkBudget } from "../src/limits/work-budget.ts";
import { type Platform, providePlatform } from "../src/platform.ts";
import { ownNodes } from "../src/searches/trusted-searches.ts";
import { LongRun, type SearchSpec } from "../src/unbounded/long-run.ts";
import { Widening } from "../src/unbounded/widening.ts";
import { searchWitness } from "../src/unbounded/witness-search.ts";

afterAll(providePlatform({ hostEnvironment: nodeHostEnvironment, turn: async () => {} } as Platform));

/** The leader announces a commit after a while. A follower with a timeout aborts without it. */
const pair = defineCluster("pair", ({ hasTimeout }: { hasTimeout: boolean }) => ({
  nodes: {
    leader: (ctx: Context) => ({
      ticks: 0,
      onStart() {
        ctx.emit("working");
        ctx.setTimer("work", 10);
      },
      onTimer(this: { ticks: number }) {
        if (++this.ticks < 30) return ctx.setTimer("work", 10);

        ctx.send("follower", { type: "commit" });
        ctx.decide("commit");
      },
    }),
    follower: (ctx: Context) => ({
      onStart() {
        if (hasTimeout) ctx.setTimer("timeout", 100);
      },
      onTimer: () => ctx.decide("abort"),
      onCommit: () => ctx.decide("commit"),
    }),
  },
  inFlightCap: 4,
}));

/** One node that counts its ticks forever, in a field that has the node's name. */
const ticking = defineCluster("ticking", ({ name }: { name: string }) => ({
  nodes: {
    [name]: (ctx: Context) => ({
      counts: { [name]: 0 },
      onStart() {
        ctx.emit("working");
        ctx.setTimer("tick", 10);
      },
      onTimer(this: { counts: Record<string, number> }) {
        this.counts[name]!++;
        ctx.setTimer("tick", 10);
      },
    }),
  },
  inFlightCap: 1,
}));

it("widening ignores a counter that only grows, in each cluster of a requirement", async () => {
  const widening = new Widening(new WorkBudget());

  for (const name of ["first", "second"]) {
    const cluster = ticking({ name });
    const options = { network: "multiset", faults: none, executor: ownNodes(cluster), bound: { states: 20 } } as const;
    const { isWidened, exploration } = await widening.explore(cluster, options, []);
    expect([isWidened, exploration.outcome]).toEqual([true, "exhausted"]);
  }
});

describe("the search for a witness", () => {
  const aCrash = sometimes("a crash", ({ nodes }) => nodes.some(({ up, crashes }) => !up && crashes > 0));

  async function search(faults: Faults, options: Partial<Parameters<typeof searchWitness>[0]> = {}) {
    const { cluster = pair({ hasTimeout: false }), budget = new WorkBudget(), provided = [] } = options;
    const spec = { network: "multiset", faults, sometimes: [aCrash] } as const;
    const { signal } = new AbortController();
    const query = { cluster, spec, executor: ownNodes(cluster), budget, provided, signal };
    return (await searchWitness(query)).kind;
  }

  it("finds a goal that needs a fault, but only if the requirement allows that fault", async () => {
    expect(await search({ ...none, crashes: 1 })).toBe("found");
    expect(await search({ ...none, drops: 1 })).toBe("none");
  });

  it("fails a node that only goes on and on, while there is budget left", async () => {
    expect(await search(none, { cluster: ticking({ name: "clock" }) })).toBe("none");
  });

  it("gives code the benefit of the doubt when the budget runs out, unless only provided nodes have acted", async () => {
    const budget = new WorkBudget();
    budget.for("witnesses").allowSearch = () => 4;

    expect(await search(none, { budget })).toBe("unknown");
    expect(await search(none, { budget, provided: ["leader", "follower"] })).toBe("none");
  });
});

describe("random runs in which the leader may crash for good", () => {
  const faults = { ...none, crashes: { leader: 1 } };

  async function listBlockedNodes(hasTimeout: boolean, options: Partial<SearchSpec> = {}) {
    const cluster = pair({ hasTimeout });
    const spec = { network: "multiset", faults, nonBlocking: "all", ...options } as const;
    const blocked = [];
    // These seeds inject no fault at random, so only the leader's crash after a stall can block the follower.
    for (let seed = 0; seed < 90; seed += 6) {
      const liveRun = ownNodes(cluster).begin();
      const run = new LongRun(cluster, spec, { seed, rounds: 2 }, liveRun);
      await run.run().finally(() => liveRun.close());
      blocked.push(...(run.walk.checker.violation?.nodes ?? []));
    }
    return [...new Set(blocked)];
  }

  it("find a follower that waits forever", async () => {
    expect(await listBlockedNodes(false)).toEqual(["follower"]);
  });

  it("find a blocked follower even if a restart of the leader would end its wait", async () => {
    expect(await listBlockedNodes(false, { faults: { ...faults, restarts: 1 } })).toEqual(["follower"]);
  });

  it("blame neither a node that has decided nor one that is down", async () => {
    expect(await listBlockedNodes(true)).toEqual([]);
  });

  it("accept the blocking that the requirement allows", async () => {
    expect(await listBlockedNodes(false, { deciders: ["leader"] })).toEqual([]);
    expect(await listBlockedNodes(false, { mayBlock: sometimes("any state", () => true) })).toEqual([]);
  });
});

it("random runs inject faults between ordinary steps, except for the seeds that inject none", async () => {
  const cluster = ticking({ name: "clock" });
  const spec = { network: "multiset", faults: { ...none, crashes: 1, restarts: 1 }, crashCuts: "handlers" } as const;
  const listCrashSteps = async (firstSeed: number) => {
    const steps = [];
    for (let seed = firstSeed; seed < 30; seed += 3) {
      const liveRun = ownNodes(cluster).begin();
      const run = new LongRun(cluster, spec, { seed, rounds: 0 }, liveRun);
      await run.run().finally(() => liveRun.close());
      steps.push(run.walk.choices.findIndex(({ kind }) => kind === "crash"));
    }
    return steps.filter((step) => step >= 0);
  };

  expect(await listCrashSteps(0)).toEqual([]);
  expect(Math.max(...(await listCrashSteps(1)))).toBeGreaterThan(1);
});

it("a random run goes on for a while when no goal is left, and finds a late violation", async () => {
  const cluster = pair({ hasTimeout: false });
  const undecided = always("no decision", (view) => decisions(view).length > 0 && "a node has decided");
  const spec = { network: "multiset", faults: none, always: [undecided] } as const;
  const liveRun = ownNodes(cluster).begin();
  const run = new LongRun(cluster, spec, { seed: 0, rounds: 0 }, liveRun);

  await run.run().finally(() => liveRun.close());
  expect(run.walk.checker.violation?.property).toBe("no decision");
});

it("a stall is identified by the steps that repeat, so that each different one gets a long run", async () => {
  const cluster = ticking({ name: "clock" });
  const signatures = [];
  // About half of the seeds hold the node's timers back.
  for (let seed = 0; seed < 8; seed++) {
    const liveRun = ownNodes(cluster).begin();
    const run = new LongRun(cluster, { network: "multiset", faults: none }, { seed, rounds: 8 }, liveRun);
    await run.run().finally(() => liveRun.close());
    signatures.push(...run.stallSignature);
  }

  expect(signatures).toContain("clock timer");
});
