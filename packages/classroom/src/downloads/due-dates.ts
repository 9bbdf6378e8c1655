/**
 * Tells overrides from the ordinary due date in Moodle's worksheet. Once anybody has an override, every row has a due
 * date, and nothing marks the overrides [mod/assign/gradingtable.php of github.com/moodle/moodle].
 */
import { grouped, lastOnTime } from "@workbook/intake/internal";

/** What the due date in a student's row means. */
export interface DueDate {
  /** The assignment's ordinary date, as far as the worksheet shows it. It may have none. */
  readonly ordinary: string | undefined;
  /** The row's date is later than the ordinary one, so it's an extension. */
  readonly isOverride: boolean;
  /** The worksheet leaves open whether the row's date is the ordinary one. */
  readonly isDoubtful: boolean;
}

const toMs = (due: string | undefined) => (due === undefined ? 0 : lastOnTime(due, 0));

/**
 * The ordinary date is the class's deadline if any row has that, and otherwise the most common date. Overrides are
 * usually few and later, so there is doubt if the most common date isn't also the earliest.
 *
 * @param dates those of all rows
 * @param deadlines the class's deadline, and what it was at the time of the download
 */
export function classifyDueDates(
  dates: readonly (string | undefined)[],
  deadlines: readonly (string | undefined)[],
): (due: string) => DueDate {
  const tallies = [...grouped(dates, toMs)]
    .map(([ms, rows]) => ({ ms, due: rows[0], count: rows.length }))
    .sort((left, right) => left.ms - right.ms);
  const maxCount = Math.max(...tallies.map(({ count }) => count));
  const mostCommon = tallies.filter(({ count }) => count === maxCount);

  const [confirmed] = deadlines.flatMap((deadline) => tallies.filter(({ ms }) => deadline && ms === toMs(deadline)));
  const ordinary = confirmed ?? mostCommon[0]!;
  const rivals = confirmed ? tallies.filter(({ count }) => count > dates.length / 2) : [tallies[0]!, ...mostCommon];
  const candidates = new Set([ordinary, ...rivals].map(({ ms }) => ms));
  // If all rows have one date, the worksheet may be that of a group with an override.
  const isClear = candidates.size === 1 && tallies.length > 1;

  return (due) => ({
    ordinary: ordinary.due,
    isOverride: toMs(due) > ordinary.ms,
    isDoubtful: !isClear && candidates.has(toMs(due)) && toMs(due) !== confirmed?.ms,
  });
}
