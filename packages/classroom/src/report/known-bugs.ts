/** Finds the run in which each known bug of an exercise fails. Only the course's own code runs here. */
import { replayRun } from "@workbook/compiler";
import {
  bundleSubmission,
  type Declared,
  describeTarget,
  failingRuns,
  type Mutant,
  nodeHostEnvironment,
  type RequirementRecord,
  readMutants,
} from "@workbook/grading";
import { versionOf } from "@workbook/grading/course";
import { runRequirements } from "@workbook/grading/run";
import { toMutantTarget } from "@workbook/grading/self-test";
import { decodeToken } from "@workbook/token";

/** A mutant of the reference solution. */
export interface KnownBug extends Declared<Mutant> {
  /** `undefined` if the mutant doesn't fail the requirement that it names. */
  readonly failure: Pick<RequirementRecord, "message" | "run"> | undefined;
}

export interface KnownBugs {
  /** The exercise's requirements, with their titles and points. */
  readonly requirements: readonly RequirementRecord[];
  readonly bugs: readonly KnownBug[];
}

/** Grading the starter lists the requirements, and is quick, because each stops at a `todo`. */
const starter = { kind: "starter" } as const;

/**
 * Replays the runs that `hunts.json` stores, and grades only the mutants that have none.
 *
 * @throws Error when a mutant doesn't apply to the reference
 */
export async function findKnownBugs(root: string, task: string): Promise<KnownBugs> {
  const mutants = readMutants(root, task);
  if (mutants.length === 0) return { requirements: [], bugs: [] };

  const hunts = failingRuns(root, task);
  // esbuild has its own process, so it bundles the next mutants while this one compiles.
  const compile = (name: string) => bundleSubmission({ root, exerciseId: task, target: { kind: "mutant", name } });
  const bundles = await Promise.all(mutants.map(({ name }) => hunts.get(name)?.run && compile(name)));

  const replayed = new Map<string, KnownBug["failure"]>();
  for (const [index, { name }] of mutants.entries()) {
    const token = hunts.get(name)?.run;
    const bundle = bundles[index];
    if (!token || !bundle) continue;

    // If the code has changed since the run was stored, it may no longer behave that way.
    const { trace, isSame } = await replayRun(bundle, decodeToken(token), nodeHostEnvironment());
    if (isSame && trace.violation) replayed.set(name, { message: trace.violation.sentence, run: trace });
  }

  const mutantsToGrade = mutants.filter(({ name }) => !replayed.has(name)).map(toMutantTarget);
  const targets = { [task]: [{ target: starter }, ...mutantsToGrade] };
  const { records } = await runRequirements({ root, version: versionOf(root), executor: "in-process", targets });

  const findFailure = (name: string) =>
    records.find(({ target, status }) => target === describeTarget({ kind: "mutant", name }) && status === "failed");
  return {
    requirements: records.filter(({ target }) => target === describeTarget(starter)),
    bugs: mutants.map((mutant) => ({ ...mutant, failure: replayed.get(mutant.name) ?? findFailure(mutant.name) })),
  };
}
