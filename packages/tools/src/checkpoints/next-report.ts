/** Each checkpoint fails its next step, so every learner meets about that report. It has to lead to the step's work. */
import { layOut, listOpeningRows } from "@workbook/diagram/internal";
import type { GradeSettings } from "@workbook/grading";
import type { Files } from "@workbook/grading/checkpoints";
import { isForAnyFailure } from "@workbook/grading/citation";
import { readLesson } from "@workbook/grading/course";
import type { Feedback } from "@workbook/grading/feedback";
import { addPathsAsGraded } from "@workbook/grading/internal/add-paths";
import type { Trace } from "@workbook/harness";

/** What a report gives the learner to start from. */
export type NextReport =
  | { readonly todo: string }
  | { readonly requirement: string; readonly hasHint: boolean; readonly openingFiles: readonly string[] };

export async function readReport(feedback: Feedback, settings: GradeSettings): Promise<NextReport | undefined> {
  if (feedback.next === "move on") return undefined;
  if (feedback.next === "write") return { todo: feedback.todo.message };

  const { record, rules, hints } = feedback.failure;
  const openingFiles = record.run ? listOpeningFiles(await addPathsAsGraded(record.run, record, settings)) : [];
  // A guess counts only if the report cites a rule, or if the exercise has no catch-all row, and so leaves such a failure
  // to its requirement.
  const { citations = [] } = readLesson(settings.root, record.exercise);
  const allowsGuess = rules.length > 0 || !citations.some((row) => isForAnyFailure(row) && !row.hints);
  const hasHint = hints.some(({ kind }) => kind === "cited" || kind === "symptom" || allowsGuess);
  return { requirement: record.id, hasHint, openingFiles };
}

function listOpeningFiles(run: Trace): string[] {
  const { rows } = layOut(run);
  const [openingRow = -1] = listOpeningRows(run, rows);
  const steps = rows.at(openingRow)?.steps ?? [];
  const lines = steps.flatMap((step) => run.steps[step]?.path ?? []);
  return [...new Set(lines.map(({ file }) => file))];
}

/** What is wrong with the report on the code `before` a step, one sentence each. */
export function findReportProblems(report: NextReport, before: Files, after: Files): string[] {
  if ("todo" in report) {
    const remains = Object.values(after).some((text) => text.includes(JSON.stringify(report.todo)));
    return remains ? [`its report asks "${report.todo}", but the next step leaves that todo in place`] : [];
  }

  const { requirement, hasHint, openingFiles } = report;
  const problems: string[] = [];
  if (!hasHint) problems.push("offers no hint");
  if (openingFiles.every((file) => before[file] === after[file]))
    problems.push(`opens on ${openingFiles.join(" and ") || "no code"} instead of a file that the next step changes`);
  return problems.map((problem) => `its report on ${requirement} ${problem}; add a citation for it to exercise.json`);
}
