/**
 * Draws each mutant's failure as `grade --watch` does, and checks that the verdict, the rule and the highlighted events
 * fit on the screen.
 */
import { stripVTControlCharacters } from "node:util";
import type { RequirementRecord } from "@workbook/grading";
import { readLesson } from "@workbook/grading/course";
import { createFeedback, type Explanation } from "@workbook/grading/feedback";
import { FailureScreen } from "@workbook/workbook/internal/failure-screen";

interface Size {
  readonly columns: number;
  readonly rows: number;
}

export interface ScreenSurvey {
  /** The share of the mutants with every marked event on screen. */
  readonly share: number;
  readonly summary: string;
  readonly exceptions: readonly string[];
  /** The screens that overflow the window, or lack the verdict, the rule or its hint. */
  readonly defects: readonly string[];
}

/** What one mutant's screen shows in a window of some size. */
export interface Screen extends Size {
  readonly name: string;
  readonly hasMarkedEvents: boolean;
  readonly defects: readonly string[];
}

export const largeWindow: Size = { columns: 100, rows: 35 };
export const smallWindow: Size = { columns: 80, rows: 24 };

/** Draws the mutants among these records in both windows. */
export function drawScreens(root: string, records: readonly RequirementRecord[]): Screen[] {
  const failures = records.filter(({ target, run }) => target.startsWith("mutant:") && run);
  return failures.flatMap((record) => readScreens(root, record, [largeWindow, smallWindow]));
}

/** Sums up the screens of one size. */
export function surveyScreens(allScreens: readonly Screen[], { columns, rows }: Size): ScreenSurvey {
  const screens = allScreens.filter((screen) => screen.columns === columns && screen.rows === rows);
  const exceptions = screens.filter(({ hasMarkedEvents }) => !hasMarkedEvents).map(({ name }) => name);
  const defects = screens.flatMap(({ name, defects }) =>
    defects.map((defect) => `${name} at ${columns}×${rows}: ${defect}`),
  );

  const wholeCount = screens.length - exceptions.length;
  const summary = `${wholeCount} of ${screens.length} at ${columns}×${rows}`;
  return { share: wholeCount / screens.length, summary, exceptions, defects };
}

function readScreens(root: string, record: RequirementRecord, sizes: readonly Size[]) {
  const name = `${record.exercise.slice(0, 2)} ${record.target}`;
  const feedback = createFeedback(readLesson(root, record.exercise), [record]);
  if (feedback.next !== "fix") throw new Error(`${name} has a run, but no failure`);
  const screen = new FailureScreen({ feedback, records: [record] });

  return sizes.map(({ columns, rows }) => {
    // The last row is reserved for the list of keyboard shortcuts.
    const room = { columns, rows: rows - 1 };
    const text = stripVTControlCharacters(screen.draw(room));
    const shownEvents = [...text.matchAll(/^ {0,4}[•✗]?(\d+) /gm)].map(([, number]) => Number(number));
    const hasMarkedEvents = screen.run!.listMarkedEvents().every((number) => shownEvents.includes(number));
    return { name, columns, rows, hasMarkedEvents, defects: findDefects(text, feedback.failure, room) };
  });
}

function findDefects(
  screen: string,
  { headline, situation = "", rules, hints }: Explanation,
  { columns, rows }: Size,
): string[] {
  const lines = screen.split("\n");
  const shows = (text: string) => screen.replace(/\s/g, "").includes(text.replace(/\s/g, ""));
  return [
    lines.length > rows && "too tall",
    lines.some((line) => [...line].length > columns) && "too wide",
    !shows(`✗ ${headline.slice(0, 2 * columns)}`) && "no verdict",
    !rules.every(({ text }) => text !== "" && shows(text)) && "no rule",
    !shows(situation) && "no situation",
    rules.length > 0 && hints.length === 0 && "a rule without a hint",
  ].filter((defect) => defect !== false);
}
