/**
 * The node `time` models every node's clock, because only it knows the true time and each clock's offset. It isn't a
 * service of the database. Time passes only when somebody waits, which is the worst case for clock skew, and keeps a
 * search finite.
 */
import type { Context, NodeId } from "@workbook/harness";
import { type Clock, epsilonMs, type Interval, type Timestamp } from "./messages.ts";

/**
 * How far a clock is ahead of the true time. A list has the offset for each use in turn, and its last one stays. An
 * erratic clock gets a random one each time.
 */
export type Offset = number | readonly number[] | "erratic";

/** Reads the sender's clock. With `ticks`, some time passes first. */
export type Now = { readonly type: "now"; readonly ticks?: true };

/** The reply to a `wait`, with the amount of true time that has passed. */
export type Waited = { readonly type: "waited"; readonly ms: number };

type Wait = { readonly type: "wait"; readonly ts: Timestamp };
type Reading = Interval & { readonly type: "reading"; readonly offset: string };

/** Every fourth reading of a node's clock advances the true time. Otherwise, waiting by polling would never end. */
const readingsPerTick = 4;

/** Keeps the true time. */
export class Time {
  readonly ctx: Context;
  readonly offsets: Record<NodeId, Offset>;
  trueTime: Timestamp = 500;

  constructor(ctx: Context, offsets: Readonly<Record<NodeId, Offset>>) {
    this.ctx = ctx;
    this.offsets = { ...offsets };
  }

  onNow(from: NodeId, { ticks }: Now): Reading {
    if (ticks) this.trueTime += epsilonMs;

    const offsetMs = this.pickOffset(from);
    const local = this.trueTime + offsetMs;
    const offset = offsetMs > 0 ? `+${offsetMs}` : `${offsetMs}`;
    return { type: "reading", earliest: local - epsilonMs, latest: local + epsilonMs, offset };
  }

  /** Advances the true time just far enough that the sender's `earliest` is above `ts`. */
  onWait(from: NodeId, { ts }: Wait): Waited {
    const earliest = this.trueTime + this.pickOffset(from) - epsilonMs;
    const ms = Math.max(0, Math.floor(ts) + 1 - earliest);
    this.trueTime += ms;
    return { type: "waited", ms };
  }

  onIdle(_from: NodeId, { ms }: { readonly ms: number }): void {
    this.trueTime += ms;
  }

  private pickOffset(node: NodeId): number {
    const offset = this.offsets[node] ?? 0;
    if (typeof offset === "number") return offset;
    // One of -ε, 0 and +ε.
    if (offset === "erratic") return (Math.floor(3 * this.ctx.random()) - 1) * epsilonMs;

    if (offset.length > 1) this.offsets[node] = offset.slice(1);
    return offset[0] ?? 0;
  }
}

async function callTime<Reply>(ctx: Context, request: Now | Wait): Promise<Reply> {
  const result = await ctx.call("time", request, { retry: "until-reply" });
  if (!result.ok) throw new Error("a call without a timeout can't fail");
  return result.reply as Reply;
}

/** A node's clock. Diagrams show its offset, but the node never learns it. */
export function createClock(ctx: Context): Clock {
  let readings = 0;

  return {
    now: async () => {
      readings = (readings + 1) % readingsPerTick;
      const request: Now = readings === 0 ? { type: "now", ticks: true } : { type: "now" };
      const { earliest, latest } = await callTime<Reading>(ctx, request);
      return { earliest, latest };
    },
    waitUntilPast: async (ts) => {
      if (!Number.isFinite(ts)) throw new Error(`clock.waitUntilPast got ${ts}; pass a finite number`);
      await callTime(ctx, { type: "wait", ts });
    },
  };
}
