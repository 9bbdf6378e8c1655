/**
 * The horizontal layout of a compact board. From left to right, it has the events' numbers, the lanes below their
 * names, the event, and notes on what the node does.
 */
import type { Measure } from "./measure.ts";
import type { ArrowOnBoard, RowOnBoard, RunOnBoard } from "./run.ts";

export interface Columns {
  /** More than is available if the lanes leave no room for text. */
  readonly width: number;
  readonly gap: number;
  laneX(lane: number): number;
  /** The line of each lane's name. A name that would touch another goes on a lower line. */
  readonly levels: readonly number[];
  /** The right edge of the names on the lowest line. */
  readonly namesRight: number;
  readonly textLeft: number;
  /** The width of the events' column. On a phone it is 0, so that each note follows its event. */
  readonly eventWidth: number;
}

/** A phrase about what a node does. */
export interface Note {
  readonly text: string;
  readonly isCode?: boolean;
}

/** A row's text. */
export interface RowText {
  readonly event: string;
  /** The lane whose color the event has. */
  readonly lane: number | undefined;
  readonly isMessage: boolean;
  /** The most significant first. */
  readonly notes: readonly Note[];
}

/** Below this width, the two columns of text merge. */
const phoneWidth = 480;
const minTextWidth = 170;
const columnGap = 12;
const codeCharacterWidth = 7.3;
const eventFontSize = 13;
/** The share of a line that wrapped text fills, because it breaks between words. */
const wrappedFill = 0.85;

const phoneSpacing = { firstLaneX: 44, minGap: 22, textMargin: 16 };
const desktopSpacing = { firstLaneX: 58, minGap: 28, textMargin: 26 };
/** The lanes of a large cluster may be closer together, on any screen. */
const largeCluster = { minLanes: 9, minGap: 16 };

export function layOutColumns(
  run: RunOnBoard,
  texts: readonly RowText[],
  available: number,
  measure: Measure,
): Columns {
  const isPhone = available < phoneWidth;
  const gaps = Math.max(1, run.lanes.length - 1);
  const spacing = isPhone ? phoneSpacing : desktopSpacing;
  const { minGap } = run.lanes.length >= largeCluster.minLanes ? largeCluster : spacing;
  const maxGap = isPhone ? 28 : available / 9;
  const gap = Math.round(Math.max(minGap, Math.min(maxGap, (available * 0.31) / gaps)));
  const laneX = (lane: number) => spacing.firstLaneX + lane * gap;

  const textLeft = laneX(run.lanes.length - 1) + spacing.textMargin;
  const width = Math.max(available, textLeft + minTextWidth);
  const eventWidth = isPhone ? 0 : fitEventColumn(texts, width - textLeft, measure);

  const nameWidths = run.lanes.map(({ title, fault }) => measure(fault ? `${title} ✗` : title, 12));
  return { width, gap, laneX, textLeft, eventWidth, ...stackNames(nameWidths, laneX) };
}

/** The longest tenth of the events may reach into the notes' column, so that they don't narrow it for every row. */
function fitEventColumn(texts: readonly RowText[], textWidth: number, measure: Measure): number {
  const widths = texts
    .map(({ event }) => measure(event, eventFontSize) + columnGap)
    .sort((left, right) => left - right);
  const longCount = Math.floor(widths.length * 0.1);
  const isUsual = (width: number, index: number) => width <= textWidth * 0.35 || index < widths.length - longCount;

  const usualWidth = widths.findLast(isUsual) ?? 0;
  return Math.round(Math.min(textWidth * 0.45, Math.max(64, usualWidth)));
}

/** Puts each name on the highest line that has room for it. */
function stackNames(widths: readonly number[], laneX: Columns["laneX"]): Pick<Columns, "levels" | "namesRight"> {
  const rightEdges: number[] = [];
  const levels = widths.map((width, lane) => {
    const left = Math.max(4, laneX(lane) - width / 2);
    const free = rightEdges.findIndex((edge) => edge + 6 <= left);
    const level = free < 0 ? rightEdges.length : free;
    rightEdges[level] = left + width;
    return level;
  });
  return { levels, namesRight: rightEdges.at(-1) ?? 0 };
}

/** @param sent the messages that the row sends. Those that never arrive have no row of their own to name them. */
export function describeRow(row: RowOnBoard, sent: readonly ArrowOnBoard[]): RowText {
  const { summary = { event: row.caption }, change, storesNothing, marks } = row;
  const { event, sender, actions = [], records = [] } = summary;
  const undelivered = sent.filter(({ end }) => end.kind !== "delivered");
  const sends = new Set(undelivered.map(({ label }) => `sends ${label}`));
  const storage = storesNothing ? [...records, "stores nothing"] : records;
  // `change` has up to two changes, and then a line such as "and 3 more", which is skipped here.
  const changes = change?.split("\n").slice(0, 2) ?? [];

  const notes = [
    ...actions.map((text) => ({ text })),
    ...changes.map((text) => ({ text, isCode: true })),
    ...[...storage, ...sends].map((text) => ({ text })),
  ];
  const ownLane = row.number === undefined ? undefined : marks[0]?.lane;
  return { event, lane: sender ?? ownLane, isMessage: sender !== undefined, notes };
}

/** For each of a row's notes, the number of lines that it takes together with those before it. */
export function countNoteLines({ event, notes }: RowText, columns: Columns, measure: Measure): number[] {
  const { width, textLeft, eventWidth } = columns;
  const room = Math.max(1, width - textLeft - Math.max(eventWidth, measure(event, eventFontSize) + columnGap) - 16);

  let total = 0;
  return notes.map(({ text, isCode }) => {
    total += (isCode ? text.length * codeCharacterWidth : measure(text, 12, 400)) + 8;
    return total <= room ? 1 : Math.ceil(total / (room * wrappedFill));
  });
}
