/** Table-driven nodes, which let you write a small protocol as a few lines of data. */
import type { Context, Decision, NodeId, SingleHandlerNode } from "@workbook/harness";

type Sent =
  | { readonly type: "request" | "preCommit" | "ack" | "inquiry" }
  | { readonly type: "vote"; readonly vote: "yes" | "no" }
  | { readonly type: "decision"; readonly decision: Decision };

/** A message as the rules spell it: its type, followed by its value if it has one. */
export type Word =
  | "request"
  | "preCommit"
  | "ack"
  | "inquiry"
  | "vote yes"
  | "vote no"
  | "decision commit"
  | "decision abort";

/**
 * The rules of one node. A key names a state and an event, as in `uncertain, decision abort`. An event is a message,
 * the `start` of the node, or `silence`: its timer fires. The value is the next state, and the message to each other
 * node. An event without a rule changes nothing. A node decides when it enters the state `committed` or `aborted`.
 */
export type Rules = Readonly<Record<string, readonly [next: string, sends?: Readonly<Record<NodeId, Word>>]>>;

/** A node that follows its rules. */
export class StateMachine implements SingleHandlerNode<Sent> {
  readonly ctx: Context<Sent>;
  /** A function, so that the table isn't part of the node's local state. */
  readonly rules: () => Rules;
  state: string;

  constructor(ctx: Context<Sent>, state: string, rules: () => Rules) {
    this.ctx = ctx;
    this.state = state;
    this.rules = rules;
  }

  onStart(): void {
    this.enter(this.state);
    this.react("start");
  }

  onTimer(): void {
    this.react("silence");
  }

  onMessage(_from: NodeId, message: Sent): void {
    this.react(Object.values(message).join(" "));
  }

  private react(event: string): void {
    const [next, sends = {}] = this.rules()[`${this.state}, ${event}`] ?? [];
    if (next === undefined) return;

    this.enter(next);
    for (const [to, word] of Object.entries(sends)) this.ctx.send(to, parseMessage(word));
  }

  private enter(state: string): void {
    const isNew = state !== this.state;
    this.state = state;
    if (isNew && state === "committed") this.ctx.decide("commit");
    if (isNew && state === "aborted") this.ctx.decide("abort");

    const reactsToSilence = `${state}, silence` in this.rules();
    if (reactsToSilence) this.ctx.setTimer("silence", 100);
    else this.ctx.cancelTimer("silence");
  }
}

/** Turns `ack` into `{ type: "ack" }`, and `vote yes` into `{ type: "vote", vote: "yes" }`. */
function parseMessage(word: Word): Sent {
  const [type = "", value] = word.split(" ");
  const message = value === undefined ? { type } : { type, [type]: value };
  return message as Sent;
}
