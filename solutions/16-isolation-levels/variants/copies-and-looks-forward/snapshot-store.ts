/**
 * Each transaction works on a copy of all rows. A commit notifies the open transactions of the keys that it changed.
 */
import type { Rows, Store, TxId } from "#given/store.ts";

interface Copy {
  readonly rows: Record<string, number>;
  readonly written: Set<string>;
  /** The keys that others have committed since the copy was made. */
  readonly stale: Set<string>;
}

export class SnapshotStore implements Store {
  protected readonly copies = new Map<TxId, Copy>();
  private readonly rows: Record<string, number>;

  constructor(rows: Rows) {
    this.rows = { ...rows };
  }

  begin(tx: TxId): void {
    this.copies.set(tx, { rows: { ...this.rows }, written: new Set(), stale: new Set() });
  }

  read(tx: TxId, key: string): number | undefined {
    return this.copies.get(tx)!.rows[key];
  }

  scan(tx: TxId, prefix: string): Rows {
    return Object.fromEntries(Object.entries(this.copies.get(tx)!.rows).filter(([key]) => key.startsWith(prefix)));
  }

  write(tx: TxId, key: string, value: number): void {
    const { rows, written } = this.copies.get(tx)!;
    rows[key] = value;
    written.add(key);
  }

  commit(tx: TxId): boolean {
    const { rows, written, stale } = this.copies.get(tx)!;
    this.copies.delete(tx);
    if ([...written].some((key) => stale.has(key))) return false;
    for (const key of written) {
      this.rows[key] = rows[key]!;
      for (const other of this.copies.values()) other.stale.add(key);
    }
    return true;
  }

  abort(tx: TxId): void {
    this.copies.delete(tx);
  }
}
