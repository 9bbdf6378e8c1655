/**
 * Internal: what a grade tells the learner, as plain data. The terminal, Vitest, the site and a student's feedback page
 * only render it, so they agree. It reads no files.
 *
 * A lesson has numbered *steps*, each with its own requirements, and numbered *rules* that a correct implementation
 * follows. Grading a requirement gives a *record*, and a failed record usually has a *run*: the counterexample. From
 * the records, feedback is made in three layers:
 *
 * - `diagnose` analyzes one record: which rule does its run break, and which hints fit? The result can be stored.
 * - `explain` adds the lesson's texts to that diagnosis, so that the failure can be shown.
 * - `createFeedback` looks at all records of an exercise, and says what to do next: fix one failure, write the code
 *   that a `todo(…)` call in the starter stands for, or move on.
 *
 * @packageDocumentation
 */
import { buildRows, listCitedRows } from "@workbook/diagram/internal";
import type { RequirementRecord } from "@workbook/grading-core";
import { describeSlip } from "@workbook/grading-core/internal";
import type { Trace } from "@workbook/harness";
import { itemAt } from "@workbook/harness/internal";
import { listMustHold, type MustHold } from "./cause-lines.ts";
import { type Citation, cite, type Outline, toSentence } from "./citation.ts";
import { explainFrozenValue } from "./frozen-values.ts";
import { describeHeadline } from "./headline.ts";
import { chooseHints, type HintChoice, type LessonHint, listOfferedHints, type OfferedHint } from "./hint-choice.ts";
import { failedToLoad, findFailureToShow, rankPlainness } from "./plainest.ts";
import { findBrokenSteps, findCurrentStep, findReachedStep, type History, hasSolved, type Result } from "./position.ts";
import { describeSituation } from "./situation.ts";
import type { Situations } from "./situation-templates.ts";
import { judgeStep, type StepVerdict } from "./verdict.ts";

export {
  type CauseLine,
  formatCauseLine,
  formatOpening,
  listCauseLines,
  type MustHold,
  nameHint,
  slipLabel,
} from "./cause-lines.ts";
export { findGuarantee } from "./guarantees.ts";
export { type HintChoice, isLessonHint, type OfferedHint } from "./hint-choice.ts";
export { failedToLoad, findFailureToShow } from "./plainest.ts";
export {
  extendHistory,
  findCurrentStep,
  findReachedStep,
  findStage,
  findStep,
  type History,
  restartHistory,
} from "./position.ts";
export { describeProof, summarizeProof } from "./proof.ts";
export { describeParams } from "./situation-templates.ts";
export { formatVerdict, listHiddenFindings, type StepVerdict } from "./verdict.ts";
export { type GradeOutcome, isSolved, isStarterCode } from "./work-state.ts";

/** What the feedback needs to know about an exercise. */
export interface Lesson extends Outline {
  readonly steps: readonly { readonly title: string; readonly requirements: Readonly<Record<string, number>> }[];
  /** The text of each rule by its anchor, such as `rule-1`. */
  readonly rules: Readonly<Record<string, string>>;
  readonly hints: readonly LessonHint[];
  readonly situations?: Situations | undefined;
}

/** What we learn from a failure's run. It has all that `explain` needs, so a grade can be stored without its runs. */
export interface Diagnosis {
  /**
   * The numbers of the broken rules: usually one, two if it could be either, and none if the run doesn't show which.
   */
  readonly rules: readonly number[];
  readonly hintChoice: HintChoice;
  /** The part of a rule's text that is broken, by the rule's number. */
  readonly quotes?: Citation["quotes"];
  /** The events of the run that show the broken rule, numbered as in the diagram. The start is 0. */
  readonly events?: readonly number[] | undefined;
  /** The broken guarantee as a sentence, if no rule is cited. */
  readonly guarantee?: string | undefined;
  /** The number of the step that teaches the fix, if it comes after the requirement's own. */
  readonly laterStep?: number | undefined;
  /** A sort key for choosing the failure to show: the lower it is, the easier the failure is to understand. */
  readonly plainness: number;
  /** What went wrong. Stored grades may lack it. */
  readonly headline?: string | undefined;
  /** Who does what in the run, and what fails: `In this run, both participants can commit. p1 crashes once.` */
  readonly situation?: string | undefined;
  /** Why the code threw, if the harness is the cause and the error doesn't say so. */
  readonly errorAdvice?: string | undefined;
}

/** A requirement's record. One that was stored without its run carries the diagnosis of that run instead. */
export type Graded = RequirementRecord & { readonly diagnosis?: Diagnosis | undefined };

export interface CitedRule {
  readonly number: number;
  readonly text: string;
}

/** A failure, explained. */
export interface Explanation extends Pick<Diagnosis, "guarantee" | "events" | "situation"> {
  /** What went wrong: the first of a failure's three lines. `mustHold` and `situation` are the other two. */
  readonly headline: string;
  /** The cited rules, or else the violated guarantee. Empty unless the code loaded and failed the requirement. */
  readonly mustHold: readonly MustHold[];
  /**
   * What the failure means for the lesson's steps. `explain` considers only the record's own step, while
   * `createFeedback` also takes into account which step the learner is at.
   */
  readonly verdict: StepVerdict;
  /** The failed record. Its `message` says what the checker found, and its `run` is the counterexample. */
  readonly record: Graded;
  readonly rules: readonly CitedRule[];
  readonly hints: readonly OfferedHint[];
  /** Likely oversights in the code: the one behind its error, and those that static analysis has found. */
  readonly slips: readonly string[];
}

export interface LessonPosition {
  /** The learner's step, in a few words: `Step 3 of 5: Silence is a No`. */
  readonly step: string;
  readonly number: number;
  /** The numbers of the steps that have passed before, and no longer do. */
  readonly brokenSteps: readonly number[];
  /** True if the learner has solved the exercise before, so a step that fails now is one that used to pass. */
  readonly wasSolved: boolean;
}

/** What the learner should do `next`, with what they need for it. */
export type Feedback = FixFeedback | WriteFeedback | MoveOnFeedback;

export interface FixFeedback {
  readonly next: "fix";
  readonly verdict: StepVerdict;
  /** Absent if all visible requirements pass. */
  readonly position: LessonPosition | undefined;
  readonly failure: Explanation;
}

interface WriteFeedback {
  readonly next: "write";
  readonly verdict: StepVerdict;
  readonly position: LessonPosition | undefined;
  /** The first requirement that has run into a `todo`. */
  readonly todo: Graded;
  readonly failure?: undefined;
}

interface MoveOnFeedback {
  readonly next: "move on";
  readonly verdict?: undefined;
  readonly position: LessonPosition | undefined;
  readonly failure?: undefined;
}

/** Printed after a `todo`'s question, for a learner who has written the answer but left the call in place. */
export const todoAdvice = "Your code stops at this todo(…), so delete the call once you've written the answer.";

/**
 * Decides what to tell the learner about an exercise's grade.
 *
 * @param history how far earlier grades got; absent for code that has never been graded, or that isn't the learner's
 *   own
 */
export function createFeedback(lesson: Lesson, records: readonly Graded[], history?: History): Feedback {
  const { steps } = lesson;
  // If the code doesn't load, or has a `todo` again, the learner is rewriting it, and an earlier solution doesn't
  // count.
  const isRewritten = records.some((record) => record.status === "not-started" || failedToLoad(record));
  const position = findPosition(lesson, records, history?.reached, hasSolved(history) && !isRewritten);

  const judgeStepOf = (record: Graded) => {
    const { laterStep } = diagnose(lesson, record);
    return judgeStep(steps, record, { step: position?.number, wasSolved: position?.wasSolved, laterStep });
  };

  // A bug in code that is already written comes before code that is still to be written.
  const failed = chooseFailure(lesson, records, history?.reached);
  if (failed) {
    const verdict = judgeStepOf(failed);
    return { next: "fix", verdict, position, failure: { ...explain(lesson, failed), verdict } };
  }

  const todo = chooseTodo(lesson, records);
  if (todo) return { next: "write", verdict: judgeStepOf(todo), position, todo };

  return { next: "move on", position };
}

/** The one failure to show: the easiest to understand in the earliest step that fails, up to the learner's step. */
function chooseFailure(lesson: Lesson, records: readonly Graded[], reached: number | undefined): Graded | undefined {
  const candidates = records.map((record) => {
    const { id, visibility, status } = record;
    return { id, visibility, status, plainness: diagnose(lesson, record).plainness, record };
  });
  return findFailureToShow(lesson.steps, candidates, reached)?.record;
}

/** The first requirement that has run into a `todo`, preferably one of the first step that doesn't pass. */
function chooseTodo({ steps }: Lesson, records: readonly Graded[]): Graded | undefined {
  const todos = records.filter(({ status }) => status === "not-started");
  const currentStep = findCurrentStep(steps, records);
  const isInCurrentStep = (record: Graded) => findCurrentStep(steps, [record]) === currentStep;
  return todos.find(isInCurrentStep) ?? todos[0];
}

/**
 * Where the learner is. Returns `undefined` if all visible requirements pass.
 *
 * @param reached the step that they had reached before these results
 */
export function findPosition(
  { steps }: Pick<Lesson, "steps">,
  results: readonly (Result & Parameters<typeof failedToLoad>[0])[],
  reached = 1,
  wasSolved = false,
): LessonPosition | undefined {
  if (!findCurrentStep(steps, results)) return undefined;

  const number = findReachedStep(steps, results, reached);
  // Code that doesn't load has broken no step in particular.
  const loads = !results.some(failedToLoad);
  // The steps before the learner's have passed before. If they had solved the exercise, all steps have.
  const firstUnpassedStep = wasSolved ? Infinity : number;
  const brokenSteps = loads ? findBrokenSteps(steps, results, firstUnpassedStep) : [];

  const step = `Step ${number} of ${steps.length}: ${itemAt(steps, number - 1).title}`;
  return { step, number, brokenSteps, wasSolved };
}

/** Caches `diagnose`. Finding the rule that a long run breaks takes a while, and a report asks often. */
const diagnoses = new WeakMap<Lesson, WeakMap<Graded, Diagnosis>>();

/** Finds the rules that a record breaks, and their hints. */
export function diagnose(lesson: Lesson, record: Graded): Diagnosis {
  const known = diagnoses.get(lesson) ?? new WeakMap<Graded, Diagnosis>();
  const diagnosis = record.diagnosis ?? known.get(record) ?? createDiagnosis(lesson, record);
  known.set(record, diagnosis);
  diagnoses.set(lesson, known);
  return diagnosis;
}

function createDiagnosis(lesson: Lesson, record: Graded): Diagnosis {
  const rulesAndHints = findRulesAndHints(lesson, record);
  const citesRule = rulesAndHints.rules.length > 0;
  const plainness = rankPlainness(record, citesRule);
  const diagnosis = { ...rulesAndHints, events: listCitedEvents(record), plainness };
  if (record.status !== "failed") return diagnosis;

  const situation = record.run && describeSituation(lesson.situations, record.run);
  return { ...diagnosis, headline: describeHeadline(record), situation, errorAdvice: explainFrozenValue(record) };
}

/** Looks a failure up in the exercise's table of citations, which says what kind of run breaks which rule. */
function findRulesAndHints(lesson: Lesson, record: Graded): Omit<Citation, "hint"> & Pick<Diagnosis, "hintChoice"> {
  // Code that doesn't load has broken no rule, and neither has code whose search didn't finish.
  const breaksNothing = record.status === "passed" || record.fault === "unfinished" || failedToLoad(record);
  if (breaksNothing) return { rules: [], hintChoice: { kind: "none" } };

  // The citation's hint is only a suggestion to `chooseHints`, so it isn't kept.
  const { hint, ...citation } = cite(lesson, record);
  const hintChoice = chooseHints(lesson, record, { rules: citation.rules, hint });
  return { ...citation, hintChoice };
}

/** Translates the steps of the run that the violation cites into the event numbers that the diagram shows. */
function listCitedEvents({ run }: Graded): number[] | undefined {
  if (!run?.violation?.citedSteps) return undefined;

  const rows = buildRows(run);
  const events = listCitedRows(run, rows).map((row) => itemAt(rows, row).number ?? 0);
  return events.toReversed();
}

/** Explains one failure in the lesson's words, without looking at the other records of its grade. */
export function explain(lesson: Lesson, record: Graded): Explanation {
  const diagnosis = diagnose(lesson, record);
  const { headline = record.message, situation, guarantee, events, errorAdvice } = diagnosis;
  const rules = diagnosis.rules.map((number) => ({
    number,
    text: diagnosis.quotes?.[number] ?? lesson.rules[`rule-${number}`] ?? "",
  }));

  const breaksSomething = record.status === "failed" && !failedToLoad(record);
  const mustHold = breaksSomething ? listMustHold(rules, guarantee ?? toSentence(record.title), events) : [];
  const verdict = judgeStep(lesson.steps, record, diagnosis);
  const hints = listOfferedHints(lesson, diagnosis.hintChoice);
  const slips = [...(errorAdvice ? [errorAdvice] : []), ...(record.slips ?? []).map(describeSlip)];
  return { record, mustHold, headline, situation, verdict, rules, hints, guarantee, events, slips };
}

/**
 * Explains a replayed run, which has no record.
 *
 * @param id the requirement that found it, or "" if that isn't known
 */
export function explainRun(lesson: Lesson, run: Trace, id: string): Explanation {
  const { sentence: message = "", property: title = "" } = run.violation ?? {};

  // `explain` takes a record, so make one up. Only its first five fields say anything: the rest are placeholders.
  return explain(lesson, { id, title, status: "failed", message, run, ...createEmptyRecordFields() });
}

function createEmptyRecordFields(): Omit<Graded, "id" | "title" | "status" | "message"> {
  return {
    points: 0,
    outOf: 0,
    states: 0,
    transitions: 0,
    executions: 0,
    elapsedMs: 0,
    steps: 0,
    searches: [],
    notes: [],
    coverage: "",
    complete: false,
    partial: true,
    sampled: false,
    exercise: "",
    target: "",
    trace: "",
    hint: "",
    visibility: "public",
  };
}
