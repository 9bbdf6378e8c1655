/**
 * An event's one sentence, which every drawing shows: the most significant of its clauses. The narration has them all.
 */
import type { Trace } from "@workbook/harness";
import { itemAt } from "@workbook/harness/internal";
import { findLastTimers } from "../analysis/timers.ts";
import { labelRun } from "../labels/run-labels.ts";
import { listNarratedSteps, type Row } from "../layout/rows.ts";
import { indexRun } from "../layout/run-index.ts";
import { type Clause, listClauses } from "./clauses.ts";
import { capitalizeSubject, describeTicks, maxVerbs, toSentences } from "./narration.ts";

/** A sentence leaves out its least significant clauses until it is this short, or has only one. */
const maxCaptionLength = 80;
/** Further lost messages are only counted. */
const maxLosses = 2;

/** The topics of clauses, the most significant first. */
const significance: readonly Clause["topic"][] = [
  "fault",
  "decision",
  "observation",
  "send",
  "timer",
  "record",
  "print",
];

export interface Caption {
  readonly sentence: string;
  /** What the node does besides, if the sentence is too short for it, and what it prints. */
  readonly omitted: readonly string[];
}

/**
 * Returns a function that words a row of this run: `p2 times out and aborts.` It names the message that arrives if
 * that's asked for, because no arrow does, or if the message has arrived before.
 */
export function createCaptioner(trace: Trace): (row: Row, namesArrival?: boolean) => Caption {
  const run = indexRun(trace);
  const lastTimers = findLastTimers(trace);

  return (row, namesArrival = false) => {
    const clauses = listNarratedSteps(row).flatMap((step) => listClauses(step, run));
    const timerNotes = row.steps.flatMap((step) => {
      const verb = lastTimers.get(step);
      const subject = labelRun(trace).node(itemAt(trace.steps, step).node ?? "");
      return verb ? capitalizeSubject(`${subject} ${verb}.`, trace) : [];
    });
    const { sentence, omitted } = summarize(row, clauses, trace, namesArrival);
    return { sentence: [sentence, ...describeLosses(clauses), ...timerNotes].join(" "), omitted };
  };
}

function summarize(row: Row, fullClauses: readonly Clause[], trace: Trace, namesArrival: boolean): Caption {
  const clauses = fullClauses.map(({ subject, verb, brief = verb, briefSubject = subject, ...clause }) => {
    return { ...clause, subject: briefSubject, verb: brief };
  });
  const join = (kept: readonly Clause[]) =>
    `${toSentences(mergeRepeatedVerbs(kept), trace).join(". ")}${describeTicks(row)}.`;
  const joinInOrder = (kept: readonly Clause[]) => join(clauses.filter((clause) => kept.includes(clause)));

  const arrival = clauses.find(({ topic }) => topic === "arrival");
  const ranked = rankClauses(clauses);
  if (ranked.length === 0) {
    if (listNarratedSteps(row).length > 1) return { sentence: "All nodes start.", omitted: [] };

    const withSender = arrival && join(fullClauses.filter(({ topic }) => topic === "arrival"));
    const sentence = withSender && withSender.length <= maxCaptionLength ? withSender : join(clauses.slice(0, 1));
    return { sentence, omitted: [] };
  }

  const kept = ranked.slice(0, 2 * maxVerbs);
  while (kept.length > 1 && joinInOrder(kept).length > maxCaptionLength) kept.pop();
  const omitted = clauses
    .filter((clause) => !kept.includes(clause) && (ranked.includes(clause) || clause.topic === "print"))
    .map(({ subject, verb }) => (subject === kept[0]?.subject ? verb : `${subject} ${verb}`));

  const saysArrival = arrival !== undefined && (namesArrival || arrival.isRepeat);
  return { sentence: joinInOrder(saysArrival ? [arrival, ...kept] : kept), omitted };
}

/** The drawing shows what is logged, and a decision outweighs the messages that follow from it. */
function rankClauses(clauses: readonly Clause[]): Clause[] {
  const has = (topic: Clause["topic"]) => clauses.some((clause) => clause.topic === topic);
  const hasTellingSend = clauses.some(({ topic, isBare }) => topic === "send" && !isBare);
  const isOutweighed = (topic: Clause["topic"]) => {
    if (has("decision")) return !["fault", "decision", "timer"].includes(topic);
    return topic === "record" && (hasTellingSend || has("observation"));
  };

  const topics = significance.filter((topic) => !isOutweighed(topic));
  return topics.flatMap((topic) => clauses.filter((clause) => clause.topic === topic));
}

/** The messages that a crash or a partition destroys: `Lost: ack to p1.` */
function describeLosses(clauses: readonly Clause[]): string[] {
  const losses = [...new Set(clauses.flatMap(({ topic, brief }) => (topic === "loss" && brief ? brief : [])))];
  const rest = losses.length > maxLosses ? [`${losses.length - maxLosses} more`] : [];
  return losses.length === 0 ? [] : [`Lost: ${[...losses.slice(0, maxLosses), ...rest].join(", ")}.`];
}

/** `votes Yes` and `votes No` become `votes Yes and then No`, and `sends x` and `sends an ack` share their verb. */
function mergeRepeatedVerbs(clauses: readonly Clause[]): Clause[] {
  const merged: Clause[] = [];
  for (const clause of clauses) {
    const last = merged.at(-1);
    const [verb, ...rest] = clause.verb.split(" ");
    const repeatsVerb = last?.subject === clause.subject && rest.length > 0 && last.verb.startsWith(`${verb} `);
    if (!repeatsVerb) {
      merged.push(clause);
      continue;
    }

    const dropLastWord = (text: string) => text.slice(0, text.lastIndexOf(" "));
    const differsAtEnd = dropLastWord(last.verb) === dropLastWord(clause.verb);
    const addition = differsAtEnd ? `then ${rest.at(-1)}` : rest.join(" ");
    merged[merged.length - 1] = { ...last, verb: `${last.verb} and ${addition}` };
  }
  return merged;
}
