/** Finds where the due dates in Moodle's worksheet leave something to the instructor. */
import { type ClassSettings, isExtension, lastOnTime, latePolicyOf, unique } from "@workbook/intake/internal";
import { computeGrade } from "../grade/make-gradebook.ts";
import type { ClassData, Standing } from "./graded-class.ts";

/** Lists the assignments whose ordinary due date in Moodle isn't the class's deadline. */
export function listOtherDueDates(data: ClassData): { task: string; deadline: string; ordinary: string }[] {
  return data.tasks.flatMap((task) => {
    const deadline = data.settings.tasks[task]?.due;
    if (deadline === undefined) return [];

    const dates = data.students.flatMap(({ id }) => {
      const { ordinary } = data.dueDateFor(id, task) ?? {};
      if (ordinary === undefined) return [];

      // If the deadline has been postponed for everyone since the download, the worksheet just shows the old one.
      const earlier = data.deadlineAt(task, data.rowFor(id, task)!.at) ?? deadline;
      const isOldDeadline = isExtension(deadline, earlier) && lastOnTime(earlier, 0) === lastOnTime(ordinary, 0);
      return isOldDeadline || lastOnTime(deadline, 0) === lastOnTime(ordinary, 0) ? [] : ordinary;
    });
    return unique(dates).map((ordinary) => ({ task, deadline, ordinary }));
  });
}

/** Finds a due date that may or may not be the student's own, if the grade depends on that. */
export function findDoubtfulDueDate({ student, task, submission }: Standing, data: ClassData) {
  const { isDoubtful, isOverride = false, otherDue } = data.dueDateFor(student, task) ?? {};
  const due = data.rowFor(student, task)?.due;
  if (!isDoubtful || !submission || !due || !otherDue || !isExtension(due, otherDue)) return undefined;

  const pointsIfDue = (deadline: string) => {
    const lastMs = lastOnTime(deadline, latePolicyOf(data.settings, task).graceMinutes);
    if (submission.status === "missing") return data.downloadedAt(task, student) > lastMs ? 0 : undefined;

    // The results have the gradebook's weights already.
    const tasks = { [task]: { ...data.settings.tasks[task]!, due: deadline, extensions: {}, weights: undefined } };
    const settings: ClassSettings = { ...data.settings, tasks };
    return computeGrade(submission, { settings, resultOf: data.resultOfAttempt })?.final;
  };
  return pointsIfDue(due) === pointsIfDue(otherDue) ? undefined : { due, isCounted: isOverride };
}
