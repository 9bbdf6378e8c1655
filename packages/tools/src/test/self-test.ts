/**
 * A grader's self-test checks that known code gets the right grade. It has three stages. `prove` grades the reference,
 * the starter and the mutants (known bugs). `prove-rest` checks that the bug hunts can be won, and that diagrams have
 * their labels. `prove-variants` grades the other correct solutions in full.
 *
 * A stage that passed is cached under turbo's hash of its inputs, so that `npm test`, `npm run check` and the review
 * pages share their grades.
 */
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { RequirementRecord } from "@workbook/grading";
import { versionOf } from "@workbook/grading/course";
import type { CheckResult, OnRecord } from "@workbook/grading/run";
import { testAllButVariants, testVariants } from "@workbook/grading/self-test";
import { writeAtomic } from "@workbook/launcher";
import { checkHunts } from "../lessons/hunts.ts";
import { checkLabels } from "../lessons/labels.ts";
import { turboExecArgs } from "../tasks/turbo.ts";
import { maxJobs } from "./projects.ts";

/** Each stage is also a turbo task of the same name. `prove-rest` grades nothing: it reads the runs of `prove`. */
const stages = ["prove", "prove-rest", "prove-variants"] as const;
export type Stage = (typeof stages)[number];

interface StageOutput {
  readonly results: readonly CheckResult[];
  /** The grades that the results were derived from. */
  readonly records: readonly RequirementRecord[];
}

/** The outputs of this process by cache file, including those that failed. */
const outputs = new Map<string, StageOutput>();

/** Runs a stage unless it is cached. */
export async function runStage(root: string, id: string, stage: Stage, onRecord?: OnRecord): Promise<StageOutput> {
  const { file, hash, cached } = readCachedStage(root, id, stage);
  const output = outputs.get(file) ?? cached ?? (await gradeStage(root, id, stage, onRecord));
  outputs.set(file, output);
  if (hash && !cached && output.results.every(({ ok }) => ok)) writeAtomic(file, JSON.stringify({ hash, ...output }));
  return output;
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

let tasks: readonly { task: string; directory: string; hash: string }[] | undefined;

/**
 * Looks a stage up in the cache. Without a solution, as in a learner's edition, there is no task and therefore no hash.
 */
export function readCachedStage(root: string, id: string, stage: Stage) {
  const file = join(root, ".turbo", "self-tests", `${id}.${stage}.json`);
  if (!existsSync(join(root, "solutions", id))) return { file };
  tasks ??= JSON.parse(execFileSync(...turboExecArgs(root, ...stages, "--filter=./solutions/*", "--dry=json"))).tasks;
  const hash = tasks?.find(({ task, directory }) => task === stage && basename(directory) === id)?.hash;
  const entry = existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : undefined;
  return { file, hash, cached: hash && entry?.hash === hash ? (entry as StageOutput) : undefined };
}
