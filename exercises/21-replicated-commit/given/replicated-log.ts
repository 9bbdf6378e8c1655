/**
 * A group's replicated log. This one node stands for a consensus protocol and a majority of the group's disks. [Raft14]
 */
import type { Context, Message, Node, NodeId, Plain } from "@workbook/harness";
import type { Append, Elected, LogReply, Read } from "./messages.ts";

/** When a group changes its leader. */
export type Elections = {
  /** The first failover waits until the log has this many records. */
  readonly afterRecords: number;
  /** How long each leader lasts. A search ignores this, and tries every moment. */
  readonly termMs: number;
  /** The lengths of the first terms, if they differ from `termMs`. */
  readonly firstTermsMs?: readonly number[];
  /** How often the last leader is told of its election, once per term. More than once makes up for lost messages. */
  readonly notices: number;
};

/**
 * Accepts requests only from the current leader, and makes each replica the leader in turn. It never tells a leader
 * that it has been deposed.
 */
export class ReplicatedLog implements Node<Append<Message & Plain> | Read> {
  readonly ctx: Context<Elected>;
  readonly elections: Elections;
  readonly records: Plain[] = [];
  leader: NodeId;
  /** The replicas that have yet to be told of their election, in order. */
  readonly successors: NodeId[];

  constructor(ctx: Context<Elected>, replicas: readonly NodeId[], elections: Elections) {
    this.ctx = ctx;
    this.elections = elections;

    this.leader = replicas[0]!;
    this.successors = replicas.slice(1);
    // Electing the last replica again is how its `elected` message is retransmitted.
    for (let notice = 1; notice < elections.notices && replicas.length > 1; notice++)
      this.successors.push(replicas.at(-1)!);
  }

  onStart(): void {
    if (this.elections.afterRecords === 0) this.scheduleElection();
  }

  onAppend(from: NodeId, { record }: Append<Message & Plain>): LogReply<Plain> {
    if (from !== this.leader) return { type: "notLeader" };

    this.records.push(record);
    if (this.records.length === this.elections.afterRecords) this.scheduleElection();
    return { type: "ok", records: this.records };
  }

  onRead(from: NodeId): LogReply<Plain> {
    return from === this.leader ? { type: "ok", records: this.records } : { type: "notLeader" };
  }

  onTimer(): void {
    this.leader = this.successors.shift()!;
    this.ctx.send(this.leader, { type: "elected" });
    this.scheduleElection();
  }

  private scheduleElection(): void {
    if (this.successors.length === 0) return;

    const { firstTermsMs = [], termMs } = this.elections;
    // Replicas lead in the order of their names, so A2 leads in term 2.
    const term = Number(this.leader.slice(1));
    this.ctx.setTimer("election", firstTermsMs[term - 1] ?? termMs);
  }
}
