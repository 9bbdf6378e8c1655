/**
 * A failure has four pointers: the events that its header names, the marks, the selected event and the code. This checks
 * that they agree for each mutant, on a terminal's screen and in the data from which the pages draw a run.
 */
import { stripVTControlCharacters } from "node:util";
import { narrateRun } from "@workbook/diagram";
import type { GradeSettings, RequirementRecord } from "@workbook/grading";
import { readLesson, versionOf } from "@workbook/grading/course";
import { createFeedback, type FixFeedback } from "@workbook/grading/feedback";
import { addPathsAsGraded } from "@workbook/grading/internal/add-paths";
import { parseTarget } from "@workbook/grading-core";
import type { Trace } from "@workbook/harness";
import { findFailedCall } from "@workbook/harness/internal";
import { FailureScreen } from "@workbook/workbook/internal/failure-screen";

const maxMarkedEvents = 3;
/** High enough for any header. `watch-screens.ts` checks what fits a small window. */
const window = { columns: 100, rows: 50 };

/** One line for each disagreement in the reports of the mutants among these records. */
export async function listDisagreements(root: string, records: readonly RequirementRecord[]): Promise<string[]> {
  const problems: string[] = [];
  for (const record of records) {
    const { exercise, target, run } = record;
    // A call of a function has no events to point to.
    if (!target.startsWith("mutant:") || !run || findFailedCall(run)) continue;

    // The header comes from the graded run, as it does in a front end that replays the run afterwards.
    const feedback = createFeedback(readLesson(root, exercise), [record]);
    if (feedback.next !== "fix") throw new Error(`${target} has a run, but no failure`);

    const targets = { [exercise]: [{ target: parseTarget(target) }] };
    const settings: GradeSettings = { root, version: versionOf(root), executor: "in-process", targets };
    // A replay is cached for as long as its run is alive, so a copy lets it be freed.
    const replayed = await addPathsAsGraded({ ...run }, record, settings);
    problems.push(...comparePointers(feedback, replayed).map((problem) => `${target}: ${problem}`));
  }
  return problems;
}

function comparePointers(feedback: FixFeedback, run: Trace): string[] {
  const { rows, told: details, openingRow, furtherRows = [] } = narrateRun(run);
  // Without a line of the learner's code, there's only the header.
  if (openingRow === undefined) return [];

  const { failure } = feedback;
  const marked = [openingRow, ...furtherRows].map((row) => rows[row]!.number ?? 0);
  const header = failure.events ?? [];
  const hasCode = (event: number) => details[rows.findIndex(({ number = 0 }) => number === event)]?.path !== undefined;

  const screen = readScreen({ ...feedback, failure: { ...failure, record: { ...failure.record, run } } });
  // The violation has a cross in place of its bullet.
  const hasMark = (event: number) => screen.bullets.includes(event) || screen.crosses.includes(event);
  const hasSameMarks = marked.every(hasMark) && screen.bullets.every((event) => marked.includes(event));
  const inOrder = marked.toSorted((left, right) => left - right);

  return [
    marked.length > maxMarkedEvents && `it marks ${marked.length} events`,
    !header.every((event) => marked.includes(event)) && `the header names ${header}, but the pages mark ${marked}`,
    header.some(hasCode) && !header.includes(marked[0]!) && `the header names ${header}, but ${marked[0]} is selected`,
    !hasSameMarks && `the terminal marks ${screen.bullets}, but the pages mark ${marked}`,
    `${screen.withCode}` !== `${inOrder}` && `the terminal shows the code of ${screen.withCode}, but marks ${marked}`,
  ].filter((problem) => problem !== false);
}

/** The numbers of the events that a learner sees singled out. */
function readScreen(feedback: FixFeedback) {
  const text = stripVTControlCharacters(new FailureScreen({ feedback }).draw(window));
  const findEvents = (pattern: RegExp) => [...text.matchAll(pattern)].map(([, number]) => Number(number));
  const [, codeEvents = ""] = /^(?:These lines|None of your code) ran in ([^.]+)/m.exec(text) ?? [];
  return {
    bullets: findEvents(/^ *•(\d+) /gm),
    crosses: findEvents(/^ *✗(\d+) /gm),
    withCode: codeEvents.match(/\d+/g) ?? [],
  };
}
