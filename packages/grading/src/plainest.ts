/**
 * Internal: which failure a grade shows, namely the plainest one of the earliest step. It reads no files, so the site can use it too.
 *
 * @packageDocumentation
 */
import type { RequirementRecord } from "@workbook/grading-core";
import { classifyMiss } from "@workbook/harness/internal";

type Failure = Pick<RequirementRecord, "status" | "run">;

/** A lesson's steps, each with its requirements by id. */
type Steps = readonly { readonly requirements: Readonly<Record<string, unknown>> }[];

/** A requirement during a grade. */
export interface Standing {
  readonly id: string;
  readonly visibility: string;
  /** Absent until the requirement has ended. */
  readonly status?: RequirementRecord["status"] | undefined;
  /** A failure's {@link rankPlainness}. */
  readonly plainness?: number | undefined;
}

/**
 * A requirement's place in the order of fixing: the number of its step, 0 if no step lists it, and after all steps if it's hidden.
 * Grading in this order finds the failure to show soonest.
 */
export function findStage(steps: Steps, { id, visibility }: Pick<Standing, "id" | "visibility">): number {
  if (visibility === "hidden") return steps.length + 1;
  return steps.findIndex(({ requirements }) => Object.hasOwn(requirements, id)) + 1;
}

/**
 * The failure to show, once no requirement that is still running could take its place. So the answer doesn't depend on the order in which
 * the requirements end, and it never changes during a grade.
 *
 * @param standings all requirements of the grade in the order of their files, which breaks ties
 */
export function findFailureToShow<T extends Standing>(steps: Steps, standings: readonly T[]): T | undefined {
  const candidates = standings.filter(({ status }) => status !== "passed" && status !== "not-started");
  const firstStage = Math.min(...candidates.map((one) => findStage(steps, one)));
  const rivals = candidates.filter((one) => findStage(steps, one) === firstStage);
  if (rivals.some(({ status }) => status === undefined)) return undefined;
  return rivals.sort((one, other) => (one.plainness ?? 0) - (other.plainness ?? 0))[0];
}

/**
 * Orders failures, the plainest first: code that doesn't load, a violated invariant, a run that gets stuck, a livelock, and a search
 * without a verdict. Within each kind, the shorter run comes first.
 */
export function comparePlainness(one: Failure, other: Failure): number {
  return rankPlainness(one) - rankPlainness(other);
}

/** More events than any run has. */
const kindWeight = 2 ** 32;

/** A failure's place in that order, as a number that can be stored without its run. */
export function rankPlainness(failure: Failure): number {
  return rankKind(failure) * kindWeight + (failure.run?.steps.length ?? 0);
}

function rankKind({ status, run }: Failure): number {
  if (!run) return status === "failed" ? 0 : 4;
  const { violation } = run;
  if (violation?.loopFrom !== undefined) return 3;
  return !violation || violation.waits || classifyMiss(violation) ? 2 : 1;
}
