/**
 * Spreads the board's lanes so that every heading fits. If even two lines of small type aren't enough, the board
 * scrolls sideways.
 */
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

/** @param minWidth the width from which the rows have captions */
export function spreadLanes(
  headings: readonly Heading[],
  available: number,
  measure: Measure,
  minWidth: number,
): Lanes {
  const halves = (nameSize: number, stateSize: number, shorten = (state: string) => state) =>
    headings.map(({ title, states }) => {
      const widths = [...new Set(states)].map((state) => measure(shorten(state), stateSize));
      return Math.max(30, measure(title, nameSize), ...widths) / 2 + 4;
    });

  const large = halves(15, 13);
  const small = halves(12, 11, shortenState);
  const captionWidth = Math.min(300, Math.max(220, available * 0.27));
  const captions = available >= minWidth && captionWidth + 2 * sum(small) <= available;
  const first = captions ? captionWidth : Math.max(46, available * 0.13);
  const last = available - (captions ? 92 : 44);

  // The gaps grow slightly from lane to lane. Otherwise the arrows of a broadcast would often lie on top of each other.
  const share = (lane: number) => (lane / Math.max(1, headings.length - 1)) ** 1.2;
  let xs = headings.map((_, lane) => first + share(lane) * (last - first));
  const fits = (needs: readonly number[]) => {
    // A heading at the edge moves inward.
    const centers = xs.map((x, lane) => Math.max(needs[lane]!, Math.min(x, available - needs[lane]!)));
    return centers.slice(1).every((x, before) => x - centers[before]! >= needs[before]! + needs[before + 1]!);
  };

  const isCrowded = !fits(large);
  const start = Math.max(0, (captions ? first : 46) - small[0]!);
  const slack = available - start - 2 * sum(small);
  const isStaggered = slack < 0 && !fits(small);

  let width = available;
  if (isStaggered) {
    const left = start + small[0]!;
    const right = small.at(-1)!;
    const gap = Math.max(...small, (available - left - right) / Math.max(1, xs.length - 1));
    xs = xs.map((_, lane) => left + lane * gap);
    width = Math.max(available, Math.round(xs.at(-1)! + right));
  } else if (!fits(small))
    xs = small.map((half, lane) => start + 2 * sum(small.slice(0, lane)) + half + (lane * slack) / (xs.length - 0.5));

  const laneX = (lane: number) => Math.round(xs[lane] ?? last);
  return {
    width,
    captions,
    isCrowded,
    isStaggered,
    left: captions ? laneX(0) - 20 : 0,
    gap: laneX(1) - laneX(0),
    laneX,
  };
}

export function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

export function describeState({ status, memory: { decision, forgotten } }: Pick<Snapshot, "status" | "memory">) {
  if (status !== "up") return status === "down" ? "has crashed" : status;
  if (decision === undefined) return "";
  return forgotten ? `forgot ${decision}` : decision === "commit" ? "has committed" : "has aborted";
}

export function shortenState(state: string): string {
  return state.replace("has ", "");
}
