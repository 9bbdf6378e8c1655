/**
 * Spreads the board's lanes so that every heading fits. If even two lines of small type aren't enough, the board
 * scrolls sideways.
 */
import { firstOf, itemAt, lastOf } from "@workbook/harness/internal";
import type { Snapshot } from "../analysis/snapshots.ts";
import type { Measure } from "./measure.ts";

/** The height of the header with the nodes' names. */
export const headHeight = 60;

export interface Lanes {
  readonly width: number;
  /** True if the rows have captions. */
  readonly captions: boolean;
  /** True if the headings need their small type. */
  readonly isCrowded: boolean;
  /** True if the headings alternate between two lines, because they don't fit on one. */
  readonly isStaggered: boolean;
  /** The left edge of the diagram, to the right of the captions. */
  readonly left: number;
  /** The distance between the first two lanes. */
  readonly gap: number;
  laneX(lane: number): number;
}

/** A node's name, and every status that can appear below it. */
export interface Heading {
  readonly title: string;
  readonly states: readonly string[];
}

/** The font sizes of a heading's two lines, and the wording of its status. */
interface HeadingStyle {
  readonly titleSize: number;
  readonly stateSize: number;
  formatState(state: string): string;
}

const largeType: HeadingStyle = { titleSize: 15, stateSize: 13, formatState: (state) => state };
const smallType: HeadingStyle = { titleSize: 12, stateSize: 11, formatState: shortenState };

const minHeadingWidth = 30;
const headingPadding = 4;
const minFirstLaneX = 46;

/** @param minWidth the width from which the rows have captions */
export function spreadLanes(
  headings: readonly Heading[],
  available: number,
  measure: Measure,
  minWidth: number,
): Lanes {
  const largeHalves = headings.map((heading) => measureHalfWidth(heading, largeType, measure));
  const smallHalves = headings.map((heading) => measureHalfWidth(heading, smallType, measure));
  const captionWidth = Math.min(300, Math.max(220, available * 0.27));
  const captions = available >= minWidth && captionWidth + 2 * sum(smallHalves) <= available;
  const firstX = captions ? captionWidth : Math.max(minFirstLaneX, available * 0.13);
  const lastX = available - (captions ? 92 : 44);

  // The gaps grow slightly from lane to lane. Otherwise the arrows of a broadcast would often lie on top of each other.
  const share = (lane: number) => (lane / Math.max(1, headings.length - 1)) ** 1.2;
  const preferredXs = headings.map((_, lane) => firstX + share(lane) * (lastX - firstX));
  const isCrowded = !headingsFit(preferredXs, largeHalves, available);

  const minX = captions ? firstX : minFirstLaneX;
  const { xs, width, isStaggered } = headingsFit(preferredXs, smallHalves, available)
    ? { xs: preferredXs, width: available, isStaggered: false }
    : packLanes(smallHalves, minX, available);

  const laneX = (lane: number) => Math.round(xs[lane] ?? lastX);
  const left = captions ? laneX(0) - 20 : 0;
  return { width, captions, isCrowded, isStaggered, left, gap: laneX(1) - laneX(0), laneX };
}

/** The room that a heading needs on each side of its lane. */
function measureHalfWidth({ title, states }: Heading, style: HeadingStyle, measure: Measure): number {
  const stateWidths = [...new Set(states)].map((state) => measure(style.formatState(state), style.stateSize));
  return Math.max(minHeadingWidth, measure(title, style.titleSize), ...stateWidths) / 2 + headingPadding;
}

function headingsFit(xs: readonly number[], halfWidths: readonly number[], available: number): boolean {
  const headings = halfWidths.map((half, lane) => {
    // A heading at the edge moves inward.
    const center = Math.max(half, Math.min(itemAt(xs, lane), available - half));
    return { center, half };
  });

  return headings.every(({ center, half }, lane) => {
    const previous = headings[lane - 1];
    return !previous || center - previous.center >= previous.half + half;
  });
}

/** Spaces the lanes by the widths of their headings. If those need two lines, it spaces them evenly instead. */
function packLanes(halfWidths: readonly number[], minX: number, available: number) {
  const count = halfWidths.length;
  const start = Math.max(0, minX - firstOf(halfWidths));
  const slack = available - start - 2 * sum(halfWidths);
  if (slack >= 0) {
    const widthBefore = (lane: number) => 2 * sum(halfWidths.slice(0, lane));
    const xs = halfWidths.map((half, lane) => start + widthBefore(lane) + half + (lane * slack) / (count - 0.5));
    return { xs, width: available, isStaggered: false };
  }

  const leftMargin = start + firstOf(halfWidths);
  const rightMargin = lastOf(halfWidths);
  const gap = Math.max(...halfWidths, (available - leftMargin - rightMargin) / Math.max(1, count - 1));
  const xs = halfWidths.map((_, lane) => leftMargin + lane * gap);
  return { xs, width: Math.max(available, Math.round(lastOf(xs) + rightMargin)), isStaggered: true };
}

export function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

export function describeState({ status, memory: { decision, forgotten } }: Pick<Snapshot, "status" | "memory">) {
  if (status === "down") return "has crashed";
  if (status !== "up") return status;

  if (decision === undefined) return "";
  if (forgotten) return `forgot ${decision}`;
  return decision === "commit" ? "has committed" : "has aborted";
}

export function shortenState(state: string): string {
  return state.replace("has ", "");
}
