/** @module-tag thorough */
import { type Context, none, sometimes } from "@workbook/harness";
import { budgetOfChoice, nodeFaults } from "@workbook/harness/internal";
import { describe, expect, it } from "vitest";
import { maxTimeoutsPerPause, naiveSearch } from "./support/naive.ts";
import { clusterOf, exploreHere } from "./support/toy.ts";
import { twoPhase } from "./support/two-phase.ts";
import { pollingClient, waitingClient } from "./support/waiting.ts";

const goals = [sometimes("somebody is up", ({ nodes }) => nodes.some(({ up }) => up))];

const cases = [
  { what: "nothing fails", votes: ["yes", "yes"], faults: none },
  { what: "a participant votes No", votes: ["yes", "no"], faults: none },
  { what: "one message is lost", votes: ["yes"], faults: { ...none, drops: 1 } },
  { what: "one message is duplicated", votes: ["yes"], faults: { ...none, duplicates: 1 } },
  { what: "one timer is early", votes: ["yes"], faults: { ...none, timeouts: 1 } },
  { what: "one node crashes and restarts", votes: ["yes"], faults: { ...none, crashes: 1, restarts: 1 } },
  { what: "the network splits once", votes: ["yes"], faults: { ...none, partitions: 1 } },
  ...nodeFaults.flatMap((fault) => {
    const faults = { ...none, [budgetOfChoice(fault)!]: 1 };
    return [
      { what: `one node may ${fault}`, votes: ["yes"] as const, faults },
      { what: `one node may ${fault}, and one may crash`, votes: ["yes"] as const, faults: { ...faults, crashes: 1 } },
    ];
  }),
  { what: "two pauses may overlap", votes: ["yes"], faults: { ...none, pauses: 2 } },
  {
    what: "a node crashes and a timer is early",
    votes: ["no"],
    faults: { ...none, crashes: 1, timeouts: 1, restarts: 1 },
  },
] as const;

describe("the explorer counts the same states and transitions as a naive search", () => {
  it.each(cases)("when $what", async ({ votes, faults }) => {
    const cluster = twoPhase(votes);
    const { outcome, coverage } = await exploreHere(cluster, { faults, maxTimeoutsPerPause, sometimes: goals });
    expect(outcome).toBe("exhausted");
    expect({ states: coverage.states, transitions: coverage.transitions }).toEqual(await naiveSearch(cluster, faults));
  });
});

/** A server that greets, and two clients that ask again until they are greeted. */
const greeting = clusterOf({
  server: (ctx: Context) => ({ onHello: (from: string) => ctx.send(from, { type: "welcome" }) }),
  ...Object.fromEntries(["c1", "c2"].map((id) => [id, (ctx: Context) => new Client(ctx)])),
});

class Client {
  readonly ctx: Context;

  constructor(ctx: Context) {
    this.ctx = ctx;
  }

  onStart() {
    this.ctx.send("server", { type: "hello" });
    this.ctx.setTimer("again", 50);
  }

  onTimer() {
    this.ctx.send("server", { type: "hello" });
  }

  onWelcome() {
    this.ctx.cancelTimer("again");
    this.ctx.decide("commit");
  }
}

describe("where a node puts work off by 0 ms, the explorer agrees with the naive search", () => {
  const server = (ctx: Context) => ({
    onHello: () => ctx.setTimer("flush", 0),
    onTimer: () => ctx.send("client", { type: "welcome" }),
  });
  const deferring = clusterOf({ server, client: (ctx: Context) => new Client(ctx) });

  it.each([{}, { timeouts: 1 }, { drops: 1, duplicates: 1 }, { pauses: 1 }, { crashes: 1, restarts: 1, timeouts: 1 }])(
    "with the faults %j",
    async (budgets) => {
      const faults = { ...none, ...budgets };
      const { coverage } = await exploreHere(deferring, { faults, maxTimeoutsPerPause, sometimes: goals });
      const expected = await naiveSearch(deferring, faults);
      expect({ states: coverage.states, transitions: coverage.transitions }).toEqual(expected);
    },
  );
});

describe("where messages can outlast a crash, the explorer agrees with the naive search", () => {
  const restart = { ...none, crashes: 1, restarts: 1 };
  const server = (ctx: Context) => ({ onHello: (from: string) => ctx.send(from, { type: "welcome" }) });
  const retrying = clusterOf({ server, client: (ctx: Context) => new Client(ctx) });
  const calling = clusterOf({
    server: () => ({ onHello: () => ({ type: "welcome" }) }),
    client: (ctx: Context) => ({ onStart: () => ctx.call("server", { type: "hello" }, { retry: "until-reply" }) }),
  });

  it.each([
    { what: "two-phase commit", cluster: twoPhase(["yes"]), faults: restart },
    { what: "a duplicate", cluster: retrying, faults: { ...restart, duplicates: 1 } },
    { what: "an early timeout", cluster: retrying, faults: { ...restart, timeouts: 1 } },
    { what: "a partition", cluster: retrying, faults: { ...restart, partitions: 1 } },
    { what: "a pause", cluster: retrying, faults: { ...restart, pauses: 1 } },
    { what: "two crashes that share a restart", cluster: retrying, faults: { ...restart, crashes: 2, duplicates: 1 } },
    { what: "a retransmitted call", cluster: calling, faults: { ...none, crashes: 2, restarts: 2, timeouts: 1 } },
  ])("for $what", async ({ cluster, faults }) => {
    const options = { faults, maxTimeoutsPerPause, sometimes: goals, deliverAfterRestart: true };
    const { states, transitions } = (await exploreHere(cluster, options)).coverage;
    expect({ states, transitions }).toEqual(await naiveSearch(cluster, faults, { deliverAfterRestart: true }));
  });
});

describe("with two interchangeable clients, the explorer counts the same states as a naive search", () => {
  it.each([
    { what: "nothing fails", faults: none },
    ...nodeFaults.map((fault) => ({ what: `one may ${fault}`, faults: { ...none, [budgetOfChoice(fault)!]: 1 } })),
  ])("when $what", async ({ faults }) => {
    const cluster = { ...greeting, interchangeable: [["c1", "c2"]] };
    const { coverage } = await exploreHere(cluster, { faults, maxTimeoutsPerPause, symmetry: true, sometimes: goals });
    expect(coverage.reductions).toEqual(["symmetry"]);
    expect(coverage.states).toBe((await naiveSearch(cluster, faults, { twins: ["c1", "c2"] })).states);
  });
});

describe("where a countdown is one move, the explorer agrees with the naive search", () => {
  const countdowns = { mode: "join", includesResends: true, exempt: [] } as const;
  const timeout = { ...none, timeouts: 1 };
  const both = waitingClient({ ticks: 2, resends: 2 });

  it.each([
    { what: "ticks", cluster: waitingClient({ ticks: 4 }), faults: { ...timeout, duplicates: 1 } },
    { what: "late resends", cluster: waitingClient({ resends: 3 }), faults: { ...none, timeouts: 2 } },
    { what: "lost resends", cluster: waitingClient({ resends: 3 }), faults: { ...none, drops: 1 } },
    { what: "ticks between resends", cluster: both, faults: { ...timeout, drops: 1 } },
    { what: "resends to a node that crashes", cluster: both, faults: { ...timeout, crashes: 1, restarts: 1 } },
    { what: "resends across a partition", cluster: both, faults: { ...timeout, partitions: 1 } },
    { what: "polls", cluster: pollingClient(4), faults: timeout },
  ])("for $what", async ({ cluster, faults }) => {
    const { states, transitions } = (await exploreHere(cluster, { faults, countdowns, sometimes: goals })).coverage;
    expect({ states, transitions }).toEqual(await naiveSearch(cluster, faults, { joinsCountdowns: true }));
  });
});
