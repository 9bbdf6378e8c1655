/** IDs for fuzzing. */

const spellings: readonly ((stem: string, nth: number) => string)[] = [
  (stem, nth) => `${stem}-${nth}`,
  (stem, nth) => `${stem.toUpperCase()}-${nth}`,
  (stem, nth) => `${stem}-${nth}0b`,
  (stem, nth) => `${stem}-0${nth}`,
  (stem, nth) => `re-${stem}-${nth}`,
];

/**
 * One of a series of distinct IDs that are easy to confuse, because one is a prefix or suffix of another, or differs
 * only in case. They contain only letters, digits and hyphens, like the IDs in the lessons.
 *
 * @param stem in lower case
 * @param index counted from 0
 * @example
 * ```ts
 * import { confusableId } from "@workbook/properties";
 *
 * [0, 1, 2].map((index) => confusableId("order", index)); // order-1, ORDER-1, order-10b
 * ```
 */
export function confusableId(stem: string, index: number): string {
  return spellings[index % spellings.length]!(stem, 1 + Math.floor(index / spellings.length));
}
