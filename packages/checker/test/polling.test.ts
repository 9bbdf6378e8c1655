/**
 * Searches of nodes that call forever.
 *
 * @module-tag thorough
 */
import { always, createClient, defineCluster, eventually, explore } from "@workbook/checker";
import { expect, test } from "vitest";

const poller = defineCluster("poller", ({ isSlow = false, timeoutMs }: { isSlow?: boolean; timeoutMs?: number }) => ({
  nodes: {
    worker: (ctx) => ({
      async onStart() {
        const queue = createClient(ctx, "queue", timeoutMs ? { timeoutMs } : {});
        while (true) {
          try {
            const job = await queue.fetch();
            if (job) ctx.emit(job);
          } catch {
            // The next round tries again.
          }
          await ctx.sleep(2000);
        }
      },
    }),
    queue: (ctx) => {
      const jobs = ["j1"];
      return {
        async onFetch() {
          if (isSlow) await ctx.sleep(10);
          return jobs.pop();
        },
      };
    },
  },
}));

const once = always("at most once", ({ emitted }) => emitted.length <= 1);
const runs = eventually("the job runs", ({ emitted }) => emitted.length === 1);

test.for([
  ["a queue that replies immediately", { timeoutMs: 100 }],
  ["a queue that replies later, if the worker waits", { isSlow: true }],
] as const)("a worker that polls %s is explored to the end", async ([, params]) => {
  const { states } = await explore(poller(params), { properties: [once, runs] });
  expect(states).toBeLessThan(20);
});

test("a bug that needs a fault is found behind the endless polling, and replays", async () => {
  const options = { faults: { drops: 1 }, properties: [once, runs] };
  const error = await explore(poller({ timeoutMs: 100 }), options).catch((error) => error);
  expect(error).toMatchObject({ property: "the job runs" });
  const replay = /replay: "(.*)"/.exec(error.message)![1]!;
  await expect(explore(poller({ timeoutMs: 100 }), { ...options, replay })).rejects.toThrow("the option replay names");
});

const echo = defineCluster("echo", ({ polls, timeoutMs }: { polls: boolean; timeoutMs?: number }) => ({
  nodes: {
    asker: (ctx) => ({
      async onStart() {
        for (let side = 0; side < 2; side = polls ? 1 - side : side + 1) {
          const result = await ctx.call("server", { type: "echo", side }, timeoutMs ? { timeoutMs } : {});
          if (result.ok && result.reply !== side) ctx.emit("mismatch");
        }
      },
    }),
    watcher: (ctx) => ({
      async onStart() {
        ctx.emit("started");
        while (!polls) {
          await ctx.call("server", { type: "ping" }, { timeoutMs: 100 });
          await ctx.sleep(1000);
        }
      },
    }),
    server: (ctx) => ({
      onPing: () => "pong",
      async onEcho(_from, { side }) {
        await ctx.sleep(10);
        return side;
      },
    }),
  },
}));

const properties = [always("replies match", ({ emitted }) => !emitted.includes("mismatch"))];

test.for([
  ["a timeout", { polls: true, timeoutMs: 100 }, {}],
  ["a duplicate", { polls: true }, { duplicates: 1 }],
] as const)("a late reply after %s is never mistaken for the reply to a later call", async ([, params, faults]) => {
  await expect(explore(echo(params), { faults, properties, maxStates: 300 })).rejects.toThrow("proves nothing");
});

test("one node's slow calls don't keep another from polling", async () => {
  await explore(echo({ polls: false, timeoutMs: 100 }), { properties });
});

const alternator = defineCluster("alternator", () => ({
  nodes: {
    asker: (ctx) => ({
      async onStart() {
        ctx.emit("started");
        for (let side = 0; ; side = 1 - side) {
          const result = await ctx.call("server", { type: "echo", side }, { timeoutMs: 100 });
          if (result.ok && result.reply !== side) ctx.emit("mismatch");
        }
      },
    }),
    server: () => ({ onEcho: (_from, { side }) => side }),
  },
}));

test.for(["unordered", "fifo", "duplicating"] as const)(
  "a request that outlives its call on a network that is %s doesn't answer a later one",
  async (network) => {
    const faults = { timeouts: 2, crashes: { asker: 1 }, duplicates: network === "duplicating" ? 0 : 1 };
    await explore(alternator(), { network, faults, properties });
  },
);

const chainer = defineCluster("chainer", () => ({
  nodes: {
    worker: (ctx) => ({
      async onStart() {
        const queue = createClient(ctx, "queue");
        while (true) for await (const job of [queue.fetch()]) if (job) ctx.emit(job);
      },
    }),
    queue: () => ({ onFetch() {} }),
  },
}));

test("a worker whose waiting state is hidden gets no verdict, and is told what to write instead", async () => {
  await expect(explore(chainer(), { properties })).rejects.toThrow(/proves nothing.*for await.*loops over arrays/);
});
