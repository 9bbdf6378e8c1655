/**
 * What the rows of the SVG diagram consist of. Each mark or text in a row gets a *slot*: a horizontal strip below the
 * previous one, so no two texts can overlap. A slot lists the possible *settings* of its text, as in typesetting: left
 * or right of the point that it labels, and wrapped to various widths. geometry.ts picks one.
 *
 * A *stub* is the short arrow of a message that is lost immediately, or is still in flight at the end.
 */

import { itemAt, lastOf } from "@workbook/harness/internal";
import { type Arrow, fullArrowLabel, isStub, type Layout, type WaitingNode } from "../layout/layout.ts";
import type { MarkPosition, PlacedMark } from "../layout/rows.ts";
import { receiverDown } from "../layout/run-index.ts";
import { displayWidth, wrapWithin } from "../printable.ts";
import type { Annotations } from "./annotations.ts";
import { type LaneGrid, opposite, type Side, sizes, textWidth } from "./sizes.ts";

/** One line of text, relative to its slot's point. */
export interface SideLine {
  readonly text: string;
  readonly side: Side;
  /** The distance from the point to the near end of the text. */
  readonly distance: number;
  /** The distance of the text below the point. */
  readonly below: number;
}

export type Setting = readonly SideLine[];

export interface Slot {
  readonly key: string;
  readonly x: number;
  /** In order of preference, all else being equal. */
  readonly settings: readonly Setting[];
  /** Extra room above it. Texts at different points need it, or together they could block the way for arrows. */
  readonly margin: number;
}

/** The keys by which slots are found. */
export const slotKeys = {
  mark: ({ row, lane, slot }: MarkPosition) => `${row}/${lane}/${slot}`,
  /** The end of an arrow, with its label. */
  tip: ({ message, end }: Arrow) => (end.kind === "delivered" ? slotKeys.mark({ ...end, slot: 0 }) : `tip ${message}`),
  /** The point at which the network made a duplicate. */
  copy: ({ message }: Arrow) => `copy ${message}`,
  banner: (row: number) => `banner ${row}`,
  verdict: "verdict",
  loop: "loop",
  note: (step: number) => `note ${step}`,
  wait: (index: number) => `wait ${index}`,
};

/** Only a text that would fill the screen is truncated. */
const maxLines = 16;
const margin = 9;

/** The slots of each row, from top to bottom. The waiting nodes and the verdict on a stuck run make one more row. */
export function buildSlots(layout: Layout, { notes, loop, verdict }: Annotations, grid: LaneGrid): Slot[][] {
  const stubs = new Map(layout.arrows.filter(isStub).map((arrow) => [slotKeys.mark(arrow.from), arrow]));
  const tips = new Map(layout.arrows.map((arrow) => [slotKeys.tip(arrow), arrow]));
  const rows = layout.rows.map(({ marks }) =>
    marks.flatMap((mark, index): Slot[] => {
      const key = slotKeys.mark(mark);
      const x = grid.laneX(mark.lane);
      const settings = settingsOfMark(mark, (mark.kind === "send" ? stubs : tips).get(key), grid);
      const previous = marks[index - 1];
      const changesLane = previous !== undefined && previous.lane !== mark.lane;
      const slot = { key, x, settings, margin: changesLane ? margin : 0 };
      const note = notes.get(mark.step);
      if (note === undefined || mark !== findNoteAnchor(marks, mark.step)) return [slot];
      return [slot, { key: slotKeys.note(mark.step), x, settings: settingsBeside(note, x, grid), margin: 0 }];
    }),
  );

  for (const arrow of layout.arrows) {
    const { end, copiedInRow } = arrow;
    if (copiedInRow !== undefined && !arrow.again)
      itemAt(rows, copiedInRow).push(copySlot(arrow, copiedInRow, layout, grid));
    if (end.kind === "delivered" || isStub(arrow)) continue;
    const x = tipX(arrow, layout, grid);
    const slot = { key: slotKeys.tip(arrow), x, settings: settingsAtTip(arrow, x, grid), margin };
    // Unless it's a duplicate, a message in flight is a stub.
    const tipRow = end.kind === "lost" ? end.row : copiedInRow;
    if (tipRow === undefined) throw new Error(`message ${arrow.message} has no row for its tip`);
    itemAt(rows, tipRow).push(slot);
  }

  for (const [row, { banner }] of layout.rows.entries())
    if (banner !== undefined) itemAt(rows, row).push(slotAcross(slotKeys.banner(row), banner, grid));
  if (loop) itemAt(rows, loop.fromRow).unshift(slotAcross(slotKeys.loop, loop.text, grid));

  rows.push(layout.waits.map((wait, index) => waitSlot(wait, index, grid)));
  if (verdict) rows[verdict.row]?.push(slotAcross(slotKeys.verdict, verdict.text, grid));
  return lastOf(rows).length === 0 ? rows.slice(0, -1) : rows;
}

/**
 * The mark that a step's note follows. The note comes before the step's last messages, so that their arrows needn't
 * avoid it.
 */
function findNoteAnchor(marks: readonly PlacedMark[], step: number): PlacedMark | undefined {
  const own = marks.filter((mark) => mark.step === step);
  return own.findLast(({ kind }) => kind !== "send") ?? own[0];
}

/** The text goes below the arrows to the nodes that it waits for. */
function waitSlot({ lane, text }: WaitingNode, index: number, grid: LaneGrid): Slot {
  const x = grid.laneX(lane);
  return { key: slotKeys.wait(index), x, settings: settingsBeside(text, x, grid, sizes.line), margin };
}

/**
 * 1 if an arrow points to the right. One from a node to itself is a loop on the right of its lane, so it ends pointing
 * left.
 */
export function directionOf({ from, end }: Arrow): Side {
  return end.lane > from.lane ? 1 : -1;
}

/** The direction of a stub. */
export function stubDirection({ from, end }: Arrow): Side {
  return end.lane < from.lane ? -1 : 1;
}

/** An undelivered message ends short of its receiver, and close to it if the receiver's crash lost it. */
function tipX(arrow: Arrow, { rows }: Layout, grid: LaneGrid): number {
  const { end } = arrow;
  const isCrash = end.kind === "lost" && itemAt(rows, end.row).marks.some(({ kind }) => kind === "crash");
  return grid.laneX(end.lane) - directionOf(arrow) * (isCrash ? 20 : Math.min(36, grid.gap * 0.35));
}

function copySlot(arrow: Arrow, row: number, layout: Layout, grid: LaneGrid): Slot {
  const { from, end } = arrow;
  const fraction = end.kind === "in flight" || end.row === row ? 0.6 : (row - from.row) / (end.row - from.row);
  const start = grid.laneX(from.lane);
  const tip = tipX(arrow, layout, grid);
  const x = start + (tip - start) * fraction;
  return { key: slotKeys.copy(arrow), x, settings: settingsBeside("×2", x, grid), margin };
}

function settingsOfMark({ kind, text, lane }: PlacedMark, arrow: Arrow | undefined, grid: LaneGrid): Setting[] {
  const x = grid.laneX(lane);
  if (arrow && kind === "send") return settingsOfStub(arrow, x, grid);
  if (arrow && kind === "arrival") return settingsAtTip(arrow, x, grid);

  const hasOwnText = text !== "" && kind !== "send" && kind !== "arrival";
  return hasOwnText ? settingsBeside(text, x, grid) : [[]];
}

function settingsBeside(text: string, x: number, grid: LaneGrid, below = 0): Setting[] {
  return ([1, -1] as const).flatMap((side) =>
    wrapBeside(text, x, side, grid).map((lines) => stack(lines, side, below)),
  );
}

/** An arrow's label goes below its head, or beyond it. */
function settingsAtTip(arrow: Arrow, x: number, grid: LaneGrid): Setting[] {
  const beyond = directionOf(arrow);
  return [opposite(beyond), beyond].flatMap((side) =>
    wrapBeside(fullArrowLabel(arrow), x, side, grid).map((lines) => stack(lines, side, side === beyond ? 0 : 12)),
  );
}

/** A stub's text names its receiver. It goes beyond the tip, or on the lane's other side. */
function settingsOfStub(arrow: Arrow, x: number, grid: LaneGrid): Setting[] {
  const { label, to, from, end } = arrow;
  const reason = end.kind === "lost" ? end.reason : "in flight";
  const status = reason === receiverDown(to) ? "which is down" : reason;
  const text = `${label} → ${end.lane === from.lane ? "itself" : to}, ${status}`;

  const ahead = stubDirection(arrow);
  const behind = opposite(ahead);
  const beyond = wrapBeside(text, x + ahead * sizes.stub, ahead, grid);
  return [
    ...beyond.map((lines) => stack(lines, ahead, 0, sizes.stub + sizes.beside)),
    ...wrapBeside(text, x, behind, grid, beyond.length === 0).map((lines) => stack(lines, behind, 0)),
  ];
}

/** A text about the whole row. It can be anywhere along it, and leaves room for arrows beside it. */
function slotAcross(key: string, text: string, { width }: LaneGrid): Slot {
  const x = sizes.margin + sizes.gutter;
  const room = width - x - sizes.margin - 20;
  const settings = [0.9, 0.45].flatMap((share) => {
    const lines = wrapWithin(text, Math.floor((room * share) / sizes.character), maxLines);
    const slack = room - Math.max(...lines.map(textWidth));
    return [0, 1, 0.5].map((indent) => stack(lines, 1, 0, 10 + indent * slack));
  });
  return { key, x, settings, margin };
}

/**
 * The ways to wrap a text on one side of a point, widest first. A word is split only if it fits on neither side, so a
 * side that is too narrow has none.
 */
function wrapBeside(text: string, x: number, side: Side, grid: LaneGrid, isLastResort = false): string[][] {
  const room = grid.columnsBeside(x, side);
  const longestWord = text.split(" ").reduce((longest, word) => Math.max(longest, displayWidth(word)), 0);
  const columnsNeeded = displayWidth(text);
  const narrower = [28, 20, 14, 10].filter((columns) => columns < Math.min(room, columnsNeeded));
  const minColumns = Math.max(longestWord, Math.min(columnsNeeded, Math.max(10, columnsNeeded / 4)));
  const whole = [room, ...narrower]
    .filter((columns) => columns >= minColumns)
    .map((columns) => wrapWithin(text, columns, maxLines));

  const isRoomier = isLastResort || room >= grid.columnsBeside(x, opposite(side));
  return whole.length === 0 && isRoomier ? [wrapWithin(text, room, maxLines)] : whole;
}

function stack(lines: readonly string[], side: Side, below: number, distance: number = sizes.beside): Setting {
  return lines.map((text, index) => ({ text, side, distance, below: below + index * sizes.line }));
}
