/**
 * The shop's database, with the `outbox` table and a replication slot. It runs the shop's transactions and never
 * crashes.
 */
import type { Context, Node, NodeId } from "@workbook/harness";
import type { Advance, Commit, Commits, Delete, DeleteUpTo, Done, Row, Rows, Select, Statement } from "./messages.ts";
import { rowsBy, type Script } from "./scripts.ts";

/** Reports that these rows are no longer in the table (`deleted`) or in the slot (`advanced`). */
export type Removal = { readonly type: "deleted" | "advanced"; readonly ids: readonly number[] };

/** Milliseconds between the script's bursts in a simulation. In a search, any amount of time can pass. */
const burstMs = 70;

/**
 * The length of a commit record in the write-ahead log. Simplified: each one starts where the one before ends, as it
 * may in PostgreSQL.
 */
const commitLength = 100;

/** Emits every action of a transaction, so that you can see it in a run. */
export class Database implements Node<Statement> {
  readonly ctx: Context;
  readonly script: Script;
  /** The number of the script's bursts that have run. */
  bursts = 0;
  /** The log sequence number (LSN) at which the latest commit record ends. */
  lsn = 0;
  /** The committed rows, sorted by id. */
  table: readonly Row[] = [];
  /** The commits that the replication slot hasn't been advanced past, in commit order. */
  slot: readonly Commit[] = [];

  constructor(ctx: Context, script: Script) {
    this.ctx = ctx;
    this.script = script;
  }

  onStart(): void {
    this.onTimer();
  }

  /** Runs the next burst of the script. */
  onTimer(): void {
    const burst = this.script[this.bursts] ?? [];
    this.bursts++;

    for (const action of burst) {
      this.ctx.emit(action);
      if (action.type === "commit") this.commit(rowsBy(action.by, this.script));
    }

    if (this.bursts < this.script.length) this.ctx.setTimer("shop", burstMs);
  }

  onSelect(_from: NodeId, { after }: Select): Rows {
    assertIntegers("`after` of a select", [after]);
    return { type: "rows", rows: this.table.filter(({ id }) => id > after) };
  }

  onDelete(_from: NodeId, { ids }: Delete): Done {
    assertIntegers("each of the `ids` of a delete", ids);
    return this.deleteWhere((row) => ids.includes(row.id));
  }

  onDeleteUpTo(_from: NodeId, { id }: DeleteUpTo): Done {
    assertIntegers("`id` of a deleteUpTo", [id]);
    return this.deleteWhere((row) => row.id <= id);
  }

  onPeek(): Commits {
    return { type: "commits", commits: this.slot };
  }

  onAdvance(_from: NodeId, { lsn }: Advance): Done {
    assertIntegers("`lsn` of an advance", [lsn]);

    // Like PostgreSQL, the slot compares its position with the start of a commit record, whereas `peek` reports the
    // end.
    const isPassed = (commit: Commit) => commit.lsn - commitLength < lsn;
    const passed = this.slot.filter(isPassed).flatMap(({ rows }) => rows);
    this.slot = this.slot.filter((commit) => !isPassed(commit));
    return this.reportRemoval("advanced", passed);
  }

  private commit(rows: readonly Row[]): void {
    this.lsn += commitLength;
    this.table = [...this.table, ...rows].sort((a, b) => a.id - b.id);
    this.slot = [...this.slot, { lsn: this.lsn, rows }];
  }

  private deleteWhere(matches: (row: Row) => boolean): Done {
    const deleted = this.table.filter(matches);
    this.table = this.table.filter((row) => !matches(row));
    return this.reportRemoval("deleted", deleted);
  }

  private reportRemoval(type: Removal["type"], rows: readonly Row[]): Done {
    if (rows.length > 0) this.ctx.emit({ type, ids: rows.map(({ id }) => id) } satisfies Removal);
    return { type: "done" };
  }
}

function assertIntegers(what: string, values: readonly unknown[]): void {
  if (Array.isArray(values) && values.every(Number.isInteger)) return;
  throw new Error(`${what} must be an integer, and the relay has sent ${JSON.stringify(values)}`);
}
