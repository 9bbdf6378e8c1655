/**
 * The event bus delivers each event at least once, in any order. It keeps every event and redelivers all of them when a
 * subscriber restarts, because it doesn't know which ones the subscriber has handled. The bus never crashes.
 * [Richardson]
 */
import type { Context, Node, NodeId } from "@workbook/harness";
import type { ShopEvent } from "./events.ts";
import type { Deliver, Publish, Resume } from "./messages.ts";

/** Returns the nodes that subscribe to an event. */
export type Subscriptions = (type: ShopEvent["type"]) => readonly NodeId[];

/** Delivers an event every time it's published, even if it's a duplicate. */
export class Bus implements Node<Publish | Resume> {
  readonly ctx: Context<Deliver>;
  readonly subscriptions: Subscriptions;
  /** Sorted, so that the state doesn't depend on the sequence in which they arrived. */
  events: readonly ShopEvent[] = [];

  constructor(ctx: Context<Deliver>, subscriptions: Subscriptions) {
    this.ctx = ctx;
    this.subscriptions = subscriptions;
  }

  onPublish(_from: NodeId, { event }: Publish): void {
    const before = this.events.filter((other) => isBefore(other, event));
    const next = this.events[before.length];
    const isDuplicate = next && !isBefore(event, next);
    this.events = this.events.toSpliced(before.length, isDuplicate ? 1 : 0, event);

    for (const to of this.subscriptions(event.type)) this.ctx.send(to, { type: "deliver", event });
  }

  onResume(to: NodeId): void {
    for (const event of this.events)
      if (this.subscriptions(event.type).includes(to)) this.ctx.send(to, { type: "deliver", event });
  }
}

/** The sort order of events: by type, then by saga. */
function isBefore(left: ShopEvent, right: ShopEvent): boolean {
  return left.type === right.type ? left.saga < right.saga : left.type < right.type;
}
