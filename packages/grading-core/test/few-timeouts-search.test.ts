/**
 * Code whose every timeout leads to a new state still gets a search of its faults.
 *
 * @module-tag thorough
 */
import { always, type Context, defineCluster, none } from "@workbook/harness";
import { expect, it } from "vitest";
import { createGrader, expectResult } from "./support.ts";

const letters = [..."abcdefg"];

type Params = {
  /** How long its timer waits. With less than the timeout, it compares the clock with a deadline at each tick. */
  readonly tickMs: number;
  readonly hasBug: boolean;
};

/** Its bug shows only if the letters arrive in reverse order, and it times out just before the last one. */
class Collector {
  word = "";
  deadline = 0;
  isDoomed = false;
  readonly ctx: Context;
  readonly params: Params;

  constructor(ctx: Context, params: Params) {
    this.ctx = ctx;
    this.params = params;
  }

  onStart() {
    this.deadline = this.ctx.now() + 1_000;
    this.ctx.setTimer("tick", this.params.tickMs);
  }

  onLetter(_from: string, { letter }: { readonly letter: string }) {
    if (this.isDoomed) this.ctx.decide("abort");

    const isDescending = this.word === "" || letter < this.word.at(-1)!;
    this.word = isDescending ? this.word + letter : "-";
  }

  onTimer() {
    if (this.ctx.now() < this.deadline) return this.ctx.setTimer("tick", this.params.tickMs);

    this.isDoomed ||= this.params.hasBug && this.word === "gfedcb";
    this.ctx.emit("timeout");
    this.onStart();
  }
}

const spelling = defineCluster("spelling", (params: Params) => ({
  nodes: {
    collector: (ctx) => new Collector(ctx, params),
    sender: (ctx: Context<{ readonly type: "letter"; readonly letter: string }>) => ({
      onStart() {
        for (const letter of letters) ctx.send("collector", { type: "letter", letter });
      },
    }),
  },
  inFlightCap: 10,
}));

const neverAborts = always("no abort", ({ nodes }) => nodes.some(({ decision }) => decision) && "it aborts");

function check(params: Params) {
  const options = { faults: { ...none, timeouts: 1 }, always: [neverAborts] };
  return createGrader(spelling)(async ({ explore }) => expectResult(await explore(spelling(params), options)).toHold());
}

it.each([1_000, 100])("finds a rare order with a timer of %i ms, and shows the real ticks", async (tickMs) => {
  const { run } = await check({ tickMs, hasBug: true });
  expect(run?.violation?.property).toBe("no abort");
  expect(run?.steps.filter(({ choice }) => choice.kind === "timer")).toHaveLength(1_000 / tickMs);
});

it.each([1_000, 100])("passes correct code with a timer of %i ms, as tested", async (tickMs) => {
  expect(await check({ tickMs, hasBug: false })).toMatchObject({ status: "passed", complete: false });
});
