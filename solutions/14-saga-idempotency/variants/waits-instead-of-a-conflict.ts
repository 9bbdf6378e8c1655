/**
 * This receiver never responds with a conflict: a request waits until the previous one with the same key has finished.
 */
import type { Variant } from "@workbook/grading";
import type { NodeId } from "@workbook/harness";
import type { Charge, Refund } from "#given/messages.ts";
import { keepMs, type MemoryRecord, since } from "#reference/memory.ts";
import { IdempotentReceiver as Reference } from "#reference/receiver.ts";

export const variant: Variant = {
  replaces: "receiver.ts",
  shape: "requests with the same key wait for each other, so there are no conflicts",
};

/** Handles one request after another for each key. */
export class IdempotentReceiver extends Reference {
  readonly queues = new Map<string, Promise<void>>();

  override async onStart(): Promise<void> {
    const recovery = super.onStart();
    for (const key of this.underWay) this.queues.set(key, recovery);
    await recovery;
    for (const [key, turn] of this.queues) if (turn === recovery) this.queues.delete(key);
  }

  override onCharge(from: NodeId, charge: Charge): Promise<void> {
    return this.enqueue(charge.key, () => super.onCharge(from, charge));
  }

  override onRefund(from: NodeId, refund: Refund): Promise<void> {
    return this.enqueue(refund.key, () => super.onRefund(from, refund));
  }

  private async enqueue(key: string, act: () => Promise<void>): Promise<void> {
    const before = this.queues.get(key);
    const turn = before ? before.then(act) : act();
    this.queues.set(key, turn);
    await turn;
    if (this.queues.get(key) === turn) this.queues.delete(key);
  }

  /** Keeps a key until all requests that wait under it are answered, however old the key is. */
  override forgetOldKeys(): void {
    if (!this.timing) return;
    const isWanted = (it: MemoryRecord) => it.type !== "balance" && this.queues.has(it.key);
    const { records } = this.ctx.log;
    const others = records.filter((it) => !isWanted(it));
    const kept = since(others, this.ctx.now() - keepMs(this.timing));
    if (kept.length < others.length) this.ctx.log.compact([...kept, ...records.filter(isWanted)]);
  }
}
