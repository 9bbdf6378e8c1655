/**
 * Rounds of messages that grow without limit are a flood, and those that level off are not.
 *
 * @module-tag thorough
 */
import { type Context, defineCluster, eventually, none } from "@workbook/harness";
import { calm, constant } from "@workbook/simulator";
import { describe, expect, it } from "vitest";
import type { RequirementBody } from "../src/requirements/test-case.ts";
import { createGrader, expectResult } from "./support.ts";

/** How many copies each round has. */
const growths = {
  doubling: (round: number) => 2 ** round,
  "one more each round": (round: number) => 1 + round,
  "one more every third round": (round: number) => 1 + Math.floor(round / 3),
  "doubling up to 1,024": (round: number) => Math.min(2 ** round, 1_024),
  "one more each round up to 100": (round: number) => Math.min(1 + round, 100),
  "a backlog of 300": () => 300,
};

type Params = {
  readonly growth: keyof typeof growths | "timers that multiply";
  readonly cap?: number;
};

class Sender {
  round = 0;
  isAcknowledged = false;
  readonly ctx: Context;
  readonly growth: Params["growth"];

  constructor(ctx: Context, growth: Params["growth"]) {
    this.ctx = ctx;
    this.growth = growth;
  }

  onStart() {
    this.onTimer("retry");
  }

  onTimer(name: string) {
    if (this.isAcknowledged) return;

    const { growth, round } = this;
    const copies = growth === "timers that multiply" ? 1 : growths[growth](round);
    for (let copy = 0; copy < copies; copy++) this.ctx.send("receiver", { type: "order" });

    this.round++;
    this.ctx.setTimer(name, 50);
    if (growth === "timers that multiply") this.ctx.setTimer(`retry ${round}`, 50);
  }

  onAck() {
    this.isAcknowledged = true;
    this.ctx.decide("commit");
  }
}

const orders = defineCluster("orders", ({ growth, cap = 8 }: Params) => ({
  nodes: {
    sender: (ctx) => new Sender(ctx, growth),
    receiver: (ctx: Context) => ({ onOrder: () => ctx.send("sender", { type: "ack" }) }),
  },
  inFlightCap: cap,
}));
const grade = createGrader(orders);

const decides = eventually("a decision", ({ nodes }) => nodes.some(({ decision }) => decision));

const bodies = {
  search:
    (params: Params): RequirementBody =>
    async ({ explore }) => {
      const faults = { ...none, drops: { "sender->receiver": Infinity } };
      expectResult(await explore(orders(params), { faults, bound: { states: 500 } })).toHold();
    },
  "run with long faults":
    (params: Params): RequirementBody =>
    async ({ outlast }) => {
      const exempt = { crashes: "No node has a log.", pauses: "They only add runs." };
      expectResult(await outlast(orders(params), { eventually: [decides], exempt })).toHold();
    },
  simulation:
    (params: Params): RequirementBody =>
    async ({ simulate }) => {
      const faults = { ...calm, drop: 1, exact: true };
      const options = { seeds: 1, latency: constant(1), faults, faultsMs: 5_000, eventually: [decides] };
      expectResult(await simulate(orders(params), options)).toHold();
    },
};

describe.each(Object.entries(bodies))("a %s", (kind, bodyFor) => {
  const floods: Params["growth"][] = ["doubling", "one more each round", "one more every third round"];
  // A simulation may have any workload, so it only looks for copies within one step.
  if (kind !== "simulation") floods.push("timers that multiply");

  it.each(floods)("fails a flood, and names its line: %s", async (growth) => {
    const { status, message, run } = await grade(bodyFor({ growth }), { excusesBursts: true });
    expect(status).toBe("failed");
    expect(run?.violation?.sentence).toBe(message);
    expect(message).toMatch(/^sender floods .* order messages \(client\.ts:7\)/);
  });

  it.each(["doubling up to 1,024", "one more each round up to 100", "a backlog of 300"] as const)(
    "passes rounds that level off: %s",
    async (growth) => {
      expect(await grade(bodyFor({ growth }), { excusesBursts: true })).toMatchObject({ status: "passed" });
    },
  );
});

it("a search fails a flood that stays far below the cap", async () => {
  const body = bodies.search({ growth: "one more each round", cap: 2_000 });
  const { run } = await grade(body, { excusesBursts: true });
  expect(run?.violation?.property).toBe("never-stops-sending");
});

it("a limited number of losses can't drive a flood", async () => {
  const body: RequirementBody = async ({ explore }) =>
    expectResult(await explore(orders({ growth: "doubling" }), { faults: { ...none, drops: 15 } })).toHold();
  expect(await grade(body, { excusesBursts: true })).toMatchObject({ status: "passed", complete: true });
});

it("the queue of a provided node is no flood of the graded code", async () => {
  const body = bodies["run with long faults"]({ growth: "one more each round" });
  expect(await grade(body, { excusesBursts: true, labels: { provided: ["Sender"] } })).toMatchObject({
    status: "passed",
  });
});

it.each([{ excusesBursts: false }, { excusesBursts: true, points: 0 }])(
  "where the cap is a rule, a step with hundreds of messages breaks it: %j",
  async (options) => {
    const { run } = await grade(bodies.search({ growth: "a backlog of 300" }), options);
    expect(run?.violation?.code).toBe("too-many-in-flight");
  },
);

it("a search stops at a step with hundreds of messages, and leaves the code to the random runs", async () => {
  const body: RequirementBody = async ({ explore }) => {
    const cluster = orders({ growth: "a backlog of 300", cap: 2_000 });
    expectResult(await explore(cluster, { faults: { ...none, crashes: 1 } })).toHold();
  };
  const { status, complete, states } = await grade(body, { excusesBursts: true });
  expect({ status, complete, states }).toEqual({ status: "passed", complete: false, states: 2 });
});

it("where the cap is a rule, a step with hundreds of messages within it is searched to the end", async () => {
  const fanOut = defineCluster("fan-out", () => ({
    nodes: {
      sender: (ctx: Context) => ({
        onStart() {
          for (let copy = 0; copy < 250; copy++) ctx.send("receiver", { type: "order" });
        },
      }),
      receiver: () => ({ onOrder() {} }),
    },
    inFlightCap: 300,
  }));

  const record = await createGrader(fanOut)(async ({ explore }) =>
    expectResult(await explore(fanOut({}), { faults: none })).toHold(),
  );
  expect(record).toMatchObject({ status: "passed", complete: true });
});
