/** Records the instructor's decisions about single grades, and comments on clusters. */

import { existsSync } from "node:fs";
import { userInfo } from "node:os";
import type { ClassData, ClassFolder, Grade, Override } from "@workbook/classroom";
import { plural } from "@workbook/harness/internal";
import { formatLines, type Print } from "./messages.ts";
import { resolveTask } from "./settings.ts";

function matches(key: Pick<Grade, "student" | "task">) {
  return (one: Pick<Grade, "student" | "task">) => one.student === key.student && one.task === key.task;
}

/** @param points as typed; without them, the grader's score counts again */
async function recordOverride(
  folder: ClassFolder,
  { student, task, reason }: Pick<Override, "student" | "task" | "reason">,
  points: string | undefined,
  print: Print,
): Promise<void> {
  const { addOverride, findTombstones, logDecision, readOverrides, timeAfter, updateNotes } = await import(
    "@workbook/classroom/internal"
  );
  const share = points === undefined ? null : await parsePoints(points, await readWorth(task, folder));
  const earlier = readOverrides(folder.overrides).filter(matches({ student, task }));
  const at = timeAfter([...earlier, ...findTombstones(folder, student)]);

  const last = earlier.at(-1);
  if (last && last.points !== null) print(replacementText("reason", last.reason, share === null ? "" : reason));

  addOverride(folder.overrides, { at, by: userInfo().username, student, task, points: share, reason });
  logDecision(folder, { student, task, kind: "points", value: points ?? "" });
  if (existsSync(folder.notes)) updateNotes(folder, [{ student, task, change: undefined }]);
}

/** Options of `class` that are about one student. */
export type StudentOptions = Partial<
  Readonly<Record<"student" | "task" | "due" | "points" | "reason" | "comment" | "handedIn", string>>
>;

/** Records `--points`, `--handed-in` and `--comment`. Returns the grade that the options have decided on, if any. */
export async function recordStudentChanges(
  folder: ClassFolder,
  studentQuery: string,
  options: StudentOptions,
  print: Print,
) {
  const { logDecision, parseClassTime, readSubmissions, updateNotes, withManualTime } = await import(
    "@workbook/classroom/internal"
  );
  const { due, points, reason, comment, handedIn } = options;
  if ((due ?? points ?? comment ?? handedIn) === undefined) return undefined;

  const task = await resolveTask(folder, options.task);
  const key = { student: await findStudent(task, studentQuery, folder), task };

  const { collection, settings, noteFor } = readSubmissions(folder);
  const { hash } = collection.submissions.find(matches(key))!;
  if (handedIn && !hash)
    throw new Error(`--handed-in: ${studentQuery} has no submission for ${task}; pass its download first`);
  const time = handedIn && parseClassTime(handedIn, settings);

  if (points !== undefined)
    await recordOverride(folder, { ...key, reason: reason?.trim() || "taken back" }, points || undefined, print);
  if (time !== undefined) {
    const { handedIn, otherTimes } = withManualTime(noteFor(key.student, task) ?? key, hash, time);
    updateNotes(folder, [{ ...key, handedIn, otherTimes }]);
    logDecision(folder, { ...key, kind: "handed-in", value: time, hash });
  }
  if (comment !== undefined) {
    print(replacementText("comment", noteFor(key.student, task)?.comment, comment));
    updateNotes(folder, [{ ...key, comment }]);
    logDecision(folder, { ...key, kind: "comment", value: comment });
  }
  return (points ?? due ?? handedIn) === undefined ? undefined : key;
}

/**
 * Dismisses the warnings that the last run listed. It runs before collection, so that no new warning is dismissed
 * unseen.
 */
export async function acceptGrades(folder: ClassFolder, options: StudentOptions): Promise<void> {
  const { acceptUnmatched, lookAt, readClass, updateNotes } = await import("@workbook/classroom/internal");
  if (!existsSync(folder.gradebook)) throw new Error("--accept: there are no grades yet; run the command without it");

  const data = readClass(folder.dir);
  const { student: id, task: taskFilter, isMeant: isChosen } = await findGradeFilter(data, options);
  const allItems = lookAt(data);
  const attentionItems = allItems.filter(isChosen);

  const notes = data.gradebook.grades.flatMap(({ student, task }) => {
    const reasons = attentionItems.flatMap((one) => (one.student === student && one.task === task ? one.reason : []));
    const acceptedReasons = [...(data.noteFor(student, task)?.acceptedReasons ?? []), ...reasons];
    return reasons.length === 0 ? [] : { student, task, acceptedReasons };
  });
  updateNotes(folder, notes);

  const sources = allItems.flatMap(({ reason }) => ("source" in reason ? reason.source : []));
  // Only its name can say which task unmatched work is for.
  const isMeant = (source: string) => !taskFilter || data.tasks.length === 1 || source.includes(taskFilter);
  if (!id) acceptUnmatched(folder, sources.filter(isMeant));
}

/** `--no-keep-grades` also covers the attempts that don't count now. */
export async function giveUpOtherResults(data: ClassData, options: StudentOptions): Promise<void> {
  const { classFolder, updateNotes } = await import("@workbook/classroom/internal");
  const { isMeant } = await findGradeFilter(data, options);
  const grades = data.gradebook.grades.filter(
    (one) => isMeant(one) && data.noteFor(one.student, one.task)?.otherResults,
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

  const isMeant = (one: Partial<Pick<Grade, "student" | "task">>) =>
    one.student === (student ?? one.student) && one.task === (task ?? one.task);
  return { student, task, isMeant };
}

/** Finds the id of a student whose work was collected. The student may have left the class since. */
async function findStudent(task: string, studentQuery: string, folder: ClassFolder): Promise<string> {
  const { collectionSchema, readData, requireStudent } = await import("@workbook/classroom/internal");
  const { submissions } = readData(folder.collected, collectionSchema);
  const ids = submissions.filter((one) => one.task === task).map(({ student }) => student);
  if (ids.includes(studentQuery)) return studentQuery;

  const id = requireStudent(folder, studentQuery);
  if (ids.includes(id)) return id;
  throw new Error(
    `${folder.collected} has no ${id} with ${task}; if the class has this task, pass its submissions first`,
  );
}

async function readWorth(task: string, { settings }: ClassFolder): Promise<number> {
  const { readClassSettings } = await import("@workbook/classroom");
  return readClassSettings(settings).tasks[task]?.worth ?? 100;
}

async function parsePoints(points: string, worth: number): Promise<number> {
  const { pointsGiven } = await import("@workbook/classroom");
  try {
    return pointsGiven(points, worth);
  } catch (error) {
    throw new Error(`option '--points <N>' argument '${points}' is invalid. ${(error as Error).message}`);
  }
}

/** Records a comment for all students in a cluster of failures, and returns the confirmation. */
export async function commentOnCluster(dir: string, cluster: string, text: string): Promise<string> {
  const { commentOn } = await import("@workbook/classroom");
  const { students, earlier } = commentOn(dir, cluster, text);
  const losses = earlier.map((old) => replacementText("comment", old, text));
  return `comment ${text === "" ? "removed" : "saved"} for ${plural(students, "student")}\n${losses.join("")}`;
}

/** Quotes a text that the instructor is about to lose. */
function replacementText(what: "comment" | "reason", old: string | undefined, text: string): string {
  if (!old || old === text) return "";
  return formatLines(`${text === "" ? "removed" : "replaced"} the earlier ${what}: "${old}"`);
}
