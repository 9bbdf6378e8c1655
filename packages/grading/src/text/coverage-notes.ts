/**
 * The notes below a passing score: one on the requirements that were only tested, and one on what wasn't checked. Each
 * fits a line. `--verbose` prints every requirement's own notes in full.
 */
import type { RequirementRecord } from "@workbook/grading-core";
import { summarizeUnchecked } from "@workbook/grading-core/internal";

/** What is left of 100 columns after the indentation and the label "note:". */
const maxLength = 92;

export function listCoverageNotes(records: readonly RequirementRecord[]): string[] {
  const passed = records.filter(({ status }) => status === "passed");
  return [describeUnproved(passed), describeUnchecked(passed)].filter((note) => note !== undefined);
}

function describeUnproved(records: readonly RequirementRecord[]): string | undefined {
  const tested = records.filter(({ complete, unproved }) => !complete && unproved !== undefined);
  if (tested.length === 0) return undefined;

  const causes = tested.flatMap(({ unprovedCause }) => unprovedCause ?? []);
  const cause = causes.find(({ isWarning }) => isWarning) ?? causes.find(({ location }) => location) ?? causes[0];
  const { text = "too many states", location } = cause ?? {};

  const opening = `${tested.length} ${tested.length === 1 ? "requirement" : "requirements"} tested, not proved`;
  return fitLine([`${opening}: ${addLocation(text, location)}.`, `${addLocation(opening, location)}.`]);
}

function describeUnchecked(records: readonly RequirementRecord[]): string | undefined {
  const gaps = records.flatMap(({ unchecked = [] }) => unchecked);
  const locationsByText = new Map(
    gaps.map((gap) => [summarizeUnchecked(gap), "count" in gap ? gap.location : undefined]),
  );

  const entries = [...locationsByText];
  const [text, location] = entries.find(([, location]) => location) ?? entries[0] ?? [];
  if (text === undefined) return undefined;

  const others = entries.length > 1 ? `, and ${entries.length - 1} more` : "";
  const count = `${entries.length} ${entries.length === 1 ? "thing" : "things"}`;
  return fitLine([
    `not checked, at no cost in points: ${addLocation(text, location)}${others}.`,
    `not checked: ${addLocation(text, location)}${others}.`,
    `not checked: ${addLocation(count, location)}.`,
  ]);
}

function addLocation(text: string, location: string | undefined): string {
  return location ? `${text} (${location})` : text;
}

/** The first wording that fits, with a pointer to the details if there's room. */
function fitLine(wordings: readonly string[]): string | undefined {
  const candidates = wordings.flatMap((wording) => [`${wording} See --verbose.`, wording]);
  return candidates.find(({ length }) => length <= maxLength) ?? wordings.at(-1);
}
