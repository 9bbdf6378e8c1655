/**
 * Mutation testing in the browser: sandboxed workers run a learner's own tests against the course's correct and buggy
 * protocols.
 */
import type { NarratedRun } from "@workbook/diagram/board";
import {
  depthFor,
  describeCopies,
  describeRejection,
  missedMutantText,
  runMutationTests,
  shortestMissed,
  summarizeTests,
  type TestRunner,
} from "@workbook/grading-core";
import { none } from "@workbook/harness";
import { loadPrograms } from "../assets/assets.ts";
import type { Files } from "../files/drafts.ts";
import { hasCode } from "../supervision/problem.ts";
import type { BrowserGrader } from "./grader.ts";
import { GraderWorker } from "./grader-clients.ts";
import type { BundleResult, KitProtocol, TestsKit, WorkbenchExercise } from "./messages.ts";

export interface TestsVerdict {
  readonly summary: string;
  /** What to fix next: a test that rejects a correct protocol, or else a bug that the tests miss. */
  readonly fault?: {
    readonly heading: string;
    readonly message: string;
    readonly advice: string;
    readonly run: NarratedRun | undefined;
  };
}

export interface TestsRequest {
  readonly exercise: WorkbenchExercise;
  readonly kit: TestsKit;
  /** The learner's files by path below `test`. */
  readonly files: Files;
  readonly replay: BrowserGrader["replay"];
  readonly onProgress: (text: string) => void;
  /** Terminates all workers. The verdict's promise then never settles. */
  readonly signal: AbortSignal;
}

/** More workers would only wait for the bundler. */
const maxWorkers = 4;

/** @throws Error with a message for the learner when the tests cannot be loaded, and SiteError when a worker fails */
export async function gradeTests(request: TestsRequest): Promise<TestsVerdict> {
  const { exercise, kit, files, signal } = request;

  const { bundler, grader } = await loadPrograms();
  const compiledTests = await bundler.buildTests(files, kit.hashes);
  if ("error" in compiledTests) throw new Error(compiledTests.error);
  signal.throwIfAborted();

  const tests = [{ source: `exercises/${exercise.id}/test/own.test.ts`, ...compiledTests }];
  const workers = Array.from(
    { length: Math.min(navigator.hardwareConcurrency || 1, maxWorkers) },
    () => new GraderWorker(grader, { ...exercise, tests, library: kit.library }),
  );

  const terminateWorkers = () => {
    for (const worker of workers) worker.end();
  };
  signal.addEventListener("abort", terminateWorkers);

  try {
    return await computeVerdict(workers, compiledTests.copies, request);
  } finally {
    terminateWorkers();
  }
}

async function computeVerdict(
  workers: readonly GraderWorker[],
  copies: readonly string[],
  request: TestsRequest,
): Promise<TestsVerdict> {
  const { kit, replay, onProgress, signal } = request;
  const [requirements = []] = await Promise.all(workers.map((worker) => worker.listRequirements()));
  if (requirements.length + copies.length === 0)
    throw new Error("No requirements of your own were found. Put your tests in a file whose name ends in .test.ts.");

  const runners = workers.map(
    (worker): TestRunner<KitProtocol, NarratedRun> =>
      async (test, protocol) => {
        worker.open(await bundleProtocol(protocol, request));
        const { record, run } = await worker.judge(test, depthFor(protocol)).catch((error: unknown) => {
          if (!hasCode(error, "worker-silent")) throw error;
          throw new Error(
            `"${requirements[test]?.title}" was stopped, because it didn't end. Look for an endless loop in it.`,
          );
        });
        return { ...record, run };
      },
  );

  const { protocols } = kit;
  const outcome = await runMutationTests({ tests: requirements.length, protocols, runners, onProgress, signal });
  const summary = `${summarizeTests(outcome)} ${describeCopies(copies)}`.trim();

  const falseAlarm = outcome.tests.find(({ isRight }) => !isRight)?.record;
  if (falseAlarm) return { summary, fault: { ...describeRejection(falseAlarm), run: falseAlarm.run } };

  const missedMutant = shortestMissed(outcome.missed);
  if (!missedMutant)
    return { summary: outcome.missed.length === 0 ? summary : `${summary} ${missedMutantText.withoutRun}` };

  // This bundle has no debug instrumentation, so the run doesn't reveal source lines.
  const mutantBundle = await bundleProtocol(missedMutant, request);
  const { run, broken = "" } = await replay(mutantBundle, { token: missedMutant.run, faults: none });
  return { summary, fault: { ...missedMutantText, message: broken, run } };
}

/** Each protocol is bundled once per page load. */
const bundles = new WeakMap<KitProtocol, Promise<BundleResult>>();

async function bundleProtocol(protocol: KitProtocol, { exercise, kit }: TestsRequest): Promise<BundleResult> {
  if (protocol.bundle) return { kind: "bundle", bundle: protocol.bundle };

  const { bundler } = await loadPrograms();
  const files = new Map(Object.entries({ ...kit.reference, ...protocol.files }));
  if (!bundles.has(protocol)) bundles.set(protocol, bundler.bundle(exercise, files));

  const bundleResult = await bundles.get(protocol)!.catch((error: unknown) => {
    bundles.delete(protocol);
    throw error;
  });

  // Otherwise every test would appear to catch this protocol.
  if (bundleResult.kind !== "bundle")
    throw new Error("One of the course's protocols couldn't be loaded. Reload the page.");
  return bundleResult;
}
