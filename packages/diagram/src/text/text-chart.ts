/**
 * A character canvas for the text diagram, which is drawn line by line: lanes, marks on them, and arrows between them.
 */
import { isNodeEventName, nodeEvents } from "@workbook/harness/internal";
import type { Layout } from "../layout/layout.ts";
import type { MarkKind } from "../layout/rows.ts";
import { characterWidth, displayWidth, printable, shortenNames, wrapWithin } from "../printable.ts";

/** A mark in text form: the sign goes on the lane, and the text beside it. */
export interface TextMark {
  readonly kind: MarkKind;
  readonly lane: number;
  readonly sign: string;
  readonly caption: string;
  /** The message that arrives here, for an arrival. */
  readonly message?: number | undefined;
}

/** A labelled line from one lane towards another. */
interface Connection {
  readonly from: number;
  readonly to: number;
  readonly caption: string;
  /** The lane beside which the label goes if it doesn't fit on the line. */
  readonly beside: number;
  /** The strokes of the line, and the sign at its end, before the lane. */
  readonly dash: "─" | "┄";
  readonly head: "arrow" | "cross" | "none";
  readonly style: TextStyle;
}

/** Enough for any message but one of several hundred characters. */
const maxCaptionLines = 12;

/** The lines drawn so far, and which nodes are currently down, paused or cut off. */
export class TextChart {
  readonly lines: TextLine[] = [];
  readonly idleLanes = new Set<number>();
  partitionedLanes: readonly number[] = [];
  private readonly layout: Layout;
  private readonly columns: TextColumns;

  constructor(layout: Layout, columns: TextColumns) {
    this.layout = layout;
    this.columns = columns;
  }

  /** Adds a line with all lanes on it. */
  addLine(): TextLine {
    const line = new TextLine(this.columns.width);
    for (const lane of this.layout.lanes.keys()) line.write(this.columns.laneAt(lane), this.laneSign(lane), "lane");
    this.lines.push(line);
    return line;
  }

  /** Writes into the gutter of an existing line. */
  writeGutter(index: number, number: string, time: string, style: TextStyle): void {
    this.lines[index]
      ?.write(0, number.padStart(5), style)
      .write(this.columns.gutter - 2 - displayWidth(time), time, "muted");
  }

  /** Adds an event that concerns the network as a whole. */
  addBanner(caption: string): void {
    const { width, gutter } = this.columns;
    const [text = ""] = wrapWithin(caption, width - gutter - 6, 1);
    const end = this.columns.laneAt(this.layout.lanes.length - 1) + 1;
    const rest = Math.max(2, end - gutter - displayWidth(text) - 4);
    this.lines.push(new TextLine(width).write(gutter, `══ ${text} ${"═".repeat(rest)}`, "partition"));
  }

  /** Adds text that spans, and hides, all lanes. */
  addNote(caption: string, style: TextStyle): void {
    const { width, gutter } = this.columns;
    for (const text of wrapWithin(caption, width - gutter, 3))
      this.lines.push(new TextLine(width).write(gutter, text, style));
  }

  /** Adds the marks of several lanes side by side, or one lane after another if their texts are long. */
  addMarks(groups: readonly (readonly TextMark[])[]): void {
    const isAlone = groups.length === 1;
    const isLong = (mark: TextMark) => this.markLines(mark, false).length > 2;
    if (!isAlone && groups.some((marks) => marks.some(isLong))) {
      for (const marks of groups) this.addMarks([marks]);
      return;
    }

    const groupLines = groups.map((marks) => marks.flatMap((mark) => this.markLines(mark, isAlone)));
    const height = Math.max(0, ...groupLines.map((lines) => lines.length));
    for (let index = 0; index < height; index++) {
      const line = this.addLine();
      for (const { lane, sign, caption, kind, side } of groupLines.flatMap((lines) => lines[index] ?? [])) {
        if (sign !== "") line.write(this.columns.laneAt(lane), side === -1 && sign === "├" ? "┤" : sign, kind);
        this.write(line, caption, lane, side, kind);
        this.trackStatus(lane, kind);
      }
    }
  }

  private trackStatus(lane: number, kind: TextMark["kind"]): void {
    if (!isNodeEventName(kind)) return;
    if (nodeEvents[kind].to === "up") this.idleLanes.delete(lane);
    else this.idleLanes.add(lane);
  }

  /** Adds a line between two lanes. Its label goes on the line if it fits, and otherwise below. */
  connect(connection: Connection): void {
    const { from, to, caption, beside, style } = connection;
    const line = this.addLine();
    if (from === to) return this.drawLoop(connection, line);

    const left = Math.min(from, to);
    const right = Math.max(from, to);
    const direction = to > from ? 1 : -1;

    for (let at = this.columns.laneAt(left) + 1; at < this.columns.laneAt(right); at++)
      line.write(at, connection.dash, style);
    for (let lane = left + 1; lane < right; lane++) line.write(this.columns.laneAt(lane), "┼", style);
    if (!this.idleLanes.has(from)) line.write(this.columns.laneAt(from), direction === 1 ? "├" : "┤", style);
    const head = { arrow: direction === 1 ? "►" : "◄", cross: "╳", none: connection.dash }[connection.head];
    line.write(this.columns.laneAt(to) - direction, head, style);

    const column = this.findLabelColumn(caption, from, to);
    if (column !== undefined) line.write(column, ` ${caption} `, style);
    else this.addTextBelow(caption, beside, style);
  }

  /** Adds text beside a lane. */
  addTextBelow(caption: string, lane: number, style: TextStyle): void {
    const { side, columns } = this.columns.roomFor(caption, lane, true);
    for (const text of wrapWithin(shortenNames(caption), columns, maxCaptionLines))
      this.write(this.addLine(), text, lane, side, style);
  }

  /** Writes text beside a lane, with a space on both sides. */
  private write(line: TextLine, caption: string, lane: number, side: 1 | -1, style: TextStyle): void {
    const at = this.columns.laneAt(lane);
    const start = side === 1 ? at + 2 : at - 1 - displayWidth(caption);
    line
      .write(start - 1, " ")
      .write(start, caption, style)
      .write(start + displayWidth(caption), " ");
  }

  private drawLoop({ to, caption, style, head }: Connection, line: TextLine): void {
    const at = this.columns.laneAt(to);
    line.write(at + 1, head === "cross" ? "╳┐" : "◄┐", style);
    const text = `${caption}, from itself`;
    if (displayWidth(text) + 2 <= this.columns.roomFor(text, to, true).columns) line.write(at + 4, text, style);
    else this.addTextBelow(text, to, style);
  }

  /** Finds the column for a line's label: just before the receiver's lane, or else across the lanes in between. */
  private findLabelColumn(caption: string, from: number, to: number): number | undefined {
    const direction = to > from ? 1 : -1;
    const length = displayWidth(caption) + 2;
    for (const near of [to - direction, from]) {
      const [start, end] = [near, to].map((lane) => this.columns.laneAt(lane)).sort((left, right) => left - right);
      // Reserve the lane itself, and an arrowhead or dash on each side of the label.
      const room = end! - start! - 3;
      if (length <= room) return start! + 2 + Math.floor((room - length) / 2);
    }
    return undefined;
  }

  private markLines({ kind, lane, sign, caption }: TextMark, isAlone: boolean) {
    const { side, columns } = this.columns.roomFor(caption, lane, isAlone);
    const lines = wrapWithin(shortenNames(caption), columns, maxCaptionLines);
    return lines.map((text, index) => ({ kind, lane, side, sign: index === 0 ? sign : "", caption: text }));
  }

  private laneSign(lane: number): string {
    if (this.idleLanes.has(lane)) return "┊";
    return this.partitionedLanes.includes(lane) ? "║" : "│";
  }
}

// The columns: each lane's position, and the room for text beside it.

export interface TextColumns {
  /** The maximum line length. */
  readonly width: number;
  /** The columns left of the first lane, for step numbers and times. */
  readonly gutter: number;
  /** The distance from one lane to the next. */
  readonly gap: number;
  /** The column of a lane's line. */
  laneAt(lane: number): number;
  /**
   * Finds room for a text beside a lane.
   *
   * @param isAlone true if nothing else is on the line, so that the text may overlap narrow neighbouring lanes
   */
  roomFor(caption: string, lane: number, isAlone: boolean): TextRoom;
}

/** Room beside a lane, not counting the space next to it. */
interface TextRoom {
  /** The side of the lane: 1 is to its right, -1 to its left. */
  readonly side: 1 | -1;
  readonly columns: number;
}

/** The width of a step number and its padding. */
const numberColumns = 7;
const minLaneGap = 10;
const maxLaneGap = 44;
/**
 * The width below which most marks would be wrapped, and a width that holds them: `├ decision commit → p1 (in flight)`.
 */
const tightWidth = 28;
const comfortableWidth = 44;

/**
 * Up to this many lanes, the last one has room for text on its right. With more, only its name fits there, and its text
 * goes on the left.
 */
const maxLanesWithRightText = 4;

/**
 * Spreads the lanes evenly. Returns undefined if they would be too close together to read.
 *
 * @param times the width of the longest timestamp; 0 if there is none
 * @param lastName the width of the last lane's name and final state
 */
export function textColumns(lanes: number, width: number, times: number, lastName: number): TextColumns | undefined {
  const gutter = numberColumns + (times === 0 ? 0 : times + 2);
  const spread =
    lanes > maxLanesWithRightText ? (width - gutter - lastName) / (lanes - 1) : (width - gutter) / Math.max(1, lanes);
  const gap = Math.min(maxLaneGap, Math.floor(spread));
  if (gap < minLaneGap) return undefined;
  const laneAt = (lane: number) => gutter + lane * gap;

  return {
    width,
    gutter,
    gap,
    laneAt,
    roomFor: (caption, lane, isAlone) => {
      const toTheEdge = width - laneAt(lane) - 2;
      const toTheGutter = laneAt(lane) - gutter - 1;
      const laneRoom = lane === lanes - 1 ? Math.min(toTheEdge, maxLaneGap) : gap - 3;
      const right =
        isAlone && laneRoom < tightWidth ? Math.max(laneRoom, Math.min(comfortableWidth, toTheEdge)) : laneRoom;
      const left = Math.min(comfortableWidth, toTheGutter);

      const staysRight = !isAlone || displayWidth(caption) <= right || right >= left;
      return staysRight ? { side: 1, columns: right } : { side: -1, columns: left };
    },
  };
}

// The lines: characters in columns, each in a style.

/** The style of a piece of text, which a painter can map to a colour. No meaning depends on colour alone. */
export type TextStyle = MarkKind | "lane" | "lost" | "muted" | "name" | "partition" | "violation" | "wait";

/** Styles a piece of text without changing its width. */
export type Painter = (text: string, style: TextStyle) => string;

interface Cell {
  /** Empty in the second column of a wide character. */
  text: string;
  readonly style: TextStyle | undefined;
}

/** A line that grows to the right as it is written on, up to its width. */
export class TextLine {
  private readonly cells: Cell[] = [];
  private readonly width: number;

  constructor(width: number) {
    this.width = width;
  }

  /** Overwrites the line from this column on. Anything beyond its width is dropped. */
  write(column: number, text: string, style?: TextStyle): this {
    let at = column;
    for (const character of printable(text)) {
      const columns = characterWidth(character);
      if (columns === 0) this.appendCombiningMark(at - 1, character);
      else if (at >= 0 && at + columns <= this.width) this.put(at, character, columns, style);
      at += columns;
    }
    return this;
  }

  /** The line without trailing spaces. */
  toString(paint: Painter = (text) => text): string {
    const end = this.cells.findLastIndex((cell) => cell.text.trim() !== "") + 1;
    let output = "";
    for (let index = 0; index < end; ) {
      const style = this.cells[index]?.style;
      let piece = "";
      for (; index < end && this.cells[index]?.style === style; index++) piece += this.cells[index]?.text ?? " ";
      output += style === undefined ? piece : paint(piece, style);
    }
    return output;
  }

  private put(at: number, character: string, columns: number, style: TextStyle | undefined): void {
    while (this.cells.length < at) this.cells.push({ text: " ", style: undefined });
    this.cells[at] = { text: character, style };
    if (columns === 2) this.cells[at + 1] = { text: "", style };
  }

  /** Attaches a combining mark to the preceding character. */
  private appendCombiningMark(at: number, character: string): void {
    const before = this.cells[at]?.text === "" ? this.cells[at - 1] : this.cells[at];
    if (before) before.text += character;
  }
}
