/** The results of an exercise's last grade. They arrive one by one, and are stored so that they survive a reload. */

import { findCurrentStep } from "@workbook/grading/citation";
import { computed, shallowReactive, shallowRef } from "vue";
import { type Files, fingerprint, isStringRecord, withoutLabels } from "./drafts.ts";
import type { RequirementInfo, RequirementResult, WorkbenchExercise } from "./messages.ts";
import { type Schedule, toSchedule } from "./schedules.ts";
import { readStored, writeStored } from "./storage.ts";

/** A grade in the browser's storage. It is partial if the grade was stopped. */
export interface StoredGrade {
  /** A fingerprint of everything that the grade depends on, apart from the learner's files. */
  readonly task: string;
  readonly files: unknown;
  readonly requirements: readonly RequirementInfo[];
  readonly judged: readonly (readonly [string, RequirementResult])[];
  readonly ended: boolean;
  /** The schedule of each requirement's last failing run, from this grade or an earlier one. Earlier versions of the site ignore it. */
  readonly schedules?: Readonly<Record<string, FailingSchedule>>;
}

type FailingSchedule = Schedule & { readonly isTimed: boolean };

/** A step of the lesson, with its requirements. */
export interface StepResult {
  readonly title: string;
  readonly requirements: readonly RequirementInfo[];
  readonly passedCount: number;
  /** As on the command line, a hidden requirement counts only once all visible ones pass, because it may need later steps. */
  readonly isPassed: boolean;
}

export class GradeState {
  readonly requirements = shallowRef<readonly RequirementInfo[]>([]);
  /** The results by requirement id. */
  readonly byId = shallowReactive(new Map<string, RequirementResult>());
  readonly stage = shallowRef<"none" | "grading" | "ended" | "stopped">("none");
  /** The files that were graded. */
  readonly files = shallowRef<Files>(new Map());
  /** True if the exercise has changed since the stored grade. */
  readonly exerciseChanged = shallowRef(false);
  readonly passedCount = computed(
    () => [...this.byId.values()].filter(({ record }) => record.status === "passed").length,
  );
  readonly points = computed(() => [...this.byId.values()].reduce((sum, { record }) => sum + record.points, 0));
  readonly outOf = computed(() => this.requirements.value.reduce((sum, { points }) => sum + points, 0));
  /** True if all requirements of the site pass. */
  readonly isSolved = computed(
    () => this.stage.value === "ended" && this.passedCount.value === this.requirements.value.length,
  );
  readonly steps = computed(() =>
    this.exercise.steps.map(({ title, requirements: ids }): StepResult => {
      const requirements = this.requirements.value.filter(({ id }) => id in ids);
      const passed = requirements.filter(({ id }) => this.byId.get(id)?.record.status === "passed");
      const visible = requirements.filter(({ visibility }) => visibility !== "hidden");
      const countsAll = visible.length === 0 || (this.currentStep.value < 0 && this.stage.value !== "grading");
      const isPassed = passed.length > 0 && (countsAll ? requirements : visible).every((one) => passed.includes(one));
      return { title, requirements, passedCount: passed.length, isPassed };
    }),
  );
  /** The step that the reader has open; `undefined` in an experiment. */
  readonly viewedStep = computed(() => this.steps.value[this.viewedIndex.value]);
  /** The index of the first step with a visible requirement that doesn't pass; -1 if there is none. */
  readonly currentStep = computed(() => {
    const { steps } = this.exercise;
    const results = this.requirements.value.map((one) => ({ ...one, status: this.byId.get(one.id)?.record.status }));
    const current = findCurrentStep(steps, results);
    return current ? steps.indexOf(current) : -1;
  });
  /** The id of the failed requirement that the reader has chosen. */
  readonly selectedId = shallowRef<string>();
  /** The requirements that don't pass, as on the command line: the visible ones by step, then the hidden ones, and the plainest first. */
  readonly failures = computed(() => {
    const { steps } = this.exercise;
    const results = this.requirements.value.flatMap(({ id }) => this.byId.get(id) ?? []);
    const findStage = ({ record: { id, visibility } }: RequirementResult) =>
      visibility === "hidden" ? steps.length : steps.findIndex(({ requirements }) => id in requirements);
    const rank = ({ record, plainness = 0 }: RequirementResult) =>
      record.status === "not-started" ? Number.MAX_SAFE_INTEGER : plainness;
    return results
      .filter(({ record }) => record.status !== "passed")
      .sort((one, other) => findStage(one) - findStage(other) || rank(one) - rank(other));
  });
  /** The one failure that the page shows: the chosen one, or else one of the open step. During a grade, the first to arrive stays. */
  readonly failure = computed(() => {
    const selectedFailure = this.failures.value.find(({ record }) => record.id === this.selectedId.value);
    const step = this.viewedStep.value;
    if (selectedFailure || step?.isPassed) return selectedFailure;
    const results = this.stage.value === "grading" ? [...this.byId.values()] : this.failures.value;
    const failures = results.filter(({ record }) => record.status !== "passed");
    if (!step) return failures[0];
    const ofStep = failures.filter(({ record }) => step.requirements.some(({ id }) => id === record.id));
    const visibleFailure = ofStep.find(({ record }) => record.visibility !== "hidden");
    return visibleFailure ?? (this.stage.value === "grading" ? undefined : ofStep[0]);
  });
  private readonly viewedIndex = shallowRef(-1);
  private schedules: Record<string, FailingSchedule> = {};
  private readonly storageName: string;
  private readonly exerciseHash: string;
  private readonly exercise: WorkbenchExercise;

  /** @param name the name of the draft that is graded */
  constructor(name: string, exercise: WorkbenchExercise) {
    this.storageName = `${name}:grade`;
    this.exercise = exercise;
    this.exerciseHash = fingerprint(JSON.stringify([exercise.version, withoutLabels(exercise.given), exercise.tests]));
    const stored = readStored(this.storageName) as StoredGrade | undefined;
    if (!stored || !isStringRecord(stored.files)) return;
    this.exerciseChanged.value = stored.task !== this.exerciseHash;
    if (this.exerciseChanged.value) return;
    for (const [id, result] of stored.judged) this.byId.set(id, result);
    this.requirements.value = stored.requirements;
    this.schedules = { ...stored.schedules };
    this.files.value = new Map(Object.entries(stored.files));
    this.stage.value = stored.ended ? "ended" : "stopped";
  }

  viewStep(index: number): void {
    if (index !== this.viewedIndex.value) this.selectedId.value = undefined;
    this.viewedIndex.value = index;
  }

  /** The schedules that last broke those of a step's requirements that now pass: from searches first, then from fuzzing. */
  listFailingSchedules({ requirements }: StepResult): Schedule[] {
    const passed = requirements.filter(({ id }) => this.byId.get(id)?.record.status === "passed");
    const schedules = passed.flatMap(({ id }) => this.schedules[id] ?? []);
    return schedules.sort((one, other) => Number(one.isTimed) - Number(other.isTimed));
  }

  begin(files: Files): void {
    this.byId.clear();
    this.selectedId.value = undefined;
    this.exerciseChanged.value = false;
    this.files.value = files;
    this.stage.value = "grading";
  }

  receive(result: RequirementResult): void {
    const { record, run, isTimed = false } = result;
    this.byId.set(record.id, result);
    if (record.status === "failed" && run && record.trace)
      this.schedules[record.id] = { ...toSchedule(record.trace, run), isTimed };
    // Save after each result, because the page can be closed at any time.
    this.save();
  }

  end(stage: "ended" | "stopped"): void {
    this.stage.value = stage;
    // A step that passes must not hide that an earlier one has broken, or that a requirement outside the steps fails.
    const openIndex = this.steps.value.findIndex(({ isPassed }) => !isPassed);
    if (this.viewedStep.value?.isPassed && openIndex < this.viewedIndex.value)
      this.selectedId.value ??= this.failures.value[0]?.record.id;
    this.save();
  }

  /** If the storage is full, the grade lasts until the page closes. */
  private save(): void {
    writeStored(this.storageName, {
      task: this.exerciseHash,
      files: Object.fromEntries(this.files.value),
      requirements: this.requirements.value,
      judged: [...this.byId].map(([id, { run: _run, ...result }]) => [id, result]),
      ended: this.stage.value === "ended",
      schedules: this.schedules,
    } satisfies StoredGrade);
  }
}
