/**
 * Renders a trace as a space-time diagram in terminal text. Each node has a *lane* (a vertical line), time goes down,
 * and each event is a row with a sentence beside it. The *verdict* is the sentence that says what the run violates.
 *
 * There are two forms. The long form, drawn here, has every event in full. The compact form, which `CompactRun` draws,
 * fits into a given number of lines.
 */

import type { Trace } from "@workbook/harness";
import { findFailedCall, itemAt } from "@workbook/harness/internal";
import { listOpeningRows } from "../analysis/opening-rows.ts";
import { layOutForReader } from "../analysis/slice.ts";
import { describeContext, type Layout } from "../layout/layout.ts";
import { wrapWithin } from "../strings/printable.ts";
import { describeFinalStates, describeSending, listRowChanges } from "../words/event-details.ts";
import { narrate } from "../words/narration.ts";
import { listRemarks } from "../words/setup.ts";
import { drawFailedCall } from "./call-text.ts";
import { CompactRun, describeHangOf } from "./compact-run.ts";
import { TextDrawing } from "./text-drawing.ts";
import { type Painter, TextLine, type TextStyle } from "./text-line.ts";

const defaultWidth = 80;

/** Options for a trace as text. */
export interface TextOptions {
  /** The maximum line length in columns. Default: 80. */
  readonly width?: number;
  /** Colours the text. Without it, the text is plain and carries the same information. */
  readonly paint?: Painter;
  /**
   * The maximum number of lines. Setting it selects the compact form, which has no heading or verdict, describes each
   * event briefly, and leaves events out if the run is still too long.
   */
  readonly atMost?: number;
  /** Whether to begin with the violation's message and the cluster's name. Default: true. */
  readonly heading?: boolean;
}

/**
 * Draws a trace with a lane per node and time going down. Each event has an arrow for the message that arrives, and
 * beside it, all that the node does and changes.
 */
export function toText(trace: Trace, options: TextOptions = {}): string {
  // Most failures are runs of a cluster. But some requirements call one of the learner's functions directly.
  const call = findFailedCall(trace);
  if (!call) return drawRun(trace, options);

  const { width = defaultWidth, paint, atMost } = options;
  const callOptions = { width, height: atMost, paint };

  // If the call comes with a run, the call is drawn first, and the verdict is left to the run.
  if (call.hasRun) return `${drawFailedCall(call, undefined, callOptions)}\n\n${drawRun(trace, options)}`;

  const isCompact = atMost !== undefined;
  const verdict = isCompact ? undefined : trace.violation?.sentence;
  return drawFailedCall(call, verdict, callOptions);
}

function drawRun(trace: Trace, { width = defaultWidth, paint, atMost, heading = true }: TextOptions): string {
  if (atMost !== undefined) return new CompactRun(trace).drawEvents(width, atMost, paint).lines.join("\n");

  const layout = layOutForText(trace);
  const top = heading ? drawHeading(trace, layout, width) : [];
  const lines = [...top, ...drawEveryEvent(trace, layout, width)];
  // The verdict is repeated below the run, because the top of a long run scrolls out of view.
  if (layout.violation) lines.push(blankLine(width), ...drawVerdict(layout, width));
  return lines.map((line) => line.toString(paint)).join("\n");
}

/**
 * Lays out a run, and chooses its `keyRows`: the rows to highlight. For a failure, these are the events that its report
 * tells the learner to read first. They're known only after a replay has recorded which lines of code each event ran,
 * so any other run keeps the layout's usual highlights.
 */
export function layOutForText(trace: Trace): Layout {
  const layout = layOutForReader(trace);
  const rowsToReadFirst = trace.violation ? listOpeningRows(trace, layout.rows) : [];
  if (rowsToReadFirst.length === 0) return layout;

  return { ...layout, keyRows: new Set(rowsToReadFirst), keyRowsName: "the events to read first" };
}

/** The body of the long form: all events, between two lines with the nodes' names, and then how the run ends. */
function drawEveryEvent(trace: Trace, layout: Layout, width: number): TextLine[] {
  // Beside each event is a sentence on what happens, with details on what the node sends and what it changes.
  const narration = narrate(trace);
  const changes = listRowChanges(trace, layout.rows);
  const wordsOf = (row: number) => ({
    sentence: itemAt(narration, row).text,
    details: [...describeSending(layout, row), ...itemAt(changes, row).map(({ text }) => text)],
  });

  const rows = [...layout.rows.keys()];
  const markedRows = layout.keyRows ?? new Set<number>();
  // `widens` moves the lanes apart to make room for the arrows' labels.
  const drawing = new TextDrawing(layout, { width, rows, markedRows, widens: true, wordsOf });
  return [
    ...drawing.drawNames(),
    ...rows.flatMap((row) => drawing.drawEvent(row)),
    ...drawing.drawNames(),
    // If the run hangs, say how. Then give each node's final state.
    ...drawing.drawRemark(describeHangOf(trace, layout), "wait"),
    ...describeFinalStates(layout).flatMap((text) => drawing.drawRemark(text, "muted")),
  ];
}

/**
 * The verdict, if there is one, and below it the context: the violated property, the cluster, and notes on its setup.
 */
function drawHeading(trace: Trace, layout: Layout, width: number): TextLine[] {
  // Below a verdict, the context is indented to line up with the text after the "✗ ".
  const block: BlockStyle = { prefix: layout.violation ? "  " : "", style: "muted", maxLines: 3 };
  const context = [describeContext(layout), ...listRemarks(trace)].flatMap((text) => drawBlock(text, width, block));
  return [...drawVerdict(layout, width), ...context, blankLine(width)];
}

function blankLine(width: number): TextLine {
  return new TextLine(width);
}

function drawVerdict({ violation }: Layout, width: number): TextLine[] {
  return violation ? drawBlock(violation.sentence, width, { prefix: "✗ ", style: "violation", maxLines: 6 }) : [];
}

type BlockStyle = { readonly prefix: string; readonly style: TextStyle; readonly maxLines: number };

/** Wraps a text, with a prefix before its first line, and as many spaces before the others. */
function drawBlock(text: string, width: number, { prefix, style, maxLines }: BlockStyle): TextLine[] {
  const lines = wrapWithin(text, Math.max(1, width - prefix.length), maxLines);
  const indent = " ".repeat(prefix.length);
  return lines.map((line, index) => new TextLine(width).write(0, (index === 0 ? prefix : indent) + line, style));
}
