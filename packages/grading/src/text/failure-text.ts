/**
 * Internal: a failed requirement as plain text, for Vitest's error message and for the autograders. It tells the whole
 * story, because an editor or a grading platform shows nothing else.
 *
 * @packageDocumentation
 */

import type { Target } from "@workbook/compiler";
import { type Painter, toText } from "@workbook/diagram";
import { CompactRun } from "@workbook/diagram/compact";
import { printable, wrapWithin } from "@workbook/diagram/internal";
import { printAnomaly } from "@workbook/diagram/internal/anomaly";
import type { RequirementRecord } from "@workbook/grading-core";
import type { Trace } from "@workbook/harness";
import { readLesson, shortName } from "../course/exercise.ts";
import { npmRun } from "../course/shell-folder.ts";
import {
  type CauseLine,
  type Explanation,
  explain,
  failedToLoad,
  formatCauseLine,
  formatVerdict,
  listCauseLines,
} from "../feedback/feedback.ts";
import { describeReplay, listRunRemarks, locateRule, maxReportLines } from "./report-text.ts";

/** This fits the report panel of the Vitest UI, and a comment on GitHub. */
const columns = 100;
/** A headline can quote an error of any length. */
const maxLinesPerSentence = 12;

/** Vitest's error message. It ends with the lesson's rules, and the commands for a further hint and for a replay. */
export function describeFailure(root: string, record: RequirementRecord, target: Target): string {
  const { exercise, message, trace } = record;
  if (failedToLoad(record)) return message;

  const failure = explain(readLesson(root, exercise), record);
  const advice = [
    ...failure.rules.map((rule) => `Rule ${rule.number}: ${locateRule(exercise, rule)}`),
    ...listHintLines(failure).map((line) => addPointer(line, root, exercise)),
    ...(trace ? [`Replay: ${describeReplay(root, record, target)}`] : []),
  ];
  return formatFailure(failure, advice);
}

/**
 * The report on a grading platform, which doesn't wrap lines. It names no command, because the student's computer has
 * neither this run nor the hidden requirements.
 */
export function describeFailureOnPlatform(failure: Explanation): string {
  const hints = listHintLines(failure).map(formatCauseLine);
  const wrapLine = (line: string) => wrapWithin(printable(line), columns, maxLinesPerSentence);
  return formatFailure({ ...failure, headline: `✗ ${failure.headline}` }, hints, wrapLine);
}

/** The three lines, the run and its code, and then the lesson's step and the advice. */
function formatFailure(failure: Explanation, advice: readonly string[], wrapLine = (line: string) => [line]): string {
  const { headline, verdict, record } = failure;
  const { run, notes } = record;
  const causes = listCauseLines(failure).filter(({ kind }) => kind !== "hint");

  const opening = [headline, ...causes.map(formatCauseLine), ...(run ? listRunRemarks(run) : [])];
  const drawings = run ? [printAnomaly(run, columns).join("\n"), ...drawRunAndCode(run, columns)] : [];
  const closing = [
    ...notes.map((note) => `Note: ${note}`),
    ...(verdict.step === undefined ? [] : [formatVerdict(verdict)]),
    ...advice,
  ];

  const toParagraph = (lines: readonly string[]) => lines.flatMap((line) => wrapLine(line)).join("\n");
  return [toParagraph(opening), ...drawings, toParagraph(closing)].filter(Boolean).join("\n\n");
}

/** Two paragraphs: the run, and the code that it ran. Only a run with paths has code. */
export function drawRunAndCode(run: Trace, width: number, paint: Painter = (text) => text, folder?: string): string[] {
  const code = new CompactRun(run, folder).drawDetails(width, maxReportLines, paint);
  return [toText(run, { width, atMost: maxReportLines, paint }), code.join("\n")];
}

function listHintLines(failure: Explanation): CauseLine[] {
  return listCauseLines(failure).filter(({ kind }) => kind === "hint");
}

/** A line, and where to read more. */
function addPointer(line: CauseLine, root: string, exercise: string): string {
  const text = formatCauseLine(line);
  if (line.kind !== "hint" || line.name === undefined) return text;
  return `${text}\n      For more: ${npmRun(root, "hint")} -- ${shortName(root, exercise)} ${line.name} --level 2`;
}
