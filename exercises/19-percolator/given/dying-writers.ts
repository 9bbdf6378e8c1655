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
  writers = 0;

  constructor(ctx: Context<Message>, open: OpenTransaction) {
    this.ctx = ctx;
    this.open = open;
  }

  async onRelock(): Promise<Message> {
    for (let tried = 0; tried < maxWritersPerLock; tried++) {
      const hasDied = await new Promise<boolean>((resolve) => void this.runWriter(resolve));
      if (hasDied) break;
    }
    return { type: "relocked" };
  }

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
 * The first request to the oracle gets `startTs`. The second is for the commit timestamp, and the client dies there.
 */
function createMortalContext(ctx: Context<Message>, startTs: Timestamp, onDeath: () => void): ClientContext<Message> {
  let timestamps = 0;
  const isDead = () => timestamps > 1;
  const hang = () => new Promise<never>(() => {});

  const call = async (...args: Parameters<Call>) => {
    const [to] = args;
    if (to === "oracle") timestamps += 1;
    if (!isDead()) return to === "oracle" ? { ok: true, reply: { type: "time", ts: startTs } } : ctx.call(...args);

    onDeath();
    return hang();
  };

  const send = (to: NodeId, message: Message) => {
    if (!isDead()) ctx.send(to, message);
  };
  const sleep = (ms: number) => (isDead() ? hang() : ctx.sleep(ms));
  return { id: ctx.id, now: ctx.now, random: ctx.random, call: call as Call, send, sleep };
}

/** Lets the next writer get ahead of each of a client's requests to a shard. */
export function yieldToWriters(ctx: ClientContext<Message>): ClientContext<Message> {
  const call = async (...args: Parameters<Call>) => {
    const [to] = args;
    if (to !== "oracle") await ctx.call("writers", { type: "relock" }, { timeoutMs: 600_000 });
    return ctx.call(...args);
  };
  return { ...ctx, call: call as Call };
}
