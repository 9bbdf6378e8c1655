/**
 * Divides the available height among the rows of a compact board. If they would get too small to read, stretches of
 * unimportant rows are *folded*: replaced by one line, such as "Show events 4 to 9".
 */
import { isNodeEventName } from "@workbook/harness/internal";
import type { RunOnBoard } from "./run.ts";

/** The height that a board may take. */
export interface Room {
  readonly height: number;
  /** The height to aim for. The board exceeds it only to keep its rows legible. */
  readonly preferred: number;
}

/** A stretch of rows that share one line: from `from` up to, but without, `to`. */
export interface Fold {
  readonly from: number;
  readonly to: number;
}

export interface FittedRows {
  readonly rowHeight: number;
  /** The height of each row. A fold's first row has the fold's height, and its others have none. */
  readonly heights: readonly number[];
  readonly folds: readonly Fold[];
}

/** Rows are higher than this only in a tall window. */
const usualRowHeight = 30;
const comfortableRowHeight = 22;
const minRowHeight = 17;
/** The height of a fold with its line of text. */
export const foldHeight = 16;
/** If folds with text don't save enough, each is only a dashed line. The event numbers show what is missing. */
const thinFoldHeight = 4;
/** The height of each line of a row whose notes wrap. */
export const noteLineHeight = 14;
const maxNoteLines = 5;

/**
 * @param selected a row that stays open, whether or not it matters
 * @param lineCounts the lines that each row's notes need. They get them from the last row up, while there's room
 */
export function fitRows(
  run: RunOnBoard,
  room: Room,
  selected?: number,
  lineCounts: readonly number[] = [],
): FittedRows {
  const heights = run.rows.map(() => comfortableRowHeight);
  let spare = Math.min(room.height, room.preferred) - heights.length * comfortableRowHeight;
  for (const [row, count] of [...lineCounts.entries()].reverse()) {
    const extra = (Math.min(count, maxNoteLines) - 1) * noteLineHeight;
    if (extra > spare) continue;
    heights[row] = comfortableRowHeight + extra;
    spare -= extra;
  }

  const granted = heights.reduce((sum, height) => sum + height - comfortableRowHeight, 0);
  const even = fitEvenRows(run, { height: room.height - granted, preferred: room.preferred - granted }, selected);
  return granted === 0 ? even : { ...even, heights: heights.map((height) => Math.max(height, even.rowHeight)) };
}

function fitEvenRows(run: RunOnBoard, { height, preferred }: Room, selected?: number): FittedRows {
  const count = run.rows.length;
  const maxRowHeight = Number.isFinite(height) ? Math.max(usualRowHeight, height / 22) : usualRowHeight;
  const wanted = Math.min(maxRowHeight, Math.max(comfortableRowHeight, preferred / count));
  const rowHeight = Math.max(minRowHeight, Math.floor(Math.min(wanted, height / count)));
  const excess = count * rowHeight - height;
  if (excess <= 0) return { rowHeight, heights: run.rows.map(() => rowHeight), folds: [] };

  const stretches = listStretches(run, selected);
  const labeled = chooseFolds(stretches, excess, foldHeight);
  const isEnough = countSavings(labeled, foldHeight) >= excess;
  const lineHeight = isEnough ? foldHeight : thinFoldHeight;
  const folds = isEnough ? labeled : chooseFolds(stretches, excess, thinFoldHeight);

  const heights = run.rows.map(() => rowHeight);
  for (const { from, to } of folds) heights.fill(0, from, to).fill(lineHeight, from, from + 1);
  return { rowHeight, heights, folds };
}

/**
 * The stretches between the rows that are never folded: the start, the end, key events, faults, a loop and the
 * violation.
 */
function listStretches({ rows, arrows }: RunOnBoard, selected: number | undefined): Fold[] {
  const networkFaults = arrows.flatMap(({ end, copiedIn }) => {
    // A message to a node that is down is lost too, but that's no network fault, and a stuck run has many.
    const isDropped = end.kind === "lost" && rows[end.row]!.marks.length === 0;
    return isDropped ? end.row : (copiedIn ?? []);
  });
  const hasKeys = rows.some(({ isKey }) => isKey);
  // Key events include every injected fault.
  const pinned = new Set([0, rows.length - 1, selected, ...(hasKeys ? [] : networkFaults)]);

  const stretches: Fold[] = [];
  let from = 0;
  for (const [index, { isKey, isKept, isBroken, isAtFault, isInLoop, marks }] of rows.entries()) {
    const isFault = marks.some(({ kind }) => isNodeEventName(kind) && kind !== "start");
    const staysOpen = pinned.has(index) || isKey || isKept || isBroken || isAtFault || isInLoop || isFault;
    if (!staysOpen) continue;
    if (index > from) stretches.push({ from, to: index });
    from = index + 1;
  }
  return stretches;
}

/** Folds the longest stretches first, and of the last one only as much as it takes. */
function chooseFolds(stretches: readonly Fold[], excess: number, lineHeight: number): Fold[] {
  const longestFirst = [...stretches].sort((left, right) => lengthOf(right) - lengthOf(left));
  const folds: Fold[] = [];
  let missing = excess;
  for (const { from, to } of longestFirst) {
    const isWorthALine = to - from > 1 || lineHeight < foldHeight;
    if (missing <= 0 || !isWorthALine) break;

    const needed = Math.max(2, Math.ceil((missing + lineHeight) / minRowHeight));
    const fold = { from, to: Math.min(to, from + needed) };
    folds.push(fold);
    missing -= countSavings([fold], lineHeight);
  }
  return folds;
}

function countSavings(folds: readonly Fold[], lineHeight: number): number {
  return folds.reduce((sum, fold) => sum + lengthOf(fold) * minRowHeight - lineHeight, 0);
}

function lengthOf({ from, to }: Fold): number {
  return to - from;
}
