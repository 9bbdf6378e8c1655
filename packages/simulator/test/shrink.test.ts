/**
 * Shrinking removes every move that a failure does not need, down to the run that the explorer finds.
 *
 * @module-tag thorough
 */
import { explore } from "@workbook/explorer";
import { type Always, always, type Cluster, type Context, type Faults, type NodeId, none } from "@workbook/harness";
import { agreement } from "@workbook/properties";
import { describe, expect, it } from "vitest";
import { shrink } from "../src/delta-debugging.ts";
import { calm, exponential, type Swarm, uniform } from "../src/index.ts";
import type { ScriptedMove } from "../src/move.ts";
import { clusterOf, executorOf, simulateHere } from "./support/toy.ts";

const moveOf = (index: number): ScriptedMove => ({
  choice: { kind: "timer", node: "a", name: `${index}`, early: false },
});
const namesOf = (moves: readonly ScriptedMove[]) =>
  moves.map(({ choice }) => ("name" in choice ? Number(choice.name) : -1));

describe("shrinking", () => {
  const failing = (needed: readonly number[]) => {
    let asked = 0;
    const retry = async (moves: readonly ScriptedMove[]) => {
      asked++;
      const names = new Set(namesOf(moves));
      return needed.every((name) => names.has(name)) ? moves : undefined;
    };
    return { retry, asked: () => asked };
  };
  const moves = Array.from({ length: 1000 }, (_, index) => moveOf(index));

  it("keeps exactly the moves that the failure needs, in their original order", async () => {
    const { retry, asked } = failing([3, 500, 501, 999]);
    expect(namesOf(await shrink(moves, retry))).toEqual([3, 500, 501, 999]);
    expect(asked()).toBeLessThan(200);
  });

  it("removes two moves that can only be removed together", async () => {
    const retry = async (left: readonly ScriptedMove[]) => {
      const names = new Set(namesOf(left));
      return names.has(5) && names.has(20) === names.has(40) ? left : undefined;
    };
    expect(namesOf(await shrink(moves.slice(0, 50), retry))).toEqual([5]);
  });

  it("keeps every move if no shorter run fails", async () => {
    expect(await shrink(moves, async () => undefined)).toEqual(moves);
  });

  it("never removes a start that has no crash", async () => {
    const start: ScriptedMove = { choice: { kind: "start", node: "a" } };
    expect(await shrink([start, moveOf(1)], async (left) => left)).toEqual([start]);
  });

  it("removes a mid-step crash that the failure doesn't need", async () => {
    const crash = { afterEffects: 1, survivors: 0 };
    const cut: ScriptedMove = { choice: { kind: "restart", node: "a", crash } };
    const retry = async (left: readonly ScriptedMove[]) => (left.length === 1 ? left : undefined);
    expect(await shrink([cut], retry)).toEqual([{ choice: { kind: "restart", node: "a" } }]);
  });
});

type Word = { readonly type: "ask" | "yes" | "done" };

/**
 * A coordinator that counts Yes votes, and commits when it has as many as there are voters. At a timeout, it aborts.
 */
class Counter {
  readonly ctx: Context<Word>;
  readonly voters: readonly NodeId[];
  yes = 0;
  over = false;

  constructor(ctx: Context<Word>, voters: readonly NodeId[]) {
    this.ctx = ctx;
    this.voters = voters;
  }

  onStart() {
    for (const id of this.voters) this.ctx.send(id, { type: "ask" });
    this.ctx.setTimer("late", 300);
  }

  onYes() {
    if (++this.yes < this.voters.length || this.over) return;
    this.over = true;
    this.ctx.cancelTimer("late");
    this.ctx.decide("commit");
    for (const id of this.voters) this.ctx.send(id, { type: "done" });
  }

  onTimer() {
    if (!this.over) this.ctx.decide("abort");
    this.over = true;
  }
}

/** A participant that votes Yes and waits. If it is not asked in time, it aborts. */
class Voter {
  readonly ctx: Context<Word>;
  asked = false;

  constructor(ctx: Context<Word>) {
    this.ctx = ctx;
  }

  onStart() {
    if (!this.ctx.restarted) this.ctx.setTimer("idle", 400);
  }

  onAsk(from: NodeId) {
    if (!this.asked) this.ctx.cancelTimer("idle");
    this.asked = true;
    this.ctx.send(from, { type: "yes" });
  }

  onDone() {
    this.ctx.decide("commit");
  }

  onTimer() {
    this.ctx.decide("abort");
  }
}

/**
 * A coordinator that announces its decision before it forces the record, and aborts if it finds no record after a
 * restart.
 */
class Forgetful extends Counter {
  override onStart() {
    const [outcome] = this.ctx.log.records;
    if (!this.ctx.restarted) super.onStart();
    else if (outcome === undefined) this.ctx.decide("abort");
  }

  override onYes() {
    super.onYes();
    if (this.over) this.ctx.log.force("commit");
  }
}

const voters = ["v1", "v2"];
const clusterWith = (counter: (ctx: Context<Word>) => object) =>
  clusterOf({ counter, ...Object.fromEntries(voters.map((id) => [id, (ctx: Context<Word>) => new Voter(ctx)])) });

async function compare(
  cluster: Cluster,
  swarm: Partial<Swarm>,
  faults: Partial<Faults>,
  invariants: readonly Always[],
) {
  const options = { network: "multiset", faults: { ...none, ...faults }, executor: executorOf(cluster) } as const;
  const shortest = (await explore(cluster, { ...options, always: invariants })).violation;

  const lengths: number[] = [];
  for (let seed = 0; seed < 2000 && lengths.length < 6; ) {
    const seeds = Array.from({ length: 200 }, (_, index) => seed + index);
    const config = { latency: exponential(20), faults: { ...calm, ...swarm } };
    const { violation } = await simulateHere(cluster, { ...config, seeds, always: invariants });
    if (!violation) break;
    lengths.push(violation.steps);
    seed = violation.seed + 1;
  }
  return { shortest: shortest?.steps ?? 0, lengths };
}

describe("a simulated failure shrinks to at most 1.5 times the shortest counterexample", () => {
  it("when a duplicated Yes vote counts twice", async () => {
    const cluster = clusterWith((ctx) => new Counter(ctx, voters));
    const { shortest, lengths } = await compare(
      cluster,
      { duplicate: 0.3, drop: 0.3 },
      { duplicates: 1, timeouts: 1 },
      [agreement],
    );
    expect(lengths.length).toBe(6);
    expect(Math.max(...lengths)).toBeLessThanOrEqual(1.5 * shortest);
  });

  it("when a node crashes between announcing its decision and forcing it", async () => {
    const finality = always("finality", ({ nodes }) => nodes.some(({ reversed }) => reversed) && "changed its mind");
    const cluster = clusterWith((ctx) => new Forgetful(ctx, voters));
    const faults = { crashes: 1, restarts: 1 };
    const { shortest, lengths } = await compare(cluster, { crash: 0.2 }, faults, [finality]);
    expect(lengths.length).toBe(6);
    expect(Math.max(...lengths)).toBeLessThanOrEqual(1.5 * shortest);
  });
});

/** A node that passes a token on. Node c emits "wrong" if it gets the token after a restart. */
class Carrier {
  readonly ctx: Context<{ readonly type: "token"; readonly round: number }>;
  readonly next: NodeId;

  constructor(ctx: Context<{ readonly type: "token"; readonly round: number }>, next: NodeId) {
    this.ctx = ctx;
    this.next = next;
  }

  onStart() {
    if (this.ctx.id === "a" && !this.ctx.restarted) this.ctx.send(this.next, { type: "token", round: 0 });
  }

  onToken(_from: NodeId, { round }: { readonly round: number }) {
    if (this.ctx.restarted && this.ctx.id === "c") this.ctx.emit("wrong");
    this.ctx.send(this.next, { type: "token", round: this.ctx.id === "a" ? round + 1 : round });
  }
}

it("a failure after hundreds of events shrinks to the few that it takes", async () => {
  const ring = clusterOf({
    a: (ctx) => new Carrier(ctx, "b"),
    b: (ctx) => new Carrier(ctx, "c"),
    c: (ctx) => new Carrier(ctx, "a"),
  });
  const wrong = always(
    "nothing is wrong",
    { name: "wrongs", watches: ["emit"], initial: () => 0, observe: (seen: number) => seen + 1 },
    (seen) => seen > 0 && "wrong",
  );

  const options = { seeds: 200, latency: exponential(1), faultsMs: 1500, healingMs: 0, always: [wrong] };
  const { violation } = await simulateHere(ring, { ...options, faults: { ...calm, crash: { c: 0.002 } } });
  expect(violation?.foundSteps).toBeGreaterThan(300);
  // The token passes a and b; c crashes after it has passed it on, restarts, and gets it once more.
  expect(violation?.choices.filter(({ kind }) => kind !== "start").map(({ kind }) => kind)).toEqual([
    "crash",
    "restart",
    "deliver",
    "deliver",
  ]);
});

/** A node that sends a tick every 100 ms. */
class Ticker {
  readonly ctx: Context<{ readonly type: "tick" }>;

  constructor(ctx: Context<{ readonly type: "tick" }>) {
    this.ctx = ctx;
  }

  onStart() {
    this.onTimer();
  }

  onTimer() {
    this.ctx.send("listener", { type: "tick" });
    this.ctx.setTimer("next", 100);
  }
}

/** A node that reports each tick after the first second as too late. */
class Listener {
  readonly ctx: Context<never>;

  constructor(ctx: Context<never>) {
    this.ctx = ctx;
  }

  onTick() {
    if (this.ctx.now() > 1000) this.ctx.emit("too late");
  }
}

it.each([1, 2, 3, 4, 5, 6, 7, 8])(
  "the last message of a shrunk run arrives within the maximum latency: seed %d",
  async (seed) => {
    const clock = clusterOf({ ticker: (ctx) => new Ticker(ctx), listener: (ctx) => new Listener(ctx) });
    const inTime = always(
      "in time",
      { name: "late", watches: ["emit"], initial: () => 0, observe: (late: number) => late + 1 },
      (late) => late > 0 && "late",
    );

    const faults = { ...calm, duplicate: 0.9 };
    const options = { seeds: [seed], latency: uniform(1, 50), faultsMs: 2000, faults, always: [inTime] };
    const { steps, messages } = (await simulateHere(clock, options)).violation!.trace;
    const { choice, node } = steps.at(-1)!;
    expect(node).toBe("listener");

    // A copy counts as sent when its original was sent.
    let sending = choice;
    while ("message" in sending) {
      const { message } = sending;
      sending = steps[messages.find(({ number }) => number === message)!.sentAt]!.choice;
    }
    expect(choice.at! - (sending.at ?? 0)).toBeLessThanOrEqual(50);
  },
);
