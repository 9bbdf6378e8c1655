/** The proofs of exercises. Each proof is a task of a solution, and leaves its facts and the grades behind them. */
import { existsSync } from "node:fs";
import { availableParallelism } from "node:os";
import { basename, join } from "node:path";
import { exerciseIds, type RequirementRecord } from "@workbook/grading";
import { smokeTest } from "@workbook/grading/self-test";
import { version } from "@workbook/workbook";
import type { Fact } from "./fact.ts";
import { progress } from "./screen.ts";
import { gatherResults, type OnResult, type ResultTask, taskOf, tasksNamed } from "./task-results.ts";
import type { Result } from "./tasks/result.ts";
import { rememberedTasks, taskId } from "./turbo.ts";

/**
 * The tasks of a proof, by its depth. A quick proof takes a first look at unusual right protocols, and leaves simulated runs
 * as long as they were found. The rest is in two tasks of its own, so that a full proof repeats nothing.
 */
const proofTasks = {
  quick: ["prove"],
  gate: ["prove", "prove-rest"],
  release: ["prove-variants"],
  full: ["prove", "prove-rest", "prove-variants"],
} as const;
/** The depth of a proof. */
type ProofDepth = keyof typeof proofTasks;

/** Receives the result of each exercise, and the progress meanwhile. */
export interface ProofListener {
  onResult?(exercise: string, result: { readonly facts: readonly Fact[] }): void;
  /** Receives the result of each of the other tasks. */
  onBeside?: OnResult;
  onProgress?(text: string): void;
}

/**
 * Proves exercises that have changed since they were last proved, and remembers the rest.
 *
 * @param exercises ids; all when left out
 * @param beside other tasks for the same run, so that no processor waits for the last of them
 * @param depth in full, or quickly, which is enough for lessons and review pages
 * @returns the grades of all targets: mutants in their declared settings, everything else in full
 */
export async function proveExercises(
  root: string,
  exercises: readonly string[] = exerciseIds(root),
  listener: ProofListener = {},
  beside: readonly ResultTask[] = [],
  depth: ProofDepth = "quick",
): Promise<RequirementRecord[]> {
  const records: RequirementRecord[] = [];
  const proofs = new Set(proofsOf(root, exercises, depth));
  const facts = new Map<string, Fact[]>();
  const noteProof = (task: ResultTask, result: Result) => {
    const { folder } = task.workspace;
    proofs.delete(task);
    facts.set(folder, [...(facts.get(folder) ?? []), ...result.facts]);
    if (![...proofs].some(({ workspace }) => workspace.folder === folder))
      listener.onResult?.(exerciseOf(folder), { facts: facts.get(folder)! });
  };
  await gatherResults(
    root,
    [...beside, ...proofs],
    (task, result) => {
      records.push(...result.records);
      if (proofs.has(task)) noteProof(task, result);
      else listener.onBeside?.(task, result);
    },
    ({ workspace, task }, line) =>
      listener.onProgress?.(`${task.startsWith("prove") ? exerciseOf(workspace.folder) : workspace.folder} ${line}`),
  );
  // A learner's edition has no solutions, and so no tasks. Its starters are all there is to test.
  if (!existsSync(join(root, "solutions")))
    await smokeTestExercises(root, exercises, (id, found) => listener.onResult?.(id, { facts: found }));
  return records;
}

/** Runs the quick sample of the graders' self-tests. Nothing is cached, and nothing is written. */
export function smokeTestExercises(
  root: string,
  exercises: readonly string[],
  onResult: (exercise: string, facts: readonly Fact[]) => void,
): Promise<void> {
  // One processor is left to the unit tests, which run at the same time.
  const processes = Math.max(1, Math.min(4, availableParallelism() - 1));
  const settings = { root, version, executor: "in-process", processes } as const;
  return smokeTest(settings, exercises, onResult, ({ exercise, target, id }) =>
    progress(`${exercise} ${target} ${id}`),
  );
}

/** The exercises that need not be proved again. */
export async function rememberedExercises(root: string, exercises: readonly string[]): Promise<string[]> {
  const proofs = proofsOf(root, exercises);
  const remembered = await rememberedTasks(root, proofs.map(taskOf));
  return proofs
    .filter((proof) => remembered.has(taskId(taskOf(proof))))
    .map(({ workspace }) => exerciseOf(workspace.folder));
}

function proofsOf(root: string, exercises: readonly string[], depth: ProofDepth = "quick"): ResultTask[] {
  const tasks = proofTasks[depth].flatMap((task) => tasksNamed(root, task));
  return tasks.filter(({ workspace }) => exercises.includes(exerciseOf(workspace.folder)));
}

/** A solution's folder has the exercise's id. */
function exerciseOf(folder: string): string {
  return basename(folder);
}
