/** The error message of a failed requirement in Vitest. It is plain text, so that terminals, editors and the UI all show the whole story. */

import type { Target } from "@workbook/compiler";
import { toText } from "@workbook/diagram";
import { describeSetup } from "@workbook/diagram/internal";
import type { RequirementRecord } from "@workbook/grading-core";
import { readLesson, shortName } from "../exercise.ts";
import { explain, failedToLoad } from "../feedback.ts";
import { describeReplay, locateRule, maxReportLines } from "../report-text.ts";
import { npmRun } from "../shell-folder.ts";

/** The size of the diagram. Its width fits the report panel of the UI. */
const diagramSize = { width: 100, atMost: maxReportLines };
const setupLabels = { setup: "Setup: ", input: "Input: ", note: "Note:  " };

/** Says what went wrong, and draws the run. Below the run, it repeats the verdict, and cites the step, the rule and the first level of the hint. */
export function describeFailure(root: string, record: RequirementRecord, target: Target): string {
  const { exercise, message, run, notes, trace } = record;
  if (failedToLoad(record)) return message;

  const { heading, rules, hints, guarantee, slips } = explain(readLesson(root, exercise), record);
  const lines = [
    ...(run ? [`✗ ${message}`, ...describeSetup(run).map(({ topic, text }) => `${setupLabels[topic]} ${text}`)] : []),
    ...notes.map((note) => `Note:   ${note}`),
    ...(heading ? [heading] : []),
    ...(guarantee ? [`Broken: ${guarantee}`] : []),
    ...rules.map(
      (rule, index) =>
        `${index === 0 ? "Rule:" : "Or:  "}   ${rule.number}. ${rule.text} (${locateRule(exercise, rule)})`,
    ),
    ...hints.flatMap(({ name, levels }) => [
      `Hint:   ${levels[0]}`,
      `        For more: ${npmRun(root, "hint")} -- ${shortName(root, exercise)} ${name} --level 2`,
    ]),
    ...(trace ? [`Replay: ${describeReplay(root, record, target)}`] : []),
  ];

  const slipLines = slips.map((slip) => `Likely slip: ${slip}`).join("\n");
  return [message, slipLines, run && toText(run, diagramSize), lines.join("\n")].filter(Boolean).join("\n\n");
}
