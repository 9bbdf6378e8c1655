/**
 * Caches the stages of the graders' self-tests under turbo's hashes of their inputs, so that `npm test`,
 * `npm run check` and the review pages share them.
 */
import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { CheckResult } from "@workbook/grading/run";
import { writeAtomic } from "@workbook/launcher";
import { TurboPlan } from "../tasks/turbo.ts";

/** Each is a task in turbo.json, which says what it hashes. */
export const stages = [
  "prove",
  "prove-rest",
  "prove-reports",
  "prove-checkpoints",
  "prove-slips",
  "prove-variants",
  "prove-budget",
] as const;
type Stage = (typeof stages)[number];

/** The outputs of this process by cache file, including those that failed. */
const outputs = new Map<string, unknown>();
let plan: TurboPlan | undefined;

/** Runs a stage, unless it has passed with the same inputs. */
export async function runCached<Output extends { readonly results: readonly CheckResult[] }>(
  root: string,
  id: string,
  stage: Stage,
  run: () => Promise<Output>,
): Promise<Output> {
  const file = cacheFile(root, id, stage);
  if (outputs.has(file)) return outputs.get(file) as Output;

  const hash = findHash(root, id, stage);
  const cached = readCached<Output>(root, id, stage);
  const output = cached ?? (await run());
  outputs.set(file, output);

  const hasPassed = output.results.every(({ ok }) => ok);
  if (hash && !cached && hasPassed) writeAtomic(file, JSON.stringify({ hash, ...output }));
  return output;
}

export function readCached<Output>(root: string, id: string, stage: Stage): Output | undefined {
  const file = cacheFile(root, id, stage);
  if (!existsSync(file)) return undefined;

  const entry = JSON.parse(readFileSync(file, "utf8"));
  return entry.hash === findHash(root, id, stage) ? entry : undefined;
}

function cacheFile(root: string, id: string, stage: Stage): string {
  return join(root, ".turbo", "self-tests", `${id}.${stage}.json`);
}

/** Without a solution, as in a learner's edition, there is no task and therefore no hash. */
function findHash(root: string, id: string, stage: Stage): string | undefined {
  if (!existsSync(join(root, "solutions", id))) return undefined;

  plan ??= new TurboPlan(root, ...stages, "--filter=./solutions/*");
  return plan.tasks.find(({ task, directory }) => task === stage && basename(directory) === id)?.hash;
}
