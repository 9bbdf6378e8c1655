/** What the commands for a class print once they have published grades. */
import { basename, dirname, join } from "node:path";
import type {
  ClassData,
  Difference,
  EmptyGrade,
  Gap,
  Grade,
  Gradebook,
  Preview,
  Publication,
  ReturnedTable,
  Upload,
} from "@workbook/classroom/internal";
import { plural } from "@workbook/harness/internal";
import { bold, yellow } from "../../output/colours.ts";
import { indented } from "../../output/print.ts";
import { attentionText, displayPath, formatLines, reasonsText, withName } from "./messages.ts";

/**
 * Counts the grades, names the report and the files to upload, and lists the students who need the instructor's
 * attention.
 */
export async function publicationText(publication: Publication): Promise<string> {
  const { data, empty, report, uploads, problems, look } = publication;
  // The file name is enough for the instructor, so strip the folder of our copy.
  const problemTexts = problems.map((text) => text.replace(/\S*[/\\]downloads[/\\]\w+[/\\]\w+[/\\]/g, ""));
  const advice = "To get a table that you can upload, download your platform's gradebook and pass it to npm run class.";

  return [
    `\n${summaryText(data, empty)}${identicalText(publication)}\n${bold("Report")}  ${displayPath(report)}\n`,
    `${bold("Review")}  npm run review -- ${displayPath(data.dir)}\n`,
    ...uploads.map((upload) => uploadText(upload, data.gradebook)),
    formatLines(...problemTexts, ...(uploads.length + problems.length === 0 ? [advice] : [])),
    await concealmentText(publication),
    await attentionText(look, data),
  ].join("");
}

/** Lists the grades that a dry run would change, and those that a changed grader scores lower. */
export async function previewText({ data, changes, falls }: Preview): Promise<string> {
  const lines = changes.map(
    ({ student, name, task, from, to }) =>
      `  ${withName(student, name)}  ${task}: ${from ?? "empty"} → ${to ?? "empty"}`,
  );
  const heading = changes.length === 0 ? "No grade would change." : `${plural(changes.length, "grade")} would change:`;
  const fallsText = falls.length === 0 ? "" : `\n${await reasonsText(falls, data)}\n`;
  return `\n${formatLines(heading, ...lines)}${fallsText}`;
}

async function concealmentText({ concealed, revealed }: Publication): Promise<string> {
  const { describeNotice } = await import("@workbook/classroom/internal");
  const waiting = concealed.map((entry) => describeNotice({ code: "concealed", ...entry }));
  const ended = revealed.map(
    (task) => `The students' pages now name the hidden requirements of ${task}, so upload the feedback again.`,
  );
  return [...waiting, ...ended].map((text) => `\n${indented(text, 0)}\n`).join("");
}

/** Longer work is on the list of students to look at. */
function identicalText({ data, identical, report }: Publication): string {
  const page = displayPath(join(dirname(report), "similarity.html"));
  const lines = data.tasks.flatMap((task) => {
    const students = new Set(identical.flatMap((work) => (work.task === task && work.isShort ? work.students : [])));
    const text = `${students.size} students have identical files, short enough to match by chance; see ${page}`;
    return students.size === 0 ? [] : `${bold(task)}  ${text}\n`;
  });
  return lines.join("");
}

function uploadText({ file, how, table, isUnchanged }: Upload, gradebook: Gradebook): string {
  const count = table?.changes.length;
  if (count === 0)
    return `${bold("Upload")}  ${displayPath(file)} is not needed: it has no change to import\n${ageText(table)}`;

  const grades = count === undefined ? "" : `, with ${plural(count, "grade")}`;
  const clearedCount = table?.changes.filter(({ after }) => after === "").length;
  const cleared = clearedCount ? `, of which it clears ${clearedCount}` : "";
  const late = table && basename(file).startsWith("canvas") ? canvasPenaltyText(table, gradebook) : "";
  const steps = isUnchanged ? " (unchanged)" : `\n${indented(how, 8)}`;
  return `${bold("Upload")}  ${displayPath(file)}${grades}${cleared}${steps}\n${ageText(table)}${late}`;
}

function ageText(table: ReturnedTable | undefined): string {
  return table?.warning ? yellow(`${indented(table.warning, 2)}\n`) : "";
}

/** Warns of a second deduction: when grades are imported, Canvas applies its own late policy to them, if it has one. */
function canvasPenaltyText({ changes }: ReturnedTable, { grades }: Gradebook): string {
  const isReduced = ({ student, task, penalty, override }: Grade) =>
    penalty > 0 && !override && changes.some((cell) => cell.student === student && cell.task === task);
  const count = new Set(grades.filter(isReduced).map(({ student }) => student)).size;
  if (count === 0) return "";

  const reduced = `the points of ${plural(count, "student")} are already reduced for lateness`;
  const advice = "turn off Canvas's own deduction before you import: Grades, Settings, Late Policies";
  return yellow(`  ${reduced};\n  ${advice}\n`);
}

/** Reasons for empty grades that apply to a whole exercise. */
const pendingReasons: Readonly<Partial<Record<Gap, string>>> = {
  "not due": "no grade yet, because the task is not due",
  "not collected since due": "no grade yet; download this task's submissions",
  excused: "excused",
};

/** One line per exercise, plus lines for late work and pending grades. */
function summaryText({ gradebook, tasks, settings }: ClassData, empty: readonly EmptyGrade[]): string {
  const pendingGrades = empty.filter(({ why }) => pendingReasons[why] !== undefined);
  const isPending = ({ student, task }: Pick<Grade, "student" | "task">) =>
    pendingGrades.some((grade) => grade.student === student && grade.task === task);

  const lines = tasks.flatMap((task) =>
    (Object.keys(pendingReasons) as Gap[]).flatMap((why) => {
      const count = pendingGrades.filter((grade) => grade.task === task && grade.why === why).length;
      const when =
        why === "not collected since due" && settings.tasks[task]?.due ? " now that the deadline has passed" : "";
      return count === 0 ? [] : `${bold(task)}  ${plural(count, "student")}: ${pendingReasons[why]}${when}\n`;
    }),
  );

  const grades = gradebook.grades.filter((grade) => !isPending(grade));
  return [tasksText({ ...gradebook, grades }), ...tasks.map((task) => latenessText(task, grades)), ...lines].join("");
}

/** Reports late penalties, because a wrong deadline would silently penalize the whole class. */
function latenessText(task: string, grades: readonly Grade[]): string {
  const days = grades.flatMap((row) => (row.task === task && row.penalty > 0 && !row.override ? row.lateDays : []));
  if (days.length === 0) return "";

  const maxDays = Math.max(...days);
  const students = days.length === 1 ? "1 student loses points for" : `${days.length} students lose points for up to`;
  return `${bold(task)}  ${students} ${plural(maxDays, "late day")}\n`;
}

const statusLabels: Readonly<Record<Grade["status"], string>> = {
  graded: "graded",
  missing: "missing",
  refused: "refused",
  fault: "without a verdict",
};

/** One line per exercise. */
export function tasksText({ grades }: Gradebook): string {
  const tasks = [...new Set(grades.map(({ task }) => task))];
  const lines = tasks.map((task) => {
    const taskGrades = grades.filter((grade) => grade.task === task);
    const graded = taskGrades.filter(({ status }) => status === "graded");
    const count = (status: Grade["status"]) => taskGrades.filter((grade) => grade.status === status).length;
    const others = (["missing", "refused", "fault"] as const).map(
      (status) => `${count(status)} ${statusLabels[status]}`,
    );
    return `${bold(task)}  ${graded.length} graded${meanText(graded)}; ${others.join(", ")}\n`;
  });
  return lines.join("");
}

/** The differences from the last published table, a line each. */
export function differencesText(differences: readonly Difference[]): string {
  const lines = differences.map(
    ({ student, task, before, after }) =>
      `  ${withName(student, (after ?? before)?.name)}  ${task}: ${gradeLabel(before)} → ${gradeLabel(after)}`,
  );
  const count = differences.length === 1 ? "1 grade differs" : `${differences.length} grades differ`;
  return `${count} from the last published table:\n${lines.join("\n")}\n`;
}

function gradeLabel(grade: Grade | undefined): string {
  if (!grade) return "no grade";
  return grade.status === "graded" ? `${grade.final}` : `${grade.final} (${statusLabels[grade.status]})`;
}

/** The mean of the final points, on the exercise's own scale, as in the report and the exports. */
function meanText(graded: readonly Grade[]): string {
  const [first] = graded;
  if (first === undefined) return "";
  const total = graded.reduce((sum, { final }) => sum + final, 0);
  return `, ${(total / graded.length).toFixed(1)} of ${first.worth} on average`;
}
