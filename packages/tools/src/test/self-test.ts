/**
 * A grader's self-test checks that known code gets the right grade. The stage `prove` grades the reference,
 * the starter and the mutants (known bugs). `prove-rest` checks that the bug hunts can be won, and that diagrams have
 * their labels. `prove-variants` grades the other correct solutions in full.
 */
import type { RequirementRecord } from "@workbook/grading";
import { versionOf } from "@workbook/grading/course";
import type { CheckResult, OnRecord } from "@workbook/grading/run";
import { testAllButVariants, testVariants } from "@workbook/grading/self-test";
import { checkHunts } from "../lessons/hunts.ts";
import { checkLabels } from "../lessons/labels.ts";
import { maxJobs } from "./projects.ts";
import { readCached, runCached } from "./stage-cache.ts";

/** Each of these is also a script of every solution. `prove-rest` grades nothing: it reads the runs of `prove`. */
export type Stage = "prove" | "prove-rest" | "prove-variants";

interface StageOutput {
  readonly results: readonly CheckResult[];
  /** The grades that the results were derived from. */
  readonly records: readonly RequirementRecord[];
}

/** Runs a stage unless it is cached. */
export async function runStage(root: string, id: string, stage: Stage, onRecord?: OnRecord): Promise<StageOutput> {
  return runCached(root, id, stage, () => gradeStage(root, id, stage, onRecord));
}

async function gradeStage(root: string, id: string, stage: Stage, onRecord?: OnRecord): Promise<StageOutput> {
  const settings = { root, version: versionOf(root), executor: "in-process" } as const;
  const records: RequirementRecord[] = [];
  const collect = (record: RequirementRecord) => {
    records.push(record);
    onRecord?.(record);
  };

  if (stage === "prove") return { records, results: await testAllButVariants(settings, id, collect) };
  if (stage === "prove-variants") return { records, results: await testVariants(settings, id, collect) };

  const firstStageRecords = (await runStage(root, id, "prove")).records.filter(
    ({ target }) => !target.startsWith("variant:"),
  );
  return { records, results: [...(await checkHunts(root, [id])), ...checkLabels(root, id, firstStageRecords)] };
}

/** Runs the first stage of several exercises in parallel. */
export async function runFirstStages(root: string, ids: readonly string[], onRecord?: OnRecord): Promise<StageOutput> {
  const queue = ids.values();
  const worker = async () => {
    for (const id of queue) await runStage(root, id, "prove", onRecord);
  };
  await Promise.all(Array.from({ length: maxJobs }, worker));
  const stageOutputs = await Promise.all(ids.map((id) => runStage(root, id, "prove")));
  return {
    results: stageOutputs.flatMap(({ results }) => results),
    records: stageOutputs.flatMap(({ records }) => records),
  };
}

/** The grades of `prove`; none unless it is cached. */
export function readCachedRecords(root: string, id: string): readonly RequirementRecord[] {
  return readCached<StageOutput>(root, id, "prove")?.records ?? [];
}
