/** A shard that mirrors each write to the destination, and so only has to wait for a quiet moment to leave. */
import type { NodeId } from "@workbook/harness";
import type { Busy, NodeContext, Range, Reply, Request } from "#given/messages.ts";
import type { Receipt, Row, Store } from "#given/store.ts";

type Departure = { range: Range; epoch: number; to: NodeId };
type Mirror = { range: Range; epoch: number; rows: Row[]; receipts: Receipt[] };

/** A crash ends a session, and the mover's retransmission begins another. */
type Session = Departure & { unacknowledged: number; isClosing: boolean; wake?: () => void };

export class Shard {
  readonly ctx: NodeContext<Departure & { isDropped: boolean }>;
  readonly store: Store;
  readonly sessions = new Map<Range, Session>();

  constructor(ctx: Shard["ctx"], store: Store) {
    this.ctx = ctx;
    this.store = store;
  }

  onStart(): void {
    for (const record of this.ctx.log.records) if (!record.isDropped) this.leave(record);
  }

  async onRequest(_from: NodeId, request: Request): Promise<Reply> {
    const { range, id, key, kind } = request;
    const departure = this.findDeparture(range, request.epoch);
    if (departure) return await this.ctx.ask<Reply>(departure.to, { ...request, epoch: departure.epoch + 1 });

    const session = this.sessions.get(range);
    if (!session || kind === "read") return this.store.execute(request);
    if (session.isClosing && !this.store.locks(range).some((lock) => lock.id === id)) return { type: "busy" };

    const result = this.store.execute(request);
    if (result.type === "busy") return result;

    const rows = this.store.rows(range).filter((row) => row.key === key);
    const receipts = this.store.receipts(range).filter((receipt) => receipt.id === id);
    await this.mirror(session, rows, receipts);
    return result;
  }

  async onHandOver(_from: NodeId, { range, epoch, to }: Departure): Promise<Busy | undefined> {
    if (!this.findDeparture(range, epoch)) {
      if (this.sessions.has(range)) return { type: "busy" };

      const session: Session = { range, epoch, to, unacknowledged: 0, isClosing: false };
      this.sessions.set(range, session);
      await this.mirror(session, this.store.rows(range), this.store.receipts(range));

      session.isClosing = true;
      while (session.unacknowledged > 0 || this.store.locks(range).length > 0)
        await new Promise<void>((resolve) => {
          session.wake = resolve;
        });

      this.sessions.delete(range);
      this.leave({ range, epoch, to });
    }

    // Old routes work through forwarding, so nobody is stuck if this never happens.
    await this.ctx.ask("directory", { type: "swap", range, epoch, owner: to });
    return undefined;
  }

  onMirror(_from: NodeId, { range, epoch, rows, receipts }: Mirror): void {
    if (this.findDeparture(range, epoch)) return;

    const versions = new Map(this.store.rows(range).map(({ key, version }) => [key, version]));
    this.store.put(range, { rows: rows.filter(({ key, version }) => version > (versions.get(key) ?? 0)), receipts });
  }

  private async mirror(session: Session, rows: Row[], receipts: Receipt[]): Promise<void> {
    session.unacknowledged += 1;
    await this.ctx.ask(session.to, { type: "mirror", range: session.range, epoch: session.epoch, rows, receipts });
    session.unacknowledged -= 1;
    session.wake?.();
  }

  private findDeparture(range: Range, epoch: number): Departure | undefined {
    return this.ctx.log.records.find((record) => record.range === range && record.epoch >= epoch);
  }

  private leave(departure: Departure): void {
    const others = this.ctx.log.records.filter(({ range }) => range !== departure.range);
    this.ctx.log.compact([...others, { ...departure, isDropped: false }]);
    this.store.drop(departure.range);
    this.ctx.log.compact([...others, { ...departure, isDropped: true }]);
  }
}
