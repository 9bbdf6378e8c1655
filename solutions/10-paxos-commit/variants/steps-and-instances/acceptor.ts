/**
 * An acceptor as in the Paxos paper, with three fields per instance. It forces all instances together, and has a single
 * handler.
 */
import type { Context, NodeId, SingleHandlerNode } from "@workbook/harness";
import type { Members } from "#given/members.ts";
import type { Accepted, Ballot, Phase1b, Phase2b, ToAcceptor, Value } from "#given/messages.ts";

/**
 * Lamport's names: the highest ballot seen, and the ballot and value accepted last (-1 and `none` at first).
 * [Lamport98]
 */
interface Instance {
  mbal: Ballot;
  bal: Ballot;
  val: Value | "none";
}

export class Acceptor implements SingleHandlerNode<ToAcceptor> {
  readonly ctx: Context<Phase1b | Phase2b, Record<NodeId, Instance>>;
  readonly members: Members;
  readonly instances: Record<NodeId, Instance> = {};

  constructor(ctx: Context<Phase1b | Phase2b, Record<NodeId, Instance>>, members: Members) {
    this.ctx = ctx;
    this.members = members;
    const before = ctx.log.records.at(-1);
    for (const id of members.resourceManagers)
      this.instances[id] = { ...(before?.[id] ?? { mbal: 0, bal: -1, val: "none" }) };
  }

  onMessage(from: NodeId, message: ToAcceptor): void {
    if (message.type === "phase1a") {
      if (this.move(message.ballot, {})) this.promise(from, message.ballot);
    } else {
      this.move(message.ballot, message.values);
      this.answer();
    }
  }

  /** Moves all instances to a ballot together. Returns `false` if one of them has already seen a higher ballot. */
  move(ballot: Ballot, values: Readonly<Record<NodeId, Value>>): boolean {
    const all = Object.entries(this.instances);
    if (all.some(([, { mbal }]) => mbal > ballot)) return false;
    const before = JSON.stringify(this.instances);
    for (const [, instance] of all) instance.mbal = ballot;
    if (!this.isSettled(ballot))
      for (const [id, instance] of all) if (values[id]) Object.assign(instance, { bal: ballot, val: values[id] });
    const news = JSON.stringify(this.instances) !== before;
    if (news && (this.isSettled(ballot) || Object.keys(values).length === 0)) this.ctx.log.force(this.instances);
    return true;
  }

  isSettled(ballot: Ballot): boolean {
    const here = Object.values(this.instances).filter(({ bal }) => bal === ballot);
    return here.length === this.members.resourceManagers.length || here.some(({ val }) => val === "aborted");
  }

  promise(leader: NodeId, ballot: Ballot): void {
    const accepted: Record<NodeId, Accepted> = {};
    for (const [id, { bal, val }] of Object.entries(this.instances))
      if (val !== "none") accepted[id] = { ballot: bal, value: val };
    this.ctx.send(leader, { type: "phase1b", ballot, accepted });
  }

  answer(): void {
    const ballot = Math.max(...Object.values(this.instances).map(({ bal }) => bal));
    const leader = this.members.leaderOf[ballot];
    if (!leader || !this.isSettled(ballot)) return;
    const values: Record<NodeId, Value> = {};
    for (const [id, { bal, val }] of Object.entries(this.instances))
      if (bal === ballot && val !== "none") values[id] = val;
    this.ctx.send(leader, { type: "phase2b", ballot, values });
  }
}
