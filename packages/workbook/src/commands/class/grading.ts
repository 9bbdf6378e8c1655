/** The grading step of `class`, and the options that it shares with `review` and `grader`. */

import { availableParallelism } from "node:os";
import type { ClassFolder, ClassToGrade, Graders, Job, Result } from "@workbook/classroom";
import { root } from "@workbook/course/internal/installation";
import type { SandboxLevel } from "@workbook/grading";
import { exerciseIds, readRelease } from "@workbook/grading/course";
import { describeClaimedPoints } from "@workbook/grading/internal/test-files";
import { quoteForShell } from "@workbook/launcher/internal/paths";
import { type Command, Option } from "commander";
import { atLeast } from "../../options/whole-number.ts";
import { yellow } from "../../output/colours.ts";
import { setStatusLine } from "../../output/print.ts";
import { abortOnSignal } from "../../processes/shutdown.ts";
import { changedGraderText, type KeepOptions, settleGradebook } from "./changed-grader.ts";
import { createPrinter, formatLines, type Print } from "./messages.ts";

/** The options of every command that grades for a class. */
export interface ClassOptions {
  readonly jobs: number;
  readonly queue?: string;
  readonly level?: SandboxLevel;
  readonly iTrustThisCode?: boolean;
  readonly patience: number;
  readonly limit: number;
  readonly json?: boolean;
}

export function addGradingOptions(command: Command): Command {
  return command
    .option("--jobs <N>", "how many submissions to grade in parallel", atLeast(0), availableParallelism())
    .option("--queue <URL>", "distribute grading through a queue on this Redis server, such as redis://127.0.0.1:6379")
    .addOption(
      new Option(
        "--level <LEVEL>",
        "the sandbox level for submissions; by default, the strictest this machine supports",
      ).choices(["A", "B", "C", "D"]),
    )
    .option("--i-trust-this-code", "allow level D, which has no protection but Node's permission model")
    .option(
      "--patience <SECONDS>",
      "how long a submission may take to respond to one event, not counting waits for a CPU",
      atLeast(1),
      5,
    )
    .option(
      "--limit <MINUTES>",
      "how long one submission may take for one task, not counting waits for a CPU",
      atLeast(1),
      15,
    );
}

/**
 * Each round grades the submissions that have no verdict after exactly `attempts` tries. The pool tries a job twice, so
 * the second round picks up the first one's leftovers, with a longer timeout. The rest are left to the instructor.
 */
const rounds = [
  { attempts: 0, timeoutFactor: 1 },
  { attempts: 2, timeoutFactor: 4 },
];

/**
 * Grades the submissions that have no verdict, and computes the gradebook. Returns `undefined` if interrupted.
 * @param options.retry gives each of them one more round, however many it has had
 */
export async function gradeClass(folder: ClassFolder, options: ClassOptions & KeepOptions & { retry?: boolean }) {
  const { ClassToGrade, differences, readClass } = await import("@workbook/classroom");
  const print = createPrinter(options);
  await requireGraders(options);
  const classToGrade = new ClassToGrade(root, folder.dir);
  await checkClaimedPoints(classToGrade, print);
  print(changedGraderText(classToGrade));

  const { results } = classToGrade;
  const published = classToGrade.published();
  const jobs = classToGrade.jobs();
  let level = published?.level ?? "A";
  for (const round of rounds) {
    const takesAll = options.retry && round === rounds.at(-1);
    const isDue = ({ key }: Job) => takesAll || (results.get(key)?.attempts ?? 0) === round.attempts;
    const batch = jobs.filter((job) => !classToGrade.hasVerdict(job) && isDue(job));
    if (batch.length === 0) continue;

    const graders = await configureGraders({ ...options, patience: options.patience * round.timeoutFactor }, true);
    level = graders.manner.level;
    const isComplete = await gradeJobs(classToGrade, batch, graders, jobs.length - batch.length, print);
    if (!isComplete) return undefined;
  }

  const gradebook = await settleGradebook(classToGrade, level, options);
  // The published grades include the comments' points, which reading the class adds.
  const hasComments = published?.grades.some(({ commentPoints }) => commentPoints);
  const changes = differences(published, hasComments ? readClass(folder.dir, gradebook).gradebook : gradebook);
  return { gradebook, published, changes };
}

/** An instructor may believe that a test of theirs is a part of a task. It may even have been one, before an update. */
async function checkClaimedPoints({ settings, results }: ClassToGrade, print: Print): Promise<void> {
  const { rejectLostRequirements } = await import("@workbook/grading/run");
  const exercises = exerciseIds(root).filter((id) => id in settings.tasks);

  for (const id of exercises) await rejectLostRequirements(root, id, () => results.listCountedIds(id));
  print(formatLines(...exercises.flatMap((id) => describeClaimedPoints(root, id) ?? [])));
}

/** Grades submissions, saving each result immediately. Returns false if interrupted. */
export async function gradeJobs(
  { results }: ClassToGrade,
  jobs: readonly Job[],
  graders: Graders,
  previouslyGraded: number,
  print: Print = createPrinter({}),
): Promise<boolean> {
  const { gradeAll } = await import("@workbook/classroom");

  const progress = new ClassProgress(jobs.length, previouslyGraded, print);
  const stop = abortOnSignal();
  const saveResult = (result: Result) => {
    results.put({ ...result, attempts: result.attempts + (results.get(result.key)?.attempts ?? 0) });
    progress.add(result);
  };

  await gradeAll(jobs, graders, saveResult, stop);
  progress.end();

  if (stop.aborted) {
    print(`stopped: ${progress.summary}; run the command again to resume\n`);
    process.exitCode = 130;
  }
  return !stop.aborted;
}

/** Checks that something will grade the submissions, and says who serves the queue. */
async function requireGraders(options: ClassOptions): Promise<void> {
  const { gradersOn, requireQueue } = await import("@workbook/classroom");
  const { queue: url, jobs } = options;
  if (url === undefined && jobs === 0)
    throw new Error("--jobs 0 grades nothing; use it only with a --queue that other graders serve");
  if (url === undefined) return;

  await requireQueue(url);
  const count = await gradersOn(url);
  const more = `more can join: npm run grader -- --queue ${quoteForShell(url)}`;
  createPrinter(options)(`${count} ${count === 1 ? "grader serves" : "graders serve"} the queue so far; ${more}\n`);
}

/**
 * Configures the graders with a sandbox level that this machine supports, and prints the level.
 * @param isBrief omits the message for the strongest level, which leaves the instructor nothing to decide
 */
export async function configureGraders(options: ClassOptions, isBrief = false): Promise<Graders> {
  const { chooseLevel } = await import("@workbook/classroom");
  const { level, sentence, missing } = await chooseLevel(options.level, options.iTrustThisCode === true);
  const print = createPrinter(options);
  if (level !== "A" || !isBrief) print(`Level ${level}: ${sentence}.\n`);
  for (const line of missing) print(yellow(`  not available here: ${line}\n`));

  const manner = {
    root,
    ...readRelease(root),
    level,
    responseTimeoutMs: options.patience * 1000,
    jobMs: options.limit * 60_000,
  };
  return { manner, jobs: options.jobs, queue: options.queue };
}

/** The interval between progress lines when stderr isn't a terminal. */
const logIntervalMs = 30_000;

export class ClassProgress {
  private readonly total: number;
  private readonly previouslyGraded: number;
  private readonly print: Print;
  private readonly startedAt = performance.now();
  private lastLineAt = this.startedAt;
  private gradedCount = 0;
  private faults = 0;

  /**
   * @param total the number of submissions to grade
   * @param previouslyGraded the number of submissions that have a result already
   */
  constructor(total: number, previouslyGraded: number, print: Print = createPrinter({})) {
    this.total = total;
    this.previouslyGraded = previouslyGraded;
    this.print = print;
    print(`${total} to grade, ${previouslyGraded} graded before\n`);
  }

  add({ verdict }: Result): void {
    this.gradedCount++;
    if (verdict === "fault") this.faults++;

    if (process.stderr.isTTY) setStatusLine(`${this.summary}${this.etaText()}`);
    else if (performance.now() - this.lastLineAt > logIntervalMs) {
      this.lastLineAt = performance.now();
      process.stderr.write(`${this.summary}${this.etaText()}\n`);
    }
  }

  /** Clears the progress line, and prints the totals. */
  end(): void {
    setStatusLine("");
    const duration = durationText(performance.now() - this.startedAt);
    this.print(`${this.gradedCount} of ${this.total} graded in ${duration}${this.othersText}\n`);
  }

  get summary(): string {
    return `${this.gradedCount} of ${this.total} graded${this.othersText}`;
  }

  private get othersText(): string {
    const faults = this.faults === 0 ? "" : `, ${this.faults} without a verdict`;
    return `${this.previouslyGraded === 0 ? "" : `, ${this.previouslyGraded} before`}${faults}`;
  }

  private etaText(): string {
    const elapsedMs = performance.now() - this.startedAt;
    const rate = this.gradedCount / (elapsedMs / 60_000);
    const remainingMs = ((this.total - this.gradedCount) * elapsedMs) / this.gradedCount;
    return `; ${rate.toFixed(1)} a minute, about ${durationText(remainingMs)} left`;
  }
}

function durationText(ms: number): string {
  const seconds = Math.round(ms / 1000);
  return seconds < 120 ? `${seconds} s` : `${Math.round(seconds / 60)} min`;
}
