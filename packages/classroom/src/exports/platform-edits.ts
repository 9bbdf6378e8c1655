/**
 * Decides what an upload does with each cell. It has a cell if that differs from the newest download or from any export
 * since, because the instructor may have uploaded that.
 *
 * Edits on the platform are told from our own uploads by a three-way merge of each cell: its last known text, its text
 * in the newest download, and the grades that we have published in between. A cell counts as an edit if it has changed
 * to anything but one of those grades.
 */
import { isDeepStrictEqual } from "node:util";
import { grouped } from "@workbook/intake/internal";
import type { Reason } from "../reasons/reasons.ts";
import type { PublishedGrade } from "../records/published.ts";
import { excusedMark } from "../standings/excused.ts";
import { parseNumber } from "../tables/worksheet.ts";
import type { FilledCell } from "./fill-table.ts";
import type { KeptTable } from "./kept-tables.ts";

type Value = PublishedGrade["values"][number];
type KnownCell = NonNullable<PublishedGrade["cells"]>[string];
type Cell = FilledCell & Pick<KeptTable, "file" | "downloadedAt">;

export function listCells({ cells, file, downloadedAt }: KeptTable): Cell[] {
  return cells.map((cell) => ({ ...cell, file, downloadedAt }));
}

/** Returns a lookup of a grade's cells, one in each table that has it. */
export function indexCells(tables: readonly KeptTable[]): (student: string, task: string) => Cell[] {
  const groups = grouped(tables.flatMap(listCells), ({ student, task }) => `${student} ${task}`);
  return (student, task) => groups.get(`${student} ${task}`) ?? [];
}

/** `change` is the cell as an upload has it, if it does. `reason` is what the instructor has to know or do. */
export function planUpload(record: PublishedGrade | undefined, cell: Cell): { change?: FilledCell; reason?: Reason } {
  const { before, hasPoints, column } = cell;
  if (excusedMark.test(before.trim())) return {};

  // Without points, we take back our own, and leave someone else's as the download has them.
  const { isEdit } = merge(record, cell);
  const after = hasPoints || isEdit ? cell.after : "";
  const hadPoints = record?.values.some(({ points }) => points !== null);
  const staysBehind = !hasPoints && hadPoints && after !== "";
  const notice: Reason | undefined = staysBehind ? { code: "upload-leaves", before } : undefined;

  if (before === after && !differsFromExport(record, cell)) return { ...(notice && { reason: notice }) };
  if (cell.isLocked) return { reason: { code: "upload-locked", after } };
  if (after === "" && column.skipsEmpty) return { reason: { code: "upload-cannot-clear" } };

  const reason: Reason | undefined = isEdit && before !== after ? { code: "upload-replaces", before, after } : notice;
  return { change: { ...cell, after }, ...(reason && { reason }) };
}

function differsFromExport(record: PublishedGrade | undefined, cell: Cell): boolean {
  if (cell.isLocked) return false;
  if (record?.changedAt !== undefined) return record.changedAt > cell.downloadedAt;

  // Up to version 0.7.0, a change had no time.
  const earlierValues = record?.cells?.[cell.file]?.values.slice(0, -1) ?? [];
  return earlierValues.some((value) => value.points !== null && !shows(cell, value));
}

/**
 * Splits the changes into as few tables as have no other cells. A table has a cell for each of its students and tasks,
 * so only tasks with the same students share one. Cells that may be locked come last, in tables of their own, because
 * one locked grade makes Moodle's gradebook reject the whole table.
 */
export function splitIntoTables(changes: readonly FilledCell[]): FilledCell[][] {
  const parts = [changes.filter((cell) => !cell.mayBeLocked), changes.filter((cell) => cell.mayBeLocked)];
  return parts.flatMap((part) => {
    const columns = [...grouped(part, ({ task }) => task).values()];
    const tables = grouped(columns, (cells) => JSON.stringify(cells.map(({ student }) => student)));
    return [...tables.values()].map((table) => table.flat());
  });
}

/** Adds a newly published value to a grade's record, along with what the platform has now. */
export function addValue(record: PublishedGrade, value: Value, cells: readonly Cell[]): PublishedGrade {
  const append = (values: readonly Value[]) => [...values.filter((old) => !isDeepStrictEqual(old, value)), value];
  const known = { ...record.cells, ...Object.fromEntries(cells.map((cell) => [cell.file, merge(record, cell)])) };
  const entries = Object.entries(known).map(([file, cell]) => [file, { ...cell, values: append(cell.values) }]);
  return { ...record, values: append(record.values), cells: Object.fromEntries(entries) };
}

/** Whether a new value makes the last export out of date. */
export function outdatesExport({ values }: PublishedGrade, value: Value, cells: readonly Cell[]): boolean {
  const last = values.at(-1);
  // An export has no cell for a grade that has always been empty.
  if (!last || values.every(({ points }) => points === null)) return false;
  if (last.points === null || value.points === null) return last.points !== value.points;

  // The task's worth doesn't matter to a platform with its own scale.
  const hasOwnScale = cells.length > 0 && cells.every(({ column }) => parseNumber(column.limit ?? ""));
  return hasOwnScale ? last.points / last.worth !== value.points / value.worth : last.points !== value.points;
}

function merge(record: PublishedGrade | undefined, cell: Cell): KnownCell {
  const { file, before: text, after, hasPoints, isUngraded, downloadedAt } = cell;
  const known = record?.cells?.[file] ?? { text: "", isEdit: false, values: record?.values ?? [] };
  const isOurs = hasPoints && text === after;
  const index = known.values.findIndex((value) => shows(cell, value));
  const isNew = text !== known.text;
  const isEdit = !isOurs && !isUngraded && (isNew ? index < 0 : known.isEdit);

  // Only an edit can bring back a value that's older than the one shown, or that was replaced before the download.
  const isSettled = record?.changedAt !== undefined && record.changedAt <= downloadedAt;
  const unseenValues = isNew ? known.values.slice(index) : known.values;
  return { text, isEdit, values: isSettled ? known.values.slice(-1) : unseenValues };
}

/** The tolerance allows for rounding to hundredths on both scales. */
function shows({ before, column }: Cell, { points, worth }: Value): boolean {
  const shown = parseNumber(before);
  if (points === null || shown === undefined) return points === null && before === "";

  const outOf = parseNumber(column.limit ?? "") || worth;
  const showsShare = (share: number) => Math.abs(shown / outOf - share) < 0.005 / outOf + 0.005 / worth;
  const mayBeCapped = column.rejectsExtraCredit === true && points > worth;
  return showsShare(points / worth) || (mayBeCapped && showsShare(1));
}
