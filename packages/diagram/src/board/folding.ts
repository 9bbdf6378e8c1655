/** Folds the opening rows of a long failing run into one, so that the board starts closer to the failure. */
import type { MarkKind } from "../rows.ts";
import type { ArrowOnBoard, LaneOnBoard, RowOnBoard, RunOnBoard } from "./run.ts";

/** At least this many rows stay open at the end. */
const minOpenRows = 14;
/** Folding fewer rows isn't worth a click. */
const minFoldedRows = 4;
const decisiveKinds: readonly MarkKind[] = ["force", "commit", "abort", "crash"];

/** The number of opening rows to fold, or 0. The opening ends with the first forced write, decision or fault, or a row in red or in a loop. */
export function countFoldableRows({ rows, arrows }: RunOnBoard): number {
  if (!rows.some(({ isBroken }) => isBroken)) return 0;
  const faultRows = new Set(arrows.flatMap(({ end, copiedIn }) => (end.kind === "lost" ? end.row : (copiedIn ?? []))));
  const matters = ({ isBroken, isAtFault, isInLoop, marks }: RowOnBoard, index: number) =>
    isBroken ||
    isAtFault ||
    isInLoop ||
    faultRows.has(index) ||
    (index > 0 && marks.some(({ kind }) => decisiveKinds.includes(kind)));
  const count = Math.min(rows.findIndex(matters), rows.length - minOpenRows);
  return count < minFoldedRows ? 0 : count;
}

/** The run with one blank row in place of its first `count` rows. Messages that outlive the fold start from that row. */
export function foldOpening(run: RunOnBoard, count: number): RunOnBoard {
  if (count === 0) return run;
  const shift = (row: number) => Math.max(0, row - count + 1);
  const shiftLane = (lane: LaneOnBoard): LaneOnBoard => ({
    ...lane,
    states: lane.states.map(({ untilRow, ...state }) => ({
      ...state,
      fromRow: shift(state.fromRow),
      ...(untilRow === undefined ? {} : { untilRow: shift(untilRow) }),
    })),
    gaps: lane.gaps.map(({ from, until }) => ({
      from: shift(from),
      ...(until === undefined ? {} : { until: shift(until) }),
    })),
  });
  const shiftArrow = ({ sentIn, copiedIn, end, ...arrow }: ArrowOnBoard): ArrowOnBoard => ({
    ...arrow,
    sentIn: shift(sentIn),
    end: end.kind === "in flight" ? end : { ...end, row: shift(end.row) },
    ...(copiedIn === undefined ? {} : { copiedIn: shift(copiedIn) }),
  });
  return {
    lanes: run.lanes.map(shiftLane),
    rows: [{ caption: "", isBroken: false, marks: [] }, ...run.rows.slice(count)],
    arrows: run.arrows.filter(({ end }) => end.kind === "in flight" || end.row >= count).map(shiftArrow),
  };
}
