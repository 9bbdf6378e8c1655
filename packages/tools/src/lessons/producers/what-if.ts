/** The `what-if` marker: a lesson's questions with their folded answers, followed by links to more practice. */

import { join, posix } from "node:path";
import { findPractice } from "@workbook/course/internal/practice";
import { findSection, readParsedLesson } from "@workbook/grading/internal/lesson";
import type { Marker } from "../marker.ts";
import { expectArgs, type GeneratedBlock, type Producer, type ProducerContext } from "../producer.ts";
import { listOptions, readWhatIfQuestions, type WhatIfQuestion } from "../what-if-questions.ts";
import { counterexample, toGradeRequest } from "./counterexample.ts";
import { describeRequirement, readRequirements } from "./green.ts";

export const whatIf: Producer = {
  name: "what-if",
  usage: "what-if:",
  isBlock: true,
  needsSolutions: () => true,
  requests(marker, { root, page }) {
    expectArgs(whatIf, marker, 0);
    const questions = readWhatIfQuestions(root, exerciseOf(page)).filter(({ mutant }) => mutant !== undefined);
    return questions.map((question) => toGradeRequest(toCounterexampleMarker(marker, page, question), root));
  },
  produce(marker, context) {
    const { root, page } = context;
    const blocks = readWhatIfQuestions(root, exerciseOf(page)).map((question) => {
      const evidence = question.mutant
        ? counterexample.produce(toCounterexampleMarker(marker, page, question), context)
        : describeWhatHolds(question, context);
      const choices = listOptions(question).map(({ works, reason, isRight }) => ({
        text: `${works ? "It works" : "It breaks"}: ${reason}`,
        isRight,
      }));
      return { ...evidence, text: formatQuestion({ ...question, choices, evidence: evidence.text }) };
    });

    return {
      text: [...blocks.map(({ text }) => text), ...linkToPractice(root, exerciseOf(page))].join("\n\n"),
      files: Object.fromEntries(blocks.flatMap(({ files = {} }) => Object.entries(files))),
    };
  },
};

function exerciseOf(page: string): string {
  return posix.basename(posix.dirname(page));
}

function toCounterexampleMarker(marker: Marker, page: string, question: WhatIfQuestion): Marker {
  const { mutant = "", requirement, demonstration } = question;
  const options = { mutant, ...(requirement && { requirement }), ...(demonstration && { demonstration }) };
  return { ...marker, args: [exerciseOf(page)], options };
}

/** This needs no grade, because the self-test fails unless every variant passes every requirement. */
function describeWhatHolds({ holds }: WhatIfQuestion, { root, page }: ProducerContext): GeneratedBlock {
  const calls = readRequirements(join(root, posix.dirname(page), "test")).filter(({ id }) => id === holds);
  const statesBounds = findSection(readParsedLesson(root, exerciseOf(page)), "bounds") !== undefined;
  const bounds = statesBounds ? "[the checker's bounds](#how-your-code-is-checked)" : "the checker's bounds";
  const verdict = `A solution with this change passes every requirement, within ${bounds}.`;
  return { text: `**Still holds:** ${calls.map(describeRequirement).join(" · ")}. ${verdict}` };
}

interface Question {
  readonly question: string;
  /** Markdown above the options. */
  readonly exhibit?: string;
  readonly choices: readonly { readonly text: string; readonly isRight: boolean }[];
  readonly explanation: string;
  /** Markdown below the explanation. */
  readonly evidence: string;
}

/** GitHub shows two nested folds. The site finds them by their classes, and turns the options into buttons. */
export function formatQuestion({ question, exhibit, choices, explanation, evidence }: Question): string {
  const answer = choices.findIndex(({ isRight }) => isRight) + 1;
  return [
    `<details class="what-if">\n<summary>${toInlineHtml(question)}</summary>`,
    ...(exhibit ? [exhibit] : []),
    choices.map(({ text }, index) => `${index + 1}. ${text}`).join("\n"),
    `<details class="what-if-answer" data-option="${answer}">\n<summary>Show the answer</summary>`,
    `**The answer is ${answer}.** ${explanation}`,
    evidence,
    "</details>\n</details>",
  ].join("\n\n");
}

/** Markdown isn't rendered inside a `<summary>`. */
function toInlineHtml(text: string): string {
  const escaped = text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  return escaped.replace(/`([^`]+)`/g, "<code>$1</code>");
}

function linkToPractice(root: string, id: string): string[] {
  const { hasHunts, hasSchedules } = findPractice(root, id);
  const links = [
    ...(hasHunts ? [`[hunt a bug](../../docs/HUNTS.md#${id})`] : []),
    ...(hasSchedules ? ["[write your own schedule](../../docs/OWN-SCHEDULES.md)"] : []),
  ];
  return links.length > 0 ? [`**More practice:** ${links.join(" or ")}.`] : [];
}
