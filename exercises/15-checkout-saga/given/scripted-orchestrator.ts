/** An orchestrator that follows a script. It calls just one service, and knows nothing about orders. */
import type { Context, Node, NodeId } from "@workbook/harness";
import type { Command, Reply } from "./messages.ts";

const retryMs = 1_000;

/** Sends each command until it gets a reply, and then sends the next one. */
export class ScriptedOrchestrator implements Node<Reply> {
  readonly ctx: Context<Command>;
  readonly service: NodeId;
  readonly script: readonly Command[];
  /** The index of the command that's waiting for a reply. */
  place = 0;

  constructor(ctx: Context<Command>, service: NodeId, script: readonly Command[]) {
    this.ctx = ctx;
    this.service = service;
    this.script = script;
  }

  onStart(): void {
    this.sendCurrentCommand();
  }

  onTimer(): void {
    this.sendCurrentCommand();
  }

  onDone(_from: NodeId, reply: Reply): void {
    this.advance(reply);
  }

  onRefused(_from: NodeId, reply: Reply): void {
    this.advance(reply);
  }

  private advance({ order, command }: Reply): void {
    const pending = this.script[this.place];
    const isAwaited = pending?.order === order && pending.type === command;
    if (!isAwaited) return;

    this.place++;
    this.sendCurrentCommand();
  }

  private sendCurrentCommand(): void {
    const command = this.script[this.place];
    if (command) {
      this.ctx.send(this.service, command);
      this.ctx.setTimer("ask again", retryMs);
    } else {
      this.ctx.cancelTimer("ask again");
      this.ctx.emit({ type: "script ended" });
    }
  }
}
