/**
 * A writer yields to open readers. A reader that only asks for a key after the writer has committed is aborted instead.
 */
import type { Rows, TxId } from "#given/store.ts";
import { SnapshotStore } from "./snapshot-store.ts";

export class SerializableStore extends SnapshotStore {
  private readonly queries: { readonly tx: TxId; readonly text: string; readonly isScan: boolean }[] = [];

  override read(tx: TxId, key: string): number | undefined {
    this.queries.push({ tx, text: key, isScan: false });
    return super.read(tx, key);
  }

  override scan(tx: TxId, prefix: string): Rows {
    this.queries.push({ tx, text: prefix, isScan: true });
    return super.scan(tx, prefix);
  }

  override commit(tx: TxId): boolean {
    const { written, stale } = this.copies.get(tx)!;
    const meets = this.queries.some(({ tx: reader, text, isScan }) => {
      const keys = reader === tx ? stale : this.copies.has(reader) ? written : [];
      return [...keys].some((key) => (isScan ? key.startsWith(text) : key === text));
    });
    if (meets) this.abort(tx);
    return !meets && super.commit(tx);
  }
}
