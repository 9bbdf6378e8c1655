/** Tables come back as they were written, whatever people are called. */
import fc from "fast-check";
import { expect, it } from "vitest";
import { parseCandidateTables } from "../../intake/src/read/table.ts";
import { csv } from "../src/exports/tables.ts";

/** Text as it stands in a cell: letters, and all that has a meaning in a table. */
const text = fc.string({ unit: fc.constantFrom(..."abcZ019éß語 .,;|\"'\n=-+@") }).map((cell) => cell.trim());
const table = fc.integer({ min: 2, max: 5 }).chain((columns) => {
  const row = fc.array(text, { minLength: columns, maxLength: columns });
  return fc.array(row, { minLength: 1, maxLength: 6 });
});

it.each([
  { separator: ",", marked: false },
  { separator: ",", marked: true },
  { separator: ";", marked: true },
] as const)("a table separated by $separator keeps every cell (byte order mark: $marked)", ({ separator, marked }) => {
  const comesBack = fc.property(table, (rows) => {
    const [byComma, bySemicolon] = parseCandidateTables(csv(rows, { separator, marked }));
    const read = separator === "," ? byComma : bySemicolon;
    // An apostrophe keeps text from being a formula.
    const kept = rows.map((row) => row.map((cell) => (/^[=+\-@]/.test(cell) ? `'${cell}` : cell)));
    expect(read && "rows" in read && read.rows.map(({ cells }) => cells)).toEqual(kept);
  });
  fc.assert(comesBack, { seed: 1, numRuns: 40 });
});
