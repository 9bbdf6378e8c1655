/**
 * The text of an event in a compact diagram, as short phrases: `gets prepare; forces prepared; sends yes`. Each phrase
 * has a weight, and the lightest are dropped when the text doesn't fit.
 */
import { itemAt, lastOf, type NonEmpty } from "@workbook/harness/internal";
import type { ChangeLine } from "../analysis/changes.ts";
import type { Layout } from "../layout/layout.ts";
import type { MarkKind } from "../layout/rows.ts";
import { clip, displayWidth, shortenNames, wrap } from "../printable.ts";
import { listParts, type Part } from "../text/step-text.ts";
import type { TextLine, TextStyle } from "../text/text-chart.ts";

/** How much a phrase matters. */
export const Weight = {
  /** A timer that is set or cancelled. */
  timer: 0,
  /** A field that gains a value, or the part of a label that an arrow has no room for. */
  detail: 1,
  send: 2,
  /** A log write, an emitted observation, a change that removes or overwrites data, or the note "stores nothing". */
  record: 3,
  /** The event's trigger, a decision, a crash, or the end of a stuck node's last timer. */
  essential: 6,
} as const;

export interface Phrase {
  readonly text: string;
  readonly weight: number;
  readonly kind: MarkKind | "change" | "network";
  /** The lane of the node that acts; absent for the network. */
  readonly lane?: number | undefined;
  /** The number of the message that arrives or leaves. */
  readonly message?: number | undefined;
  /** True for the rest of a phrase that was too long for its line. */
  readonly isContinued?: boolean;
}

/** A message that lists a hundred rows would otherwise fill the screen. */
const maxPhraseColumns = 160;

/** An event's trigger, its effects in order, and then what it changed. */
export function listPhrases(layout: Layout, row: number, changes: readonly ChangeLine[]): Phrase[] {
  const weigh = ({ isEssential, mark }: Part) => {
    if (isEssential) return Weight.essential;
    return mark?.kind === "send" ? Weight.send : Weight.record;
  };

  const actions = listParts(layout, row).map((part): Phrase => {
    const { kind = "network", lane, message } = part.mark ?? {};
    return {
      text: clip(shortenNames(part.text), maxPhraseColumns) + part.ending,
      weight: weigh(part),
      kind,
      lane,
      message,
    };
  });
  const lane = actions[0]?.lane;
  const changed = changes.map(
    (change): Phrase => ({ text: change.text, weight: weighChange(change), kind: "change", lane }),
  );
  return [...actions, ...changed];
}

function weighChange({ loss, topic }: ChangeLine): number {
  if (topic === "last timer") return Weight.essential;
  if (topic === "timer") return Weight.timer;
  return loss || topic === "nothing stored" ? Weight.record : Weight.detail;
}

/** The phrases of one line. */
export type PackedLine = NonEmpty<Phrase>;

export interface PackedEvent {
  readonly lines: readonly PackedLine[];
  /** The phrases that are missing or cut short. */
  readonly omitted: readonly Phrase[];
}

const separator = "; ";
const ellipsis = " …";
/** A phrase that is truncated to fewer columns than this isn't worth showing. */
const minCutColumns = 16;

/**
 * Fills lines with whole phrases, in their order. If they don't all fit, the lightest are left out, and an ellipsis
 * says so.
 *
 * @param startsLine true for a phrase that may not follow another on its line
 */
export function packPhrases(
  phrases: readonly Phrase[],
  { columns, maxLines }: { readonly columns: number; readonly maxLines: number },
  startsLine: (phrase: Phrase, previous: Phrase) => boolean = () => false,
): PackedEvent {
  const byWeight = phrases.toSorted((left, right) => right.weight - left.weight);
  // Lays out the `count` heaviest phrases in their original order. `lastText` is a truncated text for the lightest of
  // them. That phrase then counts as omitted, and no ellipsis is added, because a truncated text has its own.
  const pack = (count: number, lastText?: string) => {
    const kept = byWeight.slice(0, count);
    const omitted = byWeight.slice(lastText === undefined ? count : count - 1);
    const shown = phrases
      .filter((phrase) => kept.includes(phrase))
      .map((phrase) => (lastText !== undefined && phrase === kept.at(-1) ? { ...phrase, text: lastText } : phrase));
    const last = shown.at(-1);
    const needsEllipsis = last && lastText === undefined && omitted.some(({ weight }) => weight > Weight.timer);
    const marked = needsEllipsis ? shown.with(-1, { ...last, text: last.text + ellipsis }) : shown;
    return { lines: fillLines(marked, columns, startsLine), omitted };
  };
  const fits = ({ lines }: PackedEvent) => lines.length <= maxLines;

  // Start from an upper bound, the number of phrases that would fit if line breaks wasted no space, and count down.
  let room = maxLines * (columns + separator.length);
  let count = byWeight.filter(({ text }) => {
    room -= text.length + separator.length;
    return room >= 0;
  }).length;
  while (count > 0 && !fits(pack(count))) count--;

  const packed = pack(count);
  const next = byWeight[count];
  const comesLast = next && byWeight.slice(0, count).every((kept) => phrases.indexOf(kept) < phrases.indexOf(next));
  if (!comesLast || next.weight === Weight.timer) return packed;

  // Fill the rest of the last line with the beginning of the heaviest omitted phrase. That line has to be measured
  // without its ellipsis, so `pack` gets the unchanged text as `lastText`, which only turns the ellipsis off.
  const usedColumns =
    count === 0
      ? 0
      : displayWidth(joinPhrases(lastOf(pack(count, itemAt(byWeight, count - 1).text).lines)) + separator);
  const spareColumns = columns - usedColumns;
  if (count > 0 && spareColumns < minCutColumns) return packed;
  const withBeginning = pack(count + 1, clip(next.text + ellipsis, spareColumns));
  return fits(withBeginning) ? withBeginning : packed;
}

function joinPhrases(phrases: readonly Phrase[]): string {
  return phrases.map(({ text }) => text).join(separator);
}

function fillLines(
  phrases: readonly Phrase[],
  columns: number,
  startsLine: (phrase: Phrase, previous: Phrase) => boolean,
): PackedLine[] {
  const lines: [Phrase, ...Phrase[]][] = [];
  let usedColumns = 0;
  for (const phrase of phrases) {
    const line = lines.at(-1);
    const { width, pieces } = measure(phrase, columns);
    const fitsLine = line && usedColumns + separator.length + width <= columns && !startsLine(phrase, lastOf(line));
    if (fitsLine) {
      line.push(phrase);
      usedColumns += separator.length + width;
    } else {
      for (const [index, text] of pieces.entries()) lines.push([{ ...phrase, text, isContinued: index > 0 }]);
      usedColumns = pieces.length === 1 ? width : displayWidth(lastOf(pieces));
    }
  }
  return lines;
}

function measure({ text }: Phrase, columns: number): { width: number; pieces: readonly string[] } {
  const width = displayWidth(text);
  return { width, pieces: width <= columns ? [text] : wrap(text, columns) };
}

/** Writes a line's phrases from a column on, each in the style of its kind. */
export function writePhrases(line: TextLine, column: number, phrases: PackedLine): TextLine {
  let at = column;
  for (const [index, { text, kind }] of phrases.entries()) {
    const piece = index < phrases.length - 1 ? text + separator : text;
    line.write(at, piece, styleOf(kind));
    at += displayWidth(piece);
  }
  return line;
}

export function styleOf(kind: Phrase["kind"]): TextStyle {
  if (kind === "change") return "write";
  return kind === "network" ? "lost" : kind;
}
