/**
 * The error message of a failed requirement in Vitest. It is plain text, so that terminals, editors and the UI all show
 * the whole story.
 */

import type { Target } from "@workbook/compiler";
import { toText } from "@workbook/diagram";
import { describeEvidence, describeSetup } from "@workbook/diagram/internal";
import type { RequirementRecord } from "@workbook/grading-core";
import { readLesson, shortName } from "../exercise.ts";
import { type CauseLine, explain, failedToLoad, formatCauseLine, listCauseLines } from "../feedback.ts";
import { describeReplay, locateRule, maxReportLines } from "../report-text.ts";
import { npmRun } from "../shell-folder.ts";

/** The size of the diagram. Its width fits the report panel of the UI. */
const diagramSize = { width: 100, atMost: maxReportLines };
const setupLabels = { setup: "Setup: ", input: "Input: ", note: "Note:  " };

/**
 * Says what went wrong, and draws the run. Below the run, it repeats the verdict, and cites the step, the rule and the
 * first level of the hint.
 */
export function describeFailure(root: string, record: RequirementRecord, target: Target): string {
  const { exercise, message, run, notes, trace } = record;
  if (failedToLoad(record)) return message;

  const explanation = explain(readLesson(root, exercise), record);
  const { heading } = explanation;
  const causes = listCauseLines(explanation);
  const slips = causes.filter(({ kind }) => kind === "slip");
  const lines = [
    ...(run
      ? [
          `✗ ${message}`,
          ...describeEvidence(run),
          ...describeSetup(run).map(({ topic, text }) => `${setupLabels[topic]} ${text}`),
        ]
      : []),
    ...notes.map((note) => `Note:   ${note}`),
    ...(heading ? [heading] : []),
    ...causes.filter(({ kind }) => kind !== "slip").map((line) => addPointer(line, root, exercise)),
    ...(trace ? [`Replay: ${describeReplay(root, record, target)}`] : []),
  ];

  const slipLines = slips.map(formatCauseLine).join("\n");
  return [message, slipLines, run && toText(run, diagramSize), lines.join("\n")].filter(Boolean).join("\n\n");
}

/** A line, and where to read more. */
function addPointer(line: CauseLine, root: string, exercise: string): string {
  const text = formatCauseLine(line);
  if (line.kind === "rule") return `${text} (${locateRule(exercise, line)})`;
  if (line.kind !== "hint" || line.name === undefined) return text;
  return `${text}\n      For more: ${npmRun(root, "hint")} -- ${shortName(root, exercise)} ${line.name} --level 2`;
}
