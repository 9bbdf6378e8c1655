/** A shard: it decides which requests reach its store, and hands ranges over to other shards. [Vitess-move] */
import type { NodeId } from "@workbook/harness";
import { type Busy, moveTimeoutMs, type NodeContext, type Range, type Reply, type Request } from "#given/messages.ts";
import type { Store } from "#given/store.ts";
import type { Batch, Copy, Drop, Freeze, Load } from "./protocol.ts";

/** The newest move of a range that this shard took part in. It serves only routes with a higher epoch. */
type Fence = { type: "fence"; range: Range; epoch: number; phase: Phase };
type Phase = "loading" | "frozen" | "dropped";

/** Each type of message has a handler, and what that returns is its reply. Any shard can be a source or a destination. */
export class Shard {
  readonly ctx: NodeContext<Fence>;
  readonly store: Store;
  readonly fences = new Map<Range, Fence>();

  constructor(ctx: Shard["ctx"], store: Store) {
    this.ctx = ctx;
    this.store = store;
  }

  onStart(): void {
    for (const fence of this.ctx.log.records) this.fences.set(fence.range, fence);
    for (const fence of this.fences.values()) this.watchMover(fence);
  }

  /** Serves a client. The store executes whatever it's given, even for a range that it doesn't have. */
  onRequest(_from: NodeId, request: Request): Reply {
    if (this.isFenced(request) && !this.holdsLock(request)) return { type: "rejected" };
    return this.store.execute(request);
  }

  onCopy(_from: NodeId, { range }: Copy): Batch {
    return { type: "batch", rows: this.store.rows(range), receipts: [] };
  }

  onFreeze(_from: NodeId, { range, epoch, since }: Freeze): Batch | Busy {
    if (!this.isStale(range, epoch, "frozen")) this.raiseFence(range, epoch, "frozen");
    if (this.store.locks(range).length > 0) return { type: "busy" };

    const rows = this.store.rows(range).filter((row) => row.version > since);
    return { type: "batch", rows, receipts: this.store.receipts(range) };
  }

  onLoad(_from: NodeId, { range, epoch, rows, receipts }: Load): void {
    if (this.isStale(range, epoch, "loading")) return;
    this.raiseFence(range, epoch, "loading");

    const versions = new Map(this.store.rows(range).map((row) => [row.key, row.version]));
    const newer = rows.filter((row) => row.version > (versions.get(row.key) ?? 0));
    this.store.put(range, { rows: newer, receipts });
  }

  onDrop(_from: NodeId, { range, epoch }: Drop): void {
    if (this.isStale(range, epoch, "dropped")) return;

    this.raiseFence(range, epoch, "dropped");
    this.store.drop(range);
  }

  /** Cancels the move, unless it has won. The new epoch is above the fence, so there's nothing to unfreeze. */
  async onTimer(range: Range): Promise<void> {
    const fence = this.fences.get(range);
    if (fence) await this.ctx.ask("directory", { type: "swap", range, epoch: fence.epoch, owner: this.ctx.id });
  }

  private isFenced({ range, epoch }: Request): boolean {
    const fence = this.fences.get(range);
    return fence !== undefined && epoch <= fence.epoch;
  }

  /** A prepared transfer needs its decision, and before that perhaps a second reply to its prepare. */
  private holdsLock({ range, id }: Request): boolean {
    return this.store.locks(range).some((lock) => lock.id === id);
  }

  /** Whether a later move, or the end of this one, has overtaken a message. */
  private isStale(range: Range, epoch: number, phase: Phase): boolean {
    const fence = this.fences.get(range);
    if (fence?.epoch === epoch) return fence.phase === "dropped" && phase !== "dropped";
    return fence !== undefined && epoch < fence.epoch;
  }

  private raiseFence(range: Range, epoch: number, phase: Phase): void {
    const old = this.fences.get(range);
    if (old?.epoch === epoch && old.phase === phase) return;

    const fence: Fence = { type: "fence", range, epoch, phase };
    this.ctx.log.force(fence);
    this.fences.set(range, fence);
    this.watchMover(fence);
  }

  private watchMover({ range, phase }: Fence): void {
    if (phase === "frozen") this.ctx.setTimer(range, moveTimeoutMs);
    else this.ctx.cancelTimer(range);
  }
}
