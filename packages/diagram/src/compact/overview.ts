/**
 * A picture of a whole run for a given room: the usual diagram if it's still legible there, and otherwise the compact
 * one. Below it are the lines that one event ran.
 */
import type { Trace } from "@workbook/harness";
import { element, escaped, formatCoordinate } from "../printable.ts";
import { drawSvg } from "../svg/svg.ts";
import { palette, svgAttributes } from "../svg/svg-shapes.ts";
import type { TextStyle } from "../text/text-chart.ts";
import { CompactRun } from "./fit.ts";

/** The factor by which the reader's page may shrink the usual diagram. */
const minScale = 0.75;
/** The size of a character, and the margin, in pixels. */
const cell = { width: 7.2, height: 15 };
const margin = 8;

const colours: Partial<Record<TextStyle, string>> = {
  abort: "abort",
  arrival: "message",
  commit: "commit",
  crash: "crash",
  failure: "crash",
  force: "force",
  lane: "lane",
  lost: "crash",
  muted: "muted",
  send: "message",
  timer: "timer",
  violation: "crash",
  wait: "crash",
  write: "force",
};

export function toOverviewSvg(trace: Trace, room: { readonly width: number; readonly height: number }): string {
  const maxLines = Math.floor((room.height - 2 * margin) / cell.height);
  const columns = Math.floor((room.width - 2 * margin) / cell.width);
  const paint = (text: string, style: TextStyle) =>
    element("tspan", { style: `fill:var(--${colours[style] ?? "ink"})` }, escaped(text));
  const run = new CompactRun(trace);

  const details = run.drawDetails(columns, maxLines, paint);
  const usual = trace.steps.length <= maxLines ? drawSvg(trace, { width: room.width, heading: false }) : undefined;
  const scale = usual
    ? Math.min(1, room.width / usual.width, (room.height - details.length * cell.height) / usual.height)
    : 0;
  const picture = scale >= minScale ? usual : undefined;
  if (picture && details.length === 0) return picture.markup;

  const top = margin + (picture ? Math.ceil(picture.height * scale) : 0);
  const lines = picture ? details : run.draw(columns, maxLines, paint).lines;

  // Each character has its own position, because a sign from a fallback font would shift the rest of its line.
  const x = Array.from({ length: columns }, (_, column) => formatCoordinate(margin + column * cell.width)).join(" ");
  const height = top + lines.length * cell.height + margin;
  const font = "text.cells.cells{font:12px ui-monospace,'DejaVu Sans Mono',Menlo,Consolas,monospace;white-space:pre}";
  return element(
    "svg",
    svgAttributes(room.width, height),
    element("style", {}, palette("svg", "auto") + font),
    element("rect", { width: room.width, height, style: "fill:var(--ground)" }),
    picture ? element("g", { transform: `scale(${scale})` }, picture.markup) : "",
    ...lines.map((line, row) => element("text", { class: "cells", x, y: top + (row + 0.8) * cell.height }, line)),
  );
}
