/**
 * Internal: works out which of a lesson's numbered rules a failing run breaks, so that the report can cite it. The
 * exercise's author provides a citation table in `exercise.json`, whose rows say: if this property fails after these
 * events, the code breaks rule N. This module reads no files, so the site can use it too.
 *
 * @packageDocumentation
 */

import type { RequirementRecord } from "@workbook/grading-core";
import { rules as codeErrors, type Trace, type TraceViolation } from "@workbook/harness";
import { classifyMiss, type PropertyFailure } from "@workbook/harness/internal";
import { findMatch, matchesGlob, occursIn } from "./event-patterns.ts";
import { findGuarantee } from "./guarantees.ts";
import { findCitedPhrase, toReleasedWording } from "./migrations/cited-phrases.ts";
import { hangs, listEvents, type RunEvent } from "./run-events.ts";

/**
 * A row of an exercise's citation table. The first row that matches a failing run applies. In its patterns, `*` stands
 * for any text.
 */
export interface CitationRow {
  /** The number of the rule that such a run breaks, or two if it breaks one of them. None states the guarantee. */
  readonly rules: readonly number[];
  /**
   * The part of the first rule that such a run breaks, shown after `What must hold:` instead of the rule's heading, so
   * quote whole sentences that make sense alone. `npm run check` verifies that the rule says so, word for word.
   */
  readonly quote?: string | undefined;
  /**
   * The name of the hint to offer, even without a rule. It must belong to each of the row's rules, and of several, the
   * requirement's own is preferred. By default, each rule gets a hint that lists it: the requirement's own, or the first.
   */
  readonly hints?: readonly string[] | undefined;
  /** The number of the step that teaches the fix. A failure in an earlier step tells the learner to read ahead to it. */
  readonly step?: number | undefined;
  /** Patterns, one of which must match the name of the violated property. */
  readonly properties: readonly string[];
  /**
   * The ids of the requirements that the row is for; all by default. Prefer `codes` or `events`, because such a row
   * misses the same bug when another requirement finds it.
   */
  readonly requirements?: readonly string[] | undefined;
  /** The codes, one of which the violation must have. */
  readonly codes?: readonly string[] | undefined;
  /** Patterns for fields of the violation's data. */
  readonly data?: Readonly<Record<string, string>> | undefined;
  /** A pattern that must match a part of the violation's message. Prefer `codes` or `events`, which ignore wording. */
  readonly says?: string | undefined;
  /** The faulty behavior, as patterns for events in this order, such as `$p decides abort` and `$p sends vote yes`. */
  readonly events?: readonly string[] | undefined;
}

/** The parts of `exercise.json` that tie requirements and properties to the lesson. */
export interface Outline {
  /** Each step's requirements by id, with the number of the rule that each is meant to check. */
  readonly steps?: readonly { readonly requirements: Readonly<Record<string, number>> }[] | undefined;
  /** The citation table. */
  readonly citations?: readonly CitationRow[] | undefined;
  /** The guarantees of the exercise's own properties in plain words, by the property's name. */
  readonly guarantees?: Readonly<Record<string, string>> | undefined;
}

/** What a failure says about its cause. */
export interface Citation {
  /** One rule, two if the run can't tell them apart, or none if it doesn't tell. */
  readonly rules: readonly number[];
  /** The part of a rule that is broken, by the rule's number. */
  readonly quotes?: Readonly<Record<string, string>> | undefined;
  /** The hint's name. */
  readonly hint?: string | undefined;
  /** The broken guarantee as a sentence, if no rule is cited. */
  readonly guarantee?: string | undefined;
  /** The number of the lesson's step that teaches the fix, if it comes after the requirement's own. */
  readonly laterStep?: number | undefined;
}

type Failure = Pick<RequirementRecord, "id" | "title" | "status" | "hint" | "run" | "missedGoal">;

/**
 * Cites what the first matching row of the citation table says, or else the requirement's own rule and hint. Code that
 * throws has broken no rule unless a row says so, and neither has a search that ended in an error.
 *
 * A requirement's rule and title may be about safety, so a missed goal falls back on neither. It states the goal itself.
 */
export function cite(outline: Outline, failure: Failure): Citation {
  const { steps = [], citations = [] } = outline;
  const { id, status } = failure;
  if (status === "error") return { rules: [] };

  const ownRules = steps.flatMap(({ requirements }) => requirements[id] ?? []);
  const row = status === "not-started" ? undefined : findRow(citations, failure);
  if (!row) {
    const hint = failure.hint || undefined;
    if (isCodeError(failure)) return { rules: [], guarantee: stateGuarantee(outline, failure) };
    return findMiss(failure)
      ? { rules: [], hint, guarantee: stateGuarantee(outline, failure) }
      : { rules: ownRules, hint };
  }

  const hint = row.hints?.includes(failure.hint) ? failure.hint : row.hints?.[0];
  if (row.rules.length === 0) return { rules: [], hint, guarantee: stateGuarantee(outline, failure) };

  const citedOwnRules = ownRules.filter((rule) => row.rules.includes(rule));
  const rules = [...new Set([...citedOwnRules, ...row.rules])].slice(0, 2);
  const ownStep = steps.findIndex(({ requirements }) => id in requirements) + 1;
  const laterStep = row.step && row.step > ownStep ? row.step : undefined;
  return { rules, hint, laterStep, ...(row.quote && { quotes: { [String(row.rules[0])]: row.quote } }) };
}

function isCodeError({ run }: Failure): boolean {
  return codeErrors.some((name) => name === run?.violation?.property);
}

/** The violated property in plain words. */
function stateGuarantee(outline: Outline, failure: Failure): string | undefined {
  const { property } = findViolation(failure);
  const miss = findMiss(failure);
  // A guarantee says what holds in every run, and a run that just lacks a wanted outcome may well keep it.
  if (miss === "unreached") return `At least one run leads to "${property}".`;

  const guarantee = findGuarantee(outline, property);
  if (guarantee !== undefined || isCodeError(failure)) return guarantee;
  return miss ? `Every run eventually leads to "${property}".` : toSentence(failure.title);
}

/** How a failure misses a goal, or `undefined` if it's of another kind. @internal */
export function findMiss(failure: Pick<Failure, "run" | "missedGoal">): TraceViolation["kind"] {
  return failure.run && hangs(failure.run) ? "stuck" : classifyMiss(findViolation(failure));
}

function findViolation({ run, missedGoal }: Pick<Failure, "run" | "missedGoal">): PropertyFailure {
  if (run?.violation) return run.violation;
  if (missedGoal === undefined) return { property: "", sentence: "" };
  return { property: missedGoal, sentence: "", kind: "unreached", code: "goal-unreached" };
}

/**
 * What the row that matches a failure goes by: something that `happens` in its run, or a `property` that leaves only one
 * rule or hint. A row for any failure at all is its author's `default`. @internal
 */
export function weighEvidence(
  { citations = [] }: Outline,
  failure: Failure,
): "happens" | "property" | "default" | "nothing" {
  const row = findRow(citations, failure);
  if (!row || (row.rules.length === 0 && !row.hints)) return "nothing";
  if (isForAnyFailure(row)) return "default";

  const namesEvent = row.events?.some((pattern) => !/^(no|never) /.test(pattern));
  if (namesEvent || row.data) return "happens";
  return row.rules.length === 1 || row.hints?.length === 1 ? "property" : "nothing";
}

/**
 * Notes in a failing run which of its steps the broken rule's pattern matches, so that every view can mark them.
 *
 * @param id the requirement that failed. Without it, the rows for particular requirements don't apply
 */
export function markCitedSteps({ citations = [] }: Outline, run: Trace, id = ""): Trace {
  if (!run.violation) return run;
  const row = findRow(citations, { id, run });
  if (!row?.events || (row.rules.length === 0 && !row.hints)) return run;

  const { length } = run.steps;
  const { loopFrom = length } = run.violation;
  const findIn = (trace: Trace) => findMatch(row.events ?? [], listEvents(trace), run.violation);
  const steps = findIn(run) ?? findIn(repeatLoop(run)) ?? [];
  const inFirstTurn = steps.map((step) => (step < length ? step : step - length + loopFrom));
  const citedSteps = [...new Set(inFirstTurn)].sort((left, right) => left - right);
  return citedSteps.length === 0 ? run : { ...run, violation: { ...run.violation, citedSteps } };
}

/** The same for the run of a record, if it has failed with one. */
export function withCitedSteps(readOutline: () => Outline, record: RequirementRecord): RequirementRecord {
  const { status, run, id } = record;
  return status === "failed" && run ? { ...record, run: markCitedSteps(readOutline(), run, id) } : record;
}

function findRow(
  citations: readonly CitationRow[],
  failure: Pick<Failure, "id" | "run" | "missedGoal">,
): CitationRow | undefined {
  const { id, run } = failure;
  const violation = findViolation(failure);
  const eligible = findMiss(failure) ? citations.filter(mayJudgeGoal) : citations;
  const rows = eligible.filter((row) => (row.requirements?.includes(id) ?? true) && matchesViolation(row, violation));
  const findIn = (events: readonly RunEvent[]) =>
    rows.find((row) => occursIn(row.events ?? [], events, run?.violation));

  const row = findIn(run ? listEvents(run) : []);
  if (run?.violation?.loopFrom === undefined || row?.rules.length !== 0) return row;
  return findIn(listEvents(repeatLoop(run))) ?? row;
}

/** A row that gives a rule for any failure at all may mean a safety rule, so it doesn't apply to a missed goal. */
function mayJudgeGoal(row: CitationRow): boolean {
  return row.rules.length === 0 || !isForAnyFailure(row);
}

/** True for a catch-all, which looks at neither the property nor the run. @internal */
export function isForAnyFailure({ properties, codes, data, says, events = [] }: CitationRow): boolean {
  return properties.includes("*") && !codes && !data && !says && events.length === 0;
}

/**
 * Appends a second iteration of a livelock's loop. The run has only one, but a pattern may need a repeated event.
 * @internal
 */
export function repeatLoop(run: Trace): Trace {
  const turn = run.steps.slice(run.violation?.loopFrom ?? run.steps.length);
  return { ...run, steps: [...run.steps, ...turn] };
}

function matchesViolation(row: CitationRow, { property, sentence, code, data }: PropertyFailure): boolean {
  const wordings = [sentence, toReleasedWording(sentence)];
  const says = (phrase: string | undefined) =>
    phrase !== undefined && wordings.some((wording) => matchesGlob(`*${phrase}*`, wording));
  const hasProperty = row.properties.some((pattern) => matchesGlob(pattern, property));
  if (!hasProperty || !says(row.says ?? "")) return false;
  if (row.codes && code === undefined) return says(findCitedPhrase(row.codes));

  const hasData = Object.entries(row.data ?? {}).every(([field, pattern]) =>
    matchesGlob(pattern, String(data?.[field] ?? "")),
  );
  const hasCode = row.codes?.includes(code!) ?? true;
  return hasData && hasCode;
}

/** A requirement's title states a fact, so it can stand in for a guarantee that has no wording of its own. */
export function toSentence(title: string): string {
  return `${title.charAt(0).toUpperCase()}${title.slice(1)}.`;
}
