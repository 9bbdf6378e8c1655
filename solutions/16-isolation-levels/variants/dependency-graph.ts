/**
 * Aborts as little as possible: only a commit that would close a dependency cycle. Two blind writers of a key can both
 * commit.
 */
import type { Variant } from "@workbook/grading";
import type { Rows, Store, TxId } from "#given/store.ts";

export const variant: Variant = {
  replaces: "serializable-store.ts",
  shape: "keeps a list of commits instead of versions, and aborts only a commit that would close a cycle",
};

interface Work {
  /** The number of commits that it sees. */
  readonly sees: number;
  readonly keys: string[];
  readonly prefixes: string[];
  readonly writes: Record<string, number>;
}

export class SerializableStore implements Store {
  private readonly first: Rows;
  private readonly open: Record<TxId, Work> = {};
  private readonly commits: Work[] = [];

  constructor(rows: Rows) {
    this.first = rows;
  }

  begin(tx: TxId): void {
    this.open[tx] = { sees: this.commits.length, keys: [], prefixes: [], writes: {} };
  }

  read(tx: TxId, key: string): number | undefined {
    this.open[tx]!.keys.push(key);
    return this.rowsOf(tx)[key];
  }

  scan(tx: TxId, prefix: string): Rows {
    this.open[tx]!.prefixes.push(prefix);
    return Object.fromEntries(Object.entries(this.rowsOf(tx)).filter(([key]) => key.startsWith(prefix)));
  }

  write(tx: TxId, key: string, value: number): void {
    this.open[tx]!.writes[key] = value;
  }

  commit(tx: TxId): boolean {
    const all = [...this.commits, this.open[tx]!];
    delete this.open[tx];
    const last = all.length - 1;
    const reached = new Set([last]);
    for (const from of reached) {
      if (precedes(all, from, last)) return false;
      for (const to of all.keys()) if (precedes(all, from, to)) reached.add(to);
    }
    this.commits.push(all[last]!);
    return true;
  }

  abort(tx: TxId): void {
    delete this.open[tx];
  }

  private rowsOf(tx: TxId): Rows {
    const own = this.open[tx]!;
    return Object.assign({}, this.first, ...[...this.commits.slice(0, own.sees), own].map(({ writes }) => writes));
  }
}

/** True if one commit must stand before another in a serial order. */
function precedes(all: readonly Work[], from: number, to: number): boolean {
  const one = all[from]!;
  const other = all[to]!;
  if (from === to) return false;
  if (from < to && Object.keys(one.writes).some((key) => key in other.writes)) return true;
  return (from < other.sees && asksFor(other, one)) || (to >= one.sees && asksFor(one, other));
}

function asksFor({ keys, prefixes }: Work, { writes }: Work): boolean {
  return Object.keys(writes).some((key) => keys.includes(key) || prefixes.some((prefix) => key.startsWith(prefix)));
}
