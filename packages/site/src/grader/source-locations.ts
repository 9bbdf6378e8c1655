/** Source locations in messages: `coordinator.ts:31`, or with a column `coordinator.ts:31:7`. */

/** Lines and columns start at 1. */
export interface SourceLocation {
  readonly path: string;
  readonly line: number;
  readonly column?: number | undefined;
}

interface Segment {
  readonly text: string;
  readonly location?: SourceLocation;
}

const pattern = /([\w./-]+\.(?:m?[jt]s|json)):(\d+)(?::(\d+))?/g;

/** Splits a message into plain text and locations, so that the locations can become links. */
export function splitAtLocations(message: string): readonly Segment[] {
  const segments: Segment[] = [];
  let from = 0;

  for (const match of message.matchAll(pattern)) {
    const [text, path = "", line, column] = match;
    if (match.index > from) segments.push({ text: message.slice(from, match.index) });
    const location = { path, line: Number(line), column: column === undefined ? undefined : Number(column) };
    segments.push({ text, location });
    from = match.index + text.length;
  }

  return from < message.length ? [...segments, { text: message.slice(from) }] : segments;
}
