/** The mover: it takes a range from one shard to another, while clients keep using it. [Vitess-move] */
import { todo } from "@workbook/harness";
import type { Move, NodeContext } from "#given/messages.ts";

/** A range has one mover, which gets one move at a time. */
export class Mover {
  readonly ctx: NodeContext;

  constructor(ctx: Mover["ctx"]) {
    this.ctx = ctx;
  }

  /** Makes one attempt. If the mover crashes and restarts, it's called again with the same move. */
  async move(_move: Move): Promise<void> {
    todo("1a: how does every write get to the destination, if the source may stop only after the bulk copy?");
  }
}
