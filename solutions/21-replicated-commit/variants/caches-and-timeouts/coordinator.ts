/**
 * A coordinator that answers from memory once it knows a decision, and lets an open round run until its vote timeout.
 */
import type { Decision, NodeId } from "@workbook/harness";
import type { Begin, Inquire, Tx } from "#given/messages.ts";
import { Coordinator as Reference } from "#reference/coordinator.ts";

const voteTimeoutMs = 3_000;

/** A decision never changes, so even a deposed leader may repeat one. */
export class Coordinator extends Reference {
  readonly decisions = new Map<Tx, Decision>();

  override async takeOver(): Promise<void> {
    const records = await this.read();
    for (const { tx, decision } of records ?? []) if (!this.decisions.has(tx)) this.decisions.set(tx, decision);
    this.isLeader = records !== undefined;
  }

  override onBegin(from: NodeId, begin: Begin): void {
    const { tx } = begin;
    const decision = this.decisions.get(tx);
    if (decision) {
      this.ctx.send(from, { type: "decision", tx, decision });
      return;
    }
    if (this.isLeader && !this.rounds.has(tx)) this.ctx.setTimer(tx, voteTimeoutMs);
    super.onBegin(from, begin);
  }

  override async onInquire(from: NodeId, inquire: Inquire): Promise<void> {
    if (!this.rounds.has(inquire.tx)) await super.onInquire(from, inquire);
  }

  /** A vote that doesn't arrive counts as a No. */
  async onTimer(tx: Tx): Promise<void> {
    await this.onVote(this.ctx.id, { type: "vote", tx, vote: "no" });
  }

  override async decide(tx: Tx, proposal: Decision): Promise<Decision | undefined> {
    this.ctx.cancelTimer(tx);
    const decision = this.decisions.get(tx) ?? (await super.decide(tx, proposal));
    if (decision) this.decisions.set(tx, decision);
    return decision;
  }
}
