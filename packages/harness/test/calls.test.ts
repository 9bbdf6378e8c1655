import {
  type CallOptions,
  type Choice,
  type Context,
  defineCluster,
  type Input,
  inProcessExecutor,
  macrotaskEnvironment,
  type Network,
  type Plain,
  sourceOf,
} from "@workbook/harness";
import { describe, expect, it } from "vitest";
import { resultsEqual } from "../src/model/executor.ts";
import { brief, Stage } from "./support/stage.ts";

class Client {
  readonly ctx: Context;
  readonly options: CallOptions | undefined;

  constructor(ctx: Context, options?: CallOptions) {
    this.ctx = ctx;
    this.options = options;
  }

  async onStart() {
    const result = await this.ctx.call("bank", { type: "charge" }, this.options);
    this.ctx.emit(result.ok ? { reply: result.reply as Plain } : result.outcome);
  }
}

class Bank {
  readonly ctx: Context;
  charges = 0;
  constructor(ctx: Context) {
    this.ctx = ctx;
  }

  onCharge() {
    this.ctx.emit("charged");
    return { receipt: ++this.charges };
  }
}

async function startCall(options?: CallOptions, network: Network = "multiset") {
  const stage = new Stage({ client: (ctx) => new Client(ctx, options), bank: (ctx) => new Bank(ctx) }, network);
  await stage.start();
  return stage;
}

const crash = (node: string): Choice => ({ kind: "crash", node, survivors: 0 });
const expire: Choice = { kind: "expire", node: "client", call: "0.1", early: true };
const retransmit: Choice = { kind: "retransmit", node: "client", call: "0.1", early: true };
const reply = (stage: Stage, receipt: number) => stage.deliver("client", `{"receipt":${receipt}}`);

describe("a call", () => {
  it("resolves with the handler's return value", async () => {
    const stage = await startCall();
    await stage.deliver("bank", "charge");
    expect(brief(await reply(stage, 1))).toEqual(['emit {"reply":{"receipt":1}}']);
    expect(stage.run.stateOf("client").local.calls).toEqual([]);
  });

  it("resolves with an async handler's result, even if that takes several steps", async () => {
    const slow = (ctx: Context) => ({
      async onCharge() {
        await ctx.sleep(10);
        return "late";
      },
    });
    const stage = new Stage({ client: (ctx) => new Client(ctx), bank: slow });
    await stage.start();

    expect(brief(await stage.deliver("bank", "charge"))).toEqual(["sleep"]);
    const { effects } = await stage.perform({ kind: "wake", node: "bank", sleep: 0, early: false });
    expect(effects).toEqual([{ kind: "reply", call: "0.1", to: "client", message: "late" }]);
  });

  it("has an indefinite outcome after a timeout, and its request stays in flight", async () => {
    const stage = await startCall({ timeoutMs: 10 });
    expect(brief(await stage.perform(expire))).toEqual(["emit indefinite"]);
    expect(stage.inFlight("bank", "charge")).toBe(0);
  });

  it("is still processed after its timeout, but no reply is sent", async () => {
    const stage = await startCall({ timeoutMs: 10 });
    await stage.perform(expire);
    expect(brief(await stage.deliver("bank", "charge"))).toEqual(["emit charged"]);
    expect(stage.run.flight.numbers).toEqual([]);
  });

  it("discards its in-flight reply when it times out", async () => {
    const stage = await startCall({ timeoutMs: 10 });
    await stage.deliver("bank", "charge");
    const late = stage.run.flight.numbers[0]!;
    const { lost } = await stage.perform(expire);
    expect(lost).toEqual([late]);
    await expect(stage.perform({ kind: "deliver", message: late })).rejects.toMatchObject({ code: "not-in-flight" });
  });

  it("ignores a second reply", async () => {
    const stage = await startCall();
    await stage.perform({ kind: "duplicate", message: 0 });
    await stage.deliver("bank", "charge");
    await stage.deliver("bank", "charge");
    const { lost } = await reply(stage, 1);
    expect(lost).toHaveLength(1);
    expect(stage.emitted.filter((text) => text.startsWith("client"))).toEqual(['client {"reply":{"receipt":1}}']);
  });

  it("can't expire if it has no timeout", async () => {
    const stage = await startCall();
    expect(stage.run.stateOf("client").local.timers).toEqual([]);
    await expect(stage.perform(expire)).rejects.toMatchObject({ code: "no-timer" });
  });

  it("ends when its caller crashes, so no reply reaches the next incarnation", async () => {
    const answered = await startCall();
    await answered.deliver("bank", "charge");
    expect((await answered.perform(crash("client"))).lost).toHaveLength(1);

    const asked = await startCall();
    await asked.all([crash("client"), { kind: "restart", node: "client" }]);
    await asked.perform({ kind: "deliver", message: 0 });
    expect(asked.run.flight.numbers.map((number) => asked.run.flight.find(number).kind)).toEqual(["request"]);
  });

  it("has an id that includes the caller's incarnation", async () => {
    const stage = await startCall();
    await stage.all([crash("client"), { kind: "restart", node: "client" }]);
    expect(stage.run.stateOf("client").local.calls.map(({ call }) => call)).toEqual(["1.1"]);
  });

  it("is retransmitted with the same id until the reply arrives", async () => {
    const stage = await startCall({ retry: "until-reply" });
    await stage.perform({ kind: "drop", message: 0 });
    const { sent } = await stage.perform(retransmit);
    expect(stage.run.flight.find(sent[0]!)).toMatchObject({ kind: "request", call: "0.1", to: "bank" });

    await stage.deliver("bank", "charge");
    await reply(stage, 1);
    await expect(stage.perform(retransmit)).rejects.toMatchObject({ code: "no-call" });
  });

  it("can be delivered repeatedly on a forgetless network, but gets replies only while it's pending", async () => {
    const stage = await startCall({ timeoutMs: 10 }, "forgetless");
    await stage.deliver("bank", "charge");
    await stage.deliver("bank", "charge");
    await reply(stage, 2);
    expect(stage.run.flight.numbers.map((number) => stage.run.flight.find(number).kind)).toEqual(["request"]);
    expect(brief(await stage.deliver("bank", "charge"))).toEqual(["emit charged"]);
  });

  it("can go from a node to itself", async () => {
    const own = (ctx: Context) => ({
      async onStart() {
        const result = await ctx.call("n", { type: "ask" });
        ctx.emit(result.ok && (result.reply as Plain));
      },
      onAsk: () => "me",
    });
    const stage = new Stage({ n: own });
    await stage.start();
    await stage.settle();
    expect(stage.emitted).toEqual(["n me"]);
  });

  it.each([
    ["nothing", () => undefined],
    ["a set", () => new Set([1])],
  ])("fails if its handler returns %s", async (_, onCharge) => {
    const stage = new Stage({ client: (ctx) => new Client(ctx), bank: () => ({ onCharge }) });
    await stage.start();
    expect((await stage.deliver("bank", "charge")).failure).toMatchSnapshot();
  });

  it("is rejected if its timeout is negative", async () => {
    const stage = await startCall({ timeoutMs: -1 });
    expect(stage.run.steps[0]?.failure).toMatchInlineSnapshot(
      `"a call's timeoutMs is -1; pass a number of milliseconds, 0 or more"`,
    );
  });

  it("is rejected if its timeout is NaN", async () => {
    const stage = await startCall({ timeoutMs: Number.NaN });
    expect(stage.run.steps[0]?.failure).toMatchInlineSnapshot(
      `"a call's timeoutMs is NaN; pass a number of milliseconds, 0 or more"`,
    );
  });

  it("differs from ctx.send, which discards the handler's return value", async () => {
    const stage = new Stage({
      a: (ctx) => ({ onStart: () => ctx.send("bank", { type: "charge" }) }),
      bank: (ctx) => new Bank(ctx),
    });
    await stage.start();
    expect(brief(await stage.deliver("bank", "charge"))).toEqual(["emit charged"]);
  });
});

describe("histories that a search merges", () => {
  const start = { kind: "start", incarnation: 0, log: [] } as const;
  const step = async (node: (ctx: Context) => object, history: readonly Input[], input: Input) => {
    const cluster = defineCluster("toy", () => ({ nodes: { client: node, bank: () => ({}) }, inFlightCap: 9 }))({});
    const executor = inProcessExecutor(sourceOf(cluster), macrotaskEnvironment(setImmediate));
    return (await executor.execute([{ node: "client", history, input }]))[0]!;
  };

  it("still give a node separate objects for two equal replies", async () => {
    const client = (ctx: Context) => ({
      async onStart() {
        const first = await ctx.call("bank", { type: "look" });
        const second = await ctx.call("bank", { type: "look" });
        if (first.ok && second.ok) ctx.emit(first.reply === second.reply ? "one" : "two");
      },
    });

    const reply = { kind: "reply", call: "0.1", message: { free: 1 } } as const;
    const { effects } = await step(client, [start, reply], { ...reply, call: "0.2" });
    expect(effects).toEqual([{ kind: "emit", observation: "two" }]);
  });

  it("have equal results if the same handlers are suspended, in any order", async () => {
    const client = () => ({ onA: () => new Promise(() => {}), onB: () => new Promise(() => {}) });
    const [a, b] = ["a", "b"].map((type) => ({ kind: "deliver", from: "bank", message: { type } }) as const);
    expect(resultsEqual(await step(client, [start, a!], b!), await step(client, [start, b!], a!))).toBe(true);
  });
});
