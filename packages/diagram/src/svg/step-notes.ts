/**
 * Short notes on the steps of a static picture, which stand in for the board's live tables: what a step changed, found,
 * or didn't store.
 */
import type { Trace, TracedMessage, TraceStep } from "@workbook/harness";
import { firstOf, itemAt } from "@workbook/harness/internal";
import { listChanges } from "../analysis/changes.ts";
import { isProvided } from "../analysis/roles.ts";
import type { KeyedRow, KeyedTable } from "../analysis/table-rows.ts";
import { findRow, listTableVersions, type TableVersion } from "../analysis/tables.ts";
import { indexMessages } from "../layout/run-index.ts";
import { isMessage } from "../words/labels.ts";

const maxChanges = 2;
/** A note is an aside, so a longer change is only counted. */
const maxChangeLength = 60;

/** The notes by the index of their step. Only the nodes that have tables get any. */
export function noteSteps(trace: Trace): Map<number, string> {
  const messages = indexMessages(trace);
  const stepChanges = listChanges(trace);
  const notes = new Map<number, string>();

  for (const node of trace.nodes) {
    // A restart is compared with the last state before the crash, which shows what the node has forgotten.
    const versions = listTableVersions(trace, node).filter(({ isDown }) => !isDown);
    if (versions.every(({ tables }) => tables.length === 0)) continue;
    const isLearners = !isProvided(trace, node);

    for (const [index, version] of versions.entries()) {
      const previous = versions[index - 1];
      if (!previous) continue;

      const step = itemAt(trace.steps, version.step);
      const request = step.choice.kind === "deliver" ? messages.get(step.choice.message) : undefined;
      const isOmission = isLearners && itemAt(stepChanges, version.step).storesNothing && onlyAnswers(step, request);
      const changes = isOmission ? ["stores nothing"] : describeChanges(step, previous, version);

      const note = summarize(describeRead(request, version, versions) ?? changes);
      if (note !== "") notes.set(version.step, note);
    }
  }
  return notes;
}

function summarize(parts: readonly string[]): string {
  const shown = parts.filter(({ length }) => length <= maxChangeLength).slice(0, maxChanges);
  const isPartial = shown.length > 0 && shown.length < parts.length;
  return shown.join("; ") + (isPartial ? `; ${parts.length - shown.length} more` : "");
}

/** Whether a step answers a request, and decides nothing. */
function onlyAnswers({ effects }: TraceStep, request: TracedMessage | undefined): boolean {
  const answers = effects.some(
    (effect) => effect.kind === "reply" || (effect.kind === "send" && effect.to === request?.from),
  );
  return answers && !effects.some(({ kind }) => kind === "decide");
}

/** For a request that only reads: the rows that it names, if the run has changed them. Undefined for any other step. */
function describeRead(
  request: TracedMessage | undefined,
  { tables }: TableVersion,
  versions: readonly TableVersion[],
): string[] | undefined {
  const body = request?.body;
  if (!isMessage(body)) return undefined;
  const table = tables.find(({ readBy }) => readBy?.includes(body.type));
  if (!table) return undefined;

  const original = versions.flatMap((version) => version.tables).find(({ title }) => title === table.title);
  return table.rows.flatMap(({ key, cells }) => {
    const isNamed = Object.values(body).includes(cells[0]);
    const isOriginal = findRow(original, key)?.cells.join() === cells.join();
    const contents = cells.flatMap((text, column) => (column > 0 && text ? `${table.columns[column]} ${text}` : []));
    return isNamed && !isOriginal && contents.length > 0 ? `${cells[0]} has ${contents.join("; ")}` : [];
  });
}

/**
 * What a step changed in the generic table of changing fields, and in the first table that the exercise declares for
 * the node. The latter is skipped if the step wrote a log record, which the diagram shows already.
 */
function describeChanges({ effects }: TraceStep, before: TableVersion, after: TableVersion): string[] {
  const hasRecordMark = effects.some(({ kind }) => kind === "force" || kind === "write");
  return after.tables.flatMap((table, index) => {
    const old = before.tables.find(({ title }) => title === table.title);
    if (table.source === "changes") return describeFieldChanges(old, table);

    const isShown = old && index === 0 && table.source === "fields" && !hasRecordMark;
    return isShown ? describeTableChanges(old, table) : [];
  });
}

/** In a table of changing fields, each row has a field's name and its value. */
function describeFieldChanges(before: KeyedTable | undefined, after: KeyedTable): string[] {
  return after.rows.flatMap(({ key, cells }) => {
    const oldValue = findRow(before, key)?.cells[1];
    return describeCell(firstOf(cells), oldValue, itemAt(cells, 1));
  });
}

function describeTableChanges(before: KeyedTable, after: KeyedTable): string[] {
  const { title, columns } = after;
  const describeRows = (verb: string, rows: readonly KeyedRow[]) =>
    rows.length === 0 ? [] : [`${title}: ${verb} ${columns[0]} ${rows.map(({ cells }) => cells[0]).join(", ")}`];

  const changedCells = after.rows.flatMap(({ key, cells }) => {
    const oldCells = findRow(before, key)?.cells ?? cells;
    // A table of the node itself has a single row, without a key.
    const nameCell = (heading: string) => (key === "" ? heading || title : `${cells[0]} ${heading}`);
    return cells.flatMap((text, column) => describeCell(nameCell(itemAt(columns, column)), oldCells[column], text));
  });

  const added = after.rows.filter(({ key }) => !findRow(before, key));
  const removed = before.rows.filter(({ key }) => !findRow(after, key));
  return [...changedCells, ...describeRows("adds", added), ...describeRows("removes", removed)];
}

function describeCell(name: string, before: string | undefined, after: string): string[] {
  if (before === after || (before === undefined && after === "none")) return [];

  // Of a list that has grown, only the new items are shown.
  const oldItems = `${before}, `;
  if (after.startsWith(oldItems)) return [`${name}: +${after.slice(oldItems.length)}`];
  return [`${name}: ${before || "none"} → ${after || "none"}`];
}
