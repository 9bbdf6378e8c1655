/** `export`: writes a class's grades to files for other systems. */

import { resolve } from "node:path";
import type {
  CsvForm,
  EmptyGrade,
  Exported,
  ExportFormat,
  Feedback,
  FilledColumn,
  Gap,
  ReturnedTable,
} from "@workbook/classroom";
import { printable } from "@workbook/diagram";
import { plural } from "@workbook/harness/internal";
import { Command, Option } from "commander";
import { yellow } from "../../colours.ts";
import { publishEdits } from "./change.ts";
import { loadStudentNames, type StudentFormatter } from "./messages.ts";
import { ageText, canvasPenaltyText, extensionWarning } from "./summary.ts";

export interface FormatOptions {
  readonly format?: string[];
  readonly excel?: "comma" | "semicolon";
}

interface Options extends FormatOptions {
  readonly canvas?: string;
  readonly blackboard?: string;
  readonly brightspace?: string;
  readonly column?: readonly string[];
  readonly moodle?: readonly string[];
  readonly feedback?: boolean;
}

export function addFormatOptions(command: Command): Command {
  const formats = "requirements, grades, canvas, moodle, gradescope, prairielearn, junit";
  const excelOption = new Option("--excel <SEPARATOR>", "write them so that Excel opens accented letters intact");
  return command
    .option("--format <NAME...>", `write these tables for other systems: ${formats}`)
    .addOption(excelOption.choices(["comma", "semicolon"]));
}

export function exportCommand(): Command {
  const collect = (value: string, previousValues: readonly string[] = []) => [...previousValues, value];
  return addFormatOptions(new Command("export"))
    .description("Write a class's grades for other systems. Without options, it writes all formats.")
    .argument("<CLASS>", "the class folder")
    .option("--canvas <FILE>", "write the grades into a copy of this Canvas gradebook")
    .option("--blackboard <FILE>", "the same for a Blackboard gradebook")
    .option("--brightspace <FILE>", "the same for a Brightspace gradebook")
    .option("--moodle <FILE>", "the same for a Moodle grading worksheet or gradebook; can be repeated", collect)
    .option("--column <TASK=NAME>", 'the column for a task, as in "01=Homework 1 (4711)"; can be repeated', collect)
    .option("--feedback", "write the students' pages as archives that Moodle accepts as feedback files")
    .action(write);
}

async function write(dir: string, options: Options): Promise<void> {
  const { exportClass, exportFormats } = await import("@workbook/classroom");
  const chosenFormats = options.format && (await toFormats(options.format));
  await publishEdits(dir);

  const studentText = await loadStudentNames(resolve(dir));
  const filledTables = await fillPlatformTables(resolve(dir), options, studentText);
  const formats = chosenFormats ?? (filledTables.tasks.length === 0 ? exportFormats : []);
  const { files, empty, outdated } = exportClass(resolve(dir), formats, toCsvForm(options.excel));

  const [first, ...more] = files;
  if (first !== undefined) process.stdout.write(`${first}${more.length === 0 ? "" : ` and ${more.length} more`}\n`);

  const isExported = ({ task }: { readonly task: string }) => files.length > 0 || filledTables.tasks.includes(task);
  const emptyWarnings = emptyText(empty.filter(isExported), studentText);
  const outdatedWarning = outdatedText(outdated.filter(isExported), studentText);
  process.stdout.write(filledTables.text + emptyWarnings + outdatedWarning);
}

/** Fills in the tables that were downloaded from platforms. Returns the message, and the exercises that it covers. */
async function fillPlatformTables(
  dir: string,
  options: Options,
  studentText: StudentFormatter,
): Promise<{ text: string; tasks: readonly string[] }> {
  const { readClass, returnFeedback, returnToCanvas, returnToGradebook, returnToMoodle } = await import(
    "@workbook/classroom"
  );
  const { canvas, blackboard, brightspace, column: columns = [], moodle = [], feedback } = options;
  const hasTable = [canvas, blackboard, brightspace, ...moodle].some((file) => file !== undefined);
  if (columns.length > 0 && !hasTable)
    throw new Error("--column needs --canvas FILE, or another table with the column");

  const canvasTable = canvas === undefined ? undefined : returnToCanvas(dir, canvas, { columns });
  const gradebooks = canvasTable ? [canvasTable] : [];
  if (blackboard !== undefined) gradebooks.push(returnToGradebook(dir, "blackboard", blackboard, { columns }));
  if (brightspace !== undefined) gradebooks.push(returnToGradebook(dir, "brightspace", brightspace, { columns }));
  const worksheets = moodle.length === 0 ? [] : returnToMoodle(dir, moodle, { columns });
  const archives = feedback ? await returnFeedback(dir, worksheets) : [];

  const tables = [...gradebooks, ...worksheets];
  const penaltyWarning = canvasTable === undefined ? "" : canvasPenaltyText(canvasTable, readClass(dir).gradebook);
  const texts = [
    ...tables.map((table) => filledTableText(table, studentText)),
    archives.length > 0 ? await extensionWarning(readClass(dir)) : "",
    ...archives.map(feedbackText),
  ];
  return {
    text: [...texts, penaltyWarning].join(""),
    tasks: [...tables.flatMap(({ columns }) => columns), ...archives].map(({ task }) => task),
  };
}

export function toCsvForm(excel: Options["excel"]): CsvForm {
  if (excel === undefined) return {};
  return { marked: true, separator: excel === "semicolon" ? ";" : "," };
}

/** @throws Error for an unknown format */
export async function toFormats(names: readonly string[]): Promise<ExportFormat[]> {
  const { exportFormats } = await import("@workbook/classroom");
  const unknownNames = names.filter((name) => !exportFormats.includes(name as ExportFormat));
  if (unknownNames.length > 0)
    throw new Error(`there is no format ${unknownNames.join(", ")}; there are ${exportFormats.join(", ")}`);
  return names as ExportFormat[];
}

const maxListed = 10;

/** What to do when a grade is empty for a reason specific to one student. */
const remedies: Readonly<Partial<Record<Gap, string>>> = {
  "no verdict": "regrade it, or grade it manually",
  refused: "look at the files, or grade it manually",
};
/** Reasons that apply to a whole exercise. */
const pendingReasons: Readonly<Partial<Record<Gap, string>>> = {
  "not due": "not due yet, left empty",
  "not collected since due": "not collected since it was due, left empty; collect and grade it again",
  "not graded": "not graded yet, left empty; run npm run class again",
  excused: "excused",
};

/** Says which grades are empty, and what to do about it. */
function emptyText(empty: readonly EmptyGrade[], studentText: StudentFormatter): string {
  const studentLines = empty.flatMap(({ student, task, why }) => {
    const remedy = remedies[why];
    return remedy === undefined ? [] : [`${why}, left empty: ${studentText(student)}, ${task}; ${remedy}`];
  });

  const taskLines = [...new Set(empty.map(({ task }) => task))].flatMap((task) =>
    (Object.keys(pendingReasons) as Gap[]).flatMap((why) => {
      const count = empty.filter((grade) => grade.task === task && grade.why === why).length;
      return count === 0 ? [] : [`${task}, ${plural(count, "student")}: ${pendingReasons[why]}`];
    }),
  );

  return [...studentLines, ...taskLines].map((line) => yellow(`  ${line}\n`)).join("");
}

/** Names students whose newer work has no grade yet. */
function outdatedText(outdated: Exported["outdated"], studentText: StudentFormatter): string {
  if (outdated.length === 0) return "";
  const names = formatList(outdated.map(({ student, task }) => `${studentText(student)} ${task}`));
  return yellow(`  graded before a newer submission was collected: ${names}; grade the class again\n`);
}

/** Says what was written into a platform's table, column by column. */
function filledTableText(table: ReturnedTable, studentText: StudentFormatter): string {
  const { file, columns, withoutColumn, absent } = table;
  const notes: string[] = [];
  if (withoutColumn.length > 0) notes.push(`no column for ${formatList(withoutColumn)}; name one with --column`);
  if (absent.length > 0) notes.push(`not in the table: ${formatList(absent.map(studentText))}`);

  const columnTexts = columns.map((column) => columnText(column, studentText));
  return [`${file}\n`, ...columnTexts, ...notes.map((note) => yellow(`  ${note}\n`)), ageText(table)].join("");
}

function feedbackText({ file, task, students }: Feedback): string {
  return `${file}\n  ${task}: pages of ${plural(students, "student")}\n`;
}

function columnText(filledColumn: FilledColumn, studentText: StudentFormatter): string {
  const { task, column, written, scale, replaced, kept, capped = [] } = filledColumn;
  const scaleNote = scale === undefined ? "" : `; points are scaled from ${scale.from} to ${scale.to}`;

  const changes = replaced.map(
    ({ student, before, after }) => `${studentText(student)} ${before} → ${after || "empty"}`,
  );
  const unchangedGrades = kept.map(({ student, before }) => `${studentText(student)} ${before}`);
  const cappedGrades = capped.map(({ student, points, max }) => `${studentText(student)} ${points} → ${max}`);

  const notes: string[] = [];
  if (cappedGrades.length > 0) notes.push(`lowered to the platform's maximum: ${formatList(cappedGrades)}`);
  if (changes.length > 0) notes.push(`replaced: ${formatList(changes)}`);
  if (unchangedGrades.length > 0) notes.push(`left as it was: ${formatList(unchangedGrades)}`);

  const heading = `  ${task} → ${printable(column)}: ${plural(written, "student")}${scaleNote}\n`;
  return heading + notes.map((note) => yellow(`    ${note}\n`)).join("");
}

function formatList(items: readonly string[]): string {
  const list = items.slice(0, maxListed).map(printable).join(", ");
  return items.length > maxListed ? `${list}, and ${items.length - maxListed} more` : list;
}
