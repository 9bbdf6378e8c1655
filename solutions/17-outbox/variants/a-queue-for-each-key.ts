/**
 * Polling only fills the queues. Each key has its own timer, and an ack immediately releases the next row for its key.
 */
import type { Variant } from "@workbook/grading";
import type { NodeId } from "@workbook/harness";
import { type Ack, pauseMs, type Row } from "#given/messages.ts";
import { Relay as Reference } from "#reference/relay.ts";

export const variant: Variant = {
  replaces: "relay.ts",
  shape: "polls in a loop that sleeps, and has a queue and a timer for each key",
};

export class Relay extends Reference {
  readonly queues = new Map<string, Row[]>();
  readonly seen = new Set<number>();

  override async onStart(): Promise<void> {
    for (;;) {
      const result = await this.ctx.call(this.database, { type: "select", after: 0 }, { timeoutMs: 1_000 });
      if (result.ok) for (const row of result.reply.rows) this.enqueue(row);
      await this.ctx.sleep(pauseMs);
    }
  }

  override async onTimer(key = ""): Promise<void> {
    this.publishNext(key);
  }

  override async onAck(_from: NodeId, { id }: Ack): Promise<void> {
    const row = [...this.queues.values()].find(([first]) => first?.id === id)?.shift();
    if (!row) return;
    this.publishNext(row.key);
    await this.ctx.call(this.database, { type: "delete", ids: [id] });
  }

  enqueue(row: Row): void {
    if (this.seen.has(row.id)) return;
    this.seen.add(row.id);
    const queue = [...(this.queues.get(row.key) ?? []), row];
    this.queues.set(row.key, queue);
    if (queue.length === 1) this.publishNext(row.key);
  }

  publishNext(key: string): void {
    const row = this.queues.get(key)?.[0];
    if (!row) return this.ctx.cancelTimer(key);
    this.ctx.send(this.consumer, { type: "publish", ...row });
    this.ctx.setTimer(key, 3 * pauseMs);
  }
}
