/**
 * Tells the instructor's edits on a platform from our own uploads, by a three-way merge of each cell: its last known
 * text, its text in the newest download, and the grades that we have published in between.
 */
import { isDeepStrictEqual } from "node:util";
import { grouped } from "@workbook/intake/internal";
import type { FilledCell, FilledTable } from "./exports/fill-table.ts";
import { parseNumber } from "./exports/worksheet.ts";
import type { PublishedGrade } from "./published.ts";
import type { Reason } from "./reasons.ts";

type Value = PublishedGrade["values"][number];
type KnownCell = NonNullable<PublishedGrade["cells"]>[string];
type Cell = FilledCell & Pick<FilledTable, "file">;

/** Returns a lookup of a grade's cells, one in each table that has it. */
export function indexCells(tables: readonly FilledTable[]): (student: string, task: string) => Cell[] {
  const cells = tables.flatMap(({ file, cells }) => cells.map((cell) => ({ ...cell, file })));
  const groups = grouped(cells, ({ student, task }) => `${student} ${task}`);
  return (student, task) => groups.get(`${student} ${task}`) ?? [];
}

export function listReplacedEdits(record: PublishedGrade | undefined, cells: readonly Cell[]): Reason[] {
  const replaced = cells.filter((cell) => cell.before !== cell.after && merge(record, cell).isEdit);
  return replaced.map(({ before, after }) => ({ code: "upload-replaces", before, after }));
}

/** Adds a newly published value to a grade's record, along with what the platform has now. */
export function addValue(record: PublishedGrade, value: Value, cells: readonly Cell[]): PublishedGrade {
  const append = (values: readonly Value[]) => [...values.filter((one) => !isDeepStrictEqual(one, value)), value];
  const known = { ...record.cells, ...Object.fromEntries(cells.map((cell) => [cell.file, merge(record, cell)])) };
  const entries = Object.entries(known).map(([file, cell]) => [file, { ...cell, values: append(cell.values) }]);
  return { ...record, values: append(record.values), cells: Object.fromEntries(entries) };
}

function merge(record: PublishedGrade | undefined, cell: Cell): KnownCell {
  const { file, before: text, isOurs } = cell;
  const known = record?.cells?.[file] ?? { text: "", isEdit: false, values: record?.values ?? [] };
  if (text === known.text) return { ...known, isEdit: known.isEdit && !isOurs };

  // Once the platform has shown a value, only an edit can bring back an older one.
  const index = known.values.findIndex((value) => shows(cell, value));
  return { text, isEdit: index < 0 && !isOurs, values: known.values.slice(index) };
}

/** The tolerance allows for rounding to hundredths on both scales. */
function shows({ before, outOf }: Cell, { points, worth }: Value): boolean {
  const shown = parseNumber(before);
  if (points === null || shown === undefined) return points === null && before === "";
  return Math.abs(shown / outOf - points / worth) < 0.005 / outOf + 0.005 / worth;
}
