/**
 * Markers are pairs of HTML comments around generated text, such as `<!-- lines: PATH -->12<!-- /lines -->`. They are
 * invisible when rendered. Markers inside code are only examples, and are ignored.
 */
import { maskCode } from "@workbook/course/internal/pages/markdown";

export interface Marker {
  /** The name of the producer of the text: `counterexample`. */
  readonly name: string;
  /** The opening comment as it is written. */
  readonly opening: string;
  /** The positional arguments. */
  readonly args: readonly string[];
  /** The `key=value` arguments. */
  readonly options: Readonly<Record<string, string>>;
  /** The line of the opening comment, counted from 1. */
  readonly line: number;
  /** The text between the two comments, and its offsets in the page. */
  readonly body: string;
  readonly from: number;
  readonly to: number;
}

/** An error in a page, with its line. */
export class PageError extends Error {
  readonly line: number;

  constructor(line: number, message: string) {
    super(message);
    this.line = line;
  }
}

/** `<!-- name: words -->`, or `<!-- /name -->`. */
const comment = /<!--\s*(?:\/(?<closed>[a-z-]+)|(?<opened>[a-z-]+):(?<rest>[^>]*?))\s*-->/g;

interface OpeningMarker {
  readonly name: string;
  readonly rest: string;
  readonly text: string;
  readonly line: number;
  readonly from: number;
}

/** @throws PageError if the markers are unbalanced */
export function parseMarkers(page: string): Marker[] {
  const prose = maskCode(page);
  const markers: Marker[] = [];
  let open: OpeningMarker | undefined;
  for (const { 0: text, index, groups = {} } of prose.matchAll(comment)) {
    const line = lineAt(page, index);
    const { closed: closingName, opened: openingName, rest = "" } = groups;
    if (closingName !== undefined) {
      if (open?.name !== closingName)
        throw new PageError(line, `${text} has no matching opening marker${open ? `; ${open.text} is open` : ""}`);
      markers.push(closeMarker(open, page, index));
      open = undefined;
    } else if (openingName !== undefined) {
      if (open) throw unclosedError(open);
      open = { name: openingName, rest, text, line, from: index + text.length };
    }
  }
  if (open) throw unclosedError(open);
  return markers;
}

function closeMarker({ name, rest, text, line, from }: OpeningMarker, page: string, to: number): Marker {
  const words = rest.split(/\s+/).filter((word) => word !== "");
  const pairs = words.filter((word) => word.includes("="));
  const options = Object.fromEntries(pairs.map((pair) => pair.split(/=(.*)/)));
  const args = words.filter((word) => !word.includes("="));
  return { name, opening: text, args, options, line, body: page.slice(from, to), from, to };
}

function unclosedError({ name, text, line }: OpeningMarker): PageError {
  return new PageError(line, `${text} is not closed; add <!-- /${name} --> after it`);
}

/** Counted from 1. */
export function lineAt(text: string, offset: number): number {
  return text.slice(0, offset).split("\n").length;
}
