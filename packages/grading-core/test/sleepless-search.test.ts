/** The search that treats a node's sleeps as if they never ended. */
import { type ExploreOptions, explore } from "@workbook/explorer";
import {
  always,
  type Context,
  decisions,
  defineCluster,
  eventually,
  inProcessExecutor,
  none,
  sourceOf,
} from "@workbook/harness";
import { nodeHostEnvironment } from "@workbook/sandbox";
import { expect, it } from "vitest";
import { WorkBudget } from "../src/limits/work-budget.ts";
import { searchWithoutSleeps } from "../src/unbounded/sleepless-search.ts";

type Tick = { readonly type: "tick" };
/** The worker aborts in this round, or when one of its sleeps ends. */
type Bug = { readonly abortsAt: number | "a sleep's end" };

const rounds = 12;

/** Starts a watchdog in each round, and never cancels it. */
class Worker {
  round = 0;
  readonly ctx: Context<Tick>;
  readonly bug: Bug;

  constructor(ctx: Context<Tick>, bug: Bug) {
    this.ctx = ctx;
    this.bug = bug;
  }

  onStart() {
    this.ctx.send("worker", { type: "tick" });
  }

  async onTick() {
    if (++this.round === this.bug.abortsAt) this.ctx.decide("abort");
    if (this.round < rounds) this.ctx.send("worker", { type: "tick" });

    await this.ctx.sleep(1_000);
    if (this.bug.abortsAt === "a sleep's end") this.ctx.decide("abort");
  }
}

const workerCluster = defineCluster("worker", (bug: Bug) => ({
  nodes: { worker: (ctx: Context<Tick>) => new Worker(ctx, bug) },
  inFlightCap: 2,
}));

const noAbort = always("no abort", (view) => decisions(view).length > 0 && "the worker aborted");

function setUp(bug: Bug, extraOptions: Partial<ExploreOptions> = {}) {
  const cluster = workerCluster(bug);
  const executor = inProcessExecutor(sourceOf(cluster), nodeHostEnvironment());
  const faults = { ...none, timeouts: rounds };
  const options = { network: "multiset", faults, always: [noAbort], bound: { states: 50 }, executor } as const;

  const budget = new WorkBudget();
  return {
    budget,
    searchAll: () => explore(cluster, options),
    search: (className = "Worker") =>
      searchWithoutSleeps(budget, cluster, { ...options, ...extraOptions }, new Set([className])),
  };
}

it("finds a bug that is too deep for a search with sleeps, and reports the real node's run", async () => {
  const { searchAll, search } = setUp({ abortsAt: rounds });
  expect((await searchAll()).outcome).toBe("bounded");

  const violation = (await search())?.violation;
  expect(violation).toMatchObject({ property: "no abort", sentence: "the worker aborted" });
  expect(JSON.stringify(violation?.trace).match(/"kind":"sleep"/g)).toHaveLength(rounds);
});

it("hides only the sleeps of the classes that it's given", async () => {
  const { search } = setUp({ abortsAt: "a sleep's end" });
  expect(await search("Worker")).toBeUndefined();
  expect((await search("Other"))?.violation?.sentence).toBe("the worker aborted");
});

it("ignores goals, which may depend on a sleep", async () => {
  const decides = eventually("a decision", (view) => decisions(view).length > 0);
  const { search } = setUp({ abortsAt: rounds + 1 }, { eventually: [decides] });
  expect(await search()).toBeUndefined();
});

/** Its sleep always ends before its deadline. */
class PunctualWorker {
  readonly ctx: Context;

  constructor(ctx: Context) {
    this.ctx = ctx;
  }

  async onStart() {
    this.ctx.setTimer("deadline", 2_000);
    await this.ctx.sleep(1_000);
    this.ctx.cancelTimer("deadline");
  }

  onTimer() {
    this.ctx.decide("abort");
  }
}

it("drops a violation that the real node doesn't repeat", async () => {
  const nodes = { worker: (ctx: Context) => new PunctualWorker(ctx) };
  const cluster = defineCluster("punctual", () => ({ nodes, inFlightCap: 1 }))({});
  const executor = inProcessExecutor(sourceOf(cluster), nodeHostEnvironment());
  const options = { network: "multiset", faults: none, always: [noAbort], executor } as const;
  expect(await searchWithoutSleeps(new WorkBudget(), cluster, options, new Set(["PunctualWorker"]))).toBeUndefined();
});

it("counts its work as wasted only if it doesn't finish", async () => {
  const finished = setUp({ abortsAt: rounds + 1 });
  await finished.search();
  expect(finished.budget.spent("wasted")).toBe(0);

  const bounded = setUp({ abortsAt: rounds + 1 }, { bound: { states: 3 } });
  await bounded.search();
  expect(bounded.budget.spent("wasted")).toBeGreaterThan(0);
});
