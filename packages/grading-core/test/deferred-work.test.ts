/** Code that puts work off gets a true verdict. */
import { always, type Context, clusterMonitor, defineCluster, eventually, none, sometimes } from "@workbook/harness";
import { describe, expect, it } from "vitest";
import type { RequirementBody } from "../src/requirements/test-case.ts";
import type { SearchOptions } from "../src/searches/search-options.ts";
import { createGrader, expectResult } from "./support.ts";

type Params = {
  /** The server's sleeps before it answers. */
  readonly pauses: readonly number[];
  /** True if a third node yields in an endless loop. */
  readonly spins?: boolean;
};

/** Commits if the server answers in time. It yields once before it starts its timer. */
class Client {
  readonly ctx: Context;
  isWaiting = true;

  constructor(ctx: Context) {
    this.ctx = ctx;
  }

  onStart() {
    this.ctx.send("server", { type: "question" });
    this.ctx.setTimer("begin", 0);
  }

  onTimer(name: string) {
    if (!this.isWaiting) return;
    if (name === "begin") this.ctx.setTimer("answer", 100);
    else this.finish("abort");
  }

  onAnswer() {
    if (this.isWaiting) this.finish("commit");
  }

  finish(decision: "commit" | "abort") {
    this.isWaiting = false;
    this.ctx.cancelTimer("answer");
    this.ctx.decide(decision);
  }
}

const service = defineCluster("deferring", ({ pauses, spins }: Params) => ({
  nodes: {
    client: (ctx) => new Client(ctx),
    server: (ctx: Context) => ({
      async onQuestion(from: string) {
        for (const ms of pauses) await ctx.sleep(ms);
        ctx.send(from, { type: "answer" });
      },
    }),
    spinner: (ctx: Context) => ({
      onStart: () => void (spins && ctx.setTimer("again", 0)),
      onTimer: () => ctx.setTimer("again", 0),
    }),
  },
  inFlightCap: 4,
}));
const grade = createGrader(service);

const aborts = sometimes("an abort", ({ nodes }) => nodes.some(({ decision }) => decision === "abort"));
const neverAborts = always("no abort", clusterMonitor, (view) => (aborts.reached(view) ? "it aborts" : undefined));
const decides = eventually("a decision", ({ nodes }) => nodes.some(({ decision }) => decision !== undefined));

const question = { do: "deliver", from: "client", to: "server" } as const;
const answer = { do: "deliver", from: "server", to: "client" } as const;

function check(params: Params, options: Omit<SearchOptions, "network">) {
  return grade(async ({ explore }) => expectResult(await explore(service(params), options)).toHold());
}

describe("work that is put off by 0 ms", () => {
  it.each([[[0]], [[0, 0, 0]]])("holds up other nodes' timers: sleeps of %j ms", async (pauses) => {
    const record = await check({ pauses }, { faults: none, always: [neverAborts] });
    expect(record).toMatchObject({ status: "passed", complete: true });
  });

  it("can be overtaken by an early timeout", async () => {
    const record = await check({ pauses: [0] }, { faults: { ...none, timeouts: 1 }, always: [neverAborts] });
    expect(record).toMatchObject({ status: "failed", notes: [] });
  });

  it.each([
    { script: "a graded script", points: 1, commands: [question, answer] },
    { script: "a learner's own script that settles", points: 0, commands: [{ do: "settle" }] as const },
  ])("is done in $script", async ({ points, commands }) => {
    const body: RequirementBody = async ({ play }) =>
      expectResult(await play(service({ pauses: [0, 0] }), commands, { eventually: [decides] })).toHold();
    expect(await grade(body, { points })).toMatchObject({ status: "passed" });
  });

  it("doesn't hold them up forever in an endless loop", async () => {
    const record = await check({ pauses: [], spins: true }, { faults: { ...none, drops: 1 }, eventually: [decides] });
    expect(record).toMatchObject({ status: "passed", complete: true });
  });
});

it("a failure names the short pause that a timeout has overtaken", async () => {
  const { status, notes } = await check({ pauses: [5] }, { faults: none, always: [neverAborts] });
  expect(status).toBe("failed");
  expect(notes[0]).toMatchInlineSnapshot(
    `"server's sleep of 5 ms was still holding back its next messages when client's timer "answer" of 100 ms ran out. A search has no common clock, so any pause can outlast a timeout. To put work off, wait for 0 ms"`,
  );
});

it("a failure doesn't blame a short pause of a provided node", async () => {
  const options = { faults: none, always: [neverAborts] };
  const body: RequirementBody = async ({ explore }) =>
    expectResult(await explore(service({ pauses: [5] }), options)).toHold();
  expect(await grade(body, { labels: { provided: ["server"] } })).toMatchObject({ status: "failed", notes: [] });
});

describe("a goal that needs a poll while a message is in flight", () => {
  const inquiry = defineCluster("inquiry", ({ works, pollsForever }: Record<"works" | "pollsForever", boolean>) => ({
    nodes: {
      worker: (ctx: Context) => ({
        onStart: () => ctx.setTimer("poll", 50),
        onTimer() {
          if (works) ctx.log.force("done");
          if (pollsForever) ctx.setTimer("poll", 50);
        },
        onInquiry() {
          if (ctx.log.records.length > 0) ctx.decide("abort");
        },
      }),
      client: (ctx: Context) => ({ onStart: () => ctx.send("worker", { type: "inquiry" }) }),
    },
    inFlightCap: 4,
  }));

  it.each([
    { works: true, faults: none, status: "passed" },
    { works: true, faults: { ...none, timeouts: { client: 1 } }, status: "passed" },
    { works: true, faults: none, status: "passed", pollsForever: true },
    { works: false, faults: none, status: "failed" },
    { works: false, faults: none, status: "failed", pollsForever: true },
  ])("is $status if the poll works: $works (case %#)", async ({ works, faults, status, pollsForever = false }) => {
    const record = await createGrader(inquiry)(async ({ explore }) =>
      expectResult(await explore(inquiry({ works, pollsForever }), { faults, sometimes: [aborts] })).toHold(),
    );
    expect(record.status).toBe(status);
  });
});
