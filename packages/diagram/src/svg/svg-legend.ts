/** The legend at the bottom of a picture. It explains only the symbols that the picture uses. */

import type { Layout } from "../layout/layout.ts";
import type { Mark, MarkKind } from "../layout/rows.ts";
import { element } from "../printable.ts";
import type { Annotations } from "./annotations.ts";
import { type Point, textWidth } from "./sizes.ts";
import { arrowHead, drawCross, drawGlyph } from "./svg-shapes.ts";
import { type Block, flowBlocks, type Section } from "./svg-tables.ts";

interface Entry {
  readonly text: string;
  /** Draws the symbol around a point. */
  draw(at: Point): string;
}

const markMeanings: readonly (readonly [MarkKind, string])[] = [
  ["force", "forced to the log"],
  ["write", "logged, not forced"],
  ["commit", "commit"],
  ["abort", "abort"],
  ["timer", "timer"],
  ["emit", "reported event"],
  ["crash", "crash"],
  ["restart", "restart"],
];

const symbolWidth = 26;
const entryHeight = 18;

export function drawLegend(layout: Layout, annotations: Annotations, top: number, width: number): Section {
  const entries = [...listArrowEntries(layout), ...listMarkEntries(layout), ...listLaneEntries(layout, annotations)];
  if (entries.length === 0) return { markup: "", bottom: top };
  const { markup, bottom } = flowBlocks(entries.map(toBlock), top + 7, width, 2);
  const rule = element("path", { class: "rule", d: `M0 ${top}H${width}` });
  return { markup: element("g", { class: "legend" }, rule, markup), bottom };
}

function toBlock({ text, draw }: Entry): Block {
  return {
    width: symbolWidth + textWidth(text),
    height: entryHeight,
    draw: ({ x, y }) =>
      draw({ x: x + 10, y: y + 9 }) + element("text", { class: "meaning", x: x + symbolWidth, y: y + 13 }, text),
  };
}

function listArrowEntries({ arrows }: Layout): Entry[] {
  const drawArrow = (className: string, { x, y }: Point) =>
    element("path", { class: className, d: `M${x - 10} ${y}h14` }) + arrowHead({ x: x + 10, y }, { x, y });
  const entries = {
    delivered: { text: "message", draw: (at: Point) => drawArrow("sample", at) },
    "in flight": { text: "in flight", draw: (at: Point) => drawArrow("sample dashed", at) },
    lost: { text: "lost", draw: (at: Point) => drawCross(at, 5) },
  };
  return Object.entries(entries).flatMap(([kind, entry]) => (arrows.some(({ end }) => end.kind === kind) ? entry : []));
}

function listMarkEntries({ rows }: Layout): Entry[] {
  const marks = rows.flatMap((row): readonly Mark[] => row.marks);
  const toEntry = (kind: MarkKind, text: string, className: string = kind): Entry => ({
    text,
    draw: (at) => element("g", { class: className }, drawGlyph({ kind }, at)),
  });
  const used = markMeanings.filter(([kind]) => marks.some((mark) => mark.kind === kind && !mark.early));
  const early = marks.some((mark) => mark.early) ? [toEntry("timer", "timer that fires early", "timer early")] : [];
  return [...used.map(([kind, text]) => toEntry(kind, text)), ...early];
}

function listLaneEntries({ lanes, keyRows }: Layout, { fault, lanesAtFault }: Annotations): Entry[] {
  const idle: Entry = {
    text: "not running",
    draw: ({ x, y }) => element("path", { class: "sample dotted", d: `M${x} ${y - 8}V${y + 8}` }),
  };
  const faulty: Entry = {
    text: fault,
    draw: ({ x, y }) => element("rect", { class: "head faulty", x: x - 9, y: y - 6, width: 18, height: 12, rx: 3 }),
  };
  const key: Entry = {
    text: "faults and the rule's events",
    draw: ({ x, y }) => element("rect", { class: "muted", x: x - 2, y: y - 8, width: 4, height: 16 }),
  };

  return [
    ...(lanes.some((lane) => lane.idle.length > 0) ? [idle] : []),
    ...(lanesAtFault.size > 0 ? [faulty] : []),
    ...(keyRows?.size ? [key] : []),
  ];
}
