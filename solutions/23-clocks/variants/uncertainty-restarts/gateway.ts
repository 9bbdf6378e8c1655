/** A gateway whose timestamps are never ahead of the true time, apart from their logical counter. */
import type { NodeId } from "@workbook/harness";
import type { Balances, GatewayContext, Payment, Timestamp } from "#given/messages.ts";

export class Gateway {
  readonly ctx: GatewayContext;

  constructor(ctx: GatewayContext) {
    this.ctx = ctx;
  }

  async pay({ tx, changes }: Payment): Promise<void> {
    let { earliest: ts } = await this.ctx.clock.now();
    for (const { shard, amount } of changes) {
      const prepared = await this.ctx.ask(shard, { type: "prepare", tx, amount, ts });
      ts = prepared.ts;
    }

    await Promise.all(changes.map(({ shard }) => this.ctx.ask(shard, { type: "commit", tx, ts })));
  }

  async audit(shards: readonly NodeId[]): Promise<Balances> {
    const { earliest, latest } = await this.ctx.clock.now();
    // The extra millisecond covers every value of the logical counter. A restart keeps the limit, so there are only
    // finitely many.
    const limit = latest + 1;

    let ts = earliest;
    for (;;) {
      const attempt = await this.readAt(shards, ts, limit);
      if (typeof attempt !== "number") return attempt;
      ts = attempt;
    }
  }

  /** Returns the balances, or the timestamp at which to restart. */
  private async readAt(shards: readonly NodeId[], ts: Timestamp, limit: Timestamp): Promise<Balances | Timestamp> {
    const balances: Balances = {};
    for (const shard of shards) {
      const { balance, versionTs = 0 } = await this.ctx.ask(shard, { type: "read", ts, limit });
      if (versionTs > ts) return versionTs;
      balances[shard] = balance;
    }
    return balances;
  }
}
