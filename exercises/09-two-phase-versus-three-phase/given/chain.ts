/** Nodes that pass a decision on. There are no votes: these clusters exist only to be measured. */
import { type Context, defineCluster, type Node, type NodeId } from "@workbook/harness";

interface Decided {
  readonly type: "decided";
}

/** Decides when it receives the decision, and sends it to the next node. Forces two records separately. */
class Link implements Node<Decided> {
  readonly ctx: Context;
  readonly first: boolean;
  readonly next: NodeId | undefined;

  constructor(ctx: Context, first: boolean, next: NodeId | undefined) {
    this.ctx = ctx;
    this.first = first;
    this.next = next;
  }

  onStart(): void {
    if (this.first) this.onDecided();
  }

  onDecided(): void {
    this.ctx.log.force("commit");
    this.ctx.log.force("end");
    this.ctx.decide("commit");
    if (this.next !== undefined) this.ctx.send(this.next, { type: "decided" });
  }
}

/** The first node decides and tells the second, the second tells the third, and so on. */
export const chain = defineCluster("chain", ({ links }: { links: NodeId[] }) => ({
  nodes: Object.fromEntries(links.map((id, index) => [id, (ctx) => new Link(ctx, index === 0, links[index + 1])])),
  inFlightCap: 1,
}));

interface Call {
  readonly type: "call";
}

/** Decides immediately and calls another node. Calls it again when it is called itself. */
class Caller implements Node<Call> {
  readonly ctx: Context;
  readonly other: NodeId;

  constructor(ctx: Context, other: NodeId) {
    this.ctx = ctx;
    this.other = other;
  }

  onStart(): void {
    this.ctx.decide("commit");
    this.onCall();
  }

  onCall(): void {
    this.ctx.send(this.other, { type: "call" });
  }
}

/** Decides when it is called for the first time. */
class Called implements Node<Call> {
  readonly ctx: Context;
  decided = false;

  constructor(ctx: Context) {
    this.ctx = ctx;
  }

  onCall(): void {
    if (!this.decided) this.ctx.decide("commit");
    this.decided = true;
  }
}

/** The second node calls the third twice. The second call leaves before the first has arrived. */
export const twoCalls = defineCluster("two-calls", (_: Record<string, never>) => ({
  nodes: {
    first: (ctx) => new Caller(ctx, "second"),
    second: (ctx) => new Caller(ctx, "third"),
    third: (ctx) => new Called(ctx),
  },
  inFlightCap: 3,
}));
