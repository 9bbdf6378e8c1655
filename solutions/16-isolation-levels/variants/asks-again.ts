/**
 * Value-based validation: at commit, it reruns each query against the latest rows. A read-only transaction always
 * commits.
 */
import type { Variant } from "@workbook/grading";
import type { Rows, TxId } from "#given/store.ts";
import { SnapshotStore } from "#reference/snapshot-store.ts";

export const variant: Variant = {
  replaces: "serializable-store.ts",
  shape: "reruns its queries at commit and compares the values; never aborts a read-only transaction",
};

interface Noted {
  /** The rows of the snapshot. */
  readonly rows: Rows;
  readonly keys: string[];
  readonly prefixes: string[];
  writes: boolean;
}

export class SerializableStore extends SnapshotStore {
  private readonly noted = new Map<TxId, Noted>();

  override begin(tx: TxId): void {
    super.begin(tx);
    this.noted.set(tx, { rows: super.scan(tx, ""), keys: [], prefixes: [], writes: false });
  }

  override read(tx: TxId, key: string): number | undefined {
    this.noted.get(tx)!.keys.push(key);
    return super.read(tx, key);
  }

  override scan(tx: TxId, prefix: string): Rows {
    this.noted.get(tx)!.prefixes.push(prefix);
    return super.scan(tx, prefix);
  }

  override write(tx: TxId, key: string, value: number): void {
    this.noted.get(tx)!.writes = true;
    super.write(tx, key, value);
  }

  override commit(tx: TxId): boolean {
    const { rows, keys, prefixes, writes } = this.noted.get(tx)!;
    super.begin("now");
    const latest = super.scan("now", "");
    super.abort("now");
    const asked = Object.keys(latest).filter((key) => keys.includes(key) || prefixes.some((it) => key.startsWith(it)));
    if (!writes || asked.every((key) => rows[key] === latest[key])) return super.commit(tx);
    this.abort(tx);
    return false;
  }
}
