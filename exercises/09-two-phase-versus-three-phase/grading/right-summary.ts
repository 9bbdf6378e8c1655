/** The correct summary for any sample. */
import type { Samples, Summary } from "#given/samples.ts";

/** The summary, by nearest ranks and Little's law. */
export function rightSummary({ latenciesMs, concurrency }: Samples): Summary {
  const all = latenciesMs.flat();
  const medians = latenciesMs.map((list) => percentile(list, 0.5));
  const sum = all.reduce((total, ms) => total + ms, 0);
  return {
    medianMs: percentile(all, 0.5),
    p99Ms: percentile(all, 0.99),
    perSecond: (1_000 * concurrency * all.length) / sum,
    spreadMs: { lowest: Math.min(...medians), highest: Math.max(...medians) },
  };
}

/** The nearest-rank percentile of a list that isn't empty. */
function percentile(values: readonly number[], fraction: number): number {
  return [...values].sort((a, b) => a - b)[Math.ceil(fraction * values.length) - 1]!;
}
