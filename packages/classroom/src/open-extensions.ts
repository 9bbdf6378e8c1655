/** Finds the students who could still use the hidden requirements that their classmates' pages name. */
import { lastOnTime, latePolicyOf, settingsFor } from "@workbook/intake/internal";
import { type ClassData, listGradeStandings } from "./graded-class.ts";

export interface OpenExtension {
  readonly student: string;
  readonly task: string;
  /** The student's own deadline. */
  readonly due: string;
}

/** Lists the extensions that haven't ended, for the tasks whose pages name a hidden requirement. */
export function listOpenExtensions(data: ClassData): OpenExtension[] {
  const { settings, students, tasks } = data;
  if (settings.showHiddenRequirements === false) return [];

  const extensions = students.flatMap(({ id: student }) => {
    const ownTasks = settingsFor(settings, student).tasks;
    return tasks.flatMap((task) => {
      const due = ownTasks[task]?.due;
      if (due === undefined || due === settings.tasks[task]?.due) return [];

      const isOpen = Date.now() <= lastOnTime(due, latePolicyOf(settings, task).graceMinutes);
      return isOpen ? { student, task, due } : [];
    });
  });
  if (extensions.length === 0) return [];

  const revealingTasks = new Set(
    listGradeStandings(data).flatMap(({ task, records }) =>
      records.some(({ visibility }) => visibility === "hidden") ? task : [],
    ),
  );
  return extensions.filter(({ task }) => revealingTasks.has(task));
}
