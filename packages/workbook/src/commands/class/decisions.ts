/** Turns the options of `class` into decisions about single grades. */

import { existsSync } from "node:fs";
import type { ClassData, ClassFolder, Decision, Grade, Notice } from "@workbook/classroom/internal";
import { resolveTask } from "./settings.ts";

/** Options of `class` that are about one student. */
export type StudentOptions = Partial<
  Readonly<Record<"student" | "task" | "due" | "points" | "adjust" | "reason" | "comment" | "handedIn", string>>
>;

/** Records the options about one student. `decided` is the grade that the options have decided on, if any. */
export async function recordStudentChanges(folder: ClassFolder, studentQuery: string, options: StudentOptions) {
  const { recordDecision } = await import("@workbook/classroom/internal");
  const { due, points, adjust, reason = "", comment, handedIn } = options;
  if ((due ?? points ?? adjust ?? comment ?? handedIn) === undefined) return { notices: [] };

  const task = await resolveTask(folder, options.task);
  const key = { student: await findStudent(task, studentQuery, folder), task };
  const decisions: Decision[] = [];
  if (points !== undefined) decisions.push({ kind: "points", ...key, points, reason });
  if (adjust !== undefined) decisions.push({ kind: "comment", ...key, text: reason, points: adjust });
  if (handedIn !== undefined) decisions.push({ kind: "handed-in", ...key, time: handedIn });
  if (comment !== undefined) decisions.push({ kind: "comment", ...key, text: comment });

  const notices = decisions.flatMap((decision) => recordDecision(folder, decision));
  return { notices, decided: (points ?? adjust ?? due ?? handedIn) === undefined ? undefined : key };
}

/**
 * Dismisses the warnings that the last run listed. It runs before collection, so that no new warning is dismissed
 * unseen.
 */
export async function acceptGrades(folder: ClassFolder, options: StudentOptions): Promise<Notice> {
  const { groupByGrade, lookAt, readClass, recordDecision } = await import("@workbook/classroom/internal");
  if (!existsSync(folder.gradebook)) throw new Error("--accept: there are no grades yet; run the command without it");

  const data = readClass(folder.dir);
  const { student: id, task: taskFilter, isMeant: isChosen } = await findGradeFilter(data, options);
  const allItems = lookAt(data);
  const chosen = allItems.filter((item) => item.student !== undefined && isChosen(item));

  for (const items of groupByGrade(chosen)) {
    const { student = "", task = "" } = items[0] ?? {};
    const reasons = items.flatMap(({ reason }) => reason ?? []);
    recordDecision(folder, { kind: "accept", student, task, reasons, isAccepted: true }, data);
  }

  // Only its name can say which task unmatched work is for.
  const isMeant = (source: string) => !id && (!taskFilter || data.tasks.length === 1 || source.includes(taskFilter));
  const sources = allItems.flatMap(({ reason }) => ("source" in reason ? reason.source : [])).filter(isMeant);
  recordDecision(folder, { kind: "accept-unmatched", sources, isAccepted: true }, data);
  return { code: "accept", count: chosen.length + sources.length, isAccepted: true };
}

/** `--no-keep-grades` also covers the attempts that don't count now. */
export async function giveUpOtherResults(data: ClassData, options: StudentOptions): Promise<void> {
  const { classFolder, updateNotes } = await import("@workbook/classroom/internal");
  const { isMeant } = await findGradeFilter(data, options);
  const grades = data.gradebook.grades.filter(
    (grade) => isMeant(grade) && data.noteFor(grade.student, grade.task)?.otherResults,
  );
  updateNotes(
    classFolder(data.dir),
    grades.map(({ student, task }) => ({ student, task, otherResults: undefined })),
  );
}

/** The grades that `--student` and `--task` choose; without either, all of them. */
export async function findGradeFilter({ dir, tasks }: ClassData, options: StudentOptions) {
  const { classFolder } = await import("@workbook/classroom");
  const folder = classFolder(dir);
  const task = options.task && (await resolveTask(folder, options.task));
  const student = options.student && (await findStudent(task ?? tasks[0]!, options.student, folder));

  const isMeant = (row: Partial<Pick<Grade, "student" | "task">>) =>
    row.student === (student ?? row.student) && row.task === (task ?? row.task);
  return { student, task, isMeant };
}

/** Finds the id of a student whose work was collected. The student may have left the class since. */
async function findStudent(task: string, studentQuery: string, folder: ClassFolder): Promise<string> {
  const { collectionSchema, readData, requireStudent } = await import("@workbook/classroom/internal");
  const { submissions } = readData(folder.collected, collectionSchema);
  const ids = submissions.filter((submission) => submission.task === task).map(({ student }) => student);
  if (ids.includes(studentQuery)) return studentQuery;

  const id = requireStudent(folder, studentQuery);
  if (ids.includes(id)) return id;
  throw new Error(
    `${folder.collected} has no ${id} with ${task}; if the class has this task, pass its submissions first`,
  );
}
