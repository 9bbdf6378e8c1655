/**
 * The pixel geometry of the SVG diagram. Rows are stacked from top to bottom, and so are the *slots* within a row:
 * strips that hold one text each. A text has several possible *settings*, as in typesetting: ways to wrap and position
 * it (see slots.ts). It gets the one that is in the way of the fewest arrows, and the arrows are then routed around the
 * texts.
 */

import { itemAt, lastOf } from "@workbook/harness/internal";
import { type Arrow, isStub, type Layout } from "../layout/layout.ts";
import type { MarkPosition } from "../layout/rows.ts";
import { clip, wrap, wrapWithin } from "../printable.ts";
import type { Annotations } from "./annotations.ts";
import { bendingCost, cheapest, createRouter, type Segment } from "./routes.ts";
import { type Box, type LaneGrid, laneGrid, type Point, sizes, textWidth } from "./sizes.ts";
import { buildSlots, directionOf, type Setting, type SideLine, type Slot, slotKeys, stubDirection } from "./slots.ts";

export interface PlacedLine extends Point {
  readonly text: string;
  /** True if the text is right-aligned at this point. */
  readonly end: boolean;
}

/** A slot's point and the lines of its text. */
export interface PlacedSlot extends Point {
  readonly lines: readonly PlacedLine[];
}

/** The position of everything in a diagram. */
export interface Geometry extends Pick<LaneGrid, "laneX"> {
  readonly width: number;
  /** The height down to the nodes' final states. The tables and the legend come below. */
  readonly height: number;
  /** The wrapped violation message, at the very top. */
  readonly sentence: readonly string[];
  /** The lines below it: the violated property, the cluster and the scripted nodes. */
  readonly context: readonly string[];
  /** The top of the boxes with the nodes' names. */
  readonly headerTop: number;
  readonly footerTop: number;
  readonly laneGap: number;
  rowTop(row: number): number;
  rowBottom(row: number): number;
  markAt(position: MarkPosition): Point;
  /** @param key one of `slotKeys` */
  slotAt(key: string): PlacedSlot;
  /** The points of each of the layout's arrows, from its start to its tip. */
  readonly routes: readonly (readonly Point[])[];
  /** The boxes around the slots' texts, from top to bottom. */
  readonly textBoxes: readonly Box[];
  /** The name above and below each lane. */
  readonly names: readonly string[];
  /** The lines below a node's name that describe its final state. */
  endingOf(lane: number): readonly string[];
}

/** Computes all positions. The diagram grows beyond `preferredWidth` if its lanes need more room. */
export function computeGeometry(
  layout: Layout,
  annotations: Annotations,
  preferredWidth: number,
  heading = true,
): Geometry {
  const names = layout.lanes.map(({ title }) => clip(title, 40));
  const grid = laneGrid(names, preferredWidth);
  const { width, gap, laneX } = grid;

  const { sentence, context } = wrapHeading(layout, annotations, width);
  const headingHeight = sentence.length * sizes.largeLine + context.length * sizes.line + 12;
  const headerTop = sizes.margin + (heading ? headingHeight : 0);

  const rows = buildSlots(layout, annotations, grid);
  const { tops, slotAt, bottom, boxes } = setTexts(layout, rows, headerTop + sizes.header + 6);
  const endings = layout.lanes.map(({ ending }) =>
    ending === "" ? [] : wrap(ending, Math.floor((gap - 8) / sizes.character)),
  );
  const footerTop = bottom + 8;

  return {
    width,
    height: footerTop + sizes.header + Math.max(0, ...endings.map((lines) => lines.length)) * sizes.line + sizes.margin,
    sentence,
    context,
    headerTop,
    footerTop,
    laneGap: gap,
    laneX,
    endingOf: (lane) => endings[lane] ?? [],
    rowTop: (row) => tops[row] ?? bottom,
    rowBottom: (row) => tops[row + 1] ?? bottom,
    markAt: (position) => slotAt(slotKeys.mark(position)),
    slotAt,
    routes: routeArrows(layout, slotAt, boxes, width),
    textBoxes: boxes,
    names,
  };
}

/** The lines of text above the picture. */
function wrapHeading(layout: Layout, { remarks }: Annotations, width: number): Pick<Geometry, "sentence" | "context"> {
  const sentence = layout.violation?.sentence;
  const context = layout.violation ? `expected: ${layout.violation.property} · ${layout.heading}` : layout.heading;
  return {
    sentence: sentence === undefined ? [] : wrapWithin(sentence, Math.floor((width - 40) / sizes.largeCharacter), 5),
    context: [context, ...remarks].flatMap((text) =>
      wrapWithin(text, Math.floor((width - 2 * sizes.margin) / sizes.character), 3),
    ),
  };
}

/** A line of text beside the point that it belongs to. */
function placedLine({ text, side, distance, below }: SideLine, x: number, y: number): PlacedLine {
  return { text, x: x + side * distance, y: y + 4 + below, end: side === -1 };
}

// Setting the texts.

/**
 * A setting changes its row's height, and with it the slopes of the arrows. So the settings are chosen a few times
 * over.
 */
const passes = 3;
/** The cost of another line of text, in the units of `bendingCost`. */
const lineCost = 7;

/** A slot, and the setting that is being tried for it. */
interface SetSlot extends Slot {
  readonly setting: Setting;
}

function setTexts(layout: Layout, rows: readonly Slot[][], top: number) {
  /** Gives each slot its cheapest setting, and returns the costs in the resulting layout for the next pass. */
  const attempt = (rate: (slot: Slot) => (setting: Setting) => number) => {
    const setRows = rows.map((row) => row.map((slot) => ({ ...slot, setting: cheapest(slot.settings, rate(slot)) })));
    const stacked = stackRows(setRows, top);
    const arrows = layout.arrows.filter((arrow) => !isStub(arrow)).flatMap((arrow) => legsOf(arrow, stacked.slotAt));
    const rateHere = (slot: Slot) => rateSettings(slot, stacked.slotAt(slot.key), arrows);

    const slots = setRows.flat();
    const cost = slots.reduce((sum, slot) => sum + rateHere(slot)(slot.setting), 0);
    const boxes = slots.flatMap(({ key, setting }) => boxAround(setting, stacked.slotAt(key)) ?? []);
    return { ...stacked, boxes, cost, rate: rateHere };
  };

  const countLines = (setting: Setting) => setting.length;
  const attempts = [attempt(() => countLines)];
  for (let pass = 0; pass < passes; pass++) attempts.push(attempt(lastOf(attempts).rate));
  return cheapest(attempts, ({ cost }) => cost);
}

/** Returns the cost of each of a slot's settings. */
function rateSettings({ settings }: Slot, at: Point, arrows: readonly Segment[]): (setting: Setting) => number {
  const bottom = at.y + (Math.max(...settings.map(({ length }) => length)) + 1) * sizes.line;
  const nearby = arrows.filter(([from, to]) => from.y < bottom && to.y > at.y - sizes.line);
  return (setting) => {
    const box = boxAround(setting, at);
    return box ? bendingCost(box, nearby) + lineCost * setting.length : 0;
  };
}

function stackRows(rows: readonly SetSlot[][], top: number) {
  const tops: number[] = [];
  const placed = new Map<string, PlacedSlot>();
  let y = top;

  for (const slots of rows) {
    tops.push(y);
    y += sizes.rowTop;
    const minBottom = y + sizes.line;
    for (const [index, { key, x, margin, setting }] of slots.entries()) {
      if (index > 0) y += margin;
      placed.set(key, { x, y, lines: setting.map((line) => placedLine(line, x, y)) });
      y += (setting.at(-1)?.below ?? 0) + sizes.line + 2;
    }
    y = Math.max(y, minBottom) + sizes.rowBottom;
  }
  return { tops, slotAt: (key: string) => placed.get(key) ?? { x: 0, y: top, lines: [] }, bottom: y };
}

function boxAround(setting: Setting, { x, y }: Point): Box | undefined {
  const [first] = setting;
  if (!first) return undefined;
  const near = first.distance;
  const far = Math.max(...setting.map(({ text, distance }) => distance + textWidth(text)));
  const height = lastOf(setting).below - first.below + sizes.line;
  return { x: first.side === 1 ? x + near : x - far, y: y + first.below - 8, width: far - near, height };
}

// Routing the arrows.

/** How far a message from a node to itself swings out. */
const loopWidth = 28;

/** An arrow's straight legs. A duplicate passes through the point at which it was made. */
function legsOf(arrow: Arrow, slotAt: Geometry["slotAt"]): Segment[] {
  const from = slotAt(slotKeys.mark(arrow.from));
  const end = slotAt(slotKeys.tip(arrow));
  const isDelivered = arrow.end.kind === "delivered";
  const isLoop = arrow.end.lane === arrow.from.lane;

  const points: Point[] = [from];
  if (isLoop) points.push({ x: from.x + loopWidth, y: from.y + 2 });
  if (arrow.copiedInRow !== undefined) points.push(slotAt(slotKeys.copy(arrow)));
  if (isLoop && isDelivered) points.push({ x: from.x + loopWidth, y: end.y - 3 });
  points.push({ x: end.x - (isDelivered ? directionOf(arrow) * 5 : 0), y: end.y });

  return points.slice(1).map((point, index) => [itemAt(points, index), point]);
}

function routeArrows(layout: Layout, slotAt: Geometry["slotAt"], texts: readonly Box[], width: number): Point[][] {
  // Arrows also avoid the marks with a letter in them (C, A, !), and arrivals, where they would seem to end.
  const marks = layout.rows
    .flatMap((row) => row.marks.filter(({ kind }) => ["commit", "abort", "failure", "arrival"].includes(kind)))
    .map((mark) => {
      const { x, y } = slotAt(slotKeys.mark(mark));
      const half = mark.kind === "arrival" ? 0 : 5;
      return { x: x - half, y: y - 7, width: 2 * half, height: 14 };
    });

  const route = createRouter([...texts, ...marks], sizes.margin + sizes.gutter, width - 2);
  return layout.arrows.map((arrow) => {
    const from = slotAt(slotKeys.mark(arrow.from));
    if (isStub(arrow)) return [from, { x: from.x + stubDirection(arrow) * sizes.stub, y: from.y + 3 }];
    return [from, ...legsOf(arrow, slotAt).flatMap((leg) => route(...leg).slice(1))];
  });
}
