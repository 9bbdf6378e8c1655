/** What the panes of a lesson show: the open tab, the part in the Lesson tab, and the step that the reader works on. */
import { computed, ref, shallowRef, watch } from "vue";
import type { SelectedEvent } from "../runs/selected-event.ts";
import type { Workbench } from "../workbench.ts";
import { useExperiment } from "./experiment.ts";
import type { LessonPart } from "./lesson-parts.ts";
import { useEnding } from "./lesson-path.ts";
import { LessonPosition } from "./lesson-position.ts";

/** Only a phone has a tab for the code. */
export type Tab = "lesson" | "code" | "result" | "rules";

export class LessonPanes {
  readonly position = new LessonPosition();
  readonly bench = shallowRef<Workbench>();
  readonly tab = ref<Tab>("lesson");
  readonly rules = computed(() => this.position.parts.value.find(({ kind }) => kind === "rules"));
  /** The part in the Lesson tab. It stays while the reader looks at the rules. */
  readonly lessonPart = computed(() => this.lastPart.value ?? this.step.value ?? this.position.parts.value[0]);
  /** The step that the reader works on. It stays while they look something up in another part. */
  readonly step = shallowRef<LessonPart>();
  /** The event that the reader has selected in the lesson's own run. */
  readonly lessonEvent = shallowRef<SelectedEvent>();
  /** The style sheet shows one pane at a time from this width down. */
  readonly phone = matchMedia("(max-width: 860px)");
  readonly ending: ReturnType<typeof useEnding>;
  readonly experiment: ReturnType<typeof useExperiment>;
  /** False for a learner who returns to an exercise that they solved before. */
  readonly wasUnsolved = ref(false);
  private readonly lastPart = shallowRef<LessonPart>();
  private lastVisitedStep: LessonPart | undefined;
  /** The step that was open when another program saved the files that are being graded. */
  private stepAtSave: LessonPart | undefined;
  /** True if those files were already there when the editor opened. */
  private gradesEarlierWork = false;
  /** The step at which such a grade last stayed, to show why it works. */
  private explainedStep: LessonPart | undefined;
  private isTyping = () => false;

  /** Call this from a component's `setup`, which then owns the watchers. */
  constructor(exercise: string) {
    const { position, bench } = this;
    this.ending = useEnding(exercise, position, () => bench.value?.results.isSolved.value === true);
    this.experiment = useExperiment(
      exercise,
      () => this.lessonPart.value,
      () => bench.value,
    );

    watch([position.part, position.anchor], () => this.followPosition(), { flush: "sync" });
    watch([position.part, bench], () => this.followStep(), { flush: "sync" });
    watch(bench, (opened) => {
      this.wasUnsolved.value = opened?.results.isSolved.value === false;
    });
    this.watchGrades();
  }

  /** The first step that doesn't pass, or the last if all do. */
  findOpenStep(): LessonPart {
    return this.position.steps.value.at(this.bench.value?.results.openIndex.value ?? 0) ?? this.position.part.value!;
  }

  isPassed(step: LessonPart): boolean {
    return this.bench.value?.results.steps.value[this.position.steps.value.indexOf(step)]?.isPassed === true;
  }

  /** Shows a part, or something in it by its anchor. */
  open(target: LessonPart | string, method?: "replaceState"): void {
    this.position.goTo(typeof target === "string" ? target : target.anchors[0]!, method);
    this.followPosition();
  }

  showTab(tab: Tab): void {
    const isAtRules = this.position.part.value === this.rules.value;
    if (tab === "rules" && !isAtRules) this.open(this.rules.value!);
    if (tab !== "rules" && isAtRules) this.open(this.lessonPart.value!);
    this.tab.value = tab;
  }

  /**
   * Call this when a save in another editor starts a grade. When it ends, the page moves to the learner's current step
   * by itself, as watch mode does, since they may be working in another window.
   */
  followGrade(cause: "save" | "visit"): void {
    this.stepAtSave = this.step.value;
    this.gradesEarlierWork = cause === "visit";
  }

  /** Keeps a grade from taking the learner to another step, or hiding the editor, while they type. */
  yieldToTyping(isTyping: () => boolean): void {
    this.isTyping = isTyping;
  }

  /** On a phone, the editor is in a tab of its own. */
  showCode(): void {
    if (this.phone.matches) this.showTab("code");
  }

  private followPosition(): void {
    const part = this.position.part.value;
    if (part?.kind !== "rules") this.lastPart.value = part;
    this.tab.value = part?.kind === "rules" ? "rules" : "lesson";
  }

  private followStep(): void {
    const { part, steps } = this.position;
    if (part.value?.kind === "step") this.lastVisitedStep = part.value;
    this.step.value = this.lastVisitedStep ?? this.findOpenStep();
    this.bench.value?.results.viewStep(steps.value.indexOf(this.step.value));
  }

  private catchUp(): void {
    const results = this.bench.value?.results;
    const hasStayed = this.stepAtSave === this.step.value;
    this.stepAtSave = undefined;
    if (this.experiment.isUnderWay.value) return this.ending.markSeen(this.experiment.part.value);
    if (!results || !hasStayed || results.wasCancelled.value || this.isTyping()) return;

    const step = this.step.value;
    const isNextOpen = results.steps.value[results.openIndex.value - 1] === results.viewedStep.value;
    const isLongPassed = this.gradesEarlierWork && !isNextOpen;
    if (step?.why && this.isPassed(step) && !isLongPassed && step !== this.explainedStep) {
      this.explainedStep = step;
      return;
    }

    // Stay at a step that has just passed, because its result already previews the next one.
    if (isNextOpen && results.feedback.value?.next !== "fix") return;

    this.open(this.findOpenStep(), "replaceState");
    this.showTab("result");
  }

  /** Returns to the current step when a grade starts, and opens the Result tab as soon as there is a result. */
  private watchGrades(): void {
    const isGrading = computed(() => Boolean(this.bench.value?.isGrading.value));
    const isGradingTests = computed(() => Boolean(this.bench.value?.tests?.isGrading.value));
    let awaitsResult = false;
    const hasResult = () => {
      const { stage, failure, viewedStep, wasCancelled } = this.bench.value?.results ?? {};
      const hasEnded = stage?.value === "ended" && !wasCancelled?.value;
      return hasEnded || (isGrading.value && Boolean(failure?.value || viewedStep?.value?.isPassed));
    };

    watch(isGradingTests, (hasBegun) => {
      if (hasBegun) this.showTab("result");
    });
    watch(isGrading, (hasBegun) => {
      if (!hasBegun) return this.catchUp();
      awaitsResult = true;
      if (this.position.part.value?.kind === "step" || this.experiment.isUnderWay.value) return;
      const tab = this.tab.value === "rules" ? "lesson" : this.tab.value;
      this.open(this.step.value!);
      this.tab.value = tab;
    });
    watch(hasResult, (isKnown) => {
      if (!isKnown || !awaitsResult) return;
      awaitsResult = false;
      const wouldHideTyping = this.phone.matches && this.isTyping();
      if (!wouldHideTyping) this.showTab("result");
    });
  }
}
