/**
 * A client that asks the primary as soon as it meets a lock. A reader polls until the lock is gone, and a writer
 * aborts.
 */
import type { NodeId } from "@workbook/harness";
import type { ClientContext, Locked, Value } from "#given/messages.ts";
import { Transaction as Reference } from "#reference/transaction.ts";
import type { Status } from "./shard.ts";

export class Transaction extends Reference {
  override async get(key: string): Promise<Value> {
    if (this.writes.has(key)) return this.writes.get(key)!;
    for (;;) {
      const reply = await this.ask({ type: "get", key, startTs: this.startTs });
      if (reply.type === "found") return reply.value;
      const isResolved = await this.tryToResolve(key, reply);
      if (!isResolved) await this.ctx.sleep(200);
    }
  }

  override async prewrite(key: string, primary: string): Promise<boolean> {
    const reply = await this.ask({
      type: "prewrite",
      key,
      startTs: this.startTs,
      value: this.writes.get(key)!,
      primary,
    });
    if (reply.type === "locked") await this.tryToResolve(key, reply);
    return reply.type === "prewritten";
  }

  async tryToResolve(key: string, { startTs, primary }: Locked): Promise<boolean> {
    const ctx = this.ctx as unknown as ClientContext<Status>;
    const shard: NodeId = this.shardOf(primary);
    const result = await ctx.call(shard, { type: "status", key: primary, startTs }, { retry: "until-reply" });
    if (!result.ok || result.reply.type === "running") return false;
    const { reply } = result;
    if (reply.type === "committed") await this.ask({ type: "commit", key, startTs, commitTs: reply.commitTs });
    else await this.ask({ type: "rollback", key, startTs });
    return true;
  }
}
