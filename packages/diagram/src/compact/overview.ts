/**
 * A picture of a whole run for a given room: a figure if it fits, and otherwise the compact text, which can leave
 * events out. Below it are the lines that a few events ran.
 */
import type { Trace } from "@workbook/harness";
import { findFailedCall } from "@workbook/harness/internal";
import { element, escaped, formatCoordinate } from "../printable.ts";
import { drawFigure } from "../svg/draw-figure.ts";
import { buildEventFigure } from "../svg/event-figure.ts";
import { framePicture } from "../svg/svg-shapes.ts";
import { fonts } from "../svg/typeset.ts";
import type { TextStyle } from "../text/text-chart.ts";
import { CompactRun } from "./fit.ts";

/** The size of a character, and the margin, in pixels. */
const cell = { width: 7.2, height: 15 };
const margin = 8;

const colours: Partial<Record<TextStyle, string>> = {
  abort: "n6",
  arrival: "n3",
  commit: "n1",
  crash: "bad",
  failure: "bad",
  force: "n2",
  lane: "lane",
  lost: "bad",
  muted: "soft",
  send: "n3",
  timer: "stuck",
  violation: "bad",
  wait: "bad",
  write: "n2",
};

export function toOverviewSvg(trace: Trace, room: { readonly width: number; readonly height: number }): string {
  const maxLines = Math.floor((room.height - 2 * margin) / cell.height);
  const columns = Math.floor((room.width - 2 * margin) / cell.width);
  const paint = (text: string, style: TextStyle) =>
    element("tspan", { fill: `var(--${colours[style] ?? "ink"})` }, escaped(text));
  const run = new CompactRun(trace);

  const details = run.drawDetails(columns, maxLines, paint);
  const mayFit = trace.steps.length <= maxLines && findFailedCall(trace)?.hasRun !== false;
  const options = { width: room.width, heading: false, description: "" };
  const figure = mayFit ? drawFigure(buildEventFigure(trace, "overview"), options) : undefined;
  const roomForFigure = room.height - details.length * cell.height - margin;
  const picture = figure && figure.width <= room.width && figure.height <= roomForFigure ? figure : undefined;
  if (picture && details.length === 0) return picture.markup;

  const top = picture?.height ?? margin;
  const spareLines = Math.floor((roomForFigure - top) / cell.height);
  const lines = picture
    ? [...details, ...run.drawFurtherCode(columns, spareLines, paint)]
    : run.draw(columns, maxLines, paint).lines;

  // Each character has its own position, because a sign from a fallback font would shift the rest of its line.
  const x = Array.from({ length: columns }, (_, column) => formatCoordinate(margin + column * cell.width)).join(" ");
  const height = top + lines.length * cell.height + margin;
  const cells = { class: "cells", "font-family": fonts.mono, "xml:space": "preserve", x };
  const texts = lines.map((line, row) => element("text", { ...cells, y: top + (row + 0.8) * cell.height }, line));
  const nested = picture?.markup.replace(/ style="[^"]*"/, "") ?? "";
  return framePicture({ markup: nested + texts.join(""), width: room.width, height }, "auto").markup;
}
