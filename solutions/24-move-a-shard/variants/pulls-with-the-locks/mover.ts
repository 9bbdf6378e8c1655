/** A mover that keeps no log, and so cleans up on every shard but the owner. */
import type { Move, NodeContext } from "#given/messages.ts";

export class Mover {
  readonly ctx: NodeContext;

  constructor(ctx: NodeContext) {
    this.ctx = ctx;
  }

  async move({ range, to }: Move): Promise<void> {
    let route = await this.ctx.ask("directory", { type: "lookup", range });
    if (route.owner !== to) {
      await this.ctx.ask(to, { type: "pull", range, epoch: route.epoch, source: route.owner });
      route = await this.ctx.ask("directory", { type: "swap", range, epoch: route.epoch, owner: to });
    }

    const others = this.ctx.shards.filter((shard) => shard !== route.owner);
    await Promise.all(others.map((shard) => this.ctx.ask(shard, { type: "cleanUp", range, epoch: route.epoch - 1 })));
  }
}
