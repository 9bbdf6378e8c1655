/**
 * Lists the steps of a run that is too long for a diagram. If the list is too long as well, the least important steps
 * are left out (analysis/slice.ts ranks them). A *loss* in this file isn't a lost message, but a change that removes or
 * overwrites data in a node. Losses get priority, because they often show the bug.
 */
import type { Trace } from "@workbook/harness";
import { firstOf, itemAt, lastOf } from "@workbook/harness/internal";
import type { ChangeLine } from "../analysis/changes.ts";
import { countEach, type Fault, type RankedRow, rankRows } from "../analysis/slice.ts";
import { type Layout, markLegend } from "../layout/layout.ts";
import { displayWidth, wrapWithin } from "../printable.ts";
import { describeLoop, describeRow, formatRowNumber, listRowChanges, sortLossesFirst } from "./step-text.ts";
import { TextLine } from "./text-chart.ts";

/** The shortest gaps that get an ellipsis line. Shorter ones are evident from the step numbers. */
const minFoldedSteps = { idle: 5, busy: 30 };
/** The maximum number of lines per step: `roomy` if the whole run fits that way, and otherwise `tight`. */
const stepLines = { roomy: 6, tight: 4 };
const maxChangeLines = 4;
/** The share of a list's steps that may be dropped to make room for the changes that remove or overwrite data. */
const displacedShare = 1 / 4;

/**
 * Lists the steps of a run in at most `maxLines` lines. Changes that only add data are left out first, then steps that
 * only repeat others, and then the least important ones. The violating step is always there, and every fault is either
 * shown or counted.
 */
export function listSlice(trace: Trace, layout: Layout, width: number, maxLines: number): TextLine[] {
  const list = new StepList(trace, layout, width);
  const fits = (selection: Selection) => selection.rows.length <= maxLines && list.draw(selection).length <= maxLines;
  const selection = selectRows(list.rankedRows, maxLines, (tried) => fits({ ...tried, changeLines: new Map() }));
  if (fits(selection)) return list.draw(selection);

  const { rows, changeLines } = makeRoomForLosses(list, selection, fits);
  // Every step gets one more line for its changes before any step gets two.
  for (let count = 1; count <= maxChangeLines; count++)
    for (const row of rows) {
      const before = changeLines.get(row) ?? 0;
      changeLines.set(row, Math.max(before, count));
      if (!fits({ ...selection, rows, changeLines })) changeLines.set(row, before);
    }
  return list.draw({ ...selection, rows, changeLines });
}

/**
 * Gives lines to the changes that remove or overwrite data, at the cost of the least important steps that have none.
 */
function makeRoomForLosses(list: StepList, selection: Selection, fits: (tried: Selection) => boolean) {
  const lossRows = rankLosses(list, selection.rows);
  const spareRows = selection.rows
    .filter((row) => !row.isKey && !lossRows.includes(row))
    .reverse()
    // The steps that change nothing in a learner's node go first.
    .sort((left, right) => +list.hasChanges(left) - +list.hasChanges(right))
    .slice(0, selection.rows.length * displacedShare);
  const candidates = Array.from({ length: spareRows.length + 1 }, (_, count) =>
    selection.rows.filter((row) => !spareRows.slice(0, count).includes(row)),
  );

  const changeLines = new Map<RankedRow, number>();
  let { rows } = selection;
  for (const row of lossRows) {
    changeLines.set(row, list.countLossLines(row, selection.height));
    const fittingRows = candidates
      .slice(selection.rows.length - rows.length)
      .find((candidate) => fits({ ...selection, rows: candidate, changeLines }));
    if (fittingRows) rows = fittingRows;
    else changeLines.delete(row);
  }
  return { rows, changeLines };
}

/**
 * The rows that lose data. Each kind of loss comes once before any comes twice, so that a busy counter can't crowd out
 * a rare removal.
 */
function rankLosses(list: StepList, rows: readonly RankedRow[]): RankedRow[] {
  const counts = new Map<string, number>();
  const ranked = rows.flatMap((row) => {
    const kinds = [...new Set(list.listLosses(row).map(({ loss }) => JSON.stringify(loss)))];
    for (const kind of kinds) counts.set(kind, (counts.get(kind) ?? 0) + 1);
    return kinds.length === 0 ? [] : { row, turn: Math.min(...kinds.map((kind) => counts.get(kind) ?? 0)) };
  });
  return ranked.sort((left, right) => left.turn - right.turn).map(({ row }) => row);
}

/** What a list shows. */
interface Selection {
  /** The most important first. */
  readonly rows: readonly RankedRow[];
  /** The lines that each step may take. */
  readonly height: number;
  /**
   * If lines are scarce, the changes start on the same line as the step's text, and may take this many more lines.
   * Otherwise, all go below it.
   */
  readonly changeLines?: ReadonlyMap<RankedRow, number> | undefined;
}

function selectRows(
  rankedRows: readonly RankedRow[],
  maxLines: number,
  fits: (tried: Selection) => boolean,
): Selection {
  const wholeRun = Object.values(stepLines).map((height) => ({ rows: rankedRows, height }));
  const activeRows = rankedRows.filter(({ isIdle }) => !isIdle);
  const requiredCount = activeRows.filter(({ isRequired }) => isRequired).length;

  const fill = (rows: readonly RankedRow[]): Selection => {
    let count = Math.min(rows.length, Math.max(1, maxLines));
    while (count > 1 && !fits({ rows: rows.slice(0, count), height: stepLines.tight })) count--;
    return { rows: rows.slice(0, count), height: stepLines.tight };
  };

  const selection = wholeRun.find(fits) ?? fill(activeRows);
  const { length } = selection.rows;
  if (length >= activeRows.length || requiredCount <= (length * 2) / 3) return selection;

  // Faults would fill most of the list, so it keeps only the most important ones.
  const requiredRows = activeRows.slice(0, Math.max(1, length / 3));
  return fill([...requiredRows, ...activeRows.slice(requiredCount)]);
}

/** Draws any selection of a run's rows. */
class StepList {
  readonly rankedRows: readonly RankedRow[];
  private readonly rowsInOrder: readonly RankedRow[];
  private readonly lineCache = new Map<string, TextLine[]>();
  private readonly trace: Trace;
  private readonly layout: Layout;
  private readonly width: number;
  private readonly timeColumns: number;
  private readonly changes: readonly (readonly ChangeLine[])[];

  constructor(trace: Trace, layout: Layout, width: number) {
    this.trace = trace;
    this.layout = layout;
    this.width = width;
    this.rankedRows = rankRows(trace, layout.rows);
    this.rowsInOrder = this.rankedRows.toSorted((left, right) => left.row - right.row);
    this.timeColumns = Math.max(0, ...layout.rows.map(({ time }) => (time ? displayWidth(time) + 2 : 0)));
    this.changes = listRowChanges(trace, layout).map(sortLossesFirst);
  }

  hasChanges({ row }: RankedRow): boolean {
    return itemAt(this.changes, row).length > 0;
  }

  /** A row's changes that remove or overwrite data. */
  listLosses({ row }: RankedRow): ChangeLine[] {
    return itemAt(this.changes, row).filter(({ loss }) => loss);
  }

  /** The lines that a row needs below its text to show what it removes or overwrites. */
  countLossLines(row: RankedRow, height: number): number {
    const losses = this.listLosses(row);
    const hasOthers = losses.length < itemAt(this.changes, row.row).length;
    const lines = this.drawRow(row, height, maxChangeLines, hasOthers ? [...losses, { text: "…" }] : losses);
    return lines.length - this.drawRow(row, height, 0).length;
  }

  /** Draws the selected rows in the order of the run, and collapses the others. */
  draw({ rows, height, changeLines }: Selection): TextLine[] {
    const visibleRows = new Set(rows);
    const lines = this.summarize(this.rowsInOrder.filter((row) => !visibleRows.has(row)));
    const loop = describeLoop(this.trace, this.layout);

    let gap: RankedRow[] = [];
    for (const rankedRow of this.rowsInOrder) {
      if (rankedRow.row === loop?.fromRow) {
        lines.push(...this.fold(gap), new TextLine(this.width).write(4, `↻  ${loop.text}:`, "wait"));
        gap = [];
      }
      if (!visibleRows.has(rankedRow)) {
        gap.push(rankedRow);
        continue;
      }

      const extraLines = changeLines && (changeLines.get(rankedRow) ?? 0);
      const key = `${rankedRow.row} ${height} ${extraLines}`;
      const rowLines = this.lineCache.get(key) ?? this.drawRow(rankedRow, height, extraLines);
      this.lineCache.set(key, rowLines);
      lines.push(...this.fold(gap), ...rowLines);
      gap = [];
    }

    return [...lines, ...this.fold(gap), ...this.listWaits()];
  }

  private summarize(hiddenRows: readonly RankedRow[]): TextLine[] {
    const summary = describeHiddenRows(this.layout, hiddenRows);
    if (summary === undefined) return [];
    const withLegend = `${markLegend}. ${summary}`;
    const text = this.layout.keyRows?.size && withLegend.length <= this.width ? withLegend : summary;
    return wrapWithin(text, this.width, 5).map((line) => new TextLine(this.width).write(0, line, "muted"));
  }

  private fold(gap: readonly RankedRow[]): TextLine[] {
    const text = describeGap(gap);
    return text ? [new TextLine(this.width).write(4, `⋮  ${text}`, "muted")] : [];
  }

  private listWaits(): TextLine[] {
    if (this.layout.waits.length === 0) return [];
    return wrapWithin(describeWaits(this.layout), this.width - 7, 2).map((line) =>
      new TextLine(this.width).write(7, line, "wait"),
    );
  }

  private drawRow(
    { row, faults }: RankedRow,
    height: number,
    extraLines: number | undefined,
    changes = itemAt(this.changes, row),
  ): TextLine[] {
    const { layout, width } = this;
    const { time = "" } = itemAt(layout.rows, row);
    const isViolating = layout.violation?.row === row;

    const column = 7 + this.timeColumns;
    const faultStyle = faults.length > 0 ? "timer" : undefined;
    const style = isViolating ? "violation" : faultStyle;
    const texts = describeRow(layout, row, width - column, isViolating ? height + 1 : height);
    const lines = texts.map((text) => new TextLine(width).write(column, text, style));

    const label = formatRowNumber(layout, row);
    firstOf(lines)
      .write(0, label.padStart(5), isViolating ? "violation" : "muted")
      .write(column - 2 - displayWidth(time), time, "muted");

    const end = column + displayWidth(lastOf(texts)) + 1;
    const room = { behind: extraLines === undefined ? 0 : width - end - 2, below: width - column - 4 };
    const [behind, ...below] = packChanges(changes, room, extraLines);
    if (behind) lastOf(lines).write(end, `│ ${behind}`, "write");
    return [...lines, ...below.map((text) => new TextLine(width).write(column + 2, `│ ${text}`, "write"))];
  }
}

/** Returns `undefined` for a gap that is too short to get a line. */
function describeGap(gap: readonly RankedRow[]): string | undefined {
  if (gap.length < minFoldedSteps.idle) return undefined;

  const idleCount = gap.filter(({ isIdle }) => isIdle).length;
  if (idleCount === gap.length) return `${gap.length} events of polling and retries`;
  if (idleCount * 2 > gap.length) return `${gap.length} events, mostly polling and retries`;
  return gap.length < minFoldedSteps.busy ? undefined : `${gap.length} events`;
}

/**
 * Fills the room behind a step's text with its changes, and then the lines below. An ellipsis stands for the changes
 * that are left out.
 *
 * @returns the text behind the step, which may be empty, and then the lines below it
 */
function packChanges(
  changes: readonly ChangeLine[],
  columns: { readonly behind: number; readonly below: number },
  maxLinesBelow = Number.POSITIVE_INFINITY,
): string[] {
  const ellipsis = "; …";
  const lines = [""];
  for (const [index, { text: change }] of changes.entries()) {
    const reserve = index < changes.length - 1 ? ellipsis.length : 0;
    const joined = lines.at(-1) === "" ? change : `${lines.at(-1)}; ${change}`;
    const wrapped = wrapWithin(change, columns.below - reserve, 2);
    const room = lines.length === 1 ? columns.behind : columns.below;
    const fitsLine = displayWidth(joined) + reserve <= room;
    const fitsBelow = lines.length - 1 + wrapped.length <= maxLinesBelow;

    if (fitsLine) lines[lines.length - 1] = joined;
    else if (fitsBelow) lines.push(...wrapped);
    else return lines.with(-1, lines.at(-1) === "" ? "…" : lines.at(-1) + ellipsis);
  }
  return lines;
}

/** Says how many events are left out, if any, and counts the faults among them. */
export function describeHiddenRows({ rows }: Layout, hiddenRows: readonly RankedRow[]): string | undefined {
  const omittedCount = (rows.find(({ number }) => number !== undefined)?.number ?? 1) - 1;
  const count = omittedCount + hiddenRows.filter(({ row }) => itemAt(rows, row).number !== undefined).length;
  if (count === 0) return undefined;

  const faults = [...countEach(hiddenRows.flatMap(({ faults }) => faults))].map(formatFaultCount);
  // The faults in the beginning of a very long run aren't known.
  const faultNote = faults.length === 0 || omittedCount > 0 ? "" : `, with ${faults.join(", ")}`;
  return `Not shown: ${count} of ${lastOf(rows).number} events${faultNote}.`;
}

/** The nodes that wait forever, grouped by what they wait for. */
export function describeWaits({ waits, lanes }: Layout): string {
  const descriptions = [...new Set(waits.map(({ text }) => text))].map((text) => {
    const names = waits.filter((wait) => wait.text === text).map(({ lane }) => itemAt(lanes, lane).title);
    return `${names.join(", ")}: ${text}`;
  });
  return descriptions.join("; ");
}

function formatFaultCount([fault, count]: [Fault, number]): string {
  if (count === 1) return `1 ${fault}`;
  return fault === "crash" ? `${count} crashes` : `${count} ${fault}s`;
}
