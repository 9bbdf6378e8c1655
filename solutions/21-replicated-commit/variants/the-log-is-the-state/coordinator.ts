/**
 * A coordinator that logs requests and votes. As in Paxos Commit, no record says commit: the last Yes is the commit
 * point.
 */
import type { Decision, NodeId } from "@workbook/harness";
import type { Begin, Group, Inquire, Tx, Vote } from "#given/messages.ts";
import { Replica } from "#reference/replica.ts";

type Input =
  | { readonly type: "begun"; readonly tx: Tx; readonly client: NodeId; readonly groups: readonly Group[] }
  | { readonly type: "yes"; readonly tx: Tx; readonly group: Group }
  | { readonly type: "veto"; readonly tx: Tx };

/** The decision that the records lead to, if any. */
function findDecision(records: readonly Input[], tx: Tx): Decision | undefined {
  let missing: readonly Group[] | undefined;
  for (const record of records.filter((it) => it.tx === tx)) {
    if (record.type === "veto") return "abort";
    if (record.type === "begun") missing ??= record.groups;
    else missing = missing?.filter((group) => group !== record.group);
    if (missing?.length === 0) return "commit";
  }
  return undefined;
}

/** Keeps nothing in memory. */
export class Coordinator extends Replica<Input> {
  async takeOver(): Promise<void> {
    this.isLeader = true;
  }

  async onBegin(client: NodeId, { tx, writes }: Begin): Promise<void> {
    if (!this.isLeader) return;
    const records = await this.append({ type: "begun", tx, client, groups: writes.map(({ group }) => group) });
    if (!records) return;
    const decision = findDecision(records, tx);
    if (decision) this.ctx.send(client, { type: "decision", tx, decision });
    else for (const { group, key, value } of writes) this.sendToGroup(group, { type: "prepare", tx, key, value });
  }

  async onVote(from: NodeId, { tx, vote }: Vote): Promise<void> {
    if (!this.isLeader) return;
    const record: Input = vote === "yes" ? { type: "yes", tx, group: this.groupOf(from) } : { type: "veto", tx };
    const records = (await this.append(record)) ?? [];
    const decision = findDecision(records, tx);
    const begun = records.find((it) => it.tx === tx && it.type === "begun");
    if (!decision || begun?.type !== "begun") return;
    this.ctx.send(begun.client, { type: "decision", tx, decision });
    for (const group of begun.groups) this.sendToGroup(group, { type: "decision", tx, decision });
  }

  async onInquire(from: NodeId, { tx }: Inquire): Promise<void> {
    if (!this.isLeader) return;
    const records = await this.append({ type: "veto", tx });
    const decision = records && findDecision(records, tx);
    if (decision) this.ctx.send(from, { type: "decision", tx, decision });
  }
}
