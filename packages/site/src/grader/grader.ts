/**
 * Grades a learner's files in the browser: one worker bundles them, and a pool of sandboxed workers checks the
 * requirements.
 */
import type { PlayedRun, RunRequest } from "@workbook/adversary/play";
import { TestCaseQueue } from "@workbook/grading-core";
import type { Bundler } from "../bundler/bundler.ts";
import { areFilesEqual, type Files } from "../files/drafts.ts";
import { errorMessage } from "../util.ts";
import { type GradedMessage, GraderWorker, ReplayWorker } from "./grader-clients.ts";
import type { BundleResult, FromGrader, RequirementInfo, WorkbenchExercise } from "./messages.ts";

export interface GraderPrograms {
  readonly bundler: Bundler;
  /** The grader worker's script. */
  readonly grader: string;
}

/**
 * An `error` is a failure of the checker or the compiler. The grade in progress then has no result, and must be
 * aborted.
 */
export type GraderEvent =
  | Exclude<FromGrader, { kind: "error" }>
  | { readonly kind: "error"; readonly message: string; readonly cause: unknown };

type Rank = (requirement: RequirementInfo) => number;

/** Grades submissions to one exercise. */
export class BrowserGrader {
  private readonly exercise: WorkbenchExercise;
  private readonly programs: GraderPrograms;
  private readonly receive: (event: GraderEvent) => void;
  private readonly times: Map<string, number>;
  /** The last bundle. If the learner has paused since the last edit, it is ready by the time they ask for a grade. */
  private lastBundle: { readonly files: Files; readonly bundled: Promise<BundleResult> } | undefined;
  /** Workers are reused between grades: once the JIT has warmed up, a grade takes half the time. */
  private workers: GraderWorker[] = [];
  private readonly replayWorker: ReplayWorker;
  private hasListedRequirements = false;

  /**
   * @param receive gets the list of requirements first, and then the results of each grade
   * @param times milliseconds by requirement id from an earlier grade, used for scheduling; each grade updates them
   */
  constructor(
    exercise: WorkbenchExercise,
    programs: GraderPrograms,
    receive: (event: GraderEvent) => void,
    times = new Map<string, number>(),
  ) {
    this.exercise = exercise;
    this.programs = programs;
    this.receive = receive;
    this.times = times;
    this.replayWorker = new ReplayWorker(programs.grader, exercise);
    this.prepare();
  }

  /**
   * Grades the learner's files with one worker per processor.
   * @param only a requirement id, to grade only that one
   * @param rank requirements of a lower rank run earlier
   */
  async grade(files: Files, only?: string, rank?: Rank): Promise<void> {
    const { workers } = this;
    try {
      const [submission, requirements] = await Promise.all([this.bundle(files), this.startPool(workers, only)]);
      if (workers !== this.workers) return;

      for (const worker of workers) worker.open(submission);
      await this.runRequirements(requirements, only, rank);
      if (workers === this.workers) this.receive({ kind: "done" });
    } catch (error) {
      this.reportFailure(workers, error);
    }
  }

  /**
   * Replays a run on these files, or on an existing bundle, with the source location of each step.
   * @throws Error when the files cannot be loaded, or when a step doesn't terminate
   */
  async replay(code: Files | BundleResult, request: RunRequest): Promise<PlayedRun> {
    const submission = "kind" in code ? code : await this.programs.bundler.bundle(this.exercise, code, true);
    return this.replayWorker.replay(submission, request);
  }

  /** Aborts the current grade, and starts a fresh worker for the next. A replay in flight goes on. */
  restart(): void {
    for (const worker of this.workers) worker.end();
    this.prepare();
  }

  close(): void {
    for (const worker of this.workers) worker.end();
    this.workers = [];
    this.replayWorker.end();
  }

  /**
   * Bundles the learner's files without running them.
   * @throws SiteError when the compiler fails
   */
  bundle(files: Files): Promise<BundleResult> {
    if (this.lastBundle && areFilesEqual(files, this.lastBundle.files)) return this.lastBundle.bundled;

    const bundled = this.programs.bundler.bundle(this.exercise, files);
    this.lastBundle = { files, bundled };
    bundled.catch(() => {
      if (this.lastBundle?.bundled === bundled) this.lastBundle = undefined;
    });
    return bundled;
  }

  /** Starts the first worker, which lists the requirements. */
  private prepare(): void {
    const workers: GraderWorker[] = [];
    this.workers = workers;
    this.addWorker(workers);
    this.listRequirements(workers).catch((error: unknown) => this.reportFailure(workers, error));
  }

  private async listRequirements(workers: readonly GraderWorker[]): Promise<readonly RequirementInfo[]> {
    const requirements = await workers[0]!.listRequirements();
    if (!this.hasListedRequirements) {
      this.hasListedRequirements = true;
      this.receive({ kind: "loaded", requirements });
    }
    return requirements;
  }

  private async startPool(workers: GraderWorker[], only: string | undefined): Promise<readonly RequirementInfo[]> {
    const requirements = await this.listRequirements(workers);
    const count = Math.min(navigator.hardwareConcurrency || 1, only === undefined ? requirements.length : 1);

    // The others start while the files are being bundled. The grade can do without those that fail.
    while (workers === this.workers && workers.length < count)
      this.addWorker(workers)
        .load()
        .catch(() => {});
    return requirements;
  }

  /** Resolves with the last result, even if some workers are still starting. */
  private runRequirements(requirements: readonly RequirementInfo[], only?: string, rank?: Rank): Promise<unknown> {
    return new Promise((resolve, reject) => {
      let resultCount = 0;
      const queue: TestCaseQueue<GradedMessage> = new TestCaseQueue({
        times: this.times,
        only,
        rank: rank && ((index) => rank(requirements[index]!)),
        onResult: (message) => {
          this.times.set(message.record.id, message.record.elapsedMs);
          this.receive(message);
          resultCount++;
          if (resultCount === queue.order.length) resolve(undefined);
        },
      });

      const runs = this.workers.map((worker, index) =>
        queue.runWith(worker, index === 0 ? "first" : "longest").catch((error: unknown) => {
          const hasTakenRequirement = worker.index < Infinity;
          if (index === 0 || hasTakenRequirement) throw error;
        }),
      );
      Promise.all(runs).then(resolve, reject);
    });
  }

  private addWorker(workers: GraderWorker[]): GraderWorker {
    const worker = new GraderWorker(this.programs.grader, this.exercise, (message) => {
      // The page shows one line of progress: that of the first requirement still running.
      if (workers.every(({ index }) => index >= worker.index)) this.receive(message);
    });
    workers.push(worker);
    return worker;
  }

  /** The failure of an aborted grade mustn't end the next one. */
  private reportFailure(workers: readonly GraderWorker[], cause: unknown): void {
    if (workers === this.workers) this.receive({ kind: "error", message: errorMessage(cause), cause });
  }
}
