/**
 * The results of an exercise's last grade. They arrive one by one, and only a whole grade is stored, to survive a
 * reload.
 */

import {
  createFeedback,
  explain,
  extendHistory,
  failedToLoad,
  findCurrentStep,
  findFailureToShow,
  findReachedStep,
  findStage,
  findStep,
  type Graded,
  type HintChoice,
  type History,
  isSolved,
  isStarterCode,
  restartHistory,
} from "@workbook/grading/feedback";
import { computed, shallowReactive, shallowRef } from "vue";
import { areFilesEqual, type Files, fingerprint, isStringRecord, withoutLabels } from "../files/drafts.ts";
import { readStored, watchOtherTabs, writeStored } from "../page/storage.ts";
import type { RequirementInfo, RequirementResult, WorkbenchExercise } from "./messages.ts";
import { type Schedule, toSchedule } from "./schedules.ts";
import { findTodo } from "./todos.ts";

/** A grade in the browser's storage. Earlier versions of the site also stored stopped grades, which haven't `ended`. */
export interface StoredGrade {
  readonly workedAt?: number;
  /** A fingerprint of everything that the grade depends on, apart from the learner's files. */
  readonly task: string;
  readonly files: unknown;
  readonly requirements: readonly RequirementInfo[];
  readonly judged: readonly (readonly [string, RequirementResult])[];
  readonly ended: boolean;
  /** True if the files are the starter's, which have no draft to compare them with. */
  readonly isStarter?: boolean;
  /**
   * The schedule of each requirement's last failing run, from this grade or an earlier one. Earlier versions of the
   * site ignore it.
   */
  readonly schedules?: Readonly<Record<string, FailingSchedule>>;
  /** The number of the furthest step that the learner has reached. Earlier versions of the site didn't store it. */
  readonly reached?: number;
  readonly passedCode?: History["passedCode"];
  /** True if all files have been replaced since, so that the grade says nothing about the current ones. */
  readonly isReplaced?: boolean;
}

type FailingSchedule = Schedule & { readonly isTimed: boolean };

/** A step of the lesson, with its requirements. */
export interface StepResult {
  readonly title: string;
  readonly requirements: readonly RequirementInfo[];
  /**
   * As on the command line, a hidden requirement counts only once all visible ones pass, because it may need later
   * steps. The learner's own step passes only once all earlier ones do.
   */
  readonly isPassed: boolean;
}

export class GradeState {
  readonly requirements = shallowRef<readonly RequirementInfo[]>([]);
  /** The results by requirement id. */
  readonly byId = shallowReactive(new Map<string, RequirementResult>());
  readonly stage = shallowRef<"none" | "grading" | "ended">("none");
  /** True if the latest grade was cancelled. The results are those of the one before it. */
  readonly wasCancelled = shallowRef(false);
  /** The files that were graded. */
  readonly files = shallowRef<Files>(new Map());
  /** True if the exercise has changed since the stored grade. */
  readonly exerciseChanged = shallowRef(false);
  readonly points = computed(() => [...this.byId.values()].reduce((sum, { record }) => sum + record.points, 0));
  readonly outOf = computed(() => this.requirements.value.reduce((sum, { points }) => sum + points, 0));
  /** True if all requirements of the site pass. */
  readonly isSolved = computed(() =>
    isSolved({ records: this.listRecords(), isComplete: this.stage.value === "ended" }),
  );
  readonly steps = computed(() =>
    this.exercise.steps.map(({ title, requirements: ids }, index): StepResult => {
      const requirements = this.requirements.value.filter(({ id }) => id in ids);
      const passed = requirements.filter(({ id }) => this.byId.get(id)?.record.status === "passed");
      const visible = requirements.filter(({ visibility }) => visibility !== "hidden");
      const countsAll = visible.length === 0 || (this.currentStep.value < 0 && this.stage.value !== "grading");
      const isPassed =
        passed.length > 0 && (countsAll ? requirements : visible).every((requirement) => passed.includes(requirement));
      const isReachedStep = index + 1 === this.reached.value && !this.wasSolved.value;
      const breaksEarlierStep = isReachedStep && this.brokenSteps.value.length > 0;
      return { title, requirements, isPassed: isPassed && !breaksEarlierStep };
    }),
  );
  /**
   * The index of the step to continue at: the first that doesn't pass, or -1 if all do. If an edit breaks an earlier
   * step, the learner still stays at the furthest one that they have reached.
   */
  readonly openIndex = computed(() => {
    const firstUnpassed = this.steps.value.findIndex(({ isPassed }) => !isPassed);
    return this.currentStep.value < 0 ? firstUnpassed : Math.max(firstUnpassed, this.reached.value - 1);
  });
  /** The number of the furthest step that a whole grade has reached. */
  readonly reached = computed(() => this.history.value?.reached ?? 1);
  readonly passedCode = computed(() => this.history.value?.passedCode);
  /** What the last whole grade tells the learner, as on the command line. */
  readonly feedback = computed(() =>
    this.stage.value === "ended" ? createFeedback(this.exercise, this.listRecords(), this.history.value) : undefined,
  );
  /** True if the code that fails has solved the exercise before. */
  readonly wasSolved = computed(() => this.feedback.value?.position?.wasSolved === true);
  /** The numbers of the steps that no longer pass. */
  readonly brokenSteps = computed(() => this.feedback.value?.position?.brokenSteps ?? []);
  /** The step that the reader has open; `undefined` in an experiment. */
  readonly viewedStep = computed(() => this.steps.value[this.viewedIndex.value]);
  /** Its number; 0 in an experiment. */
  readonly viewedNumber = computed(() => (this.viewedStep.value ? this.viewedIndex.value + 1 : 0));
  /** The index of the first step with a visible requirement that doesn't pass; -1 if there is none. */
  readonly currentStep = computed(() => {
    const { steps } = this.exercise;
    const results = this.requirements.value.map((requirement) => ({
      ...requirement,
      status: this.byId.get(requirement.id)?.record.status,
    }));
    const current = findCurrentStep(steps, results);
    return current ? steps.indexOf(current) : -1;
  });
  /** The id of the failed requirement that the reader has chosen. */
  readonly selectedId = shallowRef<string>();
  /**
   * The requirements that don't pass, as on the command line: the visible ones by step, then the hidden ones, and
   * within each group the easiest to understand first.
   */
  readonly failures = computed(() => {
    const { steps } = this.exercise;
    const results = this.requirements.value.flatMap(({ id }) => this.byId.get(id) ?? []);
    const rank = ({ record, plainness = 0 }: RequirementResult) =>
      record.status === "not-started" ? Number.MAX_SAFE_INTEGER : plainness;
    return results
      .filter(({ record }) => record.status !== "passed")
      .sort(
        (left, right) => findStage(steps, left.record) - findStage(steps, right.record) || rank(left) - rank(right),
      );
  });
  /** The result that the feedback asks the learner to work on. */
  readonly subject = computed(() => {
    const feedback = this.feedback.value;
    const subject = feedback?.next === "write" ? feedback.todo : feedback?.failure?.record;
    return subject && this.byId.get(subject.id);
  });
  /**
   * The one failure or `todo` that the page shows: the one that the reader clicked, the one that the feedback picks
   * (`subject`), or else one of the step that the reader has open.
   */
  readonly failure = computed(() => {
    const selectedFailure = this.failures.value.find(({ record }) => record.id === this.selectedId.value);
    if (selectedFailure) return selectedFailure;

    if (this.viewedStep.value?.isPassed) {
      // A step that passes must not hide that an earlier one fails, or a requirement outside the steps.
      const firstUnpassed = this.steps.value.findIndex(({ isPassed }) => !isPassed);
      return firstUnpassed < this.viewedIndex.value ? this.subject.value : undefined;
    }

    const isAtOwnStep = [-1, this.currentStep.value, this.openIndex.value].includes(this.viewedIndex.value);
    return this.feedback.value && isAtOwnStep ? this.subject.value : this.findInViewedStep();
  });
  /** The rule, the hint and the likely oversights (such as a missing `await`) for that failure. */
  readonly explanation = computed(() => this.failure.value && explain(this.exercise, toGraded(this.failure.value)));
  /** The step that this failure is about. The ticks, the bar and the main button all speak of it. */
  readonly verdict = computed(() => {
    const isSubject = this.failure.value !== undefined && this.failure.value === this.subject.value;
    return isSubject ? this.feedback.value?.verdict : this.explanation.value?.verdict;
  });
  /** The index of the step to go on with after one that passes. */
  readonly nextIndex = computed(() => (this.feedback.value?.verdict?.step ?? this.openIndex.value + 1) - 1);
  /** Where the code has stopped, if this failure is a `todo`. */
  readonly todo = computed(() => {
    const { status, message = "" } = this.failure.value?.record ?? {};
    return status === "not-started" ? findTodo(this.files.value, message) : undefined;
  });
  /**
   * Set if the shown failure belongs to a later lesson step (`own`) than the one that the learner is at (`current`).
   */
  readonly stepsAhead = computed(() => {
    const record = this.failure.value?.record;
    // Code that doesn't load fails every step alike.
    if (!record || failedToLoad(record)) return undefined;

    const own = findStep(this.exercise.steps, record.id);
    const current = this.feedback.value?.position?.number ?? Infinity;
    return own > current ? { own, current } : undefined;
  });
  private readonly history = shallowRef<History>();
  private readonly viewedIndex = shallowRef(-1);
  private schedules: Record<string, FailingSchedule> = {};
  /** The last whole grade. If the storage is full, it lasts until the page closes. */
  private lastGrade: StoredGrade | undefined;
  private readonly storageName: string;
  private readonly exerciseHash: string;
  private readonly exercise: WorkbenchExercise;

  /** @param name the name of the draft that is graded */
  constructor(name: string, exercise: WorkbenchExercise) {
    this.storageName = `${name}:grade`;
    this.exercise = exercise;
    this.exerciseHash = fingerprint(JSON.stringify([exercise.version, withoutLabels(exercise.given), exercise.tests]));
    this.load();
  }

  /** Shows the grade that is in the storage. */
  load(): void {
    const stored = readStored(this.storageName) as StoredGrade | undefined;
    this.lastGrade = stored && isStringRecord(stored.files) ? stored : undefined;
    if (this.lastGrade?.task === this.exerciseHash) this.requirements.value = this.lastGrade.requirements;
    this.showLastGrade();

    const records = this.lastGrade?.ended ? this.lastGrade.judged.map(([, { record }]) => record) : undefined;
    const reached = this.lastGrade?.reached ?? (records && findReachedStep(this.exercise.steps, records));
    const passedCode = isStringRecord(this.lastGrade?.passedCode?.files) ? this.lastGrade.passedCode : undefined;
    this.history.value = reached === undefined ? undefined : { reached, passedCode };
  }

  /** Shows the grades of other tabs, unless this one is grading too, until the signal aborts. */
  followOtherTabs(signal: AbortSignal): void {
    const follow = () => {
      if (this.stage.value !== "grading") this.load();
    };
    watchOtherTabs(this.storageName, follow, signal);
  }

  /**
   * Call this when all files are replaced. It restarts the history, and shows the last grade only if that was about
   * these files.
   *
   * @param step the number of the checkpoint that the files are, if any
   */
  reset(files: Files, step?: number): void {
    this.history.value = restartHistory(this.exercise.steps, step === undefined ? undefined : { step, files });
    if (!this.lastGrade && step === undefined) return;

    const grade = this.lastGrade ?? { ...this.describeGrade(), ended: false };
    const isReplaced = !areFilesEqual(files, new Map(Object.entries(grade.files ?? {})));
    this.save({ ...grade, isReplaced });
    this.showLastGrade();
  }

  /** Sets the reached step from the progress on disk, which grading in a terminal also updates. */
  setHistory(history: History | undefined): void {
    this.history.value = history;
  }

  viewStep(index: number): void {
    if (index !== this.viewedIndex.value) this.selectedId.value = undefined;
    this.viewedIndex.value = index;
  }

  /**
   * For each requirement of a step that now passes, the schedule on which it last failed. Those from the model checker
   * come before those from fuzzing.
   */
  listFailingSchedules({ requirements }: StepResult): Schedule[] {
    const passed = requirements.filter(({ id }) => this.byId.get(id)?.record.status === "passed");
    const schedules = passed.flatMap(({ id }) => this.schedules[id] ?? []);
    return schedules.sort((left, right) => Number(left.isTimed) - Number(right.isTimed));
  }

  /**
   * Orders the requirements so that the failure to show is known soonest: the open step's, the other steps', and the
   * hidden ones.
   */
  rank(requirement: RequirementInfo): number {
    if (requirement.visibility === "hidden") return Infinity;
    const stage = findStage(this.exercise.steps, requirement);
    return stage === this.viewedIndex.value + 1 ? -1 : stage;
  }

  begin(files: Files): void {
    this.byId.clear();
    this.selectedId.value = undefined;
    this.exerciseChanged.value = false;
    this.wasCancelled.value = false;
    this.files.value = files;
    this.stage.value = "grading";
  }

  receive(result: RequirementResult): void {
    this.byId.set(result.record.id, result);
  }

  end(): void {
    this.stage.value = "ended";
    this.history.value = extendHistory(this.exercise.steps, this.listRecords(), this.history.value, this.files.value);

    for (const [id, { record, run, isTimed = false }] of this.byId)
      if (record.status === "failed" && run && record.trace)
        this.schedules[id] = { ...toSchedule(record.trace, run), isTimed };

    this.save(this.describeGrade());
  }

  /** Discards the results of the grade in progress. */
  cancel(): void {
    this.wasCancelled.value = true;
    this.showLastGrade();
  }

  /** The results in the order of the test files, which breaks ties when a failure is picked to show. */
  listRecords(): Graded[] {
    return this.requirements.value.flatMap(({ id }) => this.byId.get(id) ?? []).map(toGraded);
  }

  /** The first failure or `todo` of the open step, as soon as no other can take its place. */
  private findInViewedStep(): RequirementResult | undefined {
    const standings = (this.viewedStep.value?.requirements ?? this.requirements.value).map((requirement) => {
      const result = this.byId.get(requirement.id);
      const { record, plainness } = result ?? {};
      return { ...requirement, status: record?.status, plainness };
    });

    const first = this.failures.value.find(({ record }) => standings.some(({ id }) => id === record.id));
    if (!first || this.stage.value !== "grading") return first;

    const isVisibleKnown = standings.every(({ status, visibility }) => status || visibility === "hidden");
    // `findFailureToShow` skips a requirement that stopped at a `todo`, but the page shows those too.
    if (first.record.status === "not-started") return isVisibleKnown ? first : undefined;
    return this.byId.get(findFailureToShow(this.exercise.steps, standings)?.id ?? "");
  }

  private showLastGrade(): void {
    this.exerciseChanged.value = this.lastGrade !== undefined && this.lastGrade.task !== this.exerciseHash;
    const current = this.exerciseChanged.value ? undefined : this.lastGrade;
    const grade = current?.ended && !current.isReplaced ? current : undefined;

    this.schedules = { ...current?.schedules };
    this.selectedId.value = undefined;

    this.byId.clear();
    for (const [id, result] of grade?.judged ?? []) this.byId.set(id, result);
    this.files.value = new Map(Object.entries(grade?.files ?? {}));
    this.stage.value = grade ? "ended" : "none";
  }

  private describeGrade(): StoredGrade {
    return {
      task: this.exerciseHash,
      files: Object.fromEntries(this.files.value),
      isStarter: isStarterCode(this.files.value, new Map(Object.entries(this.exercise.starter))),
      requirements: this.requirements.value,
      judged: [...this.byId].map(([id, { run: _run, ...result }]) => [id, result]),
      ended: true,
      workedAt: Date.now(),
      schedules: this.schedules,
    };
  }

  private save(grade: StoredGrade): void {
    this.lastGrade = { ...grade, ...this.history.value };
    writeStored(this.storageName, this.lastGrade);
  }
}

function toGraded(result: RequirementResult): Graded {
  const { record, run: _run, isTimed: _isTimed, ...diagnosis } = result;
  const { rules = [], hintChoice = readEarlierHints(result), plainness = 0 } = diagnosis;
  return { ...record, diagnosis: { ...diagnosis, rules, hintChoice, plainness } };
}

function readEarlierHints({ record, hints = [record.hint], symptom, generalHint }: RequirementResult): HintChoice {
  return generalHint === undefined ? { kind: "evident", hints, symptom } : { kind: "general", hint: generalHint };
}
