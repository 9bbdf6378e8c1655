/** A graded class, as reports and exports see it. One function decides where a student stands in a task, and all tables and pages ask it. */
import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import {
  classFolder,
  collectionSchema,
  lastOnTime,
  readClassSettings,
  readData,
  readRoster,
  settingsFor,
} from "@workbook/intake";
import { countedPoints, type Grade, gradebookSchema } from "./grade/gradebook.ts";
import { attemptsAt, byWork, counted, latenessOf, rounded } from "./grade/make-gradebook.ts";
import { keyOf, type Result, Results } from "./grade/results.ts";

/** A class with its grades. */
export type ClassData = Readonly<ReturnType<typeof readClass>>;

/**
 * Reads a graded class.
 * @throws Error when a file is missing or wrong
 */
export function readClass(dir: string) {
  const folder = classFolder(dir);
  const settings = readClassSettings(folder.settings);
  const stored = readData(folder.gradebook, gradebookSchema);
  const collection = readData(folder.collected, collectionSchema);
  const submissions = byWork(collection.submissions);
  // Lateness is judged by the settings of today: a student may have got an extension after the grading.
  const grades = stored.grades.map((grade) => {
    const { isTimeUnknown: _, final: __, override, ...judged } = grade;
    const { student, task, status, points } = grade;
    const last = submissions.get(`${student} ${task}`);
    const attempt = last && attemptsAt(last).findLast(({ hash }) => hash === (grade.attempt ?? last).hash);
    if (status !== "graded" || attempt?.handedIn === undefined || !(task in settings.tasks)) return grade;
    return counted({ ...judged, ...latenessOf(task, attempt, points, settingsFor(settings, student)) }, override);
  });
  const [gradesByWork, results] = [byWork(grades), new Results(folder.results)];
  const read = new Map<string, Result | undefined>();
  return {
    dir,
    settings,
    students: readRoster(folder.roster),
    /** Ids of the class's tasks, in the order of its settings. */
    tasks: Object.keys(settings.tasks),
    collection,
    /** The collected submission of a student for a task, if there is one. */
    submissionOf: (student: string, task: string) => submissions.get(`${student} ${task}`),
    /** The time of the last collection, in milliseconds since 1970. */
    collectedAt: statSync(folder.collected).mtimeMs,
    gradebook: { ...stored, grades },
    /** The grade of a student for a task, if there is one. */
    gradeOf: (student: string, task: string) => gradesByWork.get(`${student} ${task}`),
    /** The result behind a grade, if there is one. */
    resultOf: ({ key }: Grade) => read.get(key) ?? read.set(key, results.get(key)).get(key),
  };
}

/** The worth of a task in the published grades. The settings may have changed since. */
export function worthOf({ gradebook, settings }: ClassData, task: string): number {
  return gradebook.grades.find((grade) => grade.task === task)?.worth ?? settings.tasks[task]?.worth ?? 100;
}

/** The reason for an empty grade: the student has neither earned points nor missed the task yet. */
export type Gap = "not due" | "not collected since due" | "not graded" | "refused" | "no verdict";

/** The standing of a student in a task. */
export type Standing = ReturnType<typeof standingOf>;

/** Gathers all that is known of a student's work for a task. */
export function standingOf(data: ClassData, student: string, task: string) {
  const [grade, submission] = [data.gradeOf(student, task), data.submissionOf(student, task)];
  const result = grade && data.resultOf(grade);
  const records = result?.records ?? [];
  // The table names the graders of all tasks, but not the task of each grader.
  const isGraded = (hash: string) =>
    grade?.attempt
      ? grade.attempt.latest === hash
      : data.gradebook.grader.split(" ").some((one) => keyOf(task, hash, one) === grade?.key);
  /** Tells whether the collected work is newer than the graded work. */
  const isOld = grade !== undefined && submission?.status === "collected" && !isGraded(submission.hash);
  // A repository holds the starters of all tasks from the first day on.
  const isStarter = records.length > 0 && records.every(({ status }) => status === "not-started");
  const whyEmpty = (): Gap | undefined => {
    if (grade?.override || (grade?.status === "graded" && !isStarter)) return undefined;
    if (grade?.status === "fault") return "no verdict";
    const { tasks, late } = settingsFor(data.settings, student);
    const due = tasks[task]?.due;
    // A task without a deadline counts as over, because its zeros would otherwise never be exported.
    const ends = due === undefined ? Number.NEGATIVE_INFINITY : lastOnTime(due, late.graceMinutes);
    if (Date.now() <= ends) return "not due";
    // The student may have handed in between the collection and the deadline.
    if (downloadedAt(data, task) <= ends) return "not collected since due";
    if (grade?.status === "refused") return "refused";
    return grade === undefined || isOld ? "not graded" : undefined;
  };
  /** The collector's reasons for a refusal; none if the student has handed in other work since. */
  const refusals = submission?.status === "refused" ? submission.problems : [];
  return { student, task, grade, submission, result, records, isOld, refusals, gap: whyEmpty() };
}

/** The standings behind all grades, also those of students and tasks that the class no longer has. */
export function standingsOfGrades(data: ClassData): (Standing & { readonly grade: Grade })[] {
  return data.gradebook.grades.map((grade) => ({ ...standingOf(data, grade.student, grade.task), grade }));
}

/**
 * The points for a platform, which may be zero; `undefined` for an empty grade.
 * @param outOf the platform's scale; that of the class if left out
 */
export function pointsOf({ grade, gap }: Standing, outOf = grade?.worth ?? 0): number | undefined {
  if (!grade || gap) return undefined;
  // Students compare the platform's points with those of the report.
  return outOf === grade.worth ? rounded(grade.final) : Math.round(countedPoints(grade) * outOf) / 100;
}

/** The time of the last download with work for a task, if the class keeps its downloads; or else that of the last collection. */
function downloadedAt({ dir, collection, collectedAt }: ClassData, task: string): number {
  if (!existsSync(join(classFolder(dir).downloads, "works"))) return collectedAt;
  const sources = collection.submissions.filter((one) => one.task === task && one.source !== "");
  const times = new Set(
    sources.map(({ source }) => /^.*[/\\]downloads[/\\]works[/\\]\w+[/\\][^/\\]+/.exec(source)?.[0] ?? ""),
  );
  const timeOf = (path: string) => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? collectedAt;
  return Math.max(Number.NEGATIVE_INFINITY, ...[...times].map(timeOf));
}
