/** Lets the instructor choose between the published grades and the lower ones of a changed grader. */
import type { ClassData, ClassToGrade, Gradebook, Look } from "@workbook/classroom";
import type { SandboxLevel } from "@workbook/grading";
import { plural } from "@workbook/harness/internal";
import { findGradeFilter } from "./decisions.ts";
import { createPrinter, formatLines, reasonsText, withName } from "./messages.ts";
import { ask, canAsk } from "./settings.ts";

export interface KeepOptions {
  readonly keepGrades?: boolean;
  readonly student?: string;
  readonly task?: string;
  readonly dryRun?: boolean;
  readonly json?: boolean;
}

/** Says why work that already has a grade is about to be graded again. */
export function changedGraderText(classToGrade: ClassToGrade): string {
  const tasks = classToGrade.listChangedTasks();
  return tasks.length === 0 ? "" : `The grader has changed since the last run, for ${tasks.join(", ")}.\n`;
}

/** Computes the gradebook to publish. If a changed grader would lower grades, they stay, and a terminal asks about them. */
export async function settleGradebook(
  classToGrade: ClassToGrade,
  level: SandboxLevel,
  options: KeepOptions,
): Promise<Gradebook> {
  const { planRedo, readClass, rememberEarlierResults, updateNotes } = await import("@workbook/classroom/internal");
  const { folder } = classToGrade;
  const published = classToGrade.published();
  const gradebook = classToGrade.gradebook(level);
  if (!published) return gradebook;

  const isSameGrader = published.grader === gradebook.grader;
  if (isSameGrader && options.keepGrades === undefined) return gradebook;

  updateNotes(folder, rememberEarlierResults(published, readClass(folder.dir, gradebook)));
  // A colleague may have decided on this change already.
  for (const redo of planRedo(folder)) redo();

  const data = readClass(folder.dir, classToGrade.gradebook(level));
  if (options.keepGrades !== undefined) await applyOption(data, options);
  else if (!options.dryRun && canAsk(options) && !process.env["CI"]) await askToKeep(data);
  return classToGrade.gradebook(level);
}

async function askToKeep(data: ClassData): Promise<void> {
  const { listFalls } = await import("@workbook/classroom/internal");
  const falls = listFalls(data).filter(({ reason }) => reason.code === "would-fall");
  if (falls.length === 0) return;

  const withoutAdvice = falls.map((fall) => ({ ...fall, next: "" }));
  const list = await reasonsText(withoutAdvice, data);
  createPrinter({})(`\nThe changed grader would lower ${plural(falls.length, "published grade")}:\n${list}\n`);

  let answer: string;
  do answer = (await ask("Keep the earlier grades? [Y/n]")).toLowerCase();
  while (!["", "y", "yes", "n", "no"].includes(answer));
  await setKept(data, falls, { keepGrades: !answer.startsWith("n") });
}

/**
 * Applies `--keep-grades` or `--no-keep-grades`. If the instructor has already accepted a lowered grade, the earlier
 * one is restored only when `--student` names that student.
 */
async function applyOption(data: ClassData, options: KeepOptions): Promise<void> {
  const { isKept, listFalls } = await import("@workbook/classroom/internal");
  const { isMeant } = await findGradeFilter(data, options);

  const candidates: readonly GradeKey[] = options.keepGrades
    ? listFalls(data, { includeAccepted: options.student !== undefined })
    : data.gradebook.grades.filter((grade) => isKept(grade, data));
  const grades = candidates.filter(isMeant);

  if (grades.length > 0) await setKept(data, grades, options);
  else createPrinter(options)(`There is no earlier grade left to ${options.keepGrades ? "keep" : "give up"}.\n`);
}

type GradeKey = Required<Pick<Look, "student" | "task">>;

async function setKept(data: ClassData, grades: readonly GradeKey[], options: KeepOptions): Promise<void> {
  const { classFolder, identifyChange, logDecision, updateNotes } = await import("@workbook/classroom/internal");
  const folder = classFolder(data.dir);
  const isKept = options.keepGrades === true;

  const notes = grades.map(({ student, task }) => ({
    student,
    task,
    earlierResult: { ...data.noteFor(student, task)!.earlierResult!, isKept },
  }));
  updateNotes(folder, notes);
  for (const { student, task, earlierResult } of notes) {
    const hash = identifyChange(earlierResult);
    logDecision(folder, { student, task, kind: "keep-grades", value: isKept ? "yes" : "", hash });
  }

  const outcome = isKept ? "keeps the earlier grade" : "gets the current grader's grade";
  for (const { student, task } of grades)
    createPrinter(options)(formatLines(`${withName(student, data.gradeOf(student, task)?.name)}, ${task}: ${outcome}`));
}
