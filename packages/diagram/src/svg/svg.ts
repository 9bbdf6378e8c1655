/** Renders a trace as an SVG space-time diagram: a lane per node, time going down, and messages as arrows. */

import type { Trace } from "@workbook/harness";
import { findFailedCall, itemAt, lastOf } from "@workbook/harness/internal";
import { narrateRun } from "../board/narrated-run.ts";
import { drawCallSvg } from "../call/call-picture.ts";
import { type Arrow, fullArrowLabel, isStub, type Lane, type Layout, layOutForReader } from "../layout/layout.ts";
import type { PlacedMark } from "../layout/rows.ts";
import { element, escaped } from "../printable.ts";
import { story } from "../words/narration.ts";
import { type Annotations, annotate } from "./annotations.ts";
import { computeGeometry, type Geometry, type PlacedLine } from "./geometry.ts";
import { pathData } from "./routes.ts";
import { nameWidth, type Point, sizes, textWidth } from "./sizes.ts";
import { slotKeys } from "./slots.ts";
import { drawLegend } from "./svg-legend.ts";
import { arrowHead, drawCross, drawGlyph, styleSheet, svgAttributes, type Theme } from "./svg-shapes.ts";
import { drawTables } from "./svg-tables.ts";

/** Options for a picture. */
export interface SvgOptions {
  /** The width in pixels. Default: 680, the width of a text column. Many nodes make the diagram wider. */
  readonly width?: number;
  /** The colour scheme. Default: the reader's preference. */
  readonly theme?: Theme;
  /**
   * Shows the violation's message above the diagram. Default: true. Turning it off also omits `<desc>`, because a page
   * with its own heading narrates the run itself.
   */
  readonly heading?: boolean;
  /** Also embeds the run as data, so that a page can play it. */
  readonly playable?: boolean;
}

/**
 * Draws a trace as a self-contained SVG, with its own background and colours, and without scripts or external
 * resources. `<title>` and `<desc>` hold the narration.
 */
export function toSvg(trace: Trace, options: SvgOptions = {}): string {
  return drawSvg(trace, options).markup;
}

/**
 * The picture, and its size in pixels. Some checks call a learner's function directly. If such a call fails and has no
 * run of nodes to show (`hasRun` is false), the picture shows the call's input and result instead.
 */
export function drawSvg(trace: Trace, options: SvgOptions): { markup: string; width: number; height: number } {
  const call = findFailedCall(trace);
  if (!call || call.hasRun) return drawRunSvg(trace, options);
  return drawCallSvg(call, options.heading === false ? undefined : trace.violation?.sentence, options.theme);
}

function drawRunSvg(trace: Trace, options: SvgOptions) {
  const { width = 680, theme = "auto", heading = true, playable = false } = options;
  const layout = layOutForReader(trace);
  const annotations = annotate(trace, layout);
  const geometry = computeGeometry(layout, annotations, width, heading);
  const tables = drawTables(trace, annotations.lanesAtFault, geometry.height, geometry.width);
  const legend = drawLegend(layout, annotations, tables.bottom, geometry.width);

  const markup = element(
    "svg",
    svgAttributes(geometry.width, legend.bottom),
    element("title", {}, escaped(titleOf(layout))),
    heading ? element("desc", {}, escaped(story(trace).join(" "))) : "",
    playable ? element("metadata", {}, serializeRun(trace)) : "",
    element("style", {}, styleSheet(theme)),
    element("rect", {
      class: classNames("ground", { stuck: annotations.fault === "stuck" }),
      width: geometry.width,
      height: legend.bottom,
    }),
    rowsMarkup(layout, annotations, geometry),
    partitionsMarkup(layout, geometry),
    ...layout.lanes.map((lane, index) => laneLine(lane, index, geometry)),
    barsMarkup(layout, geometry),
    bannersMarkup(layout, geometry),
    arrowsMarkup(layout, geometry),
    marksMarkup(layout, geometry),
    waitsMarkup(layout, geometry),
    heading ? headingMarkup(geometry) : "",
    annotationsMarkup(layout, annotations, geometry),
    ...layout.lanes.map((_, lane) =>
      nameMarkup(lane, annotations.lanesAtFault.has(lane), geometry, layout.rows.length - 1),
    ),
    tables.markup,
    legend.markup,
  );
  return { markup, width: geometry.width, height: legend.bottom };
}

/** A `class` attribute: the base class, and the modifiers that apply. */
function classNames(base: string, modifiers: Readonly<Record<string, boolean | undefined>>): string {
  return [base, ...Object.keys(modifiers).filter((name) => modifiers[name])].join(" ");
}

/** The run as JSON, with the characters escaped that XML would interpret. */
function serializeRun(trace: Trace): string {
  return JSON.stringify(narrateRun(trace)).replace(/[<&]/g, (character) => (character === "<" ? "\\u003c" : "\\u0026"));
}

function titleOf({ heading, violation }: Layout): string {
  return violation ? `${violation.sentence} (${heading})` : heading;
}

/** The heading: the violation's message and the run's context. */
function headingMarkup(geometry: Geometry): string {
  let y = sizes.margin;
  const lines = geometry.sentence.map((line, index) => {
    y += sizes.largeLine;
    const text = index === 0 ? `✗ ${line}` : `  ${line}`;
    return element("text", { class: "sentence", x: sizes.margin, y: y - 5 }, escaped(text));
  });

  const context = geometry.context.map((line, index) =>
    element("text", { class: "muted", x: sizes.margin, y: y + 11 + index * sizes.line }, escaped(line)),
  );
  return [...lines, ...context].join("");
}

/** The notes on what steps stored, the verdict and, in a livelock, a bracket around the events that repeat forever. */
function annotationsMarkup({ rows }: Layout, { notes, loop }: Annotations, geometry: Geometry): string {
  const texts = [
    ...[...notes.keys()].map((step) => textMarkup("note", geometry.slotAt(slotKeys.note(step)).lines)),
    textMarkup("broken", geometry.slotAt(slotKeys.verdict).lines),
    textMarkup("repeats", geometry.slotAt(slotKeys.loop).lines),
  ];

  if (!loop) return texts.join("");
  const top = geometry.rowTop(loop.fromRow) + 1;
  const d = `M${sizes.margin} ${top}H${geometry.width - 3}V${geometry.rowBottom(rows.length - 1)}H${sizes.margin}`;
  return texts.join("") + element("path", { class: "loop", d });
}

function textMarkup(className: string, lines: readonly PlacedLine[]): string {
  return lines
    .map(({ text, x, y, end }) => element("text", { class: classNames(className, { end }), x, y }, escaped(text)))
    .join("");
}

// The background: rows, lanes, partitions, and the nodes' names and final states.

/** The rows' backgrounds and numbers. */
function rowsMarkup(layout: Layout, { rowsAtFault }: Annotations, geometry: Geometry): string {
  return layout.rows
    .map((row, index) => {
      const y = geometry.rowTop(index);
      const height = geometry.rowBottom(index) - y;
      const isViolating = rowsAtFault.has(index);
      const isKey = !isViolating && index !== layout.violation?.row && layout.keyRows?.has(index);
      const rowClass = classNames("row", { violated: isViolating, even: !isViolating && index % 2 === 0 });
      const x = sizes.margin + sizes.gutter - 4;
      const edge = { x: 0, y, width: 4, height };

      const parts = [element("rect", { class: rowClass, "data-row": index, x: 0, y, width: geometry.width, height })];
      if (row.time !== undefined) parts.push(drawTime(row.time, x, y + 32));
      if (isViolating) parts.push(element("rect", { class: "edge", ...edge }));
      if (isKey) parts.push(element("rect", { class: "key", ...edge }));

      const mark = isKey ? "•" : "";
      const label = row.number === undefined ? "start" : `${mark}${row.number}`;
      const labelAttributes = { class: classNames("number", { broken: isViolating }), x, y: y + sizes.rowTop + 4 };
      return parts.join("") + element("text", labelAttributes, label);
    })
    .join("");
}

/** The side that a partition cuts off, shaded. */
function partitionsMarkup(layout: Layout, geometry: Geometry): string {
  return layout.partitions
    .flatMap(({ lanes, fromRow, untilRow }) => {
      const y = geometry.rowBottom(fromRow) - sizes.rowBottom;
      const bottom = endOfPeriod(untilRow, geometry);
      return lanes.map((lane) => {
        const x = Math.max(geometry.laneX(lane) - geometry.laneGap / 2 + 4, sizes.margin + sizes.gutter);
        const right = Math.min(geometry.laneX(lane) + geometry.laneGap / 2 - 4, geometry.width);
        const size = { width: right - x, height: Math.max(0, bottom - y) };
        return element("rect", { class: "split", "data-row": fromRow, x, y, ...size });
      });
    })
    .join("");
}

/** A partition or an outage that never ends reaches down to the footer. */
function endOfPeriod(untilRow: number | undefined, geometry: Geometry): number {
  return untilRow === undefined ? geometry.footerTop : geometry.rowTop(untilRow) + sizes.rowTop;
}

/**
 * A lane is solid while its node is up, and dotted while it is down or paused. It breaks off where a text runs across
 * it.
 */
function laneLine({ idle }: Lane, index: number, geometry: Geometry): string {
  const x = geometry.laneX(index);
  const texts = geometry.textBoxes.filter((box) => box.x - 2 < x && x < box.x + box.width + 2);
  const line = (name: string, top: number, bottom: number, row?: number) => {
    const breaks = texts.filter(({ y, height }) => y >= top && y + height <= bottom);
    const d = `M${x} ${top}${breaks.map(({ y, height }) => `V${y - 1}M${x} ${y + height + 1}`).join("")}V${bottom}`;
    return element("path", { class: name, "data-row": row, d });
  };

  const parts: string[] = [];
  let y = geometry.headerTop + sizes.header;
  for (const { from, untilRow } of idle) {
    const crash = geometry.markAt(from).y;
    const end = endOfPeriod(untilRow, geometry);
    parts.push(line("lane", y, crash), line("lane down", crash, end, from.row));
    y = end;
  }
  if (y < geometry.footerTop) parts.push(line("lane", y, geometry.footerTop));
  return parts.join("");
}

/** A node's name above and below the rows, the latter with its final state. */
function nameMarkup(lane: number, isAtFault: boolean, geometry: Geometry, row: number): string {
  const name = itemAt(geometry.names, lane);
  const x = geometry.laneX(lane);
  const width = nameWidth(name);

  // A long final state on the first or last lane would overflow the diagram.
  const clampX = (half: number) => Math.min(Math.max(x, half + 2), geometry.width - half - 2);
  const tone = isAtFault ? " faulty" : "";
  const box = (y: number) =>
    element("rect", { class: `head${tone}`, x: x - width / 2, y, width, height: sizes.header, rx: 5 }) +
    element("text", { class: `name${tone}`, x, y: y + 16 }, escaped(name));

  const ending = geometry.endingOf(lane).map((line, index) => {
    const y = geometry.footerTop + sizes.header + (index + 1) * sizes.line;
    const attributes = { class: "muted ending", "data-row": row, x: clampX(textWidth(line) / 2), y };
    return element("text", attributes, escaped(line));
  });
  return box(geometry.headerTop) + box(geometry.footerTop) + ending.join("");
}

// The foreground: marks with their texts, banners, and waiting nodes.

/** Activation bars, which show the nodes that act in each row. */
function barsMarkup(layout: Layout, geometry: Geometry): string {
  return layout.rows
    .flatMap(({ marks }, row) =>
      [...new Set(marks.map(({ lane }) => lane))].map((lane) => {
        const ys = marks.filter((mark) => mark.lane === lane).map((mark) => geometry.markAt(mark).y);
        const top = Math.min(...ys) - 6;
        const bottom = Math.max(...ys) + 6;
        const x = geometry.laneX(lane) - 4;
        return element("rect", { class: "bar", "data-row": row, x, y: top, width: 8, height: bottom - top, rx: 4 });
      }),
    )
    .join("");
}

/** The marks with the texts beside them. */
function marksMarkup(layout: Layout, geometry: Geometry): string {
  const marks = layout.rows.flatMap((row) => row.marks);
  return marks.map((mark) => markMarkup(mark, geometry)).join("");
}

function markMarkup(mark: PlacedMark, geometry: Geometry): string {
  const at = geometry.slotAt(slotKeys.mark(mark));
  // A message's text is drawn with its arrow.
  const lines = mark.kind === "send" || mark.kind === "arrival" ? "" : textMarkup("beside", at.lines);
  const className = classNames(mark.kind, { early: mark.early });
  const tooltip = mark.text === "" ? "" : element("title", {}, escaped(mark.text));
  return element("g", { class: className, "data-row": mark.row }, tooltip, drawGlyph(mark, at), lines);
}

/** The events that concern the network as a whole, across all lanes. */
function bannersMarkup(layout: Layout, geometry: Geometry): string {
  return layout.rows
    .map(({ banner }, row) => {
      if (banner === undefined) return "";
      const { x, y, lines } = geometry.slotAt(slotKeys.banner(row));
      const box = { x, y: y - 11, width: geometry.width - x - sizes.margin, height: lines.length * sizes.line + 7 };
      const background = element("rect", { class: "banner", ...box, rx: 3 });
      return element("g", { "data-row": row }, background, textMarkup("event", lines));
    })
    .join("");
}

/** The waiting nodes below the last row, with arrows to the nodes that they wait for. */
function waitsMarkup(layout: Layout, geometry: Geometry): string {
  const row = layout.rows.length - 1;
  return layout.waits
    .map(({ lane, for: others }, index) => {
      const { x, y, lines } = geometry.slotAt(slotKeys.wait(index));
      const arrows = others.map((other) => {
        const from = { x, y };
        const to = { x: geometry.laneX(other) + (other < lane ? 5 : -5), y };
        return element("line", { class: "line", x1: x, y1: y, x2: to.x, y2: y }) + arrowHead(to, from);
      });
      const hourglass = element("path", { class: "shape", d: "M-5 -7H5L-5 7H5Z", transform: `translate(${x} ${y})` });
      return element("g", { class: "wait", "data-row": row }, ...arrows, hourglass, textMarkup("beside", lines));
    })
    .join("");
}

// Messages: lines, arrowheads, crosses and labels.

function arrowsMarkup({ arrows }: Layout, geometry: Geometry): string {
  return arrows.map((arrow, index) => arrowMarkup(arrow, itemAt(geometry.routes, index), geometry)).join("");
}

function arrowMarkup(arrow: Arrow, route: readonly Point[], geometry: Geometry): string {
  const { end, from, copiedInRow, again } = arrow;
  const kind = end.kind === "in flight" ? "flying" : end.kind;
  const until = end.kind === "in flight" ? undefined : end.row;
  const tip = lastOf(route);
  // A message that is lost immediately or stays in flight has only a short arrow (a stub), labelled at its sender.
  const { lines } = geometry.slotAt(isStub(arrow) ? slotKeys.mark(from) : slotKeys.tip(arrow));

  return element(
    "g",
    { class: `message ${kind}`, "data-row": copiedInRow ?? from.row, "data-until": until },
    element("title", {}, escaped(fullArrowLabel(arrow))),
    textMarkup("label", lines),
    element("path", { class: "line", d: pathData(route) }),
    end.kind === "lost" ? drawCross(tip, 5) : arrowHead(tip, itemAt(route, route.length - 2)),
    // Only a duplicate gets the "×2" badge, and only on the arrow of its first delivery.
    copiedInRow === undefined || again ? "" : copyMarkup(arrow, geometry),
  );
}

/** The point at which the network made a duplicate. */
function copyMarkup(arrow: Arrow, geometry: Geometry): string {
  const { x, y, lines } = geometry.slotAt(slotKeys.copy(arrow));
  return element("circle", { class: "badge", cx: x, cy: y, r: 5 }) + textMarkup("badge-text", lines);
}

/** A row's time, which ends at `x`. One that is too wide for the gutter, such as `9.83 years`, is condensed. */
function drawTime(time: string, x: number, y: number): string {
  const isTooWide = time.length * sizes.character > x;
  const fit = isTooWide ? { textLength: x - 2, lengthAdjust: "spacingAndGlyphs" } : undefined;
  return element("text", { class: "number time", x, y, ...fit }, time);
}
