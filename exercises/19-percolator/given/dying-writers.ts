/** An endless supply of old transactions, each of which locks Ann's account and then dies. */
import type { Context, Message, NodeId } from "@workbook/harness";
import type { OpenTransaction } from "./client.ts";
import type { ClientContext, Timestamp } from "./messages.ts";

/** The writers began before the run, and got the timestamps up to this one. */
export const lastOldTimestamp: Timestamp = 100_000;

/** A writer may abort when it meets its predecessor's lock, and then another one tries. */
const maxWritersPerLock = 3;

type Call = ClientContext<Message>["call"];

/** Runs your `Transaction` for each writer. */
export class DyingWriters {
  readonly ctx: Context<Message>;
  readonly open: OpenTransaction;
  /** The number of writers so far, which is also the latest one's start timestamp. */
  writers = 0;

  constructor(ctx: Context<Message>, open: OpenTransaction) {
    this.ctx = ctx;
    this.open = open;
  }

  /** Runs writers until one dies while it holds the lock, or `maxWritersPerLock` have tried. */
  async onRelock(): Promise<Message> {
    for (let tried = 0; tried < maxWritersPerLock; tried++) {
      const hasDied = await new Promise<boolean>((resolve) => void this.runWriter(resolve));
      if (hasDied) break;
    }
    return { type: "relocked" };
  }

  /** Reports its end through a callback, because the `commit` of a writer that dies never returns. */
  private async runWriter(onEnd: (hasDied: boolean) => void): Promise<void> {
    this.writers += 1;
    const transaction = this.open(createMortalContext(this.ctx, this.writers, () => onEnd(true)));

    await transaction.begin();
    // This is the opening balance, so a reader has to find 100 whatever becomes of the write.
    await transaction.set("ann", 100);
    await transaction.commit();
    onEnd(false);
  }
}

/**
 * A context whose client dies between its prewrite and its commit. Its first request to the oracle gets `startTs`. The
 * second is for the commit timestamp: from then on, it sends nothing, and its calls and sleeps never return.
 */
function createMortalContext(ctx: Context<Message>, startTs: Timestamp, onDeath: () => void): ClientContext<Message> {
  let timestamps = 0;
  const isDead = () => timestamps > 1;
  const hang = () => new Promise<never>(() => {});

  const call = async (...args: Parameters<Call>) => {
    const [to] = args;
    if (to === "oracle") timestamps += 1;
    if (isDead()) {
      onDeath();
      return hang();
    }

    return to === "oracle" ? { ok: true, reply: { type: "time", ts: startTs } } : ctx.call(...args);
  };

  const send = (to: NodeId, message: Message) => {
    if (!isDead()) ctx.send(to, message);
  };
  const sleep = (ms: number) => (isDead() ? hang() : ctx.sleep(ms));
  return { id: ctx.id, now: ctx.now, random: ctx.random, call: call as Call, send, sleep };
}

/** Wraps a client's context, so that a new writer locks the key before each of the client's requests to a shard. */
export function yieldToWriters(ctx: ClientContext<Message>): ClientContext<Message> {
  const call = async (...args: Parameters<Call>) => {
    const [to] = args;
    if (to !== "oracle") await ctx.call("writers", { type: "relock" }, { timeoutMs: 600_000 });
    return ctx.call(...args);
  };
  return { ...ctx, call: call as Call };
}
