/**
 * The two ways to draw an event in little room: on lanes, where an arrow and its effects share a line, or in a list.
 */
import { firstOf, isNodeEventName, itemAt, lastOf } from "@workbook/harness/internal";
import { type Arrow, duplicateNote, type Layout } from "../layout/layout.ts";
import { clip, displayWidth } from "../printable.ts";
import { sentAtNote, signs } from "../text/step-text.ts";
import { TextLine } from "../text/text-chart.ts";
import {
  type PackedEvent,
  type PackedLine,
  type Phrase,
  packPhrases,
  styleOf,
  Weight,
  writePhrases,
} from "./phrases.ts";

export interface DrawnEvent {
  readonly lines: readonly TextLine[];
  readonly omitted: PackedEvent["omitted"];
}

export interface Form {
  /** The line with the lanes' names, if there are lanes. */
  readonly names?: TextLine | undefined;
  /** Draws an event, and leaves the gutter blank. */
  draw(row: number, maxLines: number): DrawnEvent;
}

/** What a form draws, and where. */
export interface Canvas {
  readonly layout: Layout;
  readonly width: number;
  /** The columns on the left, for numbers and times. */
  readonly gutter: number;
  /** The rows that may get a line, which determine how far apart the lanes are. */
  readonly rows: readonly number[];
  phrasesOf(row: number): readonly Phrase[];
}

const maxNameColumns = 14;

/**
 * A list: the node, a sign, and what the node does.
 *
 * @param isRoomy true to start a line for each kind of effect
 */
export function createListForm({ layout, width, gutter, phrasesOf }: Canvas, isRoomy: boolean): Form {
  const names = layout.lanes.map(({ title }) => clip(title, maxNameColumns));
  const signColumn = gutter + Math.max(...names.map(displayWidth)) + 1;
  const columns = Math.max(1, width - signColumn - 2);
  const startsLine = (phrase: Phrase, previous: Phrase) =>
    phrase.lane !== previous.lane || (isRoomy && phrase.kind !== previous.kind && previous.kind !== "arrival");

  return {
    draw(row, maxLines) {
      const packed = packPhrases(phrasesOf(row), { columns, maxLines }, startsLine);
      const lines = packed.lines.map((phrases, index) => {
        const [{ lane }] = phrases;
        const { kind, isContinued } = pickSignPhrase(phrases);
        const line = new TextLine(width).write(signColumn, isContinued ? "" : signOf(kind), styleOf(kind));
        const isNewNode = packed.lines[index - 1]?.[0].lane !== lane;
        if (isNewNode && lane !== undefined) line.write(gutter, itemAt(names, lane), "name");
        return writePhrases(line, signColumn + 2, phrases);
      });
      return { lines, omitted: packed.omitted };
    },
  };
}

/**
 * A line has one symbol, such as `■`. Picks the phrase that provides it: a crash or a decision, or else the first
 * effect.
 */
function pickSignPhrase(phrases: PackedLine): Phrase {
  const marks = phrases.filter(({ kind, isContinued }) => !isContinued && kind !== "arrival" && kind !== "change");
  const isDecisive = ({ kind }: Phrase) => ["commit", "abort", "failure"].includes(kind) || isNodeEventName(kind);
  return marks.findLast(isDecisive) ?? marks[0] ?? phrases[0];
}

function signOf(kind: Phrase["kind"]): string {
  if (kind === "change") return "·";
  return kind === "network" ? " " : signs[kind];
}

/** An arrow needs its two lanes, its head, and a space and a dash on each side of its label. */
const arrowColumns = 6;
const minGap = 7;
const minNoteColumns = 30;
/** The share of the width beyond which the lanes leave too little for the notes. */
const maxLanesShare = 0.55;

/** Lanes, with a note on the right of each event. Returns `undefined` if they would be too close together. */
export function createLanesForm(canvas: Canvas): Form | undefined {
  const positions = placeLanes(canvas);
  return positions && new LanesForm(canvas, positions);
}

/**
 * Returns each lane's column. The gap after a lane starts out wide enough for its name. The gaps then widen to fit the
 * arrows' labels, shortest first, for as long as there's room.
 */
function placeLanes({ layout, width, gutter, rows }: Canvas): number[] | undefined {
  const gaps = layout.lanes.slice(0, -1).map(({ title }) => Math.max(minGap, displayWidth(title) + 2));
  const sum = (from = 0, to = gaps.length) => gaps.slice(from, to).reduce((total, gap) => total + gap, 0);
  const room = Math.min(width - gutter - minNoteColumns, Math.floor(width * maxLanesShare));
  if (sum() > room) return undefined;

  const arrows = rows.flatMap((row) => findArrow(layout, row) ?? []);
  const labelled = arrows.flatMap((arrow) =>
    arrow.labels.map((label) => ({ arrow, needed: displayWidth(label) + arrowColumns })),
  );
  for (const { arrow, needed } of labelled.sort((left, right) => left.needed - right.needed)) {
    const from = Math.min(arrow.from, arrow.to);
    const to = Math.max(arrow.from, arrow.to);
    const missing = needed - sum(from, to);
    const canWiden = from < to && missing > 0 && sum() + missing <= room;
    if (canWiden) gaps[to - 1] = itemAt(gaps, to - 1) + missing;
  }
  return layout.lanes.map((_, lane) => gutter + sum(0, lane));
}

/** The message that an event delivers, drops or duplicates. */
interface RowArrow {
  readonly from: number;
  readonly to: number;
  /** The whole label, and the one without its details in parentheses. */
  readonly labels: readonly string[];
  readonly fate: "delivered" | "lost" | "duplicated";
}

function findArrow(layout: Layout, row: number): RowArrow | undefined {
  const toRowArrow = ({ from, end, label }: Arrow, note: string, fate: RowArrow["fate"]): RowArrow => {
    const labels = [label, label.replace(/ \(.*\)/, "")].map((text) => text + note);
    return { from: from.lane, to: end.lane, labels, fate };
  };
  const duplicate = layout.arrows.find(({ copiedInRow }) => copiedInRow === row);
  if (duplicate) return toRowArrow(duplicate, " ×2", "duplicated");

  const { marks, banner } = itemAt(layout.rows, row);
  // A crash also loses messages, but they aren't what its event is about.
  const fate = marks.length === 0 ? "lost" : "delivered";
  const arrow = layout.arrows.find(({ end }) => end.kind === fate && end.row === row);
  if (!arrow || banner !== undefined) return undefined;
  return toRowArrow(arrow, duplicateNote(arrow) + sentAtNote(layout, arrow, row), fate);
}

const rightward = { direction: 1, tail: "├", tip: "►" };
const leftward = { direction: -1, tail: "┤", tip: "◄" };

class LanesForm implements Form {
  readonly names: TextLine;
  private readonly canvas: Canvas;
  /** The column of each lane. */
  private readonly positions: readonly number[];

  constructor(canvas: Canvas, positions: readonly number[]) {
    this.canvas = canvas;
    this.positions = positions;
    this.names = new TextLine(canvas.width);
    for (const [lane, { title }] of canvas.layout.lanes.entries()) this.names.write(this.columnOf(lane), title, "name");
  }

  draw(row: number, maxLines: number): DrawnEvent {
    const { layout, width } = this.canvas;
    const arrow = findArrow(layout, row);
    const label = arrow?.labels.find((text) => displayWidth(text) + arrowColumns <= this.measure(arrow));
    const noteColumn = lastOf(this.positions) + 2;
    const phrases = this.listNotes(row, label === undefined ? undefined : arrow);
    const packed = packPhrases(phrases, { columns: width - noteColumn, maxLines }, isOtherNode);

    const lines = packed.lines.map((note) => writePhrases(this.drawLanes(row), noteColumn, note));
    if (lines.length === 0) lines.push(this.drawLanes(row));
    if (arrow) this.drawArrow(firstOf(lines), arrow, label);
    for (const [index, note] of packed.lines.entries()) this.drawSign(itemAt(lines, index), note);

    const omitted = [...packed.omitted];
    const isShortened = arrow && label !== undefined && label !== arrow.labels[0];
    if (isShortened) omitted.push({ text: label, weight: Weight.detail, kind: "arrival" });
    return { lines, omitted };
  }

  private columnOf(lane: number): number {
    return itemAt(this.positions, lane);
  }

  private measure({ from, to }: RowArrow): number {
    return Math.abs(this.columnOf(to) - this.columnOf(from));
  }

  /** An event's phrases without those that the arrows already say, and with each node's name before its first. */
  private listNotes(row: number, labelledArrow: RowArrow | undefined): Phrase[] {
    const { layout, phrasesOf } = this.canvas;
    if (labelledArrow && labelledArrow.fate !== "delivered") {
      const text = `the network ${labelledArrow.fate === "lost" ? "drops" : "duplicates"} it`;
      return [{ text, weight: Weight.essential, kind: "network" }];
    }

    const all = phrasesOf(row);
    const actions = all.filter(({ kind }) => kind !== "change");
    const { marks } = itemAt(layout.rows, row);
    const isOnlySend = marks.length > 1 && marks.filter(({ kind }) => kind === "send").length === 1;
    const arrivesNext = ({ message }: Phrase) =>
      layout.arrows.some(
        (arrow) => arrow.message === message && arrow.end.kind !== "in flight" && arrow.end.row === row + 1,
      );
    const isNextArrow = (phrase: Phrase) =>
      phrase.kind === "send" && isOnlySend && phrase === actions.at(-1) && arrivesNext(phrase);
    const isThisArrow = ({ kind }: Phrase) => kind === "arrival" && labelledArrow !== undefined;
    const notes = all.filter((phrase) => !isThisArrow(phrase) && !isNextArrow(phrase));

    return notes.map((phrase, index) => {
      const previous = notes[index - 1];
      const isFirst = !previous || isOtherNode(phrase, previous);
      if (!isFirst || phrase.lane === undefined) return phrase;
      const weight = phrase.weight === Weight.timer ? phrase.weight : Weight.essential;
      return { ...phrase, weight, text: `${itemAt(layout.lanes, phrase.lane).title}: ${phrase.text}` };
    });
  }

  private drawLanes(row: number): TextLine {
    const { lanes, partitions } = this.canvas.layout;
    const line = new TextLine(this.canvas.width);
    for (const [lane, { idle }] of lanes.entries()) {
      const isIdle = idle.some(({ from, untilRow = Infinity }) => from.row < row && row < untilRow);
      const isCutOff = partitions.some(
        ({ lanes: side, fromRow, untilRow = Infinity }) => side.includes(lane) && fromRow <= row && row < untilRow,
      );
      const activeStroke = isCutOff ? "║" : "│";
      line.write(this.columnOf(lane), isIdle ? "┊" : activeStroke, "lane");
    }
    return line;
  }

  private drawArrow(line: TextLine, arrow: RowArrow, label: string | undefined): void {
    const { fate } = arrow;
    const from = this.columnOf(arrow.from);
    const to = this.columnOf(arrow.to);
    const style = fate === "lost" ? "lost" : "arrival";
    const dash = fate === "duplicated" ? "┄" : "─";
    const { direction, tail, tip } = to > from ? rightward : leftward;
    const head = { delivered: tip, lost: "╳", duplicated: dash }[fate];
    if (from === to) {
      line.write(to + 1, head, style);
      return;
    }

    const left = Math.min(from, to);
    const length = this.measure(arrow);
    line.write(left + 1, dash.repeat(length - 1), style);
    line.write(from, tail, style).write(to - direction, head, style);
    if (label) line.write(left + Math.floor((length - displayWidth(label) - 1) / 2), ` ${label} `, style);
  }

  private drawSign(line: TextLine, note: PackedLine): void {
    const { kind, lane, isContinued } = pickSignPhrase(note);
    const hasSign = lane !== undefined && !isContinued && !["arrival", "change", "send"].includes(kind);
    if (hasSign) line.write(this.columnOf(lane), signOf(kind), styleOf(kind));
  }
}

function isOtherNode(phrase: Phrase, previous: Phrase): boolean {
  return phrase.lane !== previous.lane;
}
