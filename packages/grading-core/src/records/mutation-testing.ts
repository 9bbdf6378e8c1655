/**
 * Mutation testing of a learner's own tests: they should accept each of the course's correct protocols, and catch its
 * mutants. The terminal, the browser and class grading share this code. The result doesn't depend on the number of
 * workers.
 */
import { stepsAfterStarts, type Trace } from "@workbook/harness";
import { decodeToken } from "@workbook/token";
import type { Depth } from "../settings.ts";
import type { RequirementRecord } from "./record.ts";

/** A protocol of the course. */
export interface TestedProtocol {
  /** True if the protocol is correct, and false for a mutant. */
  readonly isRight: boolean;
  /** The token of a mutant's shortest known counterexample. */
  readonly run?: string | undefined;
}

/** The verdict of one test on one protocol, with its counterexample. */
export type TestRecord<R = Trace> = Pick<
  RequirementRecord,
  "id" | "title" | "status" | "message" | "code" | "detail" | "fault" | "elapsedMs"
> & { readonly run?: R | undefined };

/** Runs the test with this index against one protocol, in a worker that has loaded the tests. */
export type TestRunner<P, R> = (test: number, protocol: P) => Promise<TestRecord<R>>;

export interface MutationTrial<P, R> {
  /** The number of tests. */
  readonly tests: number;
  /** The protocols, the reference first. */
  readonly protocols: readonly P[];
  readonly runners: readonly TestRunner<P, R>[];
  /** Receives a line of progress. */
  readonly onProgress: (text: string) => void;
  /** Ends the trial. Its result is then incomplete. */
  readonly signal: AbortSignal;
}

/** The verdict on a learner's tests. */
export interface JudgedTests<P, R = Trace> {
  readonly tests: readonly {
    /** True if the test accepts every correct protocol. Only such a test can catch a bug. */
    readonly isRight: boolean;
    /**
     * The record for the first correct protocol that the test does not accept; if it accepts all, for the reference.
     */
    readonly record: TestRecord<R>;
  }[];
  /**
   * The number of correct protocols, and of those that every test accepts. A test that rejects the reference skips the
   * rest.
   */
  readonly right: { readonly accepted: number; readonly outOf: number };
  /** The number of buggy protocols, and of those that a test rejects. */
  readonly wrong: { readonly caught: number; readonly outOf: number };
  /** The buggy protocols that no test rejects. */
  readonly missed: readonly P[];
}

/** Only counterexamples for correct protocols are shown, so only those need shrinking. */
export function depthFor({ isRight }: TestedProtocol): Depth {
  return isRight ? "full" : "found";
}

/** Runs the tests against the protocols, and skips the pairs that can't change the result. */
export async function runMutationTests<P extends TestedProtocol, R>(
  trial: MutationTrial<P, R>,
): Promise<JudgedTests<P, R>> {
  const correctProtocols = trial.protocols.filter(({ isRight }) => isRight);
  const buggyProtocols = trial.protocols.filter(({ isRight }) => !isRight);

  const referenceVerdicts = await runPairs(trial, [...Array(trial.tests).keys()], correctProtocols.slice(0, 1));
  const passingTests = referenceVerdicts.filter(({ record }) => record.status === "passed").map(({ test }) => test);
  const verdicts = [...referenceVerdicts, ...(await runPairs(trial, passingTests, correctProtocols.slice(1)))];

  const rejections = verdicts.filter(({ record }) => record.status !== "passed");
  const rejectedProtocols = new Set(rejections.map(({ protocol }) => protocol));
  const testVerdicts = referenceVerdicts.map(({ test, record }) => {
    const rejection = rejections.find((verdict) => verdict.test === test);
    return { test, isRight: !rejection, record: rejection?.record ?? record };
  });

  // Fast tests go first, because a mutant that is caught skips the remaining tests.
  const fastestFirst = testVerdicts
    .filter(({ isRight }) => isRight)
    .sort((a, b) => a.record.elapsedMs - b.record.elapsedMs);
  const soundTests = fastestFirst.map(({ test }) => test);
  const caught = new Set<P>();
  await runPairs(trial, soundTests, buggyProtocols, caught);

  const acceptsReference = referenceVerdicts.length > 0 && passingTests.length === referenceVerdicts.length;
  const accepted = acceptsReference ? correctProtocols.length - rejectedProtocols.size : 0;
  return {
    tests: testVerdicts.map(({ isRight, record }) => ({ isRight, record })),
    right: { accepted, outOf: correctProtocols.length },
    wrong: { caught: caught.size, outOf: buggyProtocols.length },
    missed: buggyProtocols.filter((protocol) => !caught.has(protocol)),
  };
}

/**
 * Runs each test against each protocol, test by test.
 *
 * @param caught collects the protocols that a test rejects; these skip the remaining tests
 */
async function runPairs<P, R>(
  { runners, onProgress, signal }: MutationTrial<P, R>,
  tests: readonly number[],
  protocols: readonly P[],
  caught?: Set<P>,
) {
  const pairs = tests.flatMap((test) => protocols.map((protocol) => ({ test, protocol })));
  const verdicts: { readonly test: number; readonly protocol: P; readonly record: TestRecord<R> }[] = [];
  let next = 0;

  const work = async (run: TestRunner<P, R>) => {
    while (next < pairs.length && !signal.aborted) {
      const index = next++;
      const { test, protocol } = pairs[index]!;
      if (caught?.has(protocol)) continue;

      onProgress(`${caught ? "buggy" : "correct"} protocols: ${index} of ${pairs.length} verdicts`);
      const record = await run(test, protocol);
      verdicts[index] = { test, protocol, record };

      if (isCatch(record) && !signal.aborted) caught?.add(protocol);
    }
  };

  await Promise.all(runners.map(work));
  return verdicts.filter((verdict) => verdict !== undefined);
}

/** Whether a test has caught a mutant. So has a search that finishes for the correct protocols, but not for this one. */
export function isCatch({ status, fault }: TestRecord<unknown>): boolean {
  return status === "failed" || fault === "unfinished";
}

/** The surviving mutant with the shortest known counterexample, if any is known. */
export function shortestMissed<P extends TestedProtocol>(missed: readonly P[]): (P & { run: string }) | undefined {
  const withRuns = missed.filter((protocol): protocol is P & { run: string } => protocol.run !== undefined);
  const measured = withRuns.map((protocol) => ({
    protocol,
    steps: stepsAfterStarts(decodeToken(protocol.run).choices),
  }));
  const [shortest] = measured.sort((left, right) => left.steps - right.steps);
  return shortest?.protocol;
}

/** A one-line summary of the result. */
export function summarizeTests({ tests, right, wrong }: JudgedTests<unknown, unknown>): string {
  const caught = `${wrong.caught} of ${wrong.outOf} bugs`;
  if (!tests.some(({ isRight }) => isRight)) return `Your tests catch ${caught}.`;
  if (!tests.every(({ isRight }) => isRight)) return `Your other tests catch ${caught}.`;
  return `Your tests catch ${caught}, and accept ${right.accepted} of ${right.outOf} correct implementations.`;
}

/** Says that these tests don't count, because they're the course's. Empty if there are none. */
export function describeCopies(ids: readonly string[]): string {
  if (ids.length === 0) return "";

  const names = ids.map((id) => `"${id}"`).join(", ");
  return `An unchanged copy of one of the course's requirements doesn't count, so change the cluster, the faults or the properties of ${names}.`;
}

/** Explains why a test doesn't accept a correct protocol, and the consequence. */
export function describeRejection({ id, status, message, code, detail = message }: TestRecord<unknown>) {
  const isRejected = status === "failed";
  return {
    heading: `The test "${id}" ${isRejected ? "rejects" : "cannot check"} a correct implementation`,
    // The grader assumes that a requirement with points belongs to the course.
    message: code === "internal-error" ? detail : message,
    advice: `${isRejected ? "The implementation meets all of the exercise's requirements. " : ""}Until you fix this test, the bugs it catches don't count.`,
  };
}

/** The text about surviving mutants. */
export const missedMutantText = {
  heading: "The shortest counterexample for a bug they miss",
  advice: "Write a test that rejects this run.",
  withoutRun: "There's no counterexample to show for the bugs they miss. Read the lesson's rules, and try more faults.",
} as const;
