/** A shard that fetches a range page by page, and then takes over its locks. */
import type { NodeId } from "@workbook/harness";
import { moveTimeoutMs, type NodeContext, type Range, type Reply, type Request } from "#given/messages.ts";
import type { Contents, Row, Store } from "#given/store.ts";

type Attempt = { range: Range; epoch: number };
type Progress = Attempt & { stage: "pulling" | "complete" | "sealed" | "clean" };

const pageSize = 5;

export class Shard {
  readonly ctx: NodeContext<Progress>;
  readonly store: Store;

  constructor(ctx: NodeContext<Progress>, store: Store) {
    this.ctx = ctx;
    this.store = store;
  }

  onStart(): void {
    for (const { range, stage } of this.ctx.log.records)
      if (stage === "sealed") this.ctx.setTimer(range, moveTimeoutMs);
  }

  onRequest(_from: NodeId, request: Request): Reply {
    return request.epoch > this.progressOf(request.range).epoch ? this.store.execute(request) : { type: "rejected" };
  }

  async onPull(_from: NodeId, { range, epoch, source }: Attempt & { source: NodeId }): Promise<void> {
    if (epoch > this.progressOf(range).epoch) {
      // A cancelled attempt may have left locks behind.
      this.store.drop(range);
      this.save({ range, epoch, stage: "pulling" });
    }

    while (this.isPulling(range, epoch)) {
      const page = await this.ctx.ask<Row[]>(source, { type: "page", range, since: this.cursorOf(range) });
      if (!this.isPulling(range, epoch)) return;

      const cursor = this.cursorOf(range);
      this.store.put(range, { rows: page.filter(({ version }) => version > cursor) });
      if (page.length < pageSize) break;
    }
    if (!this.isPulling(range, epoch)) return;

    const rest = await this.ctx.ask<Contents>(source, { type: "seal", range, epoch, since: this.cursorOf(range) });
    if (!this.isPulling(range, epoch)) return;

    this.store.put(range, rest);
    this.save({ range, epoch, stage: "complete" });
  }

  onPage(_from: NodeId, { range, since }: { range: Range; since: number }): Row[] {
    return this.listChanges(range, since).slice(0, pageSize);
  }

  onSeal(_from: NodeId, { range, epoch, since }: Attempt & { since: number }): Contents {
    if (epoch > this.progressOf(range).epoch) {
      this.save({ range, epoch, stage: "sealed" });
      this.ctx.setTimer(range, moveTimeoutMs);
    }
    return {
      rows: this.listChanges(range, since),
      receipts: this.store.receipts(range),
      locks: this.store.locks(range),
    };
  }

  onCleanUp(_from: NodeId, { range, epoch }: Attempt): void {
    if (epoch < this.progressOf(range).epoch) return;

    this.save({ range, epoch, stage: "clean" });
    this.store.drop(range);
    this.ctx.cancelTimer(range);
  }

  async onTimer(range: Range): Promise<void> {
    const { epoch, stage } = this.progressOf(range);
    if (stage === "sealed") await this.ctx.ask("directory", { type: "swap", range, epoch, owner: this.ctx.id });
  }

  private listChanges(range: Range, since: number): Row[] {
    const changes = this.store.rows(range).filter(({ version }) => version > since);
    return changes.sort((left, right) => left.version - right.version);
  }

  private cursorOf(range: Range): number {
    return Math.max(0, ...this.store.rows(range).map(({ version }) => version));
  }

  private isPulling(range: Range, epoch: number): boolean {
    const progress = this.progressOf(range);
    return progress.epoch === epoch && progress.stage === "pulling";
  }

  private progressOf(range: Range): Progress {
    return this.ctx.log.records.find((record) => record.range === range) ?? { range, epoch: -1, stage: "clean" };
  }

  private save(progress: Progress): void {
    this.ctx.log.compact([...this.ctx.log.records.filter(({ range }) => range !== progress.range), progress]);
  }
}
