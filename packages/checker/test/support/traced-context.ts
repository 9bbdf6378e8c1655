/** A wrapper around `ctx` that lives in a file of its own. */
import type { Context } from "@workbook/checker";

/** Wraps each method of a log that it's asked to, and shows the records to a listener. */
export function traceLog(
  ctx: Context,
  names: readonly ("write" | "force")[],
  listen: (record: never) => void,
): Context {
  const log: Record<string, unknown> = {};
  for (const name of names) log[name] = (record: never) => listen(record);
  return { ...ctx, log } as unknown as Context;
}
