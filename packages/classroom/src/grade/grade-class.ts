/** A class on its way to grades. Its jobs are graded by processes of this machine, or by all machines that serve a queue. */
import { once } from "node:events";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Level } from "@workbook/grading";
import {
  type ClassFolder,
  type ClassSettings,
  type CollectedSubmission,
  classFolder,
  contentsOf,
  filesOf,
  readClassSettings,
  readData,
  settingsFor,
  type Tell,
  tellOnTerminal,
  unwritten,
  writeFolder,
} from "@workbook/intake";
import { readHandIns } from "../hand-ins.ts";
import { type Gradebook, gradebookSchema, readOverrides } from "./gradebook.ts";
import { eligibleAttempts, makeGradebook } from "./make-gradebook.ts";
import { type Job, type Manner, Pool, resultOf } from "./pool.ts";
import { AskingSide, GradingSide, type SentJob } from "./queue.ts";
import { graderHash, keyOf, type Result, Results, requireLockedGrader } from "./results.ts";

/** A class on its way to grades. */
export class ClassToGrade {
  readonly folder: ClassFolder;
  readonly settings: ClassSettings;
  readonly results: Results;
  private readonly submissions: readonly CollectedSubmission[];
  private readonly names: ReadonlyMap<string, string>;
  private readonly graders: ReadonlyMap<string, string>;

  /**
   * @param root the course's folder
   * @param dir the class's folder
   * @throws Error when a file of the class is missing or wrong
   */
  constructor(root: string, dir: string) {
    this.folder = classFolder(dir);
    const tasks = Object.keys(readClassSettings(this.folder.settings).tasks);
    if (!existsSync(this.folder.collected))
      throw new Error(`there is no ${this.folder.collected}; collect the submissions first: npm run collect`);
    if (existsSync(this.folder.grader)) requireLockedGrader(this.folder.grader, root, tasks);
    const { settings, students, collection } = readHandIns(this.folder);
    this.settings = settings;
    this.submissions = collection.submissions.filter(({ task }) => tasks.includes(task));
    this.names = new Map(students.map(({ id, name }) => [id, name]));
    this.results = new Results(this.folder.results);
    this.graders = new Map(tasks.map((task) => [task, graderHash(root, task)]));
  }

  /** One job for each result that a submission needs, be it there or not. */
  jobs(): Job[] {
    const jobs = new Map<string, Job>();
    for (const submission of this.submissions.filter(({ status }) => status === "collected")) {
      const { student, task } = submission;
      for (const attempt of eligibleAttempts(submission, settingsFor(this.settings, student))) {
        const key = this.keyOf(attempt);
        jobs.set(key, jobs.get(key) ?? { key, task, dir: filesOf(this.folder, submission, attempt.hash) });
      }
    }
    return [...jobs.values()];
  }

  /** The table of grades, from the results that there are. */
  gradebook(level: Level): Gradebook {
    const { settings, names, submissions } = this;
    const overrides = readOverrides(this.folder.overrides);
    const grader = [...this.graders.values()].join(" ");
    const resultOf = (submission: CollectedSubmission) => this.results.get(this.keyOf(submission));
    return makeGradebook({ settings, names, submissions, resultOf, overrides, grader, level });
  }

  /** The table of grades as it was published last, if it was. */
  published(): Gradebook | undefined {
    return existsSync(this.folder.gradebook) ? readData(this.folder.gradebook, gradebookSchema) : undefined;
  }

  private keyOf({ task, hash }: CollectedSubmission): string {
    return keyOf(task, hash, this.graders.get(task) ?? "");
  }
}

/** The graders to use. */
export interface Graders {
  readonly manner: Manner;
  /** The number of jobs at a time here; with a queue it may be 0. */
  readonly jobs: number;
  /** The address of a Redis, where a queue is shared. */
  readonly queue?: string | undefined;
}

type OnResult = (result: Result) => void;

/**
 * Grades jobs, and tells of each result as it comes.
 * @param signal ends it: what has no result then has none
 */
export async function gradeAll(
  jobs: readonly Job[],
  graders: Graders,
  onResult: OnResult,
  signal: AbortSignal,
): Promise<void> {
  const pool = graders.queue === undefined ? new Pool(graders.manner, graders.jobs) : sharedPool(graders);
  const grades = jobs.map(async (job) => {
    const result = await pool.grade(job);
    if (result && !signal.aborted) onResult(result);
  });
  // A result that cannot be kept ends the work: the next ones could not be kept either.
  await Promise.race([Promise.all(grades), signal.aborted ? Promise.resolve() : once(signal, "abort")]).finally(() =>
    pool.end(),
  );
}

/** All graders of a queue as one pool. This machine is one of them, unless it is to grade no jobs. */
function sharedPool(graders: Graders) {
  const { root, level } = graders.manner;
  const asking = new AskingSide(graders.queue ?? "", tellOnTerminal);
  const ignore = () => {};
  const stopServing = graders.jobs > 0 ? serveQueue(graders, ignore, ignore) : ignore;
  return {
    grade(job: Job): Promise<Result> {
      const { key, task, dir } = job;
      const files = Object.fromEntries([...contentsOf(dir)].map(([path, contents]) => [path, contents.toString()]));
      // A job over which several graders were lost has no verdict, and the class goes on.
      const withoutVerdict = ({ message }: Error) =>
        resultOf(job, { kind: "broken", sentence: message }, { level, attempts: 1, elapsedMs: 0 });
      return asking.ask({ key, task, grader: graderHash(root, task), files }).catch(withoutVerdict);
    },
    async end(): Promise<void> {
      await stopServing();
      await asking.close();
    },
  };
}

/**
 * Grades for all who ask on a queue.
 *
 * @param onResult is told of each result
 * @param tell is told when the connection is lost, and when it is back
 * @returns stops it
 */
export function serveQueue(graders: Graders, onResult: OnResult, tell: Tell = tellOnTerminal): () => Promise<void> {
  const { root } = graders.manner;
  const pool = new Pool(graders.manner, graders.jobs);
  const folder = mkdtempSync(join(tmpdir(), "workbook-grader-"));
  // An error lies with this machine, so another grader gets the job.
  const grade = async ({ key, task, grader, files }: SentJob) => {
    if (graderHash(root, task) !== grader)
      throw new Error(
        `a grader on the queue has another version of the course for ${task}; give all of them the same one`,
      );
    const dir = join(folder, key);
    requireRoom(folder);
    try {
      writeFolder(dir, Object.entries(files));
      const result = await pool.grade({ key, task, dir });
      if (!result) throw new Error("the grader was stopped");
      if (result.verdict === "fault") [folder, join(root, "node_modules", ".cache")].forEach(requireRoom);
      if (/the machine did not start a /.test(result.sentence)) throw new Error(result.sentence);
      onResult(result);
      return result;
    } finally {
      rmSync(dir, { recursive: true, force: true });
    }
  };
  const side = new GradingSide(graders.queue ?? "", graders.jobs, grade, tell);
  return async () => {
    await side.close();
    pool.end();
    rmSync(folder, { recursive: true, force: true });
  };
}

/** Bytes that a grade needs at most for its files. */
const neededBytes = 2 ** 20;

/** @throws Error when nothing can be written in a folder */
function requireRoom(folder: string): void {
  if (!existsSync(folder)) return;
  let trial: string | undefined;
  try {
    trial = mkdtempSync(join(folder, "room-"));
    writeFileSync(join(trial, "file"), Buffer.alloc(neededBytes));
  } catch (error) {
    throw unwritten(folder, error as NodeJS.ErrnoException);
  } finally {
    if (trial !== undefined) rmSync(trial, { recursive: true, force: true });
  }
}
