/** `class`: the whole grading pipeline, from a platform's downloads to the tables to upload. Each run is incremental. */

import { existsSync, mkdirSync, rmSync, statSync } from "node:fs";
import { userInfo } from "node:os";
import { basename, resolve } from "node:path";
import type {
  ClassData,
  ClassFolder,
  EmptyGrade,
  Gap,
  Grade,
  Gradebook,
  Job,
  Unused,
  Upload,
} from "@workbook/classroom";
import { listNames } from "@workbook/compiler/internal/file-names";
import { formatJson, printJson } from "@workbook/course/internal/json";
import { printable } from "@workbook/diagram";
import { isInside } from "@workbook/launcher/internal/files";
import { Command } from "commander";
import { bold, dim } from "../../colours.ts";
import { root } from "../../installation.ts";
import { setStatusLine } from "../../print.ts";
import { changedGraderText, type KeepOptions, settleGradebook } from "./changed-grader.ts";
import { countPenalized, lateText } from "./export.ts";
import {
  addGradingOptions,
  type ClassOptions,
  configureGraders,
  differencesText,
  gradeJobs,
  tasksText,
} from "./grade-class.ts";
import { attentionText, createPrinter, displayPath, formatLines, plural } from "./messages.ts";
import { acceptGrades, type NoteOptions, recordOverride, saveStudentNotes } from "./override.ts";
import { ensureSettings, resolveTask, type SettingsOptions } from "./settings.ts";

interface Options extends ClassOptions, SettingsOptions, NoteOptions, KeepOptions {
  readonly points?: string;
  readonly reason?: string;
  readonly accept?: boolean;
}

export function classCommand(): Command {
  const command = new Command("class")
    .description(
      "Grade a class: pass the files you downloaded from your platform, then upload the tables this command fills in. Run it again after any change.",
    )
    .argument("<CLASS>", "the class folder, such as ../class; created if it doesn't exist")
    .argument("[FILES...]", "downloads, or their folder: the class list or gradebook, and the submissions")
    .option(
      "--task <NN>",
      "the task that the next options apply to, such as 01, or 01-tests for the students' own tests; also the default for submissions that don't name one",
    )
    .option("--due <DATE>", 'its deadline, as in "2026-12-01 23:59"; with --student, an extension')
    .option("--worth <N>", "how many points it is worth")
    .option("--late <PERCENT>", "the penalty per late day, for all tasks")
    .option("--late-cap <PERCENT>", "the most that late days can cost, for all tasks")
    .option(
      "--column <NAME>",
      'its assignment in the gradebook, as in "Homework 1", if the name does not identify the task',
    )
    .option("--student <NAME>", "the student that --due and the next options apply to, by id, email address or name")
    .option("--points <N>", "a manual grade for this student, such as 16/20 or 80%; 22/20 gives extra credit")
    .option("--reason <TEXT>", "the reason for these points, which the student can read")
    .option(
      "--comment <TEXT>",
      "a comment for this student's page, which doesn't affect points; an empty string removes it",
    )
    .option("--handed-in <DATE>", "when this student submitted; an empty string removes it")
    .option("--accept", "take this student off the list of those to look at; without --student, everything on it")
    .option("--keep-grades", "keep the earlier grades that a changed grader lowers; --student and --task choose some")
    .option("--no-keep-grades", "use the current grader's grades, without asking")
    .option("--json", "print machine-readable JSON");
  return addGradingOptions(command).action(run);
}

async function run(dir: string, paths: readonly string[], options: Options): Promise<void> {
  const { classFolder, expandDownloads, lockClass } = await import("@workbook/classroom/internal");
  const folder = classFolder(resolve(dir));
  requireClass(folder, dir);
  const { student, due, points, comment, handedIn, accept, keepGrades } = options;
  if (student === undefined && (comment ?? handedIn) !== undefined)
    throw new Error("--comment and --handed-in need --student NAME");
  if (student !== undefined && (due ?? points ?? comment ?? handedIn ?? accept ?? keepGrades) === undefined)
    throw new Error("--student needs --due DATE for an extension, or --points, --comment, --handed-in or --accept");
  const files = await expandDownloads(paths);
  const isNew = !existsSync(folder.dir);
  mkdirSync(folder.dir, { recursive: true });
  const unlock = lockClass(folder.dir);
  try {
    await update(folder, files, options);
  } finally {
    unlock();
    if (isNew && !existsSync(folder.roster)) rmSync(folder.dir, { recursive: true });
  }
}

/** Rejects a folder that isn't a class. If the user leaves it out, the first file of a glob takes its place. */
function requireClass({ dir, roster, settings }: ClassFolder, argument: string): void {
  const isClass = existsSync(roster) || existsSync(settings);
  const advice = "the first argument is your class folder, as in: npm run class -- ../class ~/Downloads/*";
  if (existsSync(dir) && !isClass && (!statSync(dir).isDirectory() || listNames(dir).length > 0))
    throw new Error(`${argument} is not a class folder; ${advice}`);
  if (!isClass && isInside(root, dir)) throw new Error(`${argument} is inside the course folder; ${advice}`);
}

/** Which of the given files were imported, and which were not. */
interface ImportResult {
  readonly notes: readonly string[];
  readonly collected: readonly string[];
  readonly unused: readonly Unused[];
}

async function update(folder: ClassFolder, files: readonly string[], options: Options): Promise<void> {
  const { collectDownloads, readClass, takeTables, importSubmissions, updateNotes } = await import(
    "@workbook/classroom/internal"
  );
  const print = createPrinter(options);
  const task = options.student === undefined ? options.task : undefined;
  // A new class has no grades yet, and this command may repair one that cannot be read.
  const before = await (async () => readClass(folder.dir))().catch(() => undefined);
  if (options.accept) await acceptGrades(folder, options);
  const isTable = (file: string) => /\.(csv|tsv|txt|xlsx?|ods|numbers|json)$/i.test(file);
  const { notes, unused: unusedTables } = takeTables(folder, files.filter(isTable), task);
  print(formatLines(...notes));
  await ensureSettings(folder, options, unusedText(unusedTables));
  const submissions = files.filter((file) => !isTable(file));
  const { kept, unused } = await importSubmissions(folder, submissions, task);
  if (kept.length > 0 || existsSync(folder.collected)) await requireLock(folder);
  const leftovers = await collectDownloads(folder, (id) => setStatusLine(id));
  setStatusLine("");
  const collected = kept.flatMap(({ path }) => (leftovers.some(({ file }) => file === path) ? [] : basename(path)));
  const isInputFile = ({ file }: Unused) => files.some((inputFile) => basename(inputFile) === basename(file));
  const importResult = { notes, collected, unused: [...unusedTables, ...unused, ...leftovers.filter(isInputFile)] };
  print(unusedText(importResult.unused) + formatLines(...collected.map((name) => `collected: ${name}`)));
  if (!existsSync(folder.collected)) {
    print("The class is ready. After the deadline, download all submissions and pass that file to this command.\n");
    if (options.json)
      printJson("class-update", { ...importResult, uploads: [], problems: [], grades: [], empty: [], look: [] });
    return;
  }
  const noteKey = options.student && (await saveStudentNotes(folder, options, options.student));
  const changed = await grade(folder, options, before);
  if (changed === undefined) return;
  const hasOtherChange = options.due || noteKey || options.accept || changed.grader;
  if (!changed.grades && notes.length + kept.length === 0)
    print(`${hasOtherChange ? "No grade" : "Nothing"} has changed since the last run.\n`);
  await publish(folder, options, importResult);
  // The instructor has just decided on this grade, so its change is listed only this once.
  if (noteKey && (options.points ?? options.due ?? options.handedIn))
    updateNotes(folder, [{ ...noteKey, change: undefined }]);
}

/** Checks the lock before collecting, which writes files that the locked version might not read. */
async function requireLock({ grader, settings }: ClassFolder): Promise<void> {
  const { readClassSettings, requireLockedGrader } = await import("@workbook/classroom");
  if (existsSync(grader)) requireLockedGrader(grader, root, Object.keys(readClassSettings(settings, () => {}).tasks));
}

/** Grades submissions without a verdict, and writes the gradebook. Returns what has changed; `undefined` if interrupted. */
async function grade(folder: ClassFolder, options: Options, previousData?: ClassData) {
  const { ClassToGrade, describeChanges, differences, readClass, updateNotes, saveFile } = await import(
    "@workbook/classroom/internal"
  );
  const print = createPrinter(options);
  const classToGrade = new ClassToGrade(root, folder.dir);
  print(changedGraderText(classToGrade));
  const before = classToGrade.published();
  const jobs = classToGrade.jobs();
  const attemptsOf = ({ key }: Job) => classToGrade.results.get(key)?.attempts ?? 0;
  const ungradedJobs = jobs.filter(({ key }) => !classToGrade.results.hasVerdict(key));
  let level = before?.level ?? "A";
  // A submission that gets no verdict is retried once with a longer timeout. After that, it is left to the instructor.
  for (const [attempts, timeoutFactor] of [[0, 1] as const, [2, 4] as const]) {
    const batch = ungradedJobs.filter(
      (job) => attemptsOf(job) === attempts && !classToGrade.results.hasVerdict(job.key),
    );
    if (batch.length === 0) continue;
    const graders = await configureGraders({ ...options, patience: options.patience * timeoutFactor }, true);
    level = graders.manner.level;
    if (!(await gradeJobs(classToGrade, batch, graders, jobs.length - batch.length, print))) return undefined;
  }
  if (options.points !== undefined) await givePoints(folder, options, before);
  const gradebook = await settleGradebook(classToGrade, level, options);
  const changes = differences(before, gradebook).filter((one) => one.before || one.after?.status !== "missing");
  // Save the notes first, so that an interruption can't lose the record of a change.
  if (before) updateNotes(folder, describeChanges(before, readClass(folder.dir, gradebook), previousData));
  saveFile(folder.gradebook, formatJson(gradebook, 1));
  const removedGrades = changes.filter(({ after }) => !after);
  if (removedGrades.length > 0) print(differencesText(removedGrades));
  return { grades: changes.length > 0, grader: before?.grader !== gradebook.grader };
}

async function givePoints(folder: ClassFolder, options: Options, before: Gradebook | undefined): Promise<void> {
  const { points, reason, student } = options;
  if (!student || !reason?.trim())
    throw new Error('--points needs --student NAME and --reason "…"; the student can read the reason');
  const task = await resolveTask(folder, options.task);
  await recordOverride(folder, task, { student, points, reason, by: userInfo().username }, before);
}

/** Writes the report and the tables, prints their paths, and lists the submissions that need the instructor's attention. */
async function publish(folder: ClassFolder, { json }: Options, importResult: ImportResult): Promise<void> {
  const { fillTables, lookAt, readClass, writeReport } = await import("@workbook/classroom");
  const report = writeReport(root, folder.dir);
  const { uploads, problems, empty } = await fillTables(folder);
  const data = readClass(folder.dir);
  const attentionItems = lookAt(data);
  if (json) {
    const files = uploads.map(({ file, how }) => ({ file, how }));
    const { grades } = data.gradebook;
    const results = { report, uploads: files, problems, grades, empty, look: attentionItems };
    return printJson("class-update", { ...importResult, ...results });
  }
  process.stdout.write(`\n${summaryText(data, empty)}\n${bold("Report")}  ${displayPath(report)}\n`);
  for (const upload of uploads) process.stdout.write(await uploadText(upload, folder));
  // The file name is enough for the instructor, so strip the folder of our copy.
  const problemTexts = problems.map((text) => text.replace(/\S*[/\\]downloads[/\\]\w+[/\\]\w+[/\\]/g, ""));
  const advice = "To get a table that you can upload, download your platform's gradebook and pass it to this command.";
  process.stdout.write(formatLines(...problemTexts, ...(uploads.length + problems.length === 0 ? [advice] : [])));
  process.stdout.write(await attentionText(attentionItems, data));
}

async function uploadText({ file, how, table }: Upload, { dir }: ClassFolder): Promise<string> {
  const count = table?.columns.reduce((sum, { written }) => sum + written, 0);
  const grades = count === undefined ? "" : `, with ${count} grades`;
  const late = table && basename(file).startsWith("canvas") ? lateText(await countPenalized(dir, table)) : "";
  return `${bold("Upload")}  ${displayPath(file)}${grades}\n        ${how}\n${late}`;
}

/** Reasons for empty grades that apply to a whole exercise. */
const pendingReasons: Readonly<Partial<Record<Gap, string>>> = {
  "not due": "no grade yet, because the task is not due",
  "not collected since due": "no grade yet; download this task's submissions now that the deadline has passed",
};

/** One line per exercise, plus lines for late work and pending grades. */
function summaryText({ gradebook, tasks }: ClassData, empty: readonly EmptyGrade[]): string {
  const pendingGrades = empty.filter(({ why }) => pendingReasons[why] !== undefined);
  const isPending = ({ student, task }: Pick<Grade, "student" | "task">) =>
    pendingGrades.some((one) => one.student === student && one.task === task);
  const lines = tasks.flatMap((task) =>
    (Object.keys(pendingReasons) as Gap[]).flatMap((why) => {
      const count = pendingGrades.filter((one) => one.task === task && one.why === why).length;
      return count === 0 ? [] : `${bold(task)}  ${plural(count, "student")}: ${pendingReasons[why]}\n`;
    }),
  );
  const grades = gradebook.grades.filter((one) => !isPending(one));
  return [tasksText({ ...gradebook, grades }), ...tasks.map((task) => latenessText(task, grades)), ...lines].join("");
}

/** Reports late penalties, because a wrong deadline would silently penalize the whole class. */
function latenessText(task: string, grades: readonly Grade[]): string {
  const days = grades.flatMap((one) => (one.task === task && one.penalty > 0 && !one.override ? one.lateDays : []));
  if (days.length === 0) return "";
  const maxDays = Math.max(...days);
  const students = days.length === 1 ? "1 student loses points for" : `${days.length} students lose points for up to`;
  return `${bold(task)}  ${students} ${plural(maxDays, "late day")}\n`;
}

/** A downloads folder can hold many unrelated files. */
const maxListedFiles = 5;

function unusedText(unused: readonly Unused[]): string {
  const reasons = unused.flatMap(({ file, why }) => (why === undefined ? [] : `not used: ${basename(file)}: ${why}`));
  const unrelatedFiles = unused.filter(({ why }) => why === undefined).map(({ file }) => basename(file));
  const more = unrelatedFiles.length > maxListedFiles ? `, and ${unrelatedFiles.length - maxListedFiles} more` : "";
  const names = printable(unrelatedFiles.slice(0, maxListedFiles).join(", "));
  return `${formatLines(...reasons)}${unrelatedFiles.length === 0 ? "" : dim(`not used: ${names}${more}\n`)}`;
}
