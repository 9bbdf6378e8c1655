/** The left part of a run in text: a lane for each node, with an event's arrow and its sign on one line. */
import { itemAt } from "@workbook/harness/internal";
import type { Arrow, Layout } from "../layout/layout.ts";
import type { MarkKind } from "../layout/rows.ts";
import { clip, displayWidth } from "../strings/printable.ts";
import { TextLine } from "./text-line.ts";

/**
 * The signs that figures have too. An event gets the first that applies. A log record comes first, because the event's
 * sentence says all the others in words.
 */
const signs: readonly { readonly kind: MarkKind; readonly sign: string; readonly meaning?: string }[] = [
  { kind: "force", sign: "■", meaning: "forced to disk" },
  { kind: "write", sign: "□", meaning: "logged, not forced" },
  { kind: "crash", sign: "╳" },
  { kind: "commit", sign: "●", meaning: "commits" },
  { kind: "abort", sign: "○", meaning: "aborts" },
];
/** Marks the node that acts in any other event without an arrow. */
const tick = "├";

/** An arrow needs its two lanes, its head, and a space and a dash on each side of its label. */
const arrowColumns = 6;
const minGap = 4;
/** Lanes that are closer together have no room for an arrow. */
const minCrowdedGap = 2;
const maxNameColumns = 16;
/** The names of crowded lanes take turns on up to this many lines. */
const maxNameLines = 3;

const rightward = { direction: 1, tail: "├", tip: "►" };
const leftward = { direction: -1, tail: "┤", tip: "◄" };

export interface LanesRoom {
  /** The width of a whole line. */
  readonly width: number;
  /** The column of the first lane, and the last column that a lane may have. */
  readonly left: number;
  readonly right: number;
  /** True to move the lanes apart for their arrows' labels. */
  readonly widens: boolean;
}

export class TextLanes {
  /** The column at which the sentences begin. */
  readonly end: number;
  private readonly layout: Layout;
  private readonly width: number;
  /** The column of each lane that is drawn. */
  private readonly columns: ReadonlyMap<number, number>;
  private readonly legend: string;

  /** @param rows the rows that may be drawn */
  constructor(layout: Layout, rows: readonly number[], room: LanesRoom) {
    this.layout = layout;
    this.width = room.width;
    this.columns = placeLanes(layout, rows, room);
    this.end = Math.max(room.left - 3, ...this.columns.values()) + 3;

    const drawn = rows.flatMap((row) => [...this.columns.keys()].map((lane) => this.findSign(row, lane)));
    const explained = signs.filter((entry) => entry.meaning && drawn.includes(entry));
    this.legend = explained.map(({ sign, meaning }) => `${sign} ${meaning}`).join("  ");
  }

  /** The nodes' names and, if there's room beside them, what the signs mean. */
  drawNames(): TextLine[] {
    const lines: { readonly line: TextLine; end: number }[] = [];
    const columns = [...this.columns];
    for (const [index, [lane, column]] of columns.entries()) {
      const nextOnLine = columns[index + maxNameLines]?.[1] ?? Infinity;
      const name = clip(itemAt(this.layout.lanes, lane).title, Math.min(maxNameColumns, nextOnLine - column - 1));

      const free = lines.find(({ end }) => end < column) ?? { line: new TextLine(this.width), end: 0 };
      if (!lines.includes(free)) lines.push(free);
      free.line.write(column, name, "name");
      free.end = column + displayWidth(name);
    }

    const column = Math.max(this.end, ...lines.map(({ end }) => end + 2));
    if (column + displayWidth(this.legend) <= this.width) lines[0]?.line.write(column, this.legend, "muted");
    return lines.map(({ line }) => line);
  }

  /** The label of the row's arrow, whether or not it fits there. */
  labelOf(row: number): string | undefined {
    return findArrow(this.layout, row)?.label;
  }

  /** True if the row's arrow says which message it is. */
  hasLabel(row: number): boolean {
    const arrow = findArrow(this.layout, row);
    const from = this.columns.get(arrow?.from.lane ?? -1);
    const to = this.columns.get(arrow?.end.lane ?? -1);
    if (!arrow || from === undefined || to === undefined) return false;
    return displayWidth(arrow.label) + arrowColumns <= Math.abs(to - from);
  }

  /** The first line of an event. */
  drawEvent(row: number): TextLine {
    const line = this.drawBare(row - 0.5);
    const arrow = findArrow(this.layout, row);
    if (arrow) this.drawArrow(line, arrow, row);

    const { marks } = itemAt(this.layout.rows, row);
    for (const [lane, column] of this.columns) {
      const entry = this.findSign(row, lane);
      if (entry) line.write(column, entry.sign, entry.kind);
      else if (!arrow && marks.some((mark) => mark.lane === lane)) line.write(column, tick, "send");
    }
    return line;
  }

  /** The lanes as they are after a row: dotted while a node is down, and doubled while it's cut off. */
  drawBare(row: number): TextLine {
    const { lanes, partitions } = this.layout;
    const line = new TextLine(this.width);
    for (const [lane, column] of this.columns) {
      const isIdle = itemAt(lanes, lane).idle.some(
        ({ from, untilRow = Infinity }) => from.row <= row && row < untilRow,
      );
      const isCutOff = partitions.some(
        ({ lanes: side, fromRow, untilRow = Infinity }) => side.includes(lane) && fromRow <= row && row < untilRow,
      );
      const activeStroke = isCutOff ? "║" : "│";
      line.write(column, isIdle ? "┊" : activeStroke, "lane");
    }
    return line;
  }

  private findSign(row: number, lane: number) {
    const { marks } = itemAt(this.layout.rows, row);
    return signs.find(({ kind }) => marks.some((mark) => mark.lane === lane && mark.kind === kind));
  }

  private drawArrow(line: TextLine, arrow: Arrow, row: number): void {
    const from = this.columns.get(arrow.from.lane);
    const to = this.columns.get(arrow.end.lane);
    if (from === undefined || to === undefined) return;

    const isDuplication = arrow.copiedInRow === row;
    const isLoss = !isDuplication && arrow.end.kind === "lost";
    const { direction, tail, tip } = to > from ? rightward : leftward;
    const style = isLoss ? "lost" : "arrival";
    const dash = isDuplication ? "┄" : "─";
    const head = isLoss ? "╳" : isDuplication ? dash : tip;

    const left = Math.min(from, to);
    const length = Math.abs(to - from);
    if (length > 0) line.write(left + 1, dash.repeat(length - 1), style).write(from, tail, style);
    line.write(to - direction, head, style);

    const labelColumn = left + Math.floor((length - displayWidth(arrow.label) - 1) / 2);
    if (this.hasLabel(row)) line.write(labelColumn, ` ${arrow.label} `, style);
  }
}

/** The message that an event delivers, drops or duplicates. */
function findArrow({ rows, arrows }: Layout, row: number): Arrow | undefined {
  const { marks, isNetworkWide } = itemAt(rows, row);
  if (isNetworkWide) return undefined;

  // A crash also loses messages, but they aren't what its event is about.
  const fate = marks.length === 0 ? "lost" : "delivered";
  const duplicate = arrows.find(({ copiedInRow }) => copiedInRow === row);
  return duplicate ?? arrows.find(({ end }) => end.kind === fate && end.row === row);
}

/**
 * Returns each lane's column. The gap after a lane starts out wide enough for its name, and then widens to fit the
 * arrows' labels, shortest first. If the names don't fit, only the lanes with an event are drawn, evenly spaced.
 */
function placeLanes(layout: Layout, rows: readonly number[], { left, right, widens }: LanesRoom): Map<number, number> {
  const arrows = rows.flatMap((row) => findArrow(layout, row) ?? []);
  const measureName = (title: string) => Math.min(maxNameColumns, displayWidth(title));
  const gaps = layout.lanes.slice(0, -1).map(({ title }) => Math.max(minGap, measureName(title) + 2));
  const sum = (from = 0, to = gaps.length) => gaps.slice(from, to).reduce((total, gap) => total + gap, 0);

  if (left + sum() > right) {
    const actors = rows.flatMap((row) => itemAt(layout.rows, row).marks.map(({ lane }) => lane));
    const busy = new Set([...actors, ...arrows.flatMap(({ from, end }) => [from.lane, end.lane])]);
    const lanes = [...layout.lanes.keys()].filter((lane) => busy.has(lane));
    const gap = Math.min(Math.max(...gaps), Math.floor((right - left) / Math.max(1, lanes.length - 1)));
    return new Map(gap < minCrowdedGap ? [] : lanes.map((lane, index) => [lane, left + index * gap]));
  }

  const byLength = arrows.toSorted((first, second) => displayWidth(first.label) - displayWidth(second.label));
  for (const arrow of widens ? byLength : []) {
    const from = Math.min(arrow.from.lane, arrow.end.lane);
    const to = Math.max(arrow.from.lane, arrow.end.lane);
    const missing = displayWidth(arrow.label) + arrowColumns - sum(from, to);
    const canWiden = from < to && missing > 0 && left + sum() + missing <= right;
    if (canWiden) gaps[to - 1] = itemAt(gaps, to - 1) + missing;
  }
  return new Map(layout.lanes.map((_, lane) => [lane, left + sum(0, lane)]));
}
