/** A timer never fires before its time, however the node does the sum. */
import type { Context } from "@workbook/harness";
import { expect, it } from "vitest";
import { uniform } from "../src/index.ts";
import { clusterOf, simulateHere } from "./support/toy.ts";

/** After each message, waits for a deadline, and throws if any form of the comparison says that it isn't due. */
function createWaiter(ctx: Context, delayOf: (round: number) => number) {
  return {
    round: 0,
    onStart: () => ctx.send(ctx.id, { type: "go" }),
    async onGo() {
      const start = ctx.now();
      const ms = delayOf(this.round++);
      await ctx.sleep(ms);
      if (ctx.now() < start + ms || ctx.now() - start < ms || ctx.now() - ms < start) throw new Error("too early");

      const deadline = start + 3 * ms;
      await ctx.sleep(Math.max(0, deadline - ctx.now()));
      if (ctx.now() < deadline) throw new Error("before the deadline");
      if (this.round < 50) this.onStart();
    },
  };
}

it.each([
  { delays: "whole milliseconds", delayOf: () => 100 },
  { delays: "fractions", delayOf: (round: number) => (round + 1) / 3 },
  { delays: "less than a microsecond", delayOf: () => 1e-7 },
])("with $delays", async ({ delayOf }) => {
  const cluster = clusterOf({ node: (ctx: Context) => createWaiter(ctx, delayOf) });
  const { outcome, violation } = await simulateHere(cluster, { seeds: 10, latency: uniform(0, 10) });
  expect(violation?.sentence).toBeUndefined();
  expect(outcome).toBe("held");
});
