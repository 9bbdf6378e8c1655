/** Draws lines of the learner's code for a terminal, each with its number and a margin. */
import { displayWidth, printable, wrap, wrapWithin } from "../strings/printable.ts";
import type { NotedLine } from "../words/path-notes.ts";
import { TextLine } from "./text-line.ts";

export type CodeLine = Pick<NotedLine, "file" | "line" | "text" | "note"> & Partial<NotedLine>;

/** The columns for a line's number and its `+`. */
const gutter = 6;
const minCodeColumns = 8;
const maxRowsPerLine = 3;
/** The margin begins at this share of the width, if the code and the margin allow. */
const marginShare = 0.6;
/** The fewest columns between the code and its margin. */
const marginGap = 2;

export function drawParagraph(text: string, width: number): TextLine[] {
  const parts = text === "" ? [] : wrap(printable(text), width);
  return parts.map((part) => new TextLine(width).write(0, part, "name"));
}

/** A header with its place, and lines of its function, without the indentation that they all share. */
export function drawFunction(header: CodeLine, place: string, body: readonly CodeLine[], width: number): TextLine[] {
  const expandTabs = ({ text }: CodeLine) => printable(text.replaceAll("\t", "  "));
  const indentation = Math.min(...[header, ...body].map((line) => Math.max(0, expandTabs(line).search(/\S/))));
  const unindent = (line: CodeLine) => ({ ...line, text: expandTabs(line).slice(indentation) });

  // A function on one line is its own header.
  const [first = header, ...rest] =
    body[0]?.line === header.line ? body : [{ ...header, note: "", ran: false }, ...body];
  return [
    ...drawCodeLine(unindent(first), place, width),
    ...rest.flatMap((line) => drawCodeLine(unindent(line), "", width)),
  ];
}

/** The margin has the note and the place. If it doesn't fit beside the code, it goes below. */
export function drawCodeLine(line: CodeLine, place: string, width: number): TextLine[] {
  const { text, note, ran, isCut, isChanged } = line;
  const margin = printable([note && `← ${note}`, place].filter(Boolean).join("  "));

  // A line that didn't run is clipped to leave room for its place, while the end of any other may be what is wrong.
  const isClipped = !ran && !isCut;
  const columns = Math.max(minCodeColumns, width - gutter - (isClipped ? displayWidth(margin) + marginGap : 0));
  const pieces = wrapCode(printable(text), columns, isClipped ? 1 : maxRowsPerLine);
  // "emit" has no color. Without a style, the code would bypass the painter, which escapes it for a picture.
  const rows = pieces.map((piece) => new TextLine(width).write(gutter, piece, "emit"));
  rows[0]?.write(0, `${line.line}`.padStart(gutter - 2), "muted").write(gutter - 2, isChanged ? "+" : "", "commit");

  const style = isCut || place !== "" ? "name" : "send";
  const codeEnd = gutter + displayWidth(pieces.at(-1) ?? "") + marginGap;
  const lastColumn = width - displayWidth(margin);
  const column = Math.min(Math.floor(width * marginShare), lastColumn);
  if (margin === "" || codeEnd <= lastColumn) {
    rows.at(-1)?.write(Math.max(codeEnd, column), margin, style);
    return rows;
  }

  const start = Math.max(gutter + 4, column);
  const below = wrap(margin.replace("←", "↑"), Math.max(1, width - start));
  return [...rows, ...below.map((part) => new TextLine(width).write(start, part, style))];
}

function wrapCode(text: string, columns: number, maxRows: number): string[] {
  if (displayWidth(text) <= columns) return [text];

  const code = text.trimStart();
  const indentation = " ".repeat(Math.min(text.length - code.length, columns / 2));
  const pieces = wrapWithin(code, columns - indentation.length - 2, maxRows);
  return pieces.map((piece, index) => indentation + (index === 0 ? piece : `  ${piece}`));
}
