/**
 * How a suite reports to `npm test`: as lines of JSON in its log. turbo replays the log of a cached task, so the
 * results of a suite that didn't have to run arrive in the same way.
 */
import type { ResultGroup } from "../cli/tally.ts";

export type SuiteEvent =
  | { readonly kind: "progress"; readonly text: string }
  | { readonly kind: "ended"; readonly id: string; readonly runId: string; readonly group: ResultGroup };

const marker = "suite-event ";

export function formatEvent(event: SuiteEvent): string {
  return marker + JSON.stringify(event);
}

/** `undefined` for any other line, and for one that was cut off when its suite was stopped. */
export function parseEvent(line: string): SuiteEvent | undefined {
  try {
    return line.startsWith(marker) ? JSON.parse(line.slice(marker.length)) : undefined;
  } catch {
    return undefined;
  }
}
