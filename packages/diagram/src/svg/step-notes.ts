/**
 * Short notes on the steps of a static picture, which stand in for the board's live tables: what a step changed, found,
 * or didn't store.
 */
import type { NodeId, Trace, TracedMessage, TraceStep } from "@workbook/harness";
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

  const noteNode = (node: NodeId) => {
    // A restart is compared with the last state before the crash, which shows what the node has forgotten.
    const versions = listTableVersions(trace, node).filter(({ isDown }) => !isDown);
    if (versions.every(({ tables }) => tables.length === 0)) return [];
    const isOwn = !isProvided(trace, node);

    return versions.slice(1).map((version, index) => {
      const step = trace.steps[version.step]!;
      const request = step.choice.kind === "deliver" ? messages.get(step.choice.message) : undefined;
      const isOmission = isOwn && stepChanges[version.step]!.storesNothing && onlyAnswers(step, request);
      const parts =
        describeRead(request, version, versions) ??
        (isOmission ? ["stores nothing"] : describeChanges(step, versions[index]!, version));
      return [version.step, summarize(parts)] as const;
    });
  };

  return new Map(trace.nodes.flatMap(noteNode).filter(([, note]) => note !== ""));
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
 * The changes to a node's undeclared fields, and those to its first table unless a log record's mark already shows
 * them.
 */
function describeChanges({ effects }: TraceStep, before: TableVersion, after: TableVersion): string[] {
  const hasRecordMark = effects.some(({ kind }) => kind === "force" || kind === "write");
  return after.tables.flatMap((table, index) => {
    const old = before.tables.find(({ title }) => title === table.title);
    if (table.source === "changes")
      return table.rows.flatMap(({ key, cells }) => describeCell(cells[0]!, findRow(old, key)?.cells[1], cells[1]!));
    const isShown = old && index === 0 && table.source === "fields" && !hasRecordMark;
    return isShown ? describeTableChanges(old, table) : [];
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
    return cells.flatMap((text, column) => describeCell(nameCell(columns[column]!), oldCells[column], text));
  });

  const added = after.rows.filter(({ key }) => !findRow(before, key));
  const removed = before.rows.filter(({ key }) => !findRow(after, key));
  return [...changedCells, ...describeRows("adds", added), ...describeRows("removes", removed)];
}

function describeCell(name: string, before: string | undefined, after: string): string[] {
  if (before === after || (before === undefined && after === "none")) return [];
  if (after.startsWith(`${before}, `)) return [`${name}: +${after.slice(`${before}, `.length)}`];
  return [`${name}: ${before || "none"} → ${after || "none"}`];
}
