/** Chooses harmless edits for an exercise, and writes its reference or a mutant with them, as a submission. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { asSubmission, type Declared, type Mutant, readMutants, solutionFolder, sourcesIn } from "@workbook/compiler";
import { faultKinds } from "@workbook/harness/internal";
import { writeAtomic } from "@workbook/launcher";
import { Rng } from "@workbook/simulator";
import { withTempDir } from "../cli/temp-dir.ts";
import { deadlines, groupCommit } from "./deferred-work.ts";
import {
  applyEdits,
  backoff,
  type Edit,
  journal,
  sizeWarning,
  statistics,
  timestamp,
  truncatedString,
} from "./edits.ts";
import { gradeFolder } from "./grade.ts";
import { ticks } from "./ticks.ts";

const constants = [10, 100, 1_000, 10_000, 100_000];
const tickCounts = [3, 5, 20];

/**
 * In these exercises, a handler replies or acknowledges by returning. The edit for group commit can't hold that back
 * until the record is forced, so it would be a bug there.
 */
const cannotHoldBack = new Set(["12", "13", "19", "20", "24"]);

/**
 * What is tried on one exercise. The waiting mutants are all those that need an early timeout. The environment variable
 * SEED picks other constants, numbers of ticks and sampled mutants.
 */
export function planTrials(root: string, id: string) {
  const rng = new Rng(100 * Number(process.env["SEED"] ?? 1) + Number.parseInt(id, 10), 1);
  const length = rng.oneOf(constants);
  const limit = rng.oneOf(constants);
  const mutants = readMutants(root, id);
  const sampledMutants = [...new Set(rng.list(Math.min(2, mutants.length), () => rng.oneOf(mutants)))];

  const combinations = {
    none: [],
    constants: [truncatedString(length), ...constants.map(sizeWarning)],
    bookkeeping: [statistics, timestamp, journal, backoff],
    all: [truncatedString(length), sizeWarning(limit), statistics, timestamp, journal, backoff],
    ticks: [ticks(rng.oneOf(tickCounts))],
    deadlines: [deadlines],
    "group-commit": cannotHoldBack.has(id.slice(0, 2)) ? [] : [groupCommit],
  } satisfies Record<string, Edit[]>;

  const waitingMutants = mutants.filter(({ setting }) => setting?.includes(faultKinds.timeouts.noun));
  return { combinations, mutants: sampledMutants, waitingMutants };
}

export interface EditedCode {
  readonly root: string;
  readonly id: string;
  readonly edits: readonly Edit[];
  /** Default: the reference. */
  readonly mutant?: Declared<Mutant> | undefined;
}

/** Calls `use` with a temporary folder that holds the edited code. */
export function withEditedCode<T>({ root, id, edits, mutant }: EditedCode, use: (dir: string) => Promise<T>) {
  const folder = join(solutionFolder(root, id), "src");
  const reference = Object.fromEntries(
    sourcesIn(folder).map((path) => [path, readFileSync(join(folder, path), "utf8")]),
  );
  const files = mutant ? asSubmission(mutant, reference) : reference;

  return withTempDir("workbook-edits-", (dir) => {
    for (const [path, text] of Object.entries(files)) writeAtomic(join(dir, path), applyEdits(text, edits));
    return use(dir);
  });
}

/** The names of the mutants that no longer fail their requirements once they're edited. */
export async function listSurvivors(code: EditedCode, mutants: readonly Declared<Mutant>[]): Promise<string[]> {
  const survivors: string[] = [];
  for (const mutant of mutants) {
    const grade = (dir: string) => gradeFolder(code.root, code.id, dir, { requirement: mutant.fails });
    const { refuted } = await withEditedCode({ ...code, mutant }, grade);
    if (refuted.length === 0) survivors.push(mutant.name);
  }
  return survivors;
}
