/**
 * Chooses a failure's hints. A wrong hint is worse than none, so a hint is offered as the run's own only on evidence.
 * The best wins: a citation that matches events of the run, then a shared pattern, then a property that pins the
 * mistake down. Without any, the learner chooses. A run never gets a hint that assumes an event which it lacks.
 */
import type { RequirementRecord } from "@workbook/grading-core";
import { rules as codeErrors, type Rule } from "@workbook/harness";
import { type Citation, findMiss, type Outline, repeatLoop, weighEvidence } from "./citation.ts";
import { occursIn } from "./event-patterns.ts";
import { findStep } from "./position.ts";
import { listEvents } from "./run-events.ts";
import { findSymptom, type Symptom } from "./symptoms/index.ts";

export interface LessonHint {
  readonly name: string;
  readonly rules?: readonly number[] | undefined;
  readonly events?: readonly string[] | undefined;
  readonly supposes?: readonly string[] | undefined;
  readonly levels: readonly string[];
}

type Lesson = Outline & { readonly hints: readonly LessonHint[] };

/** A failure's hints by name, in a form that can be stored without its run. */
export type HintChoice =
  // The run shows the mistake. A citation gives one hint, or one for each of two rules, and a symptom comes first.
  | { readonly kind: "evident"; readonly hints: readonly string[]; readonly symptom?: Symptom | undefined }
  // The run doesn't show it, so the learner chooses among the hints of the step.
  | { readonly kind: "unknown"; readonly step: number; readonly candidates: readonly string[] }
  // There are no citations to look for evidence, or no step to choose from, so the author's default applies.
  | { readonly kind: "general"; readonly hint: string }
  | { readonly kind: "none" };

/**
 * A hint as a learner gets it. A `symptom` and a `choice` are made for one run. They have one level, and aren't in
 * `hints.json`, so `npm run hint` doesn't know their names.
 */
export type OfferedHint = LessonHint &
  (
    | { readonly kind: "cited" | "general" | "symptom" }
    | { readonly kind: "choice"; readonly candidates: readonly LessonHint[] }
  );

/** The harness's rules that a faulty protocol breaks. For the others, the line and the error are all the help needed. */
const protocolErrors: readonly Rule[] = ["second-decision", "never-stops-sending"];

export function chooseHints(lesson: Lesson, record: RequirementRecord, { rules, hint }: Citation): HintChoice {
  const events = record.run ? listEvents(repeatLoop(record.run)) : [];
  const fitsRun = (candidate: LessonHint) => occursIn(candidate.events ?? [], events);
  // A hint may ask about a crash that didn't happen, but only where a citation says that this is the point.
  const isFairGuess = (candidate: LessonHint) => fitsRun(candidate) && occursIn(candidate.supposes ?? [], events);
  const guessFor = (rule: number) => listGuesses(lesson, rule, record.hint).find(isFairGuess) ?? [];

  const cited = hint ? findHint(lesson, hint).filter(fitsRun) : rules.flatMap(guessFor);
  if (record.status !== "failed") return offerGeneralHint(cited);

  const hints = listNames(cited);
  const evidence = hints.length > 0 ? weighEvidence(lesson, record) : "nothing";
  if (evidence === "happens") return { kind: "evident", hints };

  const error = codeErrors.find((name) => name === record.run?.violation?.property);
  const hasThrown = error !== undefined && !protocolErrors.includes(error);
  const symptom = record.run && !hasThrown ? findSymptom(record.run, findMiss(record)) : undefined;
  // A hint that the row names is about this property. One that only belongs to the row's rule is a guess.
  if (symptom) return { kind: "evident", hints: evidence === "property" && hint ? hints : [], symptom };
  if (evidence === "property") return { kind: "evident", hints };
  if (evidence === "default") return offerGeneralHint(cited);
  if (hasThrown || lesson.hints.length === 0) return { kind: "none" };

  const { steps = [], citations = [] } = lesson;
  const step = findStep(steps, record.id);
  const ruleByRequirement = steps[step - 1]?.requirements ?? {};
  const ownHint = findHint(lesson, record.hint).filter(isFairGuess);
  if (citations.length === 0 || step === 0) {
    const relevantRules = rules.length > 0 ? rules : [ruleByRequirement[record.id] ?? []].flat();
    return offerGeneralHint([...ownHint, ...relevantRules.flatMap(guessFor)]);
  }

  const listFairHints = (numbers: readonly number[]) =>
    numbers.flatMap((rule) => listHintsOfRule(lesson, rule)).filter(isFairGuess);
  const candidates = [...listFairHints(rules), ...ownHint, ...listFairHints(Object.values(ruleByRequirement))];
  return { kind: "unknown", step, candidates: listNames(candidates) };
}

function offerGeneralHint([first]: readonly LessonHint[]): HintChoice {
  return first ? { kind: "general", hint: first.name } : { kind: "none" };
}

export function listOfferedHints(lesson: Lesson, choice: HintChoice): OfferedHint[] {
  const findAll = (names: readonly string[]) => names.flatMap((name) => findHint(lesson, name));
  switch (choice.kind) {
    case "evident": {
      const { hints, symptom } = choice;
      const cited = findAll(hints).map((hint): OfferedHint => ({ ...hint, kind: "cited" }));
      return symptom ? [{ kind: "symptom", name: symptom.pattern, levels: [symptom.text] }, ...cited] : cited;
    }
    case "unknown": {
      const candidates = findAll(choice.candidates);
      return [{ kind: "choice", name: "unknown", levels: [describeChoice(choice.step, candidates)], candidates }];
    }
    case "general":
      return findAll([choice.hint]).map((hint) => ({ ...hint, kind: "general" }));
    case "none":
      return [];
  }
}

/** True for a hint of `hints.json`, which has a name that `npm run hint` knows, and further levels. */
export function isLessonHint({ kind }: OfferedHint): boolean {
  return kind === "cited" || kind === "general";
}

function describeChoice(step: number, candidates: readonly LessonHint[]): string {
  const admission = "We can't tell which mistake this is";
  if (candidates.length === 0) return `${admission}, and no hint of step ${step} fits this run.`;

  const names = new Intl.ListFormat("en-GB").format(candidates.map(({ name }) => `\`${name}\``));
  return `${admission}. Step ${step} has the ${candidates.length === 1 ? "hint" : "hints"} ${names}.`;
}

function listNames(hints: readonly LessonHint[]): string[] {
  return [...new Set(hints.map(({ name }) => name))];
}

function listHintsOfRule({ hints }: Lesson, rule: number): LessonHint[] {
  return hints.filter(({ rules }) => rules?.includes(rule));
}

function findHint({ hints }: Lesson, name: string): LessonHint[] {
  return hints.filter((hint) => hint.name === name).slice(0, 1);
}

/**
 * The hints to try for a rule whose citation names none: the requirement's own if that helps with the rule, the first
 * that does, and then those that suit any run. The others are about one particular mistake.
 */
function listGuesses(lesson: Lesson, rule: number, ownHint: string): LessonHint[] {
  const ofRule = listHintsOfRule(lesson, rule);
  const suitsAnyRun = ({ events = [], supposes = [] }: LessonHint) => events.length + supposes.length === 0;
  return [...ofRule.filter(({ name }) => name === ownHint), ...ofRule.slice(0, 1), ...ofRule.filter(suitsAnyRun)];
}
