/** Sums and formatting for the counts in records and messages. */

/**
 * Shared, because `toLocaleString` builds a format on each call, and a search reports its progress thousands of times.
 */
const countFormat = new Intl.NumberFormat("en-US");

/** A number with thousands separators, such as `5,451`. */
export const formatCount: (count: number) => string = countFormat.format;

/** Adds up one number per item. */
export function sum<T>(items: readonly T[], count: (item: T) => number): number {
  return items.reduce((total, item) => total + count(item), 0);
}
