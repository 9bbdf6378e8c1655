/** Renders a trace as a space-time diagram in terminal text. */

import type { Trace } from "@workbook/harness";
import { findFailedCall, itemAt } from "@workbook/harness/internal";
import { drawFailedCall } from "../call/call-text.ts";
import { CompactRun } from "../compact/fit.ts";
import {
  type Arrow,
  describeContext,
  duplicateNote,
  type Lane,
  type Layout,
  layOutForReader,
} from "../layout/layout.ts";
import type { PlacedMark, Row } from "../layout/rows.ts";
import { clip, displayWidth, wrapWithin } from "../printable.ts";
import { listRemarks } from "../words/setup.ts";
import { describeLoop, formatRowNumber, listRowChanges, sentAtNote, signs } from "./step-text.ts";
import {
  type Painter,
  TextChart,
  type TextColumns,
  TextLine,
  type TextMark,
  type TextStyle,
  textColumns,
} from "./text-chart.ts";

/** Options for a trace as text. */
export interface TextOptions {
  /** The maximum line length in columns. Default: 80. */
  readonly width?: number;
  /** Colours the text. Without it, the text is plain and carries the same information. */
  readonly paint?: Painter;
  /**
   * The maximum number of lines. Setting it omits the heading and the verdict, and gives a longer run about one
   * line for each event, or only for those that matter most.
   */
  readonly atMost?: number;
  /** Whether to begin with the violation's message and the cluster's name. Default: true. */
  readonly heading?: boolean;
}

/** The width for a node's final state, such as `undecided` or `committed`. A longer one is wrapped. */
const endingColumns = 10;

/**
 * Draws a trace with a lane per node and time going down: `├ prepare → p1` where a message is sent, and an arrow where
 * it arrives. Below each step is what it changed. If the nodes don't fit the width, it lists the steps instead.
 */
export function toText(trace: Trace, options: TextOptions = {}): string {
  const call = findFailedCall(trace);
  if (!call) return drawRun(trace, options);

  const { width = 80, paint, atMost } = options;
  const verdict = atMost === undefined && !call.hasRun ? trace.violation?.sentence : undefined;
  const text = drawFailedCall(call, verdict, { width, height: atMost, paint });
  return call.hasRun ? `${text}\n\n${drawRun(trace, options)}` : text;
}

function drawRun(trace: Trace, { width = 80, paint, atMost, heading = true }: TextOptions): string {
  const layout = layOutForReader(trace);

  const times = Math.max(0, ...layout.rows.map(({ time }) => displayWidth(time ?? "")));
  const last = layout.lanes.at(-1);
  const lastName = Math.max(displayWidth(last?.title ?? ""), Math.min(displayWidth(last?.ending ?? ""), endingColumns));
  const columns = textColumns(layout.lanes.length, width, times, lastName);

  const maxLines = atMost ?? Number.POSITIVE_INFINITY;
  const isFullReport = atMost === undefined;
  const mayFitChart = columns && layout.rows.length <= maxLines;
  const chart = mayFitChart && drawChart(trace, layout, columns, isFullReport);
  const render = (lines: readonly TextLine[]) => lines.map((line) => line.toString(paint));
  const run =
    chart && chart.length <= maxLines ? render(chart) : new CompactRun(trace).drawEvents(width, maxLines, paint).lines;
  if (!isFullReport) return run.join("\n");

  const top = heading ? drawHeading(trace, layout, width) : [];
  return [...render(top), ...run, ...render(drawVerdict(layout, width))].join("\n");
}

function drawHeading(trace: Trace, layout: Layout, width: number): TextLine[] {
  const { violation } = layout;
  const sentence = violation ? drawTextBlock(violation.sentence, "✗ ", "violation", width, 6) : [];
  const context = [describeContext(layout), ...listRemarks(trace)].flatMap((text) =>
    drawTextBlock(text, violation ? "  " : "", "muted", width, 3),
  );
  return [...sentence, ...context, new TextLine(width)];
}

/** Repeats the verdict below the run, where a terminal leaves it in view. */
function drawVerdict({ violation }: Layout, width: number): TextLine[] {
  return violation ? [new TextLine(width), ...drawTextBlock(violation.sentence, "✗ ", "violation", width, 6)] : [];
}

function drawTextBlock(text: string, prefix: string, style: TextStyle, width: number, maxLines: number): TextLine[] {
  return wrapWithin(text, Math.max(1, width - prefix.length), maxLines).map((line, index) =>
    new TextLine(width).write(0, index === 0 ? prefix + line : " ".repeat(prefix.length) + line, style),
  );
}

function drawChart(trace: Trace, layout: Layout, columns: TextColumns, repeatsNames: boolean): TextLine[] {
  const chart = new TextChart(layout, columns);
  const loop = describeLoop(trace, layout);
  for (const [index, changes] of listRowChanges(trace, layout).entries()) {
    if (index === loop?.fromRow) chart.addNote(`↻ ${loop.text}:`, "wait");
    drawRow(chart, layout, index);
    const lane = itemAt(layout.rows, index).marks[0]?.lane ?? 0;
    for (const { text } of changes) chart.addTextBelow(`· ${text}`, lane, "write");
  }

  for (const { lane, text, for: others } of layout.waits) {
    const wait = { from: lane, beside: lane, dash: "┄", head: "arrow", style: "wait" } as const;
    if (others.length === 0) chart.addTextBelow(text, lane, "wait");
    for (const [index, to] of others.entries()) chart.connect({ ...wait, to, caption: index === 0 ? text : "" });
  }

  const names = drawLaneTexts(layout, columns, ({ title }) => title, "name");
  const endings = drawFinalStates(layout, columns);
  return [names, ...chart.lines, ...(repeatsNames ? [names] : []), ...endings];
}

/** The nodes' final states, below their names. */
function drawFinalStates(layout: Layout, columns: TextColumns): TextLine[] {
  if (layout.lanes.every(({ ending }) => ending === "")) return [];

  const endings = new Map(layout.lanes.map((lane) => [lane, wrapWithin(lane.ending, columns.gap - 1, 3)]));
  const height = Math.max(...[...endings.values()].map(({ length }) => length));
  return Array.from({ length: height }, (_, line) =>
    drawLaneTexts(layout, columns, (lane) => endings.get(lane)?.[line] ?? "", "muted"),
  );
}

function drawLaneTexts(
  { lanes }: Layout,
  { width, gap, laneAt }: TextColumns,
  textOf: (lane: Lane) => string,
  style: TextStyle,
): TextLine {
  const line = new TextLine(width);
  for (const [index, lane] of lanes.entries()) line.write(laneAt(index), clip(textOf(lane), gap - 1), style);
  return line;
}

// Rows: arrivals first, then the nodes' effects, then losses.

/** Draws one row, with its number in the gutter. */
function drawRow(chart: TextChart, layout: Layout, index: number): void {
  const row = itemAt(layout.rows, index);
  const first = chart.lines.length;
  if (row.banner !== undefined) chart.addBanner(row.banner);
  for (const partition of layout.partitions) {
    if (partition.untilRow === index) chart.partitionedLanes = [];
    if (partition.fromRow === index) chart.partitionedLanes = partition.lanes;
  }

  for (const arrow of layout.arrows) if (arrow.copiedInRow === index) drawDuplication(chart, arrow);
  drawMarks(chart, layout, row, index);
  for (const arrow of layout.arrows) if (isLostLater(arrow, index)) drawLoss(chart, arrow);
  if (chart.lines.length === first) chart.addLine();

  const isViolating = layout.violation?.row === index;
  const failsAtStart = isViolating && row.number === undefined;
  const label = failsAtStart ? "✗start" : formatRowNumber(layout, index);
  chart.writeGutter(first, label, row.time ?? "", isViolating ? "violation" : "muted");
}

function drawMarks(chart: TextChart, layout: Layout, { marks }: Row, index: number): void {
  const lanes = [...new Set(marks.map(({ lane }) => lane))];
  const marksByLane = lanes.map((lane) => marks.filter((mark) => mark.lane === lane));
  const groups = marksByLane.map((laneMarks) => textMarks(laneMarks, layout));

  for (const { message } of groups.flat().filter(({ kind }) => kind === "arrival")) {
    const arrow = layout.arrows.find(
      ({ message: number, end }) => number === message && end.kind === "delivered" && end.row === index,
    );
    if (!arrow) continue;
    const caption = arrow.label + duplicateNote(arrow) + sentAtNote(layout, arrow, index);
    chart.connect({ ...endsOf(arrow), beside: arrow.end.lane, caption, dash: "─", head: "arrow", style: "arrival" });
  }
  chart.addMarks(groups.map((group) => group.filter(({ kind }) => kind !== "arrival")));
}

function drawDuplication(chart: TextChart, arrow: Arrow): void {
  const status = arrow.end.kind === "in flight" ? " (in flight)" : "";
  const caption = `${arrow.label} ×2 → ${arrow.to}${status}`;
  chart.connect({ ...endsOf(arrow), beside: arrow.from.lane, caption, dash: "┄", head: "none", style: "arrival" });
}

function isLostLater({ end, from, copiedInRow }: Arrow, index: number): boolean {
  return end.kind === "lost" && end.row === index && (end.row !== from.row || copiedInRow !== undefined);
}

function drawLoss(chart: TextChart, arrow: Arrow): void {
  if (arrow.end.kind !== "lost") return;
  const { reason } = arrow.end;
  const caption = `${arrow.label}${duplicateNote(arrow)} ${reason === "dropped" ? reason : `lost: ${reason}`}`;
  chart.connect({ ...endsOf(arrow), beside: arrow.end.lane, caption, dash: "─", head: "cross", style: "lost" });
}

function endsOf({ from, end }: Arrow): { from: number; to: number } {
  return { from: from.lane, to: end.lane };
}

// Marks on a lane, each with a sign and a text. Sending the same message to several nodes is one mark.

/** The marks of one node in one row, in order. */
function textMarks(marks: readonly PlacedMark[], { arrows }: Layout): TextMark[] {
  const result: TextMark[] = [];
  let last: { readonly label: string; readonly status: string; readonly to: string[] } | undefined;
  for (const { kind, lane, text, message } of marks) {
    const arrow = kind === "send" ? arrows.find((candidate) => candidate.message === message) : undefined;
    const mark = { kind, lane, sign: signs[kind], message };
    if (!arrow) {
      last = undefined;
      result.push({ ...mark, caption: text });
      continue;
    }

    const { label, to } = arrow;
    const status = undeliveredNote(arrow);
    if (last?.label === label && last.status === status) {
      last.to.push(to);
      result.pop();
    } else last = { label, status, to: [to] };
    result.push({ ...mark, caption: `${label} → ${last.to.join(", ")}${status}` });
  }
  return result;
}

/** A note at the sender for a message that gets no arrow later. */
function undeliveredNote({ from, end, copiedInRow }: Arrow): string {
  if (end.kind === "in flight" && copiedInRow === undefined) return " (in flight)";
  return end.kind === "lost" && end.row === from.row ? ` (lost: ${end.reason})` : "";
}
