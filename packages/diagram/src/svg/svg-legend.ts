/** The legend at the bottom of a figure. It explains only the symbols that the figure uses, and that have no word. */
import { element } from "../strings/printable.ts";
import { dashes } from "./draw-stage.ts";
import type { Figure } from "./figure.ts";
import { type Point, sizes } from "./sizes.ts";
import { arrowHead, drawMark, drawStroke, formatPoint } from "./svg-shapes.ts";
import { drawLines, measureLine, wrapLine } from "./typeset.ts";

/** A part of the picture that runs across its width. */
export interface Section {
  readonly markup: string;
  readonly bottom: number;
}

/** Something of a known size that can be drawn anywhere. */
interface Block {
  readonly width: number;
  readonly height: number;
  draw(at: Point): string;
}

const markMeanings = [
  ["force", "forced to disk"],
  ["write", "logged, not forced"],
  ["timer", "timer fires"],
  ["lost", "message lost"],
] as const;
const lineGap = 3;
const color = "var(--soft)";

export function listMarkMeanings(marks: Figure["marks"]) {
  return markMeanings.filter(([kind]) => marks.some((mark) => mark.kind === kind));
}

export function drawLegend({ marks, arrows, footnotes }: Figure, top: number, width: number): Section {
  const toBlock = (text: string, indent = 0, drawSymbol = (_: Point) => ""): Block => {
    const lines = wrapLine([{ text, style: "muted" }], width - 2 * sizes.margin);
    return {
      width: indent + Math.max(...lines.map(measureLine)),
      height: 16 * lines.length,
      draw: ({ x, y }) => drawSymbol({ x: x + 7, y: y + 8 }) + drawLines(lines, { x: x + indent, y: y + 8 }, 16),
    };
  };
  const drawFlying = ({ x, y }: Point) =>
    drawStroke(`M${formatPoint({ x: x - 6, y })}h20`, color, { "stroke-dasharray": dashes.flying }) +
    arrowHead({ x: x + 18, y }, { x, y }, color);

  const entries = listMarkMeanings(marks).map(([kind, text]) => toBlock(text, 20, (at) => drawMark(kind, at, color)));
  if (arrows.some(({ kind }) => kind === "flying")) entries.push(toBlock("still in flight", 33, drawFlying));

  const blocks = [...entries, ...footnotes.map((text) => toBlock(text))];
  if (blocks.length === 0) return { markup: "", bottom: top };
  const { markup, bottom } = flowBlocks(blocks, top + 9, width);
  return { markup: element("g", { class: "legend" }, markup), bottom };
}

/** Draws blocks side by side, and starts a new line where the next one doesn't fit. */
function flowBlocks(blocks: readonly Block[], top: number, width: number): Section {
  let at: Point = { x: sizes.margin, y: top };
  let bottom = top;
  const parts = blocks.map((block) => {
    const startsLine = at.x > sizes.margin && at.x + block.width > width - sizes.margin;
    if (startsLine) at = { x: sizes.margin, y: bottom + lineGap };

    const markup = block.draw(at);
    bottom = Math.max(bottom, at.y + block.height);
    at = { x: at.x + block.width + 18, y: at.y };
    return markup;
  });
  return { markup: parts.join(""), bottom: bottom + sizes.margin };
}
