/** Narrates a trace in short English sentences, for pages and screen readers. */
import { rules, type Trace, type TraceStep, type TraceViolation } from "@workbook/harness";
import { classifyMiss, firstOf } from "@workbook/harness/internal";
import { labelRun } from "../labels/run-labels.ts";
import { joinWithAnd } from "../labels/templates.ts";
import { buildRows, listNarratedSteps, type Row } from "../layout/rows.ts";
import { indexRun } from "../layout/run-index.ts";
import { printable } from "../strings/printable.ts";
import { type Clause, listClauses } from "./clauses.ts";

/** The narration of one row of a diagram. */
export interface NarratedRow {
  /** The step's number, as in the diagram. The starts at the beginning have none. */
  readonly number?: number;
  /** The virtual time of the step, if the trace has it. */
  readonly time?: string;
  /** Sentences, each with its full stop. */
  readonly text: string;
}

/**
 * Narrates one step, without the final full stop: `p1 receives a prepare request from the coordinator and votes yes`.
 *
 * @param step a step of that trace
 */
export function describe(step: TraceStep, trace: Trace): string {
  return toSentences(listClauses(trace.steps.indexOf(step), indexRun(trace)), trace).join(". ");
}

/** Narrates a run row by row, in the words of its label table. */
export function narrate(trace: Trace): NarratedRow[] {
  const run = indexRun(trace);
  const clausesOf = (row: Row) => listNarratedSteps(row).map((step) => listClauses(step, run));
  return buildRows(trace).map((row) => ({
    ...(row.number !== undefined && { number: row.number }),
    ...(row.time !== undefined && { time: row.time }),
    text: `${narrateRow(clausesOf(row), trace).join(". ")}${describeTicks(row)}.`,
  }));
}

/** The complete narration: a numbered text per row, followed by the violation and the waiting nodes. */
export function story(trace: Trace): string[] {
  const rows = narrate(trace).map(({ number, time, text }) => {
    const name = number === undefined ? "Start" : `Event ${number}`;
    const heading = time === undefined ? name : `${name}, at ${time}`;
    return `${heading}: ${text}`;
  });
  return [...rows, ...conclusion(trace)];
}

/** A sentence about the violation, and one for each node that waits forever. Empty if there is no violation. */
export function conclusion(trace: Trace): string[] {
  const { violation } = trace;
  if (!violation) return [];
  const waits = (violation.waits ?? []).map((wait) =>
    capitalizeSubject(`${labelRun(trace).node(wait.node)} waits for ${printable(wait.for)}.`, trace),
  );
  return [`${capitalizeMessage(printable(violationMessage(violation)))}.`, ...waits];
}

/** The end of a countdown's sentence. */
export function describeTicks({ steps, number }: Row): string {
  return number !== undefined && steps.length > 1 ? ` (after ${steps.length} ticks)` : "";
}

/** The sentences of a row. Nodes that start together and do nothing else share one sentence. */
function narrateRow(clauseLists: readonly Clause[][], trace: Trace): string[] {
  const isIdle = (clauses: Clause[]) => clauseLists.length > 1 && clauses.every(({ topic }) => topic === "start");
  const idleNodes = clauseLists.filter(isIdle).map((clauses) => firstOf(clauses).subject);

  const activeSentences = clauseLists
    .filter((clauses) => !isIdle(clauses))
    .flatMap((clauses) => toSentences(clauses, trace));
  if (idleNodes.length === 0) return activeSentences;
  const starts = `${joinWithAnd(idleNodes)} ${idleNodes.length === 1 ? "starts" : "start"}`;
  return [...activeSentences, capitalizeSubject(starts, trace)];
}

/** The maximum number of verbs in one sentence. */
export const maxVerbs = 3;

/**
 * Joins the clauses that share a subject. If a sentence ends with the next one's subject, that one becomes a relative
 * clause.
 */
export function toSentences(clauses: readonly Clause[], trace: Trace): string[] {
  const groups: { subject: string; verbs: string[] }[] = [];
  for (const { subject, verb } of clauses) {
    const last = groups.at(-1);
    if (last?.subject === subject && last.verbs.length < maxVerbs) last.verbs.push(verb);
    else groups.push({ subject, verbs: [verb] });
  }

  const sentences: string[] = [];
  for (const [index, { subject, verbs }] of groups.entries()) {
    const predicate = verbs.length > 2 ? `${verbs.slice(0, -1).join(", ")}, and ${verbs.at(-1)}` : verbs.join(" and ");
    const isRelative = groups[index - 1]?.subject !== subject && sentences.at(-1)?.endsWith(` ${subject}`);
    if (isRelative) sentences[sentences.length - 1] += `, which ${predicate}`;
    else sentences.push(capitalizeSubject(`${subject} ${predicate}`, trace));
  }

  // What a node prints, throws or emits may have a full stop of its own.
  return sentences.map((sentence) => sentence.replace(/(?<!\.)\.$/, ""));
}

/** Capitalizes a sentence, unless it begins with a node's own name. */
export function capitalizeSubject(sentence: string, { nodes }: Trace): string {
  const isName = (name: string) => sentence.startsWith(name) && /^[ ,']/.test(sentence.slice(name.length));
  return nodes.map(printable).some(isName) ? sentence : capitalize(sentence);
}

/** Capitalizes a property's message if it begins with a word that can't be a name. */
function capitalizeMessage(sentence: string): string {
  const startsWithCommonWord = /^(the|an|each|every|everybody|nobody) /.test(sentence);
  return startsWithCommonWord ? capitalize(sentence) : sentence;
}

function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

// The sentence about a violation.

type Violation = Pick<TraceViolation, "property" | "sentence" | "kind" | "code">;

/** Matches a property name that starts with an id: `AC1 agreement`. */
const withId = /^(?<id>\p{Lu}+\d+\w*) (?<name>.+)$/u;

/** The violated property and the reason, in one sentence: `AC1 (agreement) is violated: p1 committed, p2 aborted`. */
export function violationMessage(violation: Violation): string {
  const { property, sentence } = violation;
  if (classifyMiss(violation)) return sentence;

  const { id, name } = withId.exec(property)?.groups ?? {};
  const subject = id === undefined ? describeProperty(property) : `${id} (${name})`;
  return `${subject} is violated: ${sentence}`;
}

/** Distinguishes a protocol's property from one of the harness's rules for node code. */
function describeProperty(property: string): string {
  const isRule = rules.some((rule) => rule === property);
  return `the ${isRule ? "rule" : "property"} "${property}"`;
}
