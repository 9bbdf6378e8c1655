/** Grades a learner's files in the browser: one worker bundles them, and a pool of sandboxed workers checks the requirements. */
import type { PlayedRun, RunRequest } from "@workbook/adversary/play";
import { type Depth, type GradingWorker, TestCaseQueue } from "@workbook/grading-core";
import type { Bundler } from "./bundler/bundler.ts";
import { areFilesEqual, type Files } from "./drafts.ts";
import type {
  BundleResult,
  FromGrader,
  LoadedTests,
  RequirementInfo,
  ToGrader,
  WorkbenchExercise,
} from "./messages.ts";
import { type SandboxedWorker, startInSandbox } from "./sandbox.ts";

export interface GraderPrograms {
  readonly bundler: Bundler;
  /** The grader worker's script. */
  readonly grader: string;
}

/** After this long, a replay counts as an infinite loop. */
const replayTimeoutMs = 30_000;

/** Grades submissions to one exercise. */
export class BrowserGrader {
  private readonly exercise: WorkbenchExercise;
  private readonly programs: GraderPrograms;
  private readonly receive: (message: FromGrader) => void;
  private readonly times: Map<string, number>;
  /** The last bundle. If the learner has paused since the last edit, it is ready by the time they ask for a grade. */
  private lastBundle: { readonly files: Files; readonly bundled: Promise<BundleResult> } | undefined;
  /** Workers are reused between grades: once the JIT has warmed up, a grade takes half the time. */
  private workers: GraderWorker[] = [];
  private replayWorker: SandboxedWorker | undefined;

  /**
   * @param receive gets the list of requirements first, and then the results of each grade
   * @param times milliseconds by requirement id from an earlier grade, used for scheduling; each grade updates them
   */
  constructor(
    exercise: WorkbenchExercise,
    programs: GraderPrograms,
    receive: (message: FromGrader) => void,
    times = new Map<string, number>(),
  ) {
    this.exercise = exercise;
    this.programs = programs;
    this.receive = receive;
    this.times = times;
    this.prepare();
  }

  /**
   * Grades the learner's files with one worker per processor.
   * @param only a requirement id, to grade only that one
   * @param rank requirements of a lower rank run earlier
   */
  async grade(files: Files, only?: string, rank?: (requirement: RequirementInfo) => number): Promise<void> {
    const { workers } = this;
    const submission = this.bundle(files);
    const requirements = await workers[0]!.loaded;
    const count = Math.min(navigator.hardwareConcurrency || 1, only === undefined ? requirements.length : 1);
    while (workers.length < count) this.start(workers);
    const bundleResult = await submission;
    const queue = new TestCaseQueue<GradedMessage>({
      times: this.times,
      only,
      rank: rank && ((index) => rank(requirements[index]!)),
      onResult: (message) => {
        this.times.set(message.record.id, message.record.elapsedMs);
        this.receive(message);
      },
    });
    for (const worker of workers) worker.open(bundleResult);
    await Promise.all(workers.map((worker, index) => queue.runWith(worker, index === 0 ? "first" : "longest")));
    this.receive({ kind: "done" });
  }

  /**
   * Replays a run on these files, or on an existing bundle, with the source location of each step.
   * @throws Error when the files cannot be loaded, or when a step doesn't terminate
   */
  async replay(code: Files | BundleResult, request: RunRequest): Promise<PlayedRun> {
    const submission = "kind" in code ? code : await this.programs.bundler.bundle(this.exercise, code, true);
    const { port } = (this.replayWorker ??= this.startReplayWorker());
    const playedRun = new Promise<PlayedRun>((resolve, reject) => {
      const timer = setTimeout(() => {
        this.stopReplayWorker();
        reject(new Error("one of its handlers never finishes"));
      }, replayTimeoutMs);
      port.onmessage = ({ data }: MessageEvent<FromGrader>) => {
        if (data.kind !== "replayed" && data.kind !== "error") return;
        clearTimeout(timer);
        if (data.kind === "replayed") resolve(data.played);
        else reject(new Error(data.message));
      };
    });
    port.postMessage({ kind: "replay", submission, ...request } satisfies ToGrader);
    return playedRun;
  }

  /** Aborts the current grade, and starts a fresh worker for the next. A replay in flight goes on. */
  restart(): void {
    for (const worker of this.workers) worker.end();
    this.prepare();
  }

  close(): void {
    for (const worker of this.workers) worker.end();
    this.stopReplayWorker();
  }

  /** Bundles the learner's files without running them. */
  bundle(files: Files): Promise<BundleResult> {
    if (!this.lastBundle || !areFilesEqual(files, this.lastBundle.files))
      this.lastBundle = { files, bundled: this.programs.bundler.bundle(this.exercise, files) };
    return this.lastBundle.bundled;
  }

  private startReplayWorker(): SandboxedWorker {
    const replayWorker = startInSandbox(this.programs.grader);
    const { version, tests } = this.exercise;
    replayWorker.port.postMessage({ kind: "load", exercise: { version, tests } } satisfies ToGrader);
    return replayWorker;
  }

  private stopReplayWorker(): void {
    this.replayWorker?.end();
    this.replayWorker = undefined;
  }

  /** Starts the first worker, which lists the requirements. */
  private prepare(): void {
    this.workers = [];
    void this.start(this.workers).loaded.then((requirements) => this.receive({ kind: "loaded", requirements }));
  }

  private start(workers: GraderWorker[]): GraderWorker {
    const worker = new GraderWorker(this.programs.grader, this.exercise, (message) => {
      // The page shows one line of progress: that of the first requirement still running.
      if (message.kind !== "progress" || workers.every(({ index }) => index >= worker.index)) this.receive(message);
    });
    workers.push(worker);
    return worker;
  }
}

type GradedMessage = Extract<FromGrader, { kind: "graded" }>;

/** A sandboxed worker that grades one requirement at a time. */
export class GraderWorker implements GradingWorker<GradedMessage> {
  /** The requirements, once the worker has loaded them. */
  readonly loaded: Promise<readonly RequirementInfo[]>;
  /** The index of the requirement being graded; `Infinity` while idle. */
  index = Infinity;
  private readonly worker: SandboxedWorker;
  private resolveGrade: (message: GradedMessage) => void = () => {};

  /** @param receive gets progress and error messages */
  constructor(script: string, exercise: LoadedTests, receive: (message: FromGrader) => void) {
    const { version, tests, library, deliverAfterRestart, steps = [], citations, guarantees, hints = [] } = exercise;
    this.worker = startInSandbox(script);
    this.loaded = new Promise((resolve) => {
      this.worker.port.onmessage = ({ data }: MessageEvent<FromGrader>) => {
        if (data.kind === "loaded") resolve(data.requirements);
        else if (data.kind === "graded") this.resolveGrade(data);
        else receive(data);
      };
    });
    this.post({
      kind: "load",
      exercise: { version, tests, library, deliverAfterRestart, steps, citations, guarantees, hints },
    });
  }

  async load(): Promise<readonly string[]> {
    return (await this.loaded).map(({ id }) => id);
  }

  open(submission: BundleResult): void {
    this.post({ kind: "open", submission });
  }

  async judge(index: number, depth?: Depth): Promise<GradedMessage> {
    this.index = index;
    this.post({ kind: "grade", index, depth });
    const message = await new Promise<GradedMessage>((resolve) => {
      this.resolveGrade = resolve;
    });
    this.index = Infinity;
    return message;
  }

  /** Terminates the worker immediately. It sends nothing more. */
  end(): void {
    this.worker.end();
  }

  private post(message: ToGrader): void {
    this.worker.port.postMessage(message);
  }
}
