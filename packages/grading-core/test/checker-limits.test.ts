/**
 * A limit of the checker costs no points if a requirement's own plan has reached it. A node that never stops still
 * fails.
 *
 * @module-tag thorough
 */
import {
  type Context,
  clusterMonitor,
  decisions,
  defineCluster,
  eventually,
  type NodeId,
  none,
  sometimes,
} from "@workbook/harness";
import { calm, constant, type Rng, type Witness } from "@workbook/simulator";
import { describe, expect, it } from "vitest";
import type { RequirementBody } from "../src/requirements/test-case.ts";
import { createGrader, expectResult } from "./support.ts";

type Message = { readonly type: "ping" | "pong" };
type Params = {
  /** The attempt at which the client handles more data than the checker allows. */
  readonly overflowsAt?: number;
  readonly givesUpAt?: number;
  readonly neverSettles?: boolean;
};

class Client {
  attempts = 0;
  readonly ctx: Context<Message>;
  readonly params: Params;

  constructor(ctx: Context<Message>, params: Params) {
    this.ctx = ctx;
    this.params = params;
  }

  onStart() {
    this.ctx.setTimer("retry", 100);
  }

  onTimer() {
    const { overflowsAt, givesUpAt = Infinity } = this.params;
    if (++this.attempts === overflowsAt) this.ctx.emit(Array(200_000).fill(0));
    if (this.attempts < givesUpAt) this.ctx.send("server", { type: "ping" });
    this.onStart();
  }

  onPong() {
    this.ctx.decide("commit");
    if (this.params.neverSettles) this.ctx.send("server", { type: "ping" });
  }
}

const pinging = defineCluster("pinging", (params: Params) => ({
  nodes: {
    client: (ctx) => new Client(ctx, params),
    server: (ctx: Context<Message>) => ({ onPing: (from: NodeId) => ctx.send(from, { type: "pong" }) }),
  },
  inFlightCap: 10,
}));

const grade = createGrader(pinging);
const isAnswered = (view: Parameters<typeof decisions>[0]) => decisions(view).length > 0;
const goals = { eventually: [eventually("a reply", isAnswered)] };
const passed = { status: "passed", unchecked: undefined };
const excused = { status: "passed", unchecked: [{ code: "limit-reached" }] };
const failed = (code: string) => ({ status: "failed", run: { violation: { code } } });

describe("a script of a thousand commands", () => {
  const timeouts = Array.from({ length: 1_000 }, () => ({ do: "timeout", node: "client" }) as const);

  it.each<[string, Params, object]>([
    ["is played to its end", {}, passed],
    ["ends without a verdict at a limit that it reaches late", { overflowsAt: 900 }, excused],
    ["fails code that reaches a limit right away", { overflowsAt: 2 }, failed("too-large")],
    ["fails nodes that never settle", { neverSettles: true }, failed("script-stuck")],
    ["checks its goals", { givesUpAt: 1 }, { status: "failed", run: { violation: { property: "a reply" } } }],
  ])("%s", async (_, params, expected) => {
    const record = await grade(async ({ play }) => {
      await play(pinging(params), [...timeouts, { do: "settle" }], goals);
    });
    expect(record).toMatchObject(expected);
  });
});

describe("a simulation", () => {
  const witness: Witness = { name: "a retry", matches: ({ kind }) => kind === "timer", times: 5, exceedsCounts: true };
  const oneRun = { seeds: 1, faults: calm, latency: constant(1), faultsMs: 100_000, healingMs: 0 };
  const cutShort = { status: "passed", unchecked: [{ code: "runs-skipped" }] };

  it.each<[string, Params, object, object]>([
    ["that was stretched past a count excuses a limit", { overflowsAt: 90 }, { witness }, excused],
    ["still fails code that reaches it at the stated size", { overflowsAt: 2 }, { witness }, failed("too-large")],
    ["that is a stress test excuses a limit", { overflowsAt: 90 }, { isStressTest: true }, excused],
    ["that reaches its own bound costs no points", {}, { bound: { events: 50 } }, cutShort],
  ])("%s", async (_, params, options, expected) => {
    const body: RequirementBody = async ({ simulate }) =>
      expectResult(await simulate(pinging(params), { ...oneRun, ...options })).toHold();
    expect(await grade(body, { capacities: [100] })).toMatchObject(expected);
  });
});

it("a limit that only a long stall reaches costs no points", async () => {
  const options = { network: "multiset", faults: { ...none, drops: Infinity }, ...goals } as const;
  const body: RequirementBody = async ({ explore }) =>
    expectResult(await explore(pinging({ overflowsAt: 2_000 }), options)).toHold();
  expect(await grade(body, { capacities: [1_000] })).toMatchObject({ status: "passed", complete: false });
});

it.each<[string, Params, object]>([
  ["costs no points", {}, excused],
  ["earns none if the code gets nowhere", { givesUpAt: 1 }, { status: "error", fault: "unfinished" }],
])("a survey that reaches its bound %s", async (_, params, expected) => {
  const options = { watch: clusterMonitor, judge: () => undefined, sometimes: [sometimes("a reply", isAnswered)] };
  const record = await grade(async ({ survey }) =>
    expectResult(await survey([pinging(params)], { network: "multiset", ...options })).toHold(),
  );
  expect(record).toMatchObject(expected);
});

it("a survey without goals costs no points either if it reaches its bound", async () => {
  const options = { network: "multiset", watch: clusterMonitor, judge: () => undefined } as const;
  const record = await grade(async ({ survey }) => expectResult(await survey([pinging({})], options)).toHold());
  expect(record).toMatchObject(excused);
});

it.each([
  { acceptsPartialGraph: true, survey: "judged-in-part" },
  { acceptsPartialGraph: false, survey: "not-judged" },
])("a requirement whose survey was $survey says so, and doesn't reassure", async ({ acceptsPartialGraph, survey }) => {
  const judge = Object.assign(() => undefined, { acceptsPartialGraph });
  const options = { network: "multiset", bound: { states: 100 } } as const;
  const explore: RequirementBody = async (tools) =>
    expectResult(await tools.explore(pinging({}), { ...options, faults: none })).toHold();
  expect((await grade(explore)).unproved).toContain("you don't need to change anything");

  const record = await grade(async (tools) => {
    await explore(tools);
    expectResult(await tools.survey([pinging({})], { ...options, watch: clusterMonitor, judge })).toHold();
  });
  expect(record).toMatchObject({ status: "passed", unchecked: [{ code: "limit-reached", survey }] });
  expect(record.unproved).toContain("attempts of client");
  expect([record.unproved, ...record.notes].join()).not.toContain("need to change");
});

it.each([true, false])("a search says that it tried one length of a delay from the clock: %s", async (stillClock) => {
  const body: RequirementBody = async ({ explore }) =>
    expectResult(await explore(pinging({ givesUpAt: 1 }), { network: "multiset", faults: none })).toHold();
  const { status, coverage } = await grade(body, { stillClock });

  expect(status).toBe("passed");
  expect(coverage.includes("only one length")).toBe(stillClock);
});

describe("a stress run whose bound ends its overtime", () => {
  const ticking = defineCluster("ticking", ({ ticks }: { ticks: number }) => ({
    nodes: {
      worker: (ctx) => {
        let left = ticks;
        const tick = () => (left-- > 0 ? ctx.setTimer("tick", 7) : ctx.decide("commit"));
        return { onStart: tick, onTimer: tick };
      },
    },
    inFlightCap: 1,
  }));
  const faults = { ...calm, crashLoop: 0, sleepMs: 0 };

  it.each([
    ["passes code that needs the rest of it", 101_000, "passed"],
    ["fails code that never finishes", 1e9, "failed"],
  ])("%s", async (_, ticks, status) => {
    const work = ({ stressSize }: Rng) => ({ cluster: ticking({ ticks: stressSize > 0 ? ticks : 1 }), ...goals });
    const body: RequirementBody = async ({ fuzz }) =>
      expectResult(await fuzz({ clusters: 1, faults, scenarios: { work } })).toHold();
    expect(await createGrader(ticking)(body, { capacities: [10] })).toMatchObject({ status });
  });
});
