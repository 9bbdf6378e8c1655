/** Finds the run in which each known bug of an exercise fails. Only the course's own code runs here. */
import { replayRun } from "@workbook/compiler";
import {
  bundleSubmission,
  type Declared,
  describeTarget,
  failingRuns,
  type GradeSettings,
  type Mutant,
  nodeHostEnvironment,
  type RequirementRecord,
  readMutants,
} from "@workbook/grading";
import { markCitedSteps } from "@workbook/grading/citation";
import { readLesson, versionOf } from "@workbook/grading/course";
import { type Explanation, explain, explainRun } from "@workbook/grading/feedback";
import { openRunJudge, runRequirements } from "@workbook/grading/run";
import { toMutantTarget } from "@workbook/grading/self-test";
import type { Trace } from "@workbook/harness";
import { decodeToken } from "@workbook/token";

/** A mutant of the reference solution. */
export interface KnownBug extends Declared<Mutant> {
  /** `undefined` if the mutant doesn't fail the requirement that it names. */
  readonly failure: Explanation | undefined;
}

export interface KnownBugs {
  /** The exercise's requirements, with their titles and points. */
  readonly requirements: readonly RequirementRecord[];
  readonly bugs: readonly KnownBug[];
}

/** Grading the starter lists the requirements, and is quick, because each stops at a `todo`. */
const starter = { kind: "starter" } as const;

/**
 * Replays the runs that `hunts.json` stores, and grades only the mutants that have no whole run there.
 *
 * @throws Error when a mutant doesn't apply to the reference
 */
export async function findKnownBugs(root: string, task: string): Promise<KnownBugs> {
  const mutants = readMutants(root, task);
  if (mutants.length === 0) return { requirements: [], bugs: [] };

  const settings = { root, version: versionOf(root), executor: "in-process" } as const;
  const runs = await replayHunts(settings, task, mutants);
  const mutantsToGrade = mutants.filter(({ name }) => !runs.has(name)).map(toMutantTarget);
  const targets = { [task]: [{ target: starter }, ...mutantsToGrade] };
  const { records } = await runRequirements({ ...settings, targets });
  const requirements = records.filter(({ target }) => target === describeTarget(starter));

  const lesson = readLesson(root, task);
  const explainBug = ({ name, fails }: Declared<Mutant>) => {
    const run = runs.get(name);
    if (run) return explainRun(lesson, markCitedSteps(lesson, run, fails), fails);

    const mutant = describeTarget({ kind: "mutant", name });
    const record = records.find(({ target, status }) => target === mutant && status === "failed");
    return record && explain(lesson, record);
  };
  return { requirements, bugs: mutants.map((mutant) => ({ ...mutant, failure: explainBug(mutant) })) };
}

/** The stored runs that still fail, by mutant. Each is judged again, because its token has the words of its own day. */
async function replayHunts(
  settings: Omit<GradeSettings, "targets">,
  task: string,
  mutants: readonly Declared<Mutant>[],
) {
  const { root } = settings;
  const hunts = failingRuns(root, task);
  // esbuild has its own process, so it bundles the next mutants while this one compiles.
  const compile = (name: string) => bundleSubmission({ root, exerciseId: task, target: { kind: "mutant", name } });
  const bundles = await Promise.all(mutants.map(({ name }) => hunts.get(name)?.run && compile(name)));

  const runs = new Map<string, Trace>();
  const targets = { [task]: mutants.map(({ name }) => ({ target: { kind: "mutant", name } as const })) };
  const judge = await openRunJudge({ ...settings, targets });
  try {
    for (const [index, { name }] of mutants.entries()) {
      const stored = hunts.get(name)?.run;
      const bundle = bundles[index];
      if (!stored || !bundle) continue;

      // If the code has changed since the run was stored, it may no longer behave that way.
      const token = decodeToken(stored);
      const { trace, isSame } = await replayRun(bundle, token, nodeHostEnvironment());
      if (!isSame) continue;

      const { verdict } = await judge.judgeRun(token, describeTarget({ kind: "mutant", name }));
      // A hunt ends as soon as its goal is out of reach, which may be before the bug shows. A student's run goes on.
      const showsBug = typeof verdict === "object" && verdict.data?.["reason"] !== "dead-end";
      if (showsBug) runs.set(name, { ...trace, violation: verdict });
    }
    return runs;
  } finally {
    await judge.end();
  }
}
