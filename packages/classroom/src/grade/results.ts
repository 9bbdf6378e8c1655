/**
 * A content-addressed cache of results, keyed by the hash of submission, grader and task, so that nothing is graded
 * twice. Also the grader lock: a class that has one is graded by the handout's exact grader, or not at all.
 */
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { exerciseIds, type RequirementRecord } from "@workbook/grading";
import { formatRelease, readRelease } from "@workbook/grading/course";
import { exerciseOf, namesAt, readData, saveFile } from "@workbook/intake/internal";
import * as z from "zod";
import { graderHash } from "./grader-hash.ts";

/** Levels of isolation, the strongest first. */
export const levelSchema = z.enum(["A", "B", "C", "D"]);

/** The schema of a file below `results/`. */
export const resultSchema = z.strictObject({
  schema: z.literal("workbook.result/1"),
  /** The cache key: a hash of submission, grader and task. */
  key: z.string(),
  task: z.string(),
  /**
   * The outcome. `fault` means no verdict: the machine or the workbook failed, or the job timed out twice. `sentence`
   * says which.
   */
  verdict: z.enum(["graded", "fault"]),
  /** The reason for the outcome in one line, or an empty string. */
  sentence: z.string(),
  /**
   * The cause of a fault as a stable code, such as `start-failed` or `timed-out`. Results of earlier versions have
   * none.
   */
  code: z.string().optional(),
  /** The course's version, and its commit where that's known. Results of 0.1.0 have neither. */
  version: z.string().optional(),
  commit: z.string().optional(),
  level: levelSchema,
  /** The number of attempts: more than 1 if the job was retried. */
  attempts: z.number().int().positive(),
  elapsedMs: z.number(),
  /** Records from the trusted process. `run` holds the counterexample of a failure. */
  records: z.array(z.custom<RequirementRecord>((value) => typeof (value as RequirementRecord | null)?.id === "string")),
});
/** The result of grading one submission for one task. */
export type Result = z.infer<typeof resultSchema>;

export function sha256(text: string, digits: number): string {
  return createHash("sha256").update(text).digest("hex").slice(0, digits);
}

export function resultKey(task: string, submissionHash: string, grader: string): string {
  return sha256(`${task}\n${submissionHash}\n${grader}`, 32);
}

/** A class's results. Writes are atomic, so killing the grader never leaves a partial one. */
export class Results {
  private readonly folder: string;

  /** Creates the folder if needed, and removes temporary files left by a killed grader. */
  constructor(folder: string) {
    this.folder = folder;
    mkdirSync(folder, { recursive: true });
    for (const name of namesAt(folder).filter((name) => name.endsWith(".part"))) rmSync(join(folder, name));
  }

  /** True if this key has a result. */
  has(key: string): boolean {
    return existsSync(this.fileOf(key));
  }

  /** The result of this key, if there is one. */
  get(key: string): Result | undefined {
    return this.has(key) ? readData(this.fileOf(key), resultSchema) : undefined;
  }

  /** True if this key has a verdict. A result without one must be regraded. */
  hasVerdict(key: string): boolean {
    return this.get(key)?.verdict === "graded";
  }

  /** Stores a result. */
  put(result: Result): void {
    saveFile(this.fileOf(result.key), `${JSON.stringify(result)}\n`);
  }

  private fileOf(key: string): string {
    return join(this.folder, `${key}.json`);
  }
}

const requirementSchema = z.strictObject({
  id: z.string().min(1),
  title: z.string().min(1),
  points: z.number().nonnegative(),
  visibility: z.enum(["public", "hidden"]),
});

/** The schema of `grader.json`. */
export const graderBundleSchema = z.strictObject({
  schema: z.literal("workbook.grader/1"),
  /** The course's version. */
  version: z.string().min(1),
  /** The course's commit, where it's known. */
  commit: z.string().optional(),
  /** Locked graders by exercise id. */
  tasks: z.record(z.string(), z.strictObject({ hash: z.string().min(1), requirements: z.array(requirementSchema) })),
});

/** The locked grader of all tasks. */
export type GraderBundle = z.infer<typeof graderBundleSchema>;

/** Locks the present grader: every requirement with its points, and the hash of each task's grader. */
export async function lockGrader(
  root: string,
  version: string,
  ids: readonly string[] = exerciseIds(root),
): Promise<GraderBundle> {
  const { runRequirements } = await import("@workbook/grading/run");
  // No search matches the empty setting, so each requirement reports its metadata without running.
  const targets = Object.fromEntries(ids.map((id) => [id, [{ target: { kind: "starter" }, setting: "" }]] as const));
  const { records, errors } = await runRequirements({ root, version, executor: "in-process", targets });
  if (errors.length > 0) throw new Error(`the requirements cannot be listed: ${errors[0]}`);

  const tasks = ids.map((id) => {
    const rows = records.filter(({ exercise }) => exercise === id);
    const requirements = rows.map(({ id, title, outOf, visibility }) => ({ id, title, points: outOf, visibility }));
    return [id, { hash: graderHash(root, id), requirements }] as const;
  });

  return { schema: "workbook.grader/1", version, commit: readRelease(root).commit, tasks: Object.fromEntries(tasks) };
}

/**
 * Checks that the code that grades these tasks is still that of the handout.
 * @throws Error when the code has changed; the message names the tasks
 */
export function requireLockedGrader(file: string, root: string, tasks: readonly string[]): void {
  const { tasks: locks, ...release } = readData(file, graderBundleSchema);
  const exercises = [...new Set(tasks.map(exerciseOf))];
  const unlockedTasks = exercises.filter((task) => !(task in locks));
  if (unlockedTasks.length > 0)
    throw new Error(
      `the edition that ${file} locks doesn't have ${unlockedTasks.join(", ")}; add it with npm run handout -- --into EDITION --only ${unlockedTasks.join(",")}, and replace the file with the new EDITION.grader.json`,
    );

  const changedTasks = exercises.filter((task) => locks[task]?.hash !== graderHash(root, task));
  if (changedTasks.length === 0) return;

  const checkout = release.commit === undefined ? "" : `, after git checkout ${release.commit}`;
  const advice = `grade with version ${release.version}, which was handed out${checkout}; or remove the file to grade with ${formatRelease(readRelease(root))}`;
  throw new Error(`the requirements of ${changedTasks.join(", ")} differ from those locked in ${file}; ${advice}`);
}
