/**
 * Type tests for the timer names and reply types that a learner declares. Each `@ts-expect-error` marks a line that
 * must not compile, and is an error itself if the line does.
 */
import type {
  CallResult,
  Context,
  Message,
  Node,
  NodeId,
  Plain,
  RequestFor,
  SingleHandlerNode,
} from "@workbook/harness";
import { describe, expect, it } from "vitest";
import { clusterOf, exploreHere } from "./support/stage.ts";

interface Receipt {
  readonly receipt: number;
}

interface Charge extends RequestFor<Receipt> {
  readonly type: "charge";
}

interface Look extends Message {
  readonly type: "look";
}

type Timer = "votes" | "acks";

class Buyer implements Node<Look, Timer> {
  readonly ctx: Context<Charge | Look, Plain, Timer>;

  constructor(ctx: Context<Charge | Look, Plain, Timer>) {
    this.ctx = ctx;
  }

  async onStart(): Promise<void> {
    this.ctx.setTimer("votes", 10);
    const result = await this.ctx.call("bank", { type: "charge" });
    if (result.ok) this.ctx.emit(result.reply.receipt);
  }

  onTimer(timer: Timer): void {
    this.ctx.cancelTimer(timer);
  }

  onLook(): void {}
}

class Bank implements Node<Charge> {
  onCharge(): Receipt {
    return { receipt: 1 };
  }
}

/** Lines that must not compile, or must. Nothing runs them. */
export async function checkTypes(ctx: Context<Charge | Look, Plain, Timer>, plain: Context): Promise<void> {
  // @ts-expect-error: the timer is called "votes"
  ctx.setTimer("vote", 10);
  // @ts-expect-error: no timer has this name
  ctx.cancelTimer("patience");
  plain.setTimer("any name", 10);

  const charged = await ctx.call("bank", { type: "charge" });
  // @ts-expect-error: a receipt has no such field
  if (charged.ok) ctx.emit(charged.reply.amount);
  const looked = await ctx.call("bank", { type: "look" });
  // @ts-expect-error: nothing says what the reply to a look is
  if (looked.ok) ctx.emit(looked.reply.amount);

  const named = await plain.call<Receipt>("bank", { type: "charge" });
  if (named.ok) ctx.emit(named.reply.receipt);
  const expected: CallResult<Receipt> = await plain.call("bank", { type: "charge" });
  if (expected.ok) ctx.emit(expected.reply.receipt);
}

/** A helper of a learner, which leaves the type of the reply to its caller. */
export async function ask<Reply>(ctx: Context, to: NodeId, request: Message): Promise<Reply | undefined> {
  const result = await ctx.call<Reply>(to, request, { timeoutMs: 100 });
  return result.ok ? result.reply : undefined;
}

/** Handlers that return something other than the reply that the request declares. */
export class WrongBank implements Node<Charge> {
  // @ts-expect-error: the reply is a receipt
  onCharge(): string {
    return "paid";
  }
}
export class WrongCounter implements SingleHandlerNode<Charge> {
  // @ts-expect-error: the reply is a receipt
  onMessage(_from: NodeId, _charge: Charge): number {
    return 1;
  }
}

describe("a node that declares its timers and replies", () => {
  it("can be model checked like an untyped node", async () => {
    const cluster = clusterOf({ buyer: (ctx) => new Buyer(ctx), bank: () => new Bank() });
    expect((await exploreHere(cluster)).outcome).toBe("exhausted");
  });
});
