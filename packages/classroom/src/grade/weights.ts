/**
 * Applies a class's weights to a result. Stored results keep the exercise's own points, so new weights need no
 * regrading.
 */
import type { Result } from "./results.ts";

/** Points by requirement id. */
export type Weights = Readonly<Record<string, number>>;

/** The result with each weighted requirement worth its weight. Partial credit keeps its share. */
export function applyWeights(result: Result | undefined, weights: Weights | undefined): Result | undefined {
  if (result === undefined || weights === undefined) return result;
  const records = result.records.map((record) => {
    if (!Object.hasOwn(weights, record.id)) return record;
    const outOf = weights[record.id]!;
    const share = record.outOf === 0 ? Number(record.status === "passed") : record.points / record.outOf;
    return { ...record, points: Number((share * outOf).toFixed(6)), outOf };
  });
  return { ...result, records };
}
