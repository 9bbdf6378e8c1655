/**
 * Serializable snapshot isolation (SSI) in its simplest form: two flags per transaction, which are never cleared.
 * [CRF08]
 */
import type { Variant } from "@workbook/grading";
import type { Rows, TxId } from "#given/store.ts";
import { SnapshotStore } from "#reference/snapshot-store.ts";

export const variant: Variant = {
  replaces: "serializable-store.ts",
  shape: "tracks read-write conflicts in two flags, and aborts pivots; it may abort both doctors",
};

interface Noted {
  readonly began: number;
  readonly keys: string[];
  readonly prefixes: string[];
  readonly writes: string[];
  committedAt: number;
  /** A concurrent transaction has missed a write of this one. */
  in: boolean;
  /** This one has missed a write of a concurrent transaction. */
  out: boolean;
  /** This one has turned a committed transaction into a pivot. */
  doomed: boolean;
}

export class SerializableStore extends SnapshotStore {
  private readonly noted = new Map<TxId, Noted>();
  private time = 0;

  override begin(tx: TxId): void {
    super.begin(tx);
    const flags = { in: false, out: false, doomed: false };
    this.noted.set(tx, { began: this.time, keys: [], prefixes: [], writes: [], committedAt: Infinity, ...flags });
  }

  override read(tx: TxId, key: string): number | undefined {
    this.note(tx, "keys", key);
    return super.read(tx, key);
  }

  override scan(tx: TxId, prefix: string): Rows {
    this.note(tx, "prefixes", prefix);
    return super.scan(tx, prefix);
  }

  override write(tx: TxId, key: string, value: number): void {
    this.note(tx, "writes", key);
    super.write(tx, key, value);
  }

  override commit(tx: TxId): boolean {
    const own = this.noted.get(tx)!;
    const isUnsafe = own.doomed || (own.in && own.out);
    if (isUnsafe) super.abort(tx);
    const commits = !isUnsafe && super.commit(tx);
    if (commits) own.committedAt = ++this.time;
    else this.noted.delete(tx);
    return commits;
  }

  override abort(tx: TxId): void {
    super.abort(tx);
    this.noted.delete(tx);
  }

  private note(tx: TxId, list: "keys" | "prefixes" | "writes", text: string): void {
    const own = this.noted.get(tx)!;
    own[list].push(text);
    for (const other of this.noted.values()) {
      if (other === own || other.committedAt <= own.began) continue;
      const [reader, writer] = list === "writes" ? [other, own] : [own, other];
      if (!writer.writes.some((key) => reader.keys.includes(key) || reader.prefixes.some((it) => key.startsWith(it))))
        continue;
      reader.out = true;
      writer.in = true;
      if (other.committedAt < Infinity && other.in && other.out) own.doomed = true;
    }
  }
}
