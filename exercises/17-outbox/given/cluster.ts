/** The clusters that are checked: your relay and consumer together, and each of them with a provided counterpart. */
import { type Context, defineCluster, type Naming, type Node, type NodeFactory, type NodeId } from "@workbook/harness";
import { Consumer } from "#submission/consumer.ts";
import { Relay } from "#submission/relay.ts";
import { Database } from "./database.ts";
import type { Ack, Applied, Publish, Row } from "./messages.ts";
import { historyOf, type Shop, scriptOf } from "./scripts.ts";

/** A cluster of the database, your relay and this consumer. */
function withRelay(shop: Shop, name: Naming, consumer: NodeFactory) {
  const script = scriptOf(shop, name);
  const database: NodeFactory = (ctx) => new Database(ctx, script);
  const relay: NodeFactory = (ctx) => new Relay(ctx, "database", "consumer");
  return { nodes: { database, relay, consumer }, inFlightCap: 32, answersAtOnce: true };
}

/** The database, your relay and your consumer. */
export const outbox = defineCluster("outbox", (shop: Shop, name) => withRelay(shop, name, (ctx) => new Consumer(ctx)));

/** The database, your relay, and a consumer that never acknowledges one key. */
export const stuck = defineCluster("stuck", ({ order, ...shop }: Shop & { readonly order: number }, name) => {
  const key = name("order-", order);
  // A relay may compare every pair of rows in a long backlog.
  return { ...withRelay(shop, name, (ctx) => new StuckConsumer(ctx, key)), stepLimit: 5_000_000 };
});

/** Your consumer, and a relay that publishes the given number of rows and then duplicates some of them. */
export const replay = defineCluster("replay", ({ rows }: { readonly rows: number }) => ({
  nodes: { relay: (ctx) => new RepeatingRelay(ctx, historyOf(rows)), consumer: (ctx) => new Consumer(ctx) },
  inFlightCap: 32,
}));

/** Ignores the rows with one key, and applies every other row when it first arrives. */
class StuckConsumer implements Node<Publish> {
  readonly ctx: Context<Ack, Applied>;
  readonly stuckKey: string;

  constructor(ctx: Context<Ack, Applied>, stuckKey: string) {
    this.ctx = ctx;
    this.stuckKey = stuckKey;
  }

  onPublish(from: NodeId, { id, key, event }: Publish): void {
    if (key === this.stuckKey) return;

    const isDuplicate = this.ctx.log.records.some((record) => record.id === id);
    if (!isDuplicate) this.ctx.log.force({ type: "applied", id, key, event });
    this.ctx.send(from, { type: "ack", id });
  }
}

/** Milliseconds in a day. */
export const dayMs = 86_400_000;

/**
 * Publishes its rows one at a time, then republishes every 25th. It retransmits a row after a second without an ack.
 */
class RepeatingRelay implements Node<Ack> {
  readonly ctx: Context<Publish>;
  readonly rows: readonly Row[];
  /** The number of rows acknowledged so far, which is also the index of the row to publish. */
  acks = 0;

  constructor(ctx: Context<Publish>, rows: readonly Row[]) {
    this.ctx = ctx;
    this.rows = [...rows, ...rows.filter((_, index) => index % 25 === 0)];
  }

  onStart(): void {
    const row = this.rows[this.acks];
    if (!row) {
      this.ctx.emit({ type: "done" });
      return;
    }

    this.ctx.send("consumer", { type: "publish", ...row });
    this.ctx.setTimer("again", 1_000);
  }

  onTimer(): void {
    this.onStart();
  }

  onAck(_from: NodeId, { id }: Ack): void {
    if (id !== this.rows[this.acks]?.id) return;

    this.acks++;
    this.onStart();
  }
}
