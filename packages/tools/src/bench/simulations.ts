/** Long simulations of trivial nodes, which measure the simulator's own overhead. */
import { nodeHostEnvironment } from "@workbook/grading";
import { type Cluster, type Context, defineCluster, inProcessExecutor, sourceOf } from "@workbook/harness";
import { calm, constant, simulate } from "@workbook/simulator";
import type { Counts } from "./counts.ts";

/** Replies to every message, keeps a timer running, and compacts its log regularly. */
class Busy {
  readonly ctx: Context;
  readonly other: string;
  heard = 0;

  constructor(ctx: Context, other: string) {
    this.ctx = ctx;
    this.other = other;
  }

  onStart() {
    this.sendNext();
  }

  onMore() {
    if (++this.heard % 10 === 0) this.ctx.log.force(this.heard);
    if (this.heard % 100 === 0) this.ctx.log.compact([]);
    this.sendNext();
  }

  onTimer() {
    this.sendNext();
  }

  private sendNext() {
    this.ctx.setTimer("idle", 50);
    this.ctx.send(this.other, { type: "more" });
  }
}

/** Calls, waits for the reply, and calls again. */
class Caller {
  readonly ctx: Context;
  readonly other: string;

  constructor(ctx: Context, other: string) {
    this.ctx = ctx;
    this.other = other;
  }

  async onStart() {
    for (;;) await this.ctx.call(this.other, { type: "ask" }, { timeoutMs: 100 });
  }

  onAsk() {
    return "answer";
  }
}

const styles: Readonly<Record<"handlers" | "async", Cluster["nodes"]>> = {
  handlers: { a: (ctx) => new Busy(ctx, "b"), b: (ctx) => new Busy(ctx, "a") },
  async: { a: (ctx) => new Caller(ctx, "b"), b: (ctx) => new Caller(ctx, "a") },
};

/**
 * Simulates runs of equal length. The simulator repeats the last one to check for nondeterminism, so its events count
 * twice.
 */
export async function simulateEvents(style: keyof typeof styles, runs: number, events: number): Promise<Counts> {
  const cluster = defineCluster(style, () => ({ nodes: styles[style], inFlightCap: 10 }))({});
  const { coverage } = await simulate(cluster, {
    seeds: runs,
    latency: constant(5),
    faults: calm,
    faultsMs: Number.MAX_SAFE_INTEGER,
    bound: { events },
    executor: inProcessExecutor(sourceOf(cluster), nodeHostEnvironment()),
  });
  if (coverage.events !== runs * events)
    throw new Error(`expected ${runs * events} events, but got ${coverage.events}`);
  return { distinct: 0, generated: coverage.events + events, executions: coverage.executions + events };
}
