/**
 * A pause lasts as long as the other nodes keep going.
 *
 * @module-tag thorough
 */
import { always, defineCluster, eventually, explore, simulate } from "@workbook/checker";
import { describe, expect, test } from "vitest";

/**
 * A standby takes over after some missed health checks, without fencing. A primary that has crashed never serves again.
 */
const failover = defineCluster("failover", ({ misses, counter }: { misses: number; counter: string }) => ({
  nodes: {
    primary: (ctx) => ({
      onHealth() {
        if (!ctx.restarted) ctx.emit("primary");
        return true;
      },
    }),
    standby: (ctx) => ({
      async onStart() {
        let missed = 0;
        while ((counter === "the log" ? ctx.log.records.length : missed) < misses) {
          if ((await ctx.call("primary", { type: "health" }, { timeoutMs: 200 })).ok) return;
          if (counter === "the log") ctx.log.force("missed");
          else missed++;
        }
        ctx.emit("standby");
      },
    }),
  },
}));
const onePrimary = always("one primary", ({ emitted }) => !emitted.includes("standby") || emitted.at(-1) === "standby");
const pausing = { faults: { pauses: { primary: 1 } }, properties: [onePrimary] };

describe("a split brain", () => {
  test.for([
    [3, "a variable"],
    [17, "a variable"],
    [10, "the log"],
  ] as const)("is found after %i missed health checks that are counted in %s", async ([misses, counter]) => {
    const { message } = await explore(failover({ misses, counter }), pausing).catch((error) => error);
    expect(message).toContain('"one primary" is violated');
    const replay = /replay: "(.*)",$/.exec(message)![1]!;
    await expect(explore(failover({ misses, counter }), { ...pausing, replay })).rejects.toThrow("option replay names");
  });

  test("is found although a crash leads the standby through the same states", async () => {
    const faults = { pauses: { primary: 1 }, crashes: { primary: 1 }, restarts: 0 };
    const check = explore(failover({ misses: 10, counter: "a variable" }), { ...pausing, faults });
    await expect(check).rejects.toThrow('"one primary" is violated');
  });

  test("is found by a simulation whose outages are long enough", async () => {
    const options = { faults: { pauses: { primary: 0.5 } }, properties: [onePrimary] };
    await expect(simulate(failover({ misses: 5, counter: "a variable" }), options)).rejects.toThrow('"one primary"');
  });

  test("isn't found if maxTimeoutsPerPause is too low for the takeover", async () => {
    const cluster = failover({ misses: 3, counter: "a variable" });
    await explore(cluster, { ...pausing, maxTimeoutsPerPause: 2 });
    await expect(explore(cluster, { ...pausing, maxTimeoutsPerPause: 3 })).rejects.toThrow('"one primary"');
  });
});

const retrying = defineCluster("retrying", (style: string) => ({
  nodes: {
    client: (ctx) => {
      let attempt = 0;
      const ask = () => {
        ctx.send("server", { type: "ask", attempt: style === "numbered messages" ? attempt++ : 0 });
        ctx.setTimer("again", 100);
      };
      return {
        async onStart() {
          if (style !== "calls") return ask();
          while (!(await ctx.call("server", { type: "get" }, { timeoutMs: 100 })).ok);
          ctx.decide("commit");
        },
        onTimer: ask,
        onAnswer() {
          ctx.cancelTimer("again");
          ctx.decide("commit");
        },
      };
    },
    server: (ctx) => ({ onGet: () => "ok", onAsk: (from) => ctx.send(from, { type: "answer" }) }),
  },
}));

describe("a client that retries for as long as the server is paused", () => {
  const options = { faults: { pauses: 1 }, properties: [eventually("done", ({ decisions }) => decisions.length > 0)] };

  test.for(["messages", "calls"])("passes if it retries with identical %s", async (style) => {
    await explore(retrying(style), options);
  });

  test("needs maxTimeoutsPerPause if each retry is a different message", async () => {
    const cluster = retrying("numbered messages");
    await expect(explore(cluster, { ...options, maxStates: 5000 })).rejects.toThrow(/proves nothing.*PerPause/s);
    await explore(cluster, { ...options, maxTimeoutsPerPause: 3 });
  });

  test("isn't reported as flooding when its messages pile up", async () => {
    const check = explore(retrying("numbered messages"), { ...options, maxInFlight: 4 });
    await expect(check).rejects.toThrow(/proves nothing.*maxTimeoutsPerPause/s);
  });
});

const bystander = defineCluster("bystander", () => ({
  nodes: {
    idle: () => ({}),
    client: (ctx) => ({
      async onStart() {
        ctx.emit((await ctx.call("server", { type: "get" }, { timeoutMs: 100 })).ok);
      },
    }),
    server: () => ({ onGet: () => "ok" }),
  },
}));

test("a pause that ends in a crash doesn't make another node's timer fire early", async () => {
  const properties = [always("in time", ({ emitted }) => !emitted.includes(false))];
  await explore(bystander(), { faults: { pauses: { idle: 1 }, crashes: { idle: 1 } }, properties });
});
