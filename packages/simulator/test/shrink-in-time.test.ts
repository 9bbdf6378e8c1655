/**
 * A shrunk run is one that the simulation could have made: otherwise it could blame the code for what the exercise
 * excludes.
 *
 * @module-tag thorough
 */
import { always, type Context, eventually } from "@workbook/harness";
import { expect, it } from "vitest";
import { calm, constant, type Swarm, uniform } from "../src/index.ts";
import { clusterOf, simulateHere } from "./support/toy.ts";

const silent = always(
  "silent",
  { name: "emits", watches: ["emit"], initial: () => 0, observe: (count: number) => count + 1 },
  (count) => count > 0 && "a node emits",
);

/** The moves of the shrunk run of a node that emits at its timer: after a second, or soon after a ping. */
async function findShrunkMoves(faults: Swarm) {
  const cluster = clusterOf({
    sender: (ctx: Context) => ({ onStart: () => ctx.send("waiter", { type: "ping" }) }),
    waiter: (ctx: Context) => ({
      onStart: () => ctx.setTimer("wait", 1_000),
      onPing: () => ctx.setTimer("wait", 100),
      onTimer: () => ctx.emit("over"),
    }),
  });

  const { violation } = await simulateHere(cluster, { seeds: [1], latency: uniform(1, 5), faults, always: [silent] });
  return violation!.choices.filter(({ kind }) => kind !== "start");
}

it("in a shrunk run, no timer overtakes a message that can be neither lost nor late", async () => {
  expect((await findShrunkMoves(calm)).map(({ kind }) => kind)).toEqual(["deliver", "timer"]);
});

it("in a shrunk run, no timer fires before it's due", async () => {
  expect(await findShrunkMoves({ ...calm, drop: 1e-9 })).toMatchObject([{ kind: "timer", at: 1_000 }]);
});

it("a node that stays down restarts neither in a run nor in its shortened form, while the others do", async () => {
  const node = (ctx: Context) => ({ onStart: () => ctx.restarted && ctx.emit("back") });
  const cluster = clusterOf({ mortal: node, other: node });
  const bothAreUp = eventually("both are up", ({ nodes }) => nodes.every(({ up }) => up));
  const crashOnly = (id: string) => {
    const faults = { ...calm, crash: { [id]: 1 }, staysDown: ["mortal"] };
    return simulateHere(cluster, { seeds: 20, faults, eventually: [bothAreUp] });
  };

  expect((await crashOnly("mortal")).violation?.choices.map(({ kind }) => kind)).toEqual(["start", "start", "crash"]);

  const { outcome, coverage } = await crashOnly("other");
  expect(outcome).toBe("held");
  expect(coverage.faults.crashes).toBeGreaterThan(0);
});

/** Emits after a second, and has a timer that fires every 300 ms until then. */
const ticking = clusterOf({
  node: (ctx: Context) => ({
    onStart() {
      ctx.setTimer("tick", 300);
      ctx.setTimer("end", 1_000);
    },
    onTimer: (name: string) => (name === "tick" ? ctx.setTimer("tick", 300) : ctx.emit("over")),
  }),
});

it.each([
  ["no timer is late, even if the failure doesn't need it", calm],
  ["the clock doesn't jump if the failure doesn't need it", { ...calm, sleepMs: 1e10 }],
])("in a shrunk run, %s", async (_, faults) => {
  const { violation } = await simulateHere(ticking, { faults, always: [silent] });
  expect(violation!.choices.map(({ at }) => at)).toEqual([0, 300, 600, 900, 1_000]);
});

it("a shrunk run violates the same invariant, even if another one has a shorter run", async () => {
  const cluster = clusterOf({
    sender: (ctx: Context) => ({ onStart: () => ctx.send("waiter", { type: "ping" }) }),
    waiter: (ctx: Context) => ({
      onStart: () => ctx.setTimer("give up", 1_000),
      onPing: () => ctx.setTimer("report", 100),
      onTimer: (name: string) => (name === "report" ? undefined : ctx.emit("over")),
    }),
  });

  const timers = { ...silent.monitor, name: "timers", watches: ["timer"] } as const;
  const oneTimer = always("one timer", timers, (count) => count === 2 && "two timers fire");
  const { violation } = await simulateHere(cluster, { faults: { ...calm, drop: 1e-9 }, always: [oneTimer, silent] });
  expect(violation!.property).toBe("one timer");
});

it("a goal that is missed under an uncapped backoff is reported as that goal", async () => {
  const cluster = clusterOf({
    client: (ctx: Context) => ({
      async onStart() {
        for (let ms = 1_000; ms < 1e20; ms *= 2) {
          await ctx.call("server", { type: "poll" }, { retry: "until-reply" });
          await ctx.sleep(ms);
        }
      },
    }),
    server: () => ({ onPoll: () => "not yet" }),
  });

  const goal = eventually("an emit", silent.monitor, (count) => count !== 0);
  const options = { latency: constant(400), eventually: [goal], waitsForGoals: true, shrinks: false };
  expect((await simulateHere(cluster, options)).violation!.property).toBe("an emit");
});

it("a shrunk run keeps the one message that has to outlast a crash", async () => {
  const cluster = clusterOf({
    sender: (ctx: Context) => ({
      onStart() {
        for (const type of ["noise", "ping", "noise"]) ctx.send("receiver", { type });
      },
    }),
    receiver: (ctx: Context) => ({ onNoise() {}, onPing: () => (ctx.restarted ? ctx.emit("late") : undefined) }),
  });

  const faults = { ...calm, crash: { receiver: 0.9 }, outage: constant(20) };
  const { violation } = await simulateHere(cluster, { seeds: 20, latency: uniform(1, 500), faults, always: [silent] });
  const [crash, ...rest] = violation!.choices.slice(2);
  expect(rest).toMatchObject([
    { kind: "restart", late: [1], at: expect.closeTo(crash!.at! + 20) },
    { kind: "deliver", message: 1 },
  ]);
});
