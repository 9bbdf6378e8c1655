/**
 * The model behind the workbench, the in-browser editor beside a lesson: the learner's files, the grader, and the
 * results of the last grade. The "board" is the interactive diagram that shows a run. An "experiment" is a workbench on
 * scratch code, such as a buggy protocol from the lesson, instead of the learner's own files.
 */

import type { PlayedRun } from "@workbook/adversary/play";
import { findChangedLines } from "@workbook/grading/internal/changed-lines";
import { computed, shallowRef } from "vue";
import { loadExercise, loadPrograms, programsProgress } from "../assets/assets.ts";
import { download } from "../files/archive.ts";
import { BrowserStore } from "../files/browser-store.ts";
import { DiskStore } from "../files/disk/disk-store.ts";
import { areFilesEqual, type Files } from "../files/drafts.ts";
import { type Experiment, loadExperiment } from "../files/experiments.ts";
import type { FileStore } from "../files/file-store.ts";
import { type KeepReason, LearnerFiles } from "../files/learner-files.ts";
import { openStore } from "../files/open-store.ts";
import { GradeState } from "../grader/grade-state.ts";
import { BrowserGrader, type GraderEvent } from "../grader/grader.ts";
import { LiveRun } from "../grader/live-run.ts";
import type { BundleResult, ReplayRequest, WorkbenchExercise } from "../grader/messages.ts";
import { acceptsOwnTests, OwnTests } from "../grader/own-tests.ts";
import { describeProblem, SiteError } from "../supervision/problem.ts";
import { locateFailure } from "./runs/selected-event.ts";

const retryAction = "grade again";

/**
 * @param experiment the name of an experiment to open instead of the learner's own files
 * @param initialFile the file to show first in it, unless it names one itself
 */
export async function openWorkbench(id: string, experiment?: string, initialFile?: string): Promise<Workbench> {
  if (experiment !== undefined) {
    const scratch = await loadExperiment(id, experiment);
    return new Workbench(scratch.exercise, { experiment: { initialFile, ...scratch } });
  }

  const exercise = await loadExercise(id);
  const store = await openStore(id, "src", exercise);
  const testsStore = acceptsOwnTests(id) ? await openStore(id, "test") : undefined;
  const starter = (store instanceof DiskStore && store.snapshot.value.starter) || exercise.starter;
  return new Workbench({ ...exercise, starter }, { store, testsStore });
}

interface WorkbenchOptions {
  readonly experiment?: Experiment;
  /** By default, the browser's storage. */
  readonly store?: FileStore;
  readonly testsStore?: FileStore | undefined;
}

export class Workbench {
  readonly exercise: WorkbenchExercise;
  readonly experiment: Experiment | undefined;
  readonly files: LearnerFiles;
  readonly results: GradeState;
  /** The learner's own tests; absent in an experiment, and in an exercise without protocols to test. */
  readonly tests: OwnTests | undefined;
  /** True once the grader has listed the requirements. */
  readonly isReady = shallowRef(false);
  readonly progress = shallowRef("");
  /** How much of the checker has arrived; `undefined` unless it's downloading. */
  readonly loading = computed(() => programsProgress.value);
  /** The run on the board. */
  readonly run = new LiveRun(async (request) => {
    const files = this.files.texts.value;
    this.lastTriedFiles = files;
    const passedCode = this.results.stepsAhead.value ? undefined : this.results.passedCode.value;
    const changes = passedCode && findChangedLines(passedCode, files);
    const playedRun = await this.replay({ ...request, changes }, files);
    this.filesByRun.set(playedRun, files);
    return playedRun;
  });
  /** The files on which that run was replayed. */
  readonly replayedFiles = computed(() => this.run.playedRun.value && this.filesByRun.get(this.run.playedRun.value));
  /** The event at which the shown failure's run opens, and where it entered the learner's code. */
  readonly failingEvent = computed(() => {
    const playedRun = this.run.playedRun.value;
    return playedRun && this.results.failure.value?.record.trace ? locateFailure(playedRun.run) : undefined;
  });
  /** True from when the learner asks for a grade until they go on to something else, such as typing. */
  awaitsFailure = false;
  /**
   * True if a failing run was on the board when the latest grade began. It stays there until the grade has something
   * newer.
   */
  readonly hadFailingRun = shallowRef(false);
  /** A failure of the checker itself, and what to do about it. The next grade clears it, and tries again. */
  readonly problem = shallowRef("");
  /** The compile error in the learner's files, updated as they type. */
  readonly compileError = shallowRef("");
  /** The latest files that compiled. */
  readonly compiledFiles = shallowRef<Files>();
  readonly isGrading = computed(() => this.results.stage.value === "grading");
  /** True if the files have changed since the last grade. */
  readonly isOutdated = computed(() => !areFilesEqual(this.files.texts.value, this.results.files.value));
  private readonly filesByRun = new WeakMap<PlayedRun, Files>();
  /** The files of the board's latest replay, which may still be running. */
  private lastTriedFiles: Files | undefined;
  private grader: BrowserGrader | undefined;
  /** The number of grades so far. Only the latest may start once the grader has loaded. */
  private gradeCount = 0;
  /** `undefined` before the start, and after a failed one. */
  private starting: Promise<void> | undefined;

  constructor(exercise: WorkbenchExercise, { experiment, store, testsStore }: WorkbenchOptions = {}) {
    const name = experiment?.name ?? exercise.id;
    this.exercise = exercise;
    this.experiment = experiment;
    this.files = new LearnerFiles(store ?? new BrowserStore(name, exercise), exercise.starter);
    this.results = new GradeState(this.files.store.gradeName, exercise);
    if (testsStore) this.tests = new OwnTests(exercise, testsStore, (code, request) => this.replay(request, code));
  }

  /** Loads the grader, and bundles the files ahead of the first grade, since the first bundle takes seconds. */
  start(): void {
    this.starting ??= this.load();
    void this.check();
  }

  /**
   * Grades the current files, as soon as the grader has loaded. That cancels a grade of earlier files. Typing alone
   * doesn't, so that the failing run stays on the board while the learner fixes it.
   */
  async grade({ isAutomatic = false } = {}): Promise<void> {
    this.awaitsFailure = !isAutomatic;
    if (this.isGrading.value && !this.isOutdated.value) return;

    const keepsRun = this.isGrading.value && this.hadFailingRun.value;
    this.hadFailingRun.value = keepsRun || Boolean(this.results.failure.value?.record.trace);
    this.stop();

    const number = ++this.gradeCount;
    const files = this.files.texts.value;
    this.results.begin(files);
    this.progress.value = "";
    this.problem.value = "";

    if (!this.starting) this.start();
    if (this.hadFailingRun.value && this.lastTriedFiles !== files) void this.run.rerun();

    await this.starting;
    if (!this.isGrading.value || number !== this.gradeCount) return;
    await this.grader?.grade(files, this.experiment?.requirementId, (requirement) => this.results.rank(requirement));
  }

  /** Cancels the grade in progress, which leaves nothing behind. */
  stop(): void {
    if (!this.isGrading.value) return;
    this.results.cancel();
    this.grader?.restart();
  }

  /** Compiles the files and, if that succeeds, replays the run on the board. */
  async check(): Promise<void> {
    await this.starting;

    const files = this.files.texts.value;
    const bundleResult = await this.grader?.bundle(files).catch((error: unknown) => {
      // A grade reports its own failures.
      if (!this.isGrading.value) this.fail(error);
    });
    if (!bundleResult || files !== this.files.texts.value) return;

    this.compileError.value = bundleResult.kind === "refused" ? bundleResult.failure.sentence : "";
    if (bundleResult.kind !== "bundle") return;

    this.compiledFiles.value = files;
    if (this.lastTriedFiles !== files) void this.run.rerun();
  }

  /**
   * Replaces all files, and saves the current ones as an earlier version.
   * @param checkpoint the number of the step, if the files are its checkpoint
   */
  replaceFiles(files: Files, reason: KeepReason, checkpoint?: number): void {
    this.stop();
    this.files.replace(files, reason);
    this.results.reset(files, checkpoint);
    if (this.files.store instanceof DiskStore) this.files.store.resetStep(checkpoint);
    this.compileError.value = "";
  }

  /** Downloads the archive that the learner hands in. */
  download(): void {
    const { id, edition } = this.exercise;
    const byExercise = (files?: LearnerFiles) => new Map(files && [[id, files.texts.value]]);
    download(`${id}.zip`, byExercise(this.files), byExercise(this.tests?.files), { [`${id}/edition.json`]: edition });
  }

  /** Terminates the grader workers, including any that are still loading. */
  async close(): Promise<void> {
    if (this.isGrading.value) this.results.cancel();
    this.files.close();
    this.tests?.close();
    await this.starting;
    this.grader?.close();
  }

  /** @throws Error when the run cannot be replayed */
  async replay(request: ReplayRequest, code?: Files | BundleResult): Promise<PlayedRun> {
    // After a reload, the stored grade asks for its run before the panel has started the grader.
    this.starting ??= this.load();
    await this.starting;
    if (!this.grader) throw new Error(this.problem.value);
    return this.grader.replay(code ?? this.files.texts.value, request).catch((error: unknown) => {
      throw error instanceof SiteError ? new Error(describeProblem(error, retryAction)) : error;
    });
  }

  private async load(): Promise<void> {
    try {
      const programs = await loadPrograms();
      const times = new Map([...this.results.byId].map(([id, { record }]) => [id, record.elapsedMs]));
      this.grader = new BrowserGrader(this.exercise, programs, (message) => this.receive(message), times);
    } catch (error) {
      this.starting = undefined;
      this.fail(error);
    }
  }

  private receive(message: GraderEvent): void {
    if (message.kind === "loaded") {
      const only = this.experiment?.requirementId;
      this.results.requirements.value = message.requirements.filter(({ id }) => only === undefined || id === only);
      this.isReady.value = true;
    }

    if (message.kind === "progress") this.progress.value = message.text;
    if (message.kind === "error") this.fail(message.cause);
    if (message.kind === "done") this.results.end();

    if (message.kind !== "graded") return;
    this.progress.value = "";
    this.results.receive(message);
  }

  private fail(error: unknown): void {
    this.problem.value = describeProblem(error, retryAction);
    this.progress.value = "";
    this.stop();
  }
}
