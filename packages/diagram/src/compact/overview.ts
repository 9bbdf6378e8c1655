/**
 * A picture of a whole run for a given room: the usual diagram if it's still legible there, and otherwise the compact
 * one.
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
  const usual = trace.steps.length <= maxLines ? drawSvg(trace, { width: room.width, heading: false }) : undefined;
  const isLegible = usual && usual.height * minScale <= room.height && usual.width * minScale <= room.width;
  if (isLegible) return usual.markup;

  const columns = Math.floor((room.width - 2 * margin) / cell.width);
  const paint = (text: string, style: TextStyle) =>
    element("tspan", { style: `fill:var(--${colours[style] ?? "ink"})` }, escaped(text));
  const { lines } = new CompactRun(trace).draw(columns, maxLines, paint);

  // Each character has its own position, because a sign from a fallback font would shift the rest of its line.
  const x = Array.from({ length: columns }, (_, column) => formatCoordinate(margin + column * cell.width)).join(" ");
  const height = lines.length * cell.height + 2 * margin;
  const font = "text{font:12px ui-monospace,'DejaVu Sans Mono',Menlo,Consolas,monospace;white-space:pre}";
  return element(
    "svg",
    svgAttributes(room.width, height),
    element("style", {}, palette("svg", "auto") + font),
    element("rect", { width: room.width, height, style: "fill:var(--ground)" }),
    ...lines.map((line, row) => element("text", { x, y: margin + (row + 0.8) * cell.height }, line)),
  );
}
