/**
 * Fits a run into a given number of lines, by greedy allocation: each event gets one line in the order of its
 * importance, and the remaining lines are dealt out in rounds to the events that were cut short. Both forms in forms.ts
 * are tried (a diagram with a lane per node, and a plain list), and the one that omits less is shown. analysis/slice.ts
 * ranks the events, and defines "marked" and "kept".
 *
 * Below the events go the fields that the violation names and, for a replayed run, the lines that a few events ran.
 */

import type { Trace } from "@workbook/harness";
import { type FunctionCall, findFailedCall, firstOf, itemAt, lastOf } from "@workbook/harness/internal";
import { countEach, type Fault, type RankedRow, rankRows } from "../analysis/slice.ts";
import { drawCall, drawPrinted } from "../call/call-text.ts";
import { type Layout, layOutForReader } from "../layout/layout.ts";
import { clip, displayWidth, wrapWithin } from "../printable.ts";
import { CodeFrames } from "../text/code-frames.ts";
import { describeLoop, formatRowNumber, listRowChanges, sortLossesFirst } from "../text/step-text.ts";
import { type Painter, TextLine } from "../text/text-chart.ts";
import { describeEvidence } from "../words/evidence.ts";
import { type Canvas, createLanesForm, createListForm, type DrawnEvent, type Form } from "./forms.ts";
import { listPhrases, type Phrase, Weight } from "./phrases.ts";

export interface FittedRun {
  readonly lines: readonly string[];
  /** True if it has every event with every effect and change, and all the code. Only timers may be missing. */
  readonly isWhole: boolean;
  /** True if no event is left out, although some may be shortened. */
  readonly hasEveryEvent: boolean;
  /** False for the list. */
  readonly hasLanes: boolean;
}

/** The events that got lines. */
type Allocation = ReadonlyMap<RankedRow, DrawnEvent>;

/** When events are left out anyway, a marked one may take this many lines before an unmarked one gets any. */
const markedLines = 2;
/** Lanes are easier to read than a list, unless their notes make them this much taller. */
const maxLanesGrowth = 1.35;
const maxLinesPerEvent = 12;
/** If both don't fit, the code gets this share of the height, and never fewer lines than this. */
const codeRoom = { share: 0.4, minLines: 5 };

/** A run that can be drawn at any size. */
export class CompactRun {
  private readonly layout: Layout;
  /** The most important first. */
  private readonly byImportance: readonly RankedRow[];
  /** The same, with the selected row in front. */
  private ranked: readonly RankedRow[];
  private selectedRow: number | undefined;
  private readonly loop: ReturnType<typeof describeLoop>;
  /** The columns for a mark and a number. */
  private readonly numberColumns: number;
  /** The width of the left margin: `numberColumns`, plus the columns for a loop's `↻` and for the time. */
  private readonly gutter: number;
  private readonly phrases = new Map<number, readonly Phrase[]>();
  private readonly changes: ReturnType<typeof listRowChanges>;
  private readonly call: FunctionCall | undefined;
  private readonly frames: CodeFrames | undefined;
  private readonly evidence: readonly string[];

  constructor(trace: Trace) {
    this.call = findFailedCall(trace);
    this.layout = layOutForReader(trace);
    const { rows } = this.layout;
    const isEmptyStart = ({ row }: RankedRow) => {
      const { number, marks } = itemAt(rows, row);
      return rows.length > 1 && number === undefined && marks.length === 0;
    };
    this.byImportance = rankRows(trace, rows).filter((row) => !isEmptyStart(row));
    this.ranked = this.byImportance;
    this.loop = describeLoop(trace, this.layout);
    this.changes = listRowChanges(trace, this.layout);

    const timeColumns = rows.reduce((max, { time }) => Math.max(max, time ? displayWidth(time) + 1 : 0), 0);
    this.numberColumns = Math.max("start".length, `✗${rows.at(-1)?.number ?? ""}`.length);
    this.gutter = this.numberColumns + 1 + (this.loop ? 2 : 0) + timeColumns;

    this.evidence = describeEvidence(trace);
    this.frames = trace.steps.some(({ path }) => path) ? new CodeFrames(trace) : undefined;
    if (this.frames) this.select(this.frames.openingRow);
  }

  /** The numbers of the events that a reader must see: the marked ones, and those that a fold keeps. */
  listMarkedEvents(): number[] {
    return this.ranked.filter(({ isKey }) => isKey).flatMap(({ row }) => itemAt(this.layout.rows, row).number ?? []);
  }

  /** Selects an earlier or a later event, if the run has the lines that they ran. */
  moveSelection(distance: number): void {
    if (this.selectedRow === undefined) return;
    this.select(Math.max(0, Math.min(this.layout.rows.length - 1, this.selectedRow + distance)));
  }

  /** The selected row is always drawn, with the mark `▶`. */
  private select(row: number): void {
    const selected = this.byImportance.find((ranked) => ranked.row === row);
    const others = this.byImportance.filter((ranked) => ranked !== selected);
    this.ranked = selected ? [{ ...selected, isKey: true, isRequired: true }, ...others] : others;
    this.selectedRow = row;
  }

  /** Draws at most `height` lines, or a single event if there's no room for more. */
  draw(width: number, height: number, paint?: Painter): FittedRun {
    if (this.call?.hasRun === false) {
      const { lines, isWhole } = drawCall(this.call, { width, height, paint });
      return { lines, isWhole, hasEveryEvent: isWhole, hasLanes: false };
    }

    const printed = this.call ? drawPrinted(this.call, { width, paint }) : [];
    const details = this.drawDetails(width, this.measureCodeRoom(height - printed.length), paint);
    const run = this.drawEvents(width, height - printed.length - details.length, paint);
    const isWhole = run.isWhole && details.length === this.drawDetails(width, Infinity).length;
    const lines = [...printed, ...run.lines, ...details];
    return { ...run, isWhole, lines: [...lines, ...this.drawFurtherCode(width, height - lines.length, paint)] };
  }

  /** Fills spare lines with the code of further events, unless the reader has selected another one. */
  drawFurtherCode(width: number, height: number, paint?: Painter): string[] {
    const { frames, selectedRow } = this;
    return frames && selectedRow === frames.openingRow ? frames.drawFurther(width, height, paint) : [];
  }

  /** The fields that the violation names, and the lines that the selected event ran. */
  drawDetails(width: number, maxCodeLines: number, paint?: Painter): string[] {
    const evidence = this.evidence.flatMap((text) => wrapWithin(text, width, 3));
    const code = this.frames?.draw(this.selectedRow ?? 0, width, paint, maxCodeLines) ?? [];
    return [...evidence.map((text) => new TextLine(width).write(0, text, "write").toString(paint)), ...code];
  }

  /** The code may take all that the events leave, and its own share unless that would hide a marked event. */
  private measureCodeRoom(height: number): number {
    // Two lines are for the lanes' names and a remark.
    const room = height - 2 - this.evidence.length;
    const markedCount = this.ranked.filter(({ isKey }) => isKey).length;
    const ownShare = Math.min(Math.floor(height * codeRoom.share), room - markedCount);
    return Math.max(codeRoom.minLines, ownShare, room - this.ranked.length);
  }

  drawEvents(width: number, height: number, paint?: Painter): FittedRun {
    const remark = [this.loop && `↻ ${this.loop.text}`, describeWaits(this.layout)].filter(Boolean).join("; ");
    const waits = remark === "" ? [] : [this.drawRemark(width, remark, "wait")];
    const { form, events } = this.chooseForm(this.createCanvas(width, height), height - waits.length);

    const hiddenNote = describeHiddenRows(
      this.layout,
      this.ranked.filter((row) => !events.has(row)),
    );
    const inOrder = [...events].sort(([left], [right]) => left.row - right.row);
    const lines = [...inOrder.flatMap(([row, event]) => this.addGutter(row, event.lines)), ...waits];
    if (form.names) lines.unshift(form.names);
    if (hiddenNote) lines.push(this.drawRemark(width, hiddenNote, "muted"));

    const isWhole = this.measureLoss(events) === 0;
    const hasEveryEvent = hiddenNote === undefined;
    const hasLanes = form.names !== undefined;
    return { lines: lines.map((line) => line.toString(paint)), isWhole, hasEveryEvent, hasLanes };
  }

  private createCanvas(width: number, height: number): Canvas {
    const { layout, phrases, changes } = this;
    const phrasesOf = (row: number) => {
      const rowPhrases = phrases.get(row) ?? listPhrases(layout, row, sortLossesFirst(itemAt(changes, row)));
      phrases.set(row, rowPhrases);
      return rowPhrases;
    };
    const rows = this.ranked.slice(0, Math.max(1, height)).map(({ row }) => row);
    return { layout, width, gutter: this.gutter, rows, phrasesOf };
  }

  private chooseForm(canvas: Canvas, height: number): { form: Form; events: Allocation } {
    const attempt = (form: Form) => {
      const events = this.allocate(form, height - (form.names ? 1 : 0));
      return { form, events, loss: this.measureLoss(events), height: countLines(events) };
    };
    const list = attempt(createListForm(canvas, false));
    const lanesForm = createLanesForm(canvas);
    const lanes = lanesForm && attempt(lanesForm);

    const isMuchTaller = lanes && lanes.height > list.height * maxLanesGrowth + 1;
    if (lanes && lanes.loss <= list.loss && !isMuchTaller) return lanes;
    if (list.loss > 0) return list;

    const roomyList = attempt(createListForm(canvas, true));
    const hasEverything = [...roomyList.events.values()].every(({ omitted }) => omitted.length === 0);
    return hasEverything ? roomyList : list;
  }

  private allocate(form: Form, height: number): Allocation {
    const fitsWhole = this.ranked.length <= height;
    // One line says what is left out.
    let spareLines = fitsWhole ? height : Math.max(1, height - 1);
    const events = new Map<RankedRow, DrawnEvent>();
    const grant = (row: RankedRow, maxLines: number) => {
      const before = events.get(row)?.lines.length ?? 0;
      if (spareLines < 1) return;
      const event = form.draw(row.row, Math.min(maxLines, before + spareLines));
      events.set(row, event);
      spareLines -= event.lines.length - before;
    };
    const extend = (maxLines: number, weight: number) => {
      for (const [row, { omitted }] of events)
        if (omitted.some((phrase) => phrase.weight >= weight)) grant(row, maxLines);
    };

    for (const row of fitsWhole ? this.ranked : this.pickMarkedRows(spareLines)) grant(row, 1);
    if (!fitsWhole) extend(markedLines, Weight.record);
    for (const row of this.ranked) if (!events.has(row) && !row.isIdle) grant(row, 1);
    for (const weight of [Weight.send, Weight.detail, Weight.timer])
      for (let maxLines = 2; maxLines <= maxLinesPerEvent; maxLines++) extend(maxLines, weight);
    return events;
  }

  /**
   * If a run has more faults than lines, only the most important are shown, so that they leave room for what they
   * cause.
   */
  private pickMarkedRows(count: number): RankedRow[] {
    const marked = this.ranked.filter(({ isKey }) => isKey);
    const others = marked.filter(({ isRequired }) => !isRequired);
    const faults = marked.filter(({ isRequired }) => isRequired);
    return [...faults.slice(0, marked.length <= count ? count : Math.max(1, count / 3)), ...others];
  }

  /** A penalty for what an allocation leaves out, apart from timers. A marked event weighs most. */
  private measureLoss(events: Allocation): number {
    const lossOf = (row: RankedRow) => {
      const omitted = events.get(row)?.omitted.reduce((sum, { weight }) => sum + weight, 0);
      if (omitted === undefined) return row.isKey ? 1_000 : Weight.essential;
      return row.isKey ? 2 * omitted : omitted;
    };
    return this.ranked.reduce((sum, row) => sum + lossOf(row), 0);
  }

  private addGutter({ row }: RankedRow, lines: readonly TextLine[]): readonly TextLine[] {
    const { rows, violation } = this.layout;
    const { time = "" } = itemAt(rows, row);
    const label = formatRowNumber(this.layout, row);
    const firstLine = firstOf(lines);

    firstLine.write(0, label.padStart(this.numberColumns), violation?.row === row ? "violation" : "muted");
    firstLine.write(this.gutter - 1 - displayWidth(time), time, "muted");
    if (row === this.selectedRow) firstLine.write(this.numberColumns, "▶", "timer");
    if (this.loop && row >= this.loop.fromRow)
      for (const line of lines) line.write(this.numberColumns + 1, "↻", "wait");
    return lines;
  }

  private drawRemark(width: number, text: string, style: "muted" | "wait"): TextLine {
    return new TextLine(width).write(this.numberColumns + 1, clip(text, width - this.numberColumns - 1), style);
  }
}

function countLines(events: Allocation): number {
  return [...events.values()].reduce((sum, { lines }) => sum + lines.length, 0);
}

/** Says how many events are left out, if any, and counts the faults among them. */
function describeHiddenRows({ rows }: Layout, hiddenRows: readonly RankedRow[]): string | undefined {
  const omittedCount = (rows.find(({ number }) => number !== undefined)?.number ?? 1) - 1;
  const count = omittedCount + hiddenRows.filter(({ row }) => itemAt(rows, row).number !== undefined).length;
  if (count === 0) return undefined;

  const faults = [...countEach(hiddenRows.flatMap(({ faults }) => faults))].map(formatFaultCount);
  // The faults in the beginning of a very long run aren't known.
  const faultNote = faults.length === 0 || omittedCount > 0 ? "" : `, with ${faults.join(", ")}`;
  return `Not shown: ${count} of ${lastOf(rows).number} events${faultNote}.`;
}

/** The nodes that wait forever, grouped by what they wait for. */
function describeWaits({ waits, lanes }: Layout): string {
  const descriptions = [...new Set(waits.map(({ text }) => text))].map((text) => {
    const names = waits.filter((wait) => wait.text === text).map(({ lane }) => itemAt(lanes, lane).title);
    return `${names.join(", ")}: ${text}`;
  });
  return descriptions.join("; ");
}

function formatFaultCount([fault, count]: [Fault, number]): string {
  if (count === 1) return `1 ${fault}`;
  return fault === "crash" ? `${count} crashes` : `${count} ${fault}s`;
}
