/**
 * Where the cap on messages in flight is only a bound, a burst passes and a flood fails.
 *
 * @module-tag thorough
 */
import { always, type Context, defineCluster, none } from "@workbook/harness";
import { calm, constant } from "@workbook/simulator";
import { describe, expect, it } from "vitest";
import type { RequirementBody } from "../src/requirements/test-case.ts";
import { createGrader, expectResult } from "./support.ts";

type Params = {
  /** The copies of the first message. */
  readonly burst: number;
  /** What the receiver does with its third copy. */
  readonly third?: "aborts" | "floods" | "echoes";
  /** True if it does so only after a timeout, so that the burst itself drains. */
  readonly waits?: boolean;
};

class Receiver {
  copies = 0;
  readonly ctx: Context;
  readonly params: Params;

  constructor(ctx: Context, params: Params) {
    this.ctx = ctx;
    this.params = params;
  }

  onHello() {
    if (++this.copies !== 3 || !this.params.third) return;
    if (this.params.waits) this.ctx.setTimer("wait", 10);
    else this.onTimer();
  }

  onTimer() {
    if (this.params.third === "aborts") this.ctx.decide("abort");
    else this.onMore();
  }

  onMore() {
    this.ctx.send("sender", { type: "more" });
  }

  onNoise() {}
}

const chat = defineCluster("chat", (params: Params) => ({
  nodes: {
    sender: (ctx: Context) => ({
      onStart() {
        for (let copy = 0; copy < params.burst; copy++) ctx.send("receiver", { type: "hello" });
      },
      onMore() {
        ctx.send("receiver", { type: "more" });
        ctx.send("receiver", { type: params.third === "floods" ? "more" : "noise" });
      },
    }),
    receiver: (ctx) => new Receiver(ctx, params),
  },
  inFlightCap: 4,
}));
const grade = createGrader(chat);

const neverAborts = always("no abort", ({ nodes }) => nodes.some(({ decision }) => decision) && "it aborts");

const bodies: Record<string, (params: Params) => RequirementBody> = {
  search:
    (params) =>
    async ({ explore }) =>
      expectResult(await explore(chat(params), { faults: none, always: [neverAborts] })).toHold(),
  simulation:
    (params) =>
    async ({ simulate }) => {
      const options = { seeds: 1, latency: constant(1), faults: calm, always: [neverAborts] };
      expectResult(await simulate(chat(params), options)).toHold();
    },
};

describe.each(Object.entries(bodies))("a %s", (_, bodyFor) => {
  const findViolation = async (params: Params, options = {}) => {
    const { status, run } = await grade(bodyFor(params), { excusesBursts: true, ...options });
    return status === "passed" ? "none" : run?.violation?.property;
  };

  it("passes a burst", async () => {
    expect(await findViolation({ burst: 6 })).toBe("none");
  });

  it("finds a bug behind a burst", async () => {
    expect(await findViolation({ burst: 6, third: "aborts" })).toBe("no abort");
  });

  it.each([3, 6])("fails a flood after %i messages", async (burst) => {
    expect(await findViolation({ burst, third: "floods" })).toBe("never stops sending");
  });

  it("fails a flood that begins after a burst has drained", async () => {
    expect(await findViolation({ burst: 6, third: "floods", waits: true })).toBe("never stops sending");
  });

  it("keeps the cap as a rule in an instructor's exercise, and in a learner's own test", async () => {
    expect(await findViolation({ burst: 6 }, { excusesBursts: false })).toBe("never stops sending");
    expect(await findViolation({ burst: 6 }, { points: 0 })).toBe("never stops sending");
  });
});

it("an endless exchange that leaves messages behind is a flood, even if it doesn't grow", async () => {
  const { run } = await grade(bodies["search"]!({ burst: 3, third: "echoes" }), { excusesBursts: true });
  expect(run?.violation?.property).toBe("never stops sending");
});

it("the random runs fail a flood that the search never gets to", async () => {
  const late = defineCluster("late", () => ({
    nodes: {
      node: (ctx: Context) => ({
        onStart: () => ctx.setTimer("retry", 10),
        onTimer() {
          ctx.log.force("timeout");
          if (ctx.log.records.length < 10) ctx.setTimer("retry", 10);
          else ctx.send("node", { type: "more" });
        },
        onMore() {
          ctx.send("node", { type: "more" });
          ctx.send("node", { type: "more" });
        },
      }),
    },
    inFlightCap: 4,
  }));

  const { run, coverage } = await createGrader(late)(async ({ explore }) =>
    expectResult(await explore(late({}), { faults: none, bound: { states: 5 } })).toHold(),
  );
  expect(run?.violation?.property).toBe("never stops sending");
  expect(coverage).toContain("test runs");
});
