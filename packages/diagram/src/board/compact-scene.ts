/**
 * The board's compact form, for a run that is too long or too wide for sentences: one line for each event, and arrows
 * without labels.
 */
import { itemAt, lastOf } from "@workbook/harness/internal";
import { createRouter, distance, interpolate } from "../svg/routes.ts";
import type { Point } from "../svg/sizes.ts";
import { countNoteLines, describeRow, layOutColumns, type RowText } from "./compact-columns.ts";
import { type FittedRows, fitRows, noteLineHeight, type Room } from "./folding.ts";
import { groupMoves, type MoveGroup } from "./future.ts";
import { arrowAt, isInFlight, nodeAt } from "./moment.ts";
import type { ArrowOnBoard, RunOnBoard } from "./run.ts";
import type { CompactParts, PlacedArrow, Position, Scene, Stage } from "./scene-types.ts";

/** The height of a line of the nodes' names. */
export const nameHeight = 14;
/** The height of the line below the last row, which lists the messages in flight. */
export const footHeight = 24;
const markRadius = 8;
const unlimited: Room = { height: Infinity, preferred: Infinity };

export function layOutCompactScene(position: Position, stage: Stage): Scene {
  const { run, rows: visibleRows, moves, selected } = position;
  const { measure, room = unlimited } = stage;
  const allTexts = describeRows(run);
  const columns = layOutColumns(run, allTexts, stage.width, measure);
  const headHeight = (Math.max(0, ...columns.levels) + 1) * nameHeight + 10;

  const messages = run.arrows.flatMap((arrow) => arrowAt(arrow, visibleRows));
  const inFlight = messages.filter(isInFlight);
  const docked = groupMoves(moves, inFlight);
  const dockHeight = Math.min(measureDock(docked, stage), room.height * 0.45);
  const reserved = headHeight + footHeight + dockHeight;
  const rowsRoom = { height: room.height - reserved, preferred: room.preferred - reserved };
  const noteLines = allTexts.map((text) => countNoteLines(text, columns, measure));
  const lineCounts = noteLines.map((counts) => counts.at(-1) ?? 1);
  const { rowHeight, heights, folds } = fitRows(run, rowsRoom, selected ?? visibleRows - 1, lineCounts);
  const tops = [headHeight];
  for (const height of heights) tops.push(lastOf(tops) + height);

  const texts = fitTexts(allTexts, noteLines, { heights, rowHeight });
  const compact = { ...columns, texts, folds, dockHeight, inFlight };
  const markAt = (row: number, lane: number) => ({
    x: columns.laneX(lane),
    y: (itemAt(tops, row) + itemAt(tops, row + 1)) / 2,
  });
  const rows = { ...columns, compact, tops, markAt, rowHeight, headHeight, now: tops[visibleRows]! };
  return {
    ...rows,
    ...withoutLabels,
    height: lastOf(tops) + footHeight,
    nodes: run.lanes.map((lane) => nodeAt(lane, visibleRows)),
    arrows: messages.flatMap((arrow) => placeArrow(arrow, run, rows)),
    docked,
  };
}

const withoutLabels = {
  captions: false,
  isCrowded: true,
  isStaggered: false,
  narrow: true,
  left: 0,
  labels: [],
  chipStyle: "label",
  chips: [],
  anchors: [],
} as const;

/** The height of the list of moves, whose buttons wrap like words. */
function measureDock(groups: readonly MoveGroup[], { width, measure }: Stage): number {
  let lines = 0;
  let spare = 0;
  for (const { moves } of groups) {
    const [mainMove, ...otherMoves] = moves;
    const sideButtons = otherMoves.length + (mainMove.cuts.length > 0 ? 1 : 0);
    const groupWidth = measure(mainMove.label, 13, 400) + 28 + sideButtons * 32;
    if (groupWidth > spare) {
      lines += Math.ceil(groupWidth / width);
      spare = width - 16;
    }
    spare -= groupWidth;
  }
  return lines === 0 ? 0 : lines * 34 + 10;
}

/** The rows that aren't folded, each with the notes that fit. */
function fitTexts(
  texts: readonly RowText[],
  noteLines: readonly number[][],
  { heights, rowHeight }: Omit<FittedRows, "folds">,
) {
  const entries = texts.flatMap((text, row) => {
    const height = itemAt(heights, row);
    if (height < rowHeight) return [];

    const lineCount = Math.floor(height / noteLineHeight);
    const count = Math.max(1, itemAt(noteLines, row).filter((needed) => needed <= lineCount).length);
    return [[row, { ...text, notes: text.notes.slice(0, count), hasMore: count < text.notes.length }] as const];
  });
  return new Map(entries);
}

function describeRows({ rows, arrows }: RunOnBoard): RowText[] {
  const sentByRow = rows.map((): ArrowOnBoard[] => []);
  for (const arrow of arrows) if (arrow.copiedIn === undefined) itemAt(sentByRow, arrow.sentIn).push(arrow);
  return rows.map((row, index) => describeRow(row, itemAt(sentByRow, index)));
}

type Rows = Pick<Scene, "markAt" | "rowHeight" | "gap"> & { readonly compact: CompactParts };

/** Routes a message's arrow. Returns none if both of its ends are in rows that are folded away. */
function placeArrow(arrow: ArrowOnBoard, run: RunOnBoard, rows: Rows): PlacedArrow[] {
  const { sentIn, sender, end } = arrow;
  const { markAt, compact } = rows;
  const lastRow = end.kind === "in flight" ? sentIn : end.row;
  if (!compact.texts.has(sentIn) && !compact.texts.has(lastRow)) return [];

  const from = markAt(sentIn, sender);
  const to = findTip(arrow, from, rows);
  // An arrow through another event's mark would seem to end there.
  const obstacles = [...compact.texts.keys()]
    .filter((row) => row > sentIn && row < lastRow)
    .flatMap((row) => itemAt(run.rows, row).marks.map(({ lane }) => markAt(row, lane)))
    .map(({ x, y }) => ({ x: x - 5, y: y - 4, width: 10, height: 8 }));
  const route = createRouter(obstacles, 30, compact.textLeft - 4);
  const turn = { x: from.x + 13, y: (from.y + to.y) / 2 };
  const isToSelf = sender === arrow.receiver && lastRow > sentIn;
  const points = isToSelf ? [...route(from, turn), ...route(turn, to).slice(1)] : route(from, to);

  return [{ ...arrow, key: `arrow ${arrow.key}`, route: points }];
}

/**
 * A delivered message ends just before its mark, a lost one before its receiver's lane, and one in flight is a stub.
 */
function findTip({ receiver, sender, sentIn, end }: ArrowOnBoard, from: Point, rows: Rows): Point {
  const { markAt, rowHeight, gap } = rows;
  const direction = receiver >= sender ? 1 : -1;
  const shortOfLane = markAt(sentIn, receiver).x - direction * gap * (receiver === sender ? -0.4 : 0.4);
  const stub = { x: shortOfLane, y: from.y + rowHeight * 0.45 };
  if (end.kind === "in flight") return stub;

  const mark = markAt(end.row, receiver);
  if (end.kind === "lost") return end.row === sentIn ? stub : { x: shortOfLane, y: mark.y };

  const source = receiver === sender ? { x: from.x + 13, y: (from.y + mark.y) / 2 } : from;
  return interpolate(mark, source, Math.min(0.5, markRadius / distance(mark, source)));
}
