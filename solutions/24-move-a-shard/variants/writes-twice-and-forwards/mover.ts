/** A mover that only gives the order. */
import type { Move, NodeContext } from "#given/messages.ts";

export class Mover {
  readonly ctx: NodeContext;

  constructor(ctx: NodeContext) {
    this.ctx = ctx;
  }

  async move({ range, to }: Move): Promise<void> {
    const { owner, epoch } = await this.ctx.ask("directory", { type: "lookup", range });
    if (owner !== to) await this.ctx.ask(owner, { type: "handOver", range, epoch, to });
  }
}
