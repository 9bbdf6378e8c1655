/** What decides the grade after a search that didn't finish: the search for a witness, and single random runs. */
import { type Context, defineCluster, type Faults, none, sometimes } from "@workbook/harness";
import { nodeHostEnvironment } from "@workbook/sandbox";
import { afterAll, describe, expect, it } from "vitest";
import { type Platform, providePlatform } from "../src/platform.ts";
import { ownNodes } from "../src/searches/trusted-searches.ts";
import { WorkBudget } from "../src/searches/work-budget.ts";
import { LongRun, type SearchSpec } from "../src/unbounded/long-run.ts";
import { findWitness } from "../src/unbounded/witness-search.ts";

afterAll(providePlatform({ surroundings: nodeHostEnvironment, turn: async () => {} } as Platform));

/** The leader announces a commit after a while. A follower with a timeout aborts without it. */
const pair = defineCluster("pair", ({ hasTimeout }: { hasTimeout: boolean }) => ({
  nodes: {
    leader: (ctx: Context) => ({
      ticks: 0,
      onStart() {
        ctx.emit("working");
        ctx.setTimer("work", 10);
      },
      onTimer() {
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

describe("the search for a witness", () => {
  const cluster = pair({ hasTimeout: false });
  const aCrash = sometimes("a crash", ({ nodes }) => nodes.some(({ up, crashes }) => !up && crashes > 0));

  async function search(faults: Faults, budget = new WorkBudget(), provided: string[] = []) {
    const spec = { network: "multiset", faults, sometimes: [aCrash] } as const;
    const { signal } = new AbortController();
    const query = { cluster, spec, executor: ownNodes(cluster), budget, earlierSearches: [], provided, signal };
    return (await findWitness(query)).kind;
  }

  it("finds a goal that needs a fault, but only if the requirement allows that fault", async () => {
    expect(await search({ ...none, crashes: 1 })).toBe("found");
    expect(await search({ ...none, drops: 1 })).toBe("none");
  });

  it("gives code the benefit of the doubt when the budget runs out, unless only provided nodes have acted", async () => {
    const budget = new WorkBudget();
    budget.forWitnesses.allowSearch = () => 4;

    expect(await search(none, budget)).toBe("unknown");
    expect(await search(none, budget, ["leader", "follower"])).toBe("none");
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

  it("blame neither a node that has decided nor one that is down", async () => {
    expect(await listBlockedNodes(true)).toEqual([]);
  });

  it("accept the blocking that the requirement allows", async () => {
    expect(await listBlockedNodes(false, { deciders: ["leader"] })).toEqual([]);
    expect(await listBlockedNodes(false, { mayBlock: sometimes("any state", () => true) })).toEqual([]);
  });
});
