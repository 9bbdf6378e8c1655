/** The second half of a quick self-test, for programs that still run one in two parts. */
import { readMutants } from "@workbook/compiler";
import { describeTarget, type GradedTarget, parseTarget, type RequirementRecord } from "@workbook/grading-core";
import type { OnRecord } from "../run/grade-run.ts";
import { runCourseRequirements } from "../run/run-requirements.ts";
import { filterByExercise, type SelfTestSettings, toMutantTarget, toRunFailure } from "../run/self-test.ts";
import { type CheckResult, checkTargets } from "../run/self-test-checks.ts";

/**
 * Completes a quick self-test.
 *
 * @param quickRecords the records of the quick self-test
 * @returns a result for each target that it left unfinished
 */
export async function finishSelfTest(
  settings: SelfTestSettings,
  quickRecords: readonly RequirementRecord[],
  onRecord?: OnRecord,
): Promise<CheckResult[]> {
  const partialRecords = quickRecords.filter(({ partial, sampled }) => partial || sampled);
  const exercises = [...new Set(partialRecords.map(({ exercise }) => exercise))];
  if (partialRecords.length === 0) return [];

  const targets = Object.fromEntries(
    exercises.map((id) => [id, listRemainingTargets(settings.root, filterByExercise(partialRecords, id))]),
  );
  const { records, errors } = await runCourseRequirements({ ...settings, targets }, onRecord);

  const results = exercises.flatMap((id) => {
    const targets = new Set(filterByExercise(partialRecords, id).map(({ target }) => target));
    // Only the sampled requirements of the reference are graded again.
    const reusedRecords = filterByExercise(quickRecords, id).filter(
      ({ target, sampled }) => target === reference && !sampled,
    );
    return checkTargets(settings.root, id, [...reusedRecords, ...filterByExercise(records, id)], targets);
  });
  return [...results, ...errors.map(toRunFailure)];
}

/** The name of the reference in records. */
const reference = "solution";

/**
 * The targets to grade again: the reference on its sampled requirements, a mutant on the requirement that it must fail,
 * and any other target on all requirements.
 */
function listRemainingTargets(root: string, partialRecords: readonly RequirementRecord[]): GradedTarget[] {
  const mutants = readMutants(root, partialRecords[0]!.exercise).map(toMutantTarget);
  const referenceRecords = partialRecords.filter(({ target }) => target === reference);
  const otherLabels = new Set(partialRecords.flatMap(({ target }) => (target === reference ? [] : [target])));
  const findTarget = (label: string) =>
    mutants.find(({ target }) => describeTarget(target) === label) ?? { target: parseTarget(label) };
  return [
    ...referenceRecords.map(({ id }) => ({ target: { kind: "solution" } as const, requirement: id })),
    ...[...otherLabels].map(findTarget),
  ];
}
