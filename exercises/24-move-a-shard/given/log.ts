/** Splits a node's log between your code and the provided code, so that neither sees the other's records. */
import type { Log, Plain } from "@workbook/harness";

/** Returns whether the provided code wrote this record. */
export function isProvided(record: unknown): boolean {
  return (record as { byCourse?: boolean } | null)?.byCourse === true;
}

/** Forces a record of the provided code. */
export function forceProvided<R extends Plain & { readonly type: string }>(log: Log, record: R): void {
  log.force({ ...(record as object), byCourse: true });
}

/** The provided code's records of these types. */
export function readProvided<R extends { readonly type: string }>(log: Log, ...types: R["type"][]): R[] {
  const records = log.records.filter(isProvided) as unknown as R[];
  return records.filter(({ type }) => types.includes(type));
}

function rejectReservedField(record: Plain): Plain {
  if (isProvided(record)) throw new Error("the field byCourse of a log record is reserved; choose another name");
  return record;
}

/** The log as your code sees it. */
export class OwnLog implements Log {
  private readonly log: Log;

  constructor(log: Log) {
    this.log = log;
  }

  get records(): Plain[] {
    return this.log.records.filter((record) => !isProvided(record));
  }

  write(record: Plain): void {
    this.log.write(rejectReservedField(record));
  }

  force(record?: Plain): void {
    if (record === undefined) this.log.force();
    else this.log.force(rejectReservedField(record));
  }

  compact(records: readonly Plain[]): void {
    this.log.compact([...this.log.records.filter(isProvided), ...records.map(rejectReservedField)]);
  }
}
