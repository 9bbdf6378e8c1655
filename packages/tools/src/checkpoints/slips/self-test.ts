/** The sample of slips in a grader's self-test. Its sizes are counts, so every machine grades the same slips. */
import type { Result } from "../../cli/tally.ts";
import { checkSlips } from "./check.ts";

/** The exercises whose slips are cheap enough for the gate, with the number of slips per step. */
export const slipsInGate: ReadonlyMap<string, number> = new Map([
  ["00-warm-up", 10],
  ["01-two-phase-commit", 10],
  ["04-saga", 10],
]);

/** The number of slips per step of every other exercise, which `.ci/release` grades. */
const slipsInRelease = 1;

export function checkSlipSample(root: string, id: string): Promise<Result> {
  return checkSlips(root, id, { sample: { size: slipsInGate.get(id) ?? slipsInRelease, seed: 1 } });
}
