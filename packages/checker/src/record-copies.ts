/** Gives a node its own copies of its log records, as reading them from storage would. */
import { isSame, type LocalState, type Plain } from "@workbook/harness";
import { mutableCopy } from "@workbook/harness/internal";

/**
 * Returns a function that reads the log. Within one step, a record stays the same object until the node changes it, so
 * that `indexOf` and `!==` work on two reads. No copy is reused in a later step, because which copies a node shares
 * with the log would be hidden state.
 */
export function createCopyingReader(local: LocalState): () => Plain[] {
  const copies = new Map<Plain, Plain>();
  let step = local.step;
  return () => {
    if (step !== local.step) copies.clear();
    step = local.step;

    return local.log.map((record) => {
      if (typeof record !== "object" || record === null) return record;
      if (!isSame(record, copies.get(record))) copies.set(record, mutableCopy(record));
      return copies.get(record)!;
    });
  };
}
