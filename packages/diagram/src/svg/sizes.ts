/** The dimensions of the SVG diagram in pixels, and the positions of its lanes. */
import { displayWidth } from "../printable.ts";

/** A monospace character is 0.6 em wide. */
export const sizes = {
  font: 12,
  character: 7.2,
  line: 15,
  largeFont: 14,
  largeCharacter: 8.4,
  largeLine: 20,
  margin: 10,
  /** The width of the step numbers' column, left of the first lane. */
  gutter: 46,
  header: 24,
  rowTop: 13,
  rowBottom: 8,
  /** The distance from a lane's line to the text beside it. */
  beside: 14,
  /** The length of the stub arrow of an undelivered message. */
  stub: 34,
} as const;

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

export function textWidth(text: string): number {
  return displayWidth(text) * sizes.character;
}

/** Whether two rectangles share more than an edge. */
export function overlaps(left: Box, right: Box): boolean {
  return (
    left.x < right.x + right.width &&
    right.x < left.x + left.width &&
    left.y < right.y + right.height &&
    right.y < left.y + left.height
  );
}

// The lanes' positions, and the room for text on either side of each.

/** A side of a lane: 1 is to its right, -1 to its left. */
export type Side = 1 | -1;

export function opposite(side: Side): Side {
  return side === 1 ? -1 : 1;
}

export interface LaneGrid {
  readonly width: number;
  /** The distance from one lane to the next. */
  readonly gap: number;
  laneX(lane: number): number;
  /** The number of text columns that fit between a point and the edge on that side. */
  columnsBeside(x: number, side: Side): number;
}

/** The distance from the gutter to the first lane. */
const inset = 22;
/**
 * Up to this many lanes, the last one has room for text on its right. With more, it sits near the edge and its text
 * goes on the left.
 */
const maxLanesWithRightText = 4;
const rightMargin = 56;
/** The minimum distance between lanes, if their names are short. */
const minLaneGap = 84;
/** The maximum text width in columns. Longer lines are hard to follow, and hide more lanes. */
const maxTextColumns = 50;

/** The width of the box with a node's name. */
export function nameWidth(name: string): number {
  return Math.max(36, textWidth(name) + 12);
}

/** Spreads the lanes evenly, growing beyond `preferredWidth` if their names need more room. */
export function laneGrid(names: readonly string[], preferredWidth: number): LaneGrid {
  const halves = names.map((name) => Math.ceil(nameWidth(name) / 2) + 2);
  const first = Math.max(sizes.margin + sizes.gutter + inset, halves[0] ?? 0);
  const hasRightText = names.length <= maxLanesWithRightText;
  const after = hasRightText ? 0 : Math.max(rightMargin, halves.at(-1)!);
  const gaps = hasRightText ? Math.max(1, names.length) : names.length - 1;

  const gapsOfNames = halves.map((half, lane) => half + (halves[lane + 1] ?? 0));
  const gap = Math.max(minLaneGap, ...gapsOfNames, Math.floor((preferredWidth - first - after) / gaps));
  const width = Math.max(preferredWidth, first + gaps * gap + after);

  const laneX = (lane: number) => first + lane * gap;
  const edge = { 1: width - sizes.margin, [-1]: sizes.margin + sizes.gutter };
  return {
    width,
    gap,
    laneX,
    columnsBeside: (x, side) => {
      const room = side * (edge[side] - x) - sizes.beside;
      return Math.max(1, Math.min(maxTextColumns, Math.floor(room / sizes.character)));
    },
  };
}
