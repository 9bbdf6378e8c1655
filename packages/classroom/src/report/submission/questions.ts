/** Renders the tab of an oral check. Its answers are folded on a screen, and on sheets of their own in print. */
import { findSection, readParsedLesson, toMarkdown } from "@workbook/grading/internal/lesson";
import { applyEdit } from "../../questions/edits.ts";
import { maxQuestions, type Question, type Sheet } from "../../questions/find-questions.ts";
import type { Cause } from "../causes.ts";
import { renderCodeSpans, renderMarkdown } from "../markup.ts";
import { type Html, html } from "../page.ts";
import { renderRun, type Tab } from "../widgets.ts";
import { explainRecord, renderAdvice } from "./failures.ts";
import type { View } from "./view.ts";

/** Of a long function, this many lines are shown on either side of the edit. */
const contextLines = 12;

export function createQuestionsTab(task: string, sheet: Sheet, causes: readonly Cause[], view: View): Tab {
  const { outcome, questions } = sheet;
  const items = questions.map(
    (question, index) => html`<section><h3>Question ${index + 1}</h3>${renderQuestion(question)}
<details name="answer" data-edit="${JSON.stringify(listEditedLines(question))}"><summary>Answer: one such run</summary>${renderAnswer(question, view)}</details></section>`,
  );
  const printedAnswers = questions.map(
    (question, index) =>
      html`<section><h3>Answer ${index + 1}: one such run</h3>${renderAnswer(question, view)}</section>`,
  );

  const [{ id, label } = { id: `${task}-requirements`, label: "Requirements" }] = causes;
  const failure = outcome === "not-passing" && html` Start at <a href="#${id}">${label}</a>.`;
  const shortfall =
    questions.length < maxQuestions &&
    html`<p class="advice">${describeSheet(sheet)}${failure}</p>${renderLessonQuestions(view.report.root, task)}`;

  const body = html`${items}${shortfall}${items.length > 0 && html`<div class="answers closed">${printedAnswers}</div>`}`;
  return {
    id: `${task}-questions`,
    label: "Questions",
    body,
    classes: "questions text scrolls optional",
    isOpen: true,
  };
}

export function describeSheet({ outcome, questions: { length } }: Sheet): string {
  if (outcome === "not-passing") return "This code doesn't pass yet, so ask about its failure instead.";
  if (outcome === "no-nodes")
    return "This exercise has no exhaustive search of the student's nodes, so there are no runs to ask about.";

  const found = `Found ${length || "no"} ${length === 1 ? "question" : "questions"} about this code.`;
  return length < maxQuestions
    ? `${found} The search is brief, so that says nothing about the remaining lines.`
    : found;
}

function renderQuestion({ edit, source, guarantee, answer }: Question): Html {
  const { file, from, to, insert, scope } = edit;
  const line = source.slice(0, from).split("\n").length;
  const removed = source.slice(from, to);
  const quote = removed.includes("\n") ? "the marked code" : html`<code>${removed.trim()}</code>`;
  const change = insert ? html`With <code>${insert}</code> in place of ${quote}` : html`Without ${quote}`;

  const before = source.slice(source.lastIndexOf("\n", scope.from) + 1, from).split("\n");
  const after = source.slice(to, scope.to).split("\n");
  if (before.length > contextLines + 2) before.splice(1, before.length - contextLines - 1, "    …");
  if (after.length > contextLines + 2) after.splice(contextLines, after.length, "    …");

  return html`<p class="advice">${change} in your <code>${file}:${line}</code>, this guarantee can break:
<b>${renderCodeSpans(guarantee)}</b> Describe a run that breaks it.</p>
<pre>${before.join("\n")}<del>${removed}</del>${insert && html`<ins>${insert}</ins>`}${after.join("\n")}</pre>
<p class="muted">These nodes are enough: ${answer.run?.nodes.join(", ")}.</p>`;
}

/** The new text of each line that the edit changes, by its location. An edit never moves a line. */
function listEditedLines({ edit, source }: Question): Record<string, string> {
  const originalLines = source.split("\n");
  const editedLines = [...applyEdit(source, edit).split("\n").entries()];
  const changed = editedLines.filter(([index, text]) => text !== originalLines[index]);
  return Object.fromEntries(changed.map(([index, text]) => [`${edit.file}:${index + 1}`, text]));
}

function renderAnswer({ answer }: Question, view: View): Html {
  const explanation = explainRecord({ ...answer, slips: [] }, view);
  const { headline, record } = explanation;
  return html`<p class="verdict">${renderCodeSpans(headline)}</p>${renderAdvice(explanation, view.reader)}
<p class="muted">This is the shortest run that was found on the edited code. Others may be right too,
and the lesson's rule may fit another design only loosely.</p>
${renderRun(record.run, headline)}`;
}

function renderLessonQuestions(root: string, task: string): Html | false {
  const section = findSection(readParsedLesson(root, task), "questions");
  if (!section) return false;

  // The lesson's links lead nowhere from this page.
  const text = toMarkdown(section.blocks).replace(/<a id=.*?<\/a>|\[([^\]]*)\]\(.*?\)/g, "$1");
  return html`<h3>The lesson's own questions</h3><div class="prose">${renderMarkdown(text)}</div>`;
}
