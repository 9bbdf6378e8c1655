/**
 * A grader's self-test checks that known code gets the right grade. The stage `prove` grades the reference, the starter
 * and the mutants (known bugs), and turbo caches it. `prove-rest` checks that the bug hunts can be won, and that diagrams
 * have their labels. `prove-variants` grades the other correct solutions in full.
 */
import { existsSync, readFileSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import type { RequirementRecord } from "@workbook/grading";
import { versionOf } from "@workbook/grading/course";
import type { CheckResult } from "@workbook/grading/run";
import { testAllButVariants, testVariants } from "@workbook/grading/self-test";
import { writeAtomic } from "@workbook/launcher";
import { checkHunts } from "../lessons/hunts.ts";
import { checkLabels } from "../lessons/labels.ts";
import { planTasks, runTurbo } from "../tasks/turbo.ts";
import { maxJobs } from "./max-jobs.ts";

interface Proof {
  readonly results: readonly CheckResult[];
  /** The grades that the results were derived from. */
  readonly records: readonly RequirementRecord[];
}

const toSettings = (root: string) => ({ root, version: versionOf(root), executor: "in-process" }) as const;
const toProofFile = (root: string, id: string) => join(root, "solutions", id, ".workbook", "prove.json");
const toFilter = (id: string) => `--filter=./solutions/${id}`;

/** The proofs that this process has asked for, by their files. */
const proofs = new Map<string, Promise<Proof>>();

/** Runs the stage `prove`, unless this process or turbo has its result. */
export function prove(root: string, id: string): Promise<Proof> {
  const file = toProofFile(root, id);
  const proof = proofs.get(file) ?? proveWithTurbo(root, id);
  proofs.set(file, proof);
  return proof;
}

async function proveWithTurbo(root: string, id: string): Promise<Proof> {
  if (!canCache(root, id)) return gradeKnownCode(root, id);

  // A self-test that fails still saves its proof. Without one, turbo couldn't run the task, or the task threw.
  const file = toProofFile(root, id);
  rmSync(file, { force: true });
  await runTurbo(root, "prove", toFilter(id)).catch(() => {});
  return existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : gradeKnownCode(root, id);
}

/** turbo asks Git for a task's inputs, and a learner's edition has no solutions. */
function canCache(root: string, id: string): boolean {
  return existsSync(join(root, ".git")) && existsSync(join(root, "solutions", id));
}

/** What turbo's task `prove` does. */
export async function saveProof(root: string, id: string): Promise<Proof> {
  const proof = await gradeKnownCode(root, id);
  writeAtomic(toProofFile(root, id), JSON.stringify(proof));
  return proof;
}

async function gradeKnownCode(root: string, id: string): Promise<Proof> {
  const records: RequirementRecord[] = [];
  const results = await testAllButVariants(toSettings(root), id, (record) => records.push(record));
  return { results, records };
}

/** The grades of `prove` for several exercises, which run in parallel. */
export async function proveAll(
  root: string,
  ids: readonly string[],
  onStart?: (id: string) => void,
): Promise<RequirementRecord[]> {
  const queue = ids.values();
  const work = async () => {
    for (const id of queue) {
      onStart?.(id);
      await prove(root, id);
    }
  };
  await Promise.all(Array.from({ length: maxJobs }, work));

  const finished = await Promise.all(ids.map((id) => prove(root, id)));
  return finished.flatMap(({ records }) => records);
}

/** The grades of those exercises whose `prove` is in turbo's cache. */
export async function readCachedRecords(root: string, ids: readonly string[]): Promise<RequirementRecord[]> {
  const filters = ids.filter((id) => canCache(root, id)).map(toFilter);
  if (filters.length === 0) return [];

  const hits = planTasks(root, "prove", ...filters).filter(
    ({ task, cache }) => task === "prove" && cache.status === "HIT",
  );
  return proveAll(
    root,
    hits.map(({ directory }) => basename(directory)),
  );
}

/**
 * Grades nothing: it reads the runs of `prove`.
 *
 * @param isPlayed as for {@link checkHunts}
 */
export async function proveRest(
  root: string,
  id: string,
  isPlayed?: (mutant: string) => boolean,
): Promise<CheckResult[]> {
  const records = (await prove(root, id)).records.filter(({ target }) => !target.startsWith("variant:"));
  return [...(await checkHunts(root, [id], isPlayed)), ...checkLabels(root, id, records)];
}

export function proveVariants(root: string, id: string): Promise<CheckResult[]> {
  return testVariants(toSettings(root), id);
}
