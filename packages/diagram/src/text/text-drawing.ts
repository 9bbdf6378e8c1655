/**
 * The drawing of a run in text, at one width: each event has a number, its part of the lanes, a sentence, and details.
 * The caller chooses the events, their words, and how many lines each may take.
 */
import { itemAt, lastOf } from "@workbook/harness/internal";
import type { Layout } from "../layout/layout.ts";
import { clip, displayWidth, shortenNames, wrap, wrapWithin } from "../strings/printable.ts";
import { TextLanes } from "./text-lanes.ts";
import { TextLine, type TextStyle } from "./text-line.ts";

export interface EventWords {
  readonly sentence: string;
  /** The sentence as it would be beside a labeled arrow, if that's shorter. */
  readonly sentenceAfterLabel?: string;
  /** What else the event does or changes. */
  readonly details: readonly string[];
}

export interface DrawingOptions {
  readonly width: number;
  /** The rows that may be drawn. */
  readonly rows: readonly number[];
  /** The rows that get a `•`. */
  readonly markedRows: ReadonlySet<number>;
  /** True to move the lanes apart for their arrows' labels. */
  readonly widens: boolean;
  /** @param hasLabel true if the row's arrow names its message */
  wordsOf(row: number, hasLabel: boolean): EventWords;
}

/** The share of the width that the lanes leave to the sentences. */
const sentenceShare = 0.5;
const minSentenceColumns = 8;
/** A detail that is cut to fewer columns than this isn't worth showing. */
const minCutColumns = 20;

/** A line to the right of the lanes. */
interface WordsLine {
  readonly sentence: string;
  details: string;
}

export class TextDrawing {
  private readonly layout: Layout;
  private readonly options: DrawingOptions;
  private readonly lanes: TextLanes;
  /** The columns for a mark and a number. */
  private readonly numberColumns: number;
  /** The width of the left margin: `numberColumns`, plus the columns for the time. */
  private readonly gutter: number;
  private readonly sentenceColumns: number;
  private readonly wordsByRow = new Map<number, EventWords>();

  constructor(layout: Layout, options: DrawingOptions) {
    const { width, rows, widens } = options;
    this.layout = layout;
    this.options = options;

    const timeColumns = layout.rows.reduce((max, { time }) => Math.max(max, time ? displayWidth(time) + 1 : 0), 0);
    this.numberColumns = Math.max(3, `✗${layout.rows.at(-1)?.number ?? 0}`.length);
    this.gutter = this.numberColumns + 1 + timeColumns;

    const right = Math.floor(width * (1 - sentenceShare)) - 2;
    this.lanes = new TextLanes(layout, rows, { width, left: this.gutter, right, widens });
    this.sentenceColumns = Math.max(minSentenceColumns, width - this.lanes.end);
  }

  drawNames(): TextLine[] {
    return this.lanes.drawNames();
  }

  /** The lines that an event needs for its sentence alone, and with all its details. */
  measure(row: number): { readonly sentence: number; readonly whole: number } {
    const lines = this.arrangeWords(row, Infinity);
    return { sentence: lines.filter(({ sentence }) => sentence !== "").length, whole: lines.length };
  }

  drawEvent(row: number, maxLines = Infinity): TextLine[] {
    const { lanes } = this;
    const style = this.styleOf(row);

    return this.arrangeWords(row, maxLines).map(({ sentence, details }, index) => {
      const line = index === 0 ? this.addNumber(lanes.drawEvent(row), row) : lanes.drawBare(row);
      return line.write(lanes.end, sentence, style).write(lanes.end + displayWidth(sentence), details, "write");
    });
  }

  /** A paragraph below the events. */
  drawRemark(text: string, style: TextStyle, maxLines = Infinity): TextLine[] {
    const { width } = this.options;
    const column = this.numberColumns + 1;
    const lines = text === "" ? [] : wrapWithin(text, Math.max(1, width - column), maxLines);
    return lines.map((line) => new TextLine(width).write(column, line, style));
  }

  /** "emit" has no color. Without a style, the text would bypass the painter, which may escape it. */
  private styleOf(row: number): TextStyle {
    if (row === this.layout.violation?.row) return "violation";
    return this.options.markedRows.has(row) ? "name" : "emit";
  }

  private addNumber(line: TextLine, row: number): TextLine {
    const { number = 0, time = "" } = itemAt(this.layout.rows, row);
    const isViolation = row === this.layout.violation?.row;
    const bullet = this.options.markedRows.has(row) ? "•" : "";
    const label = `${isViolation ? "✗" : bullet}${number}`;

    line.write(0, label.padStart(this.numberColumns), isViolation ? "violation" : "muted");
    line.write(this.gutter - 1 - displayWidth(time), time, "muted");
    return line;
  }

  /** Wraps the sentence. Each detail follows on the same line if it fits there, and otherwise starts a new one. */
  private arrangeWords(row: number, maxLines: number): WordsLine[] {
    const columns = this.sentenceColumns;
    const words = this.wordsByRow.get(row) ?? this.options.wordsOf(row, this.lanes.hasLabel(row));
    this.wordsByRow.set(row, words);

    // Cutting a sentence that begins with the arrival would lose what the node does, so the label stands for that part.
    const { sentence: whole, sentenceAfterLabel = whole } = words;
    const usesLabel = sentenceAfterLabel !== whole && wrap(shortenNames(whole), columns).length > maxLines;
    const text = usesLabel ? `(${this.lanes.labelOf(row)}) ${sentenceAfterLabel}` : whole;
    const lines = wrapWithin(shortenNames(text), columns, maxLines).map((sentence) => ({ sentence, details: "" }));
    for (const detail of words.details.map(shortenNames)) {
      const last = lastOf(lines);
      const addition = `${last.details === "" ? "  " : " "}· ${detail}`;
      if (displayWidth(last.sentence + last.details + addition) <= columns) {
        last.details += addition;
        continue;
      }

      const room = maxLines - lines.length;
      if (room === 0) {
        const spareColumns = columns - displayWidth(last.sentence + last.details);
        if (spareColumns >= minCutColumns) last.details += clip(addition, spareColumns);
        break;
      }

      const pieces = wrapWithin(detail, columns - 2, room);
      lines.push(...pieces.map((piece, index) => ({ sentence: "", details: `${index === 0 ? "·" : " "} ${piece}` })));
    }
    return lines;
  }
}
