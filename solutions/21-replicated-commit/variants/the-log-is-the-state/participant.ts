/**
 * A participant whose locks are decided by the order of its log. A prepare that finds its key locked there has no
 * effect.
 */
import type { Decision, NodeId } from "@workbook/harness";
import {
  type Announcement,
  coordinatorGroup,
  type Get,
  inquiryTimeoutMs,
  type Prepare,
  type Tx,
} from "#given/messages.ts";
import { Replica } from "#reference/replica.ts";

type Input = Prepare | Announcement;

/** The state that the records lead to. */
function replay(records: readonly Input[]) {
  const values = new Map<string, number>();
  const outcomes = new Map<Tx, Decision>();
  let prepared: Prepare[] = [];
  for (const record of records) {
    if (outcomes.has(record.tx)) continue;
    if (record.type === "prepare") {
      if (!prepared.some(({ key }) => key === record.key)) prepared.push(record);
      continue;
    }
    const write = prepared.find(({ tx }) => tx === record.tx);
    if (write && record.decision === "commit") values.set(write.key, write.value);
    prepared = prepared.filter(({ tx }) => tx !== record.tx);
    outcomes.set(record.tx, record.decision);
  }
  return { values, outcomes, prepared };
}

/** Keeps nothing in memory but one timer. */
export class Participant extends Replica<Input> {
  async takeOver(): Promise<void> {
    this.isLeader = true;
    this.ctx.setTimer("inquiries", inquiryTimeoutMs);
  }

  async onPrepare(from: NodeId, prepare: Prepare): Promise<void> {
    if (!this.isLeader) return;
    const records = await this.append(prepare);
    if (!records) return;
    const { tx } = prepare;
    const isPrepared = replay(records).prepared.some((record) => record.tx === tx);
    this.ctx.send(from, { type: "vote", tx, vote: isPrepared ? "yes" : "no" });
    this.ctx.setTimer("inquiries", inquiryTimeoutMs);
  }

  async onDecision(_from: NodeId, announcement: Announcement): Promise<void> {
    if (!this.isLeader) return;
    const records = await this.read();
    if (records && !replay(records).outcomes.has(announcement.tx)) await this.append(announcement);
  }

  async onGet(from: NodeId, { key }: Get): Promise<void> {
    if (!this.isLeader) return;
    const records = await this.read();
    if (!records) return;
    const { values, prepared } = replay(records);
    if (prepared.some((record) => record.key === key)) return;
    this.ctx.send(from, { type: "value", key, value: values.get(key) ?? null });
  }

  async onTimer(): Promise<void> {
    const records = await this.read();
    const { prepared } = replay(records ?? []);
    for (const { tx } of prepared) this.sendToGroup(coordinatorGroup, { type: "inquire", tx });
    if (prepared.length > 0) this.ctx.setTimer("inquiries", inquiryTimeoutMs);
  }
}
