/**
 * `class`: the whole grading pipeline, from a platform's downloads to the tables to upload. Each run is incremental.
 */

import { existsSync, mkdirSync, rmSync, statSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import type { ClassFolder, Notice, Publication, Revision, Unused } from "@workbook/classroom/internal";
import { listNames } from "@workbook/compiler/internal/file-names";
import { root } from "@workbook/course/internal/installation";
import { printJson } from "@workbook/course/internal/json";
import { printable } from "@workbook/diagram";
import { isInside } from "@workbook/launcher/internal/files";
import { Command } from "commander";
import { dim, yellow } from "../../output/colours.ts";
import { setStatusLine } from "../../output/print.ts";
import { type Change, changeClass } from "./change.ts";
import type { KeepOptions } from "./changed-grader.ts";
import { acceptGrades, giveUpOtherResults, recordStudentChanges, type StudentOptions } from "./decisions.ts";
import { addFormatOptions, exportText, type FormatOptions, toFormats } from "./formats.ts";
import { addGradingOptions, type ClassOptions, gradeClass } from "./grading.ts";
import {
  createPrinter,
  displayPath,
  formatLines,
  noticesText,
  otherDueDatesText,
  type Print,
  undeliveredText,
  withName,
} from "./messages.ts";
import { requireOneScope } from "./option-scopes.ts";
import { confirmLatePolicy, ensureRoster, ensureSettings, resolveTask, type SettingsOptions } from "./settings.ts";
import { differencesText, previewText } from "./summary.ts";

interface Options extends ClassOptions, SettingsOptions, StudentOptions, KeepOptions, FormatOptions {
  readonly accept?: boolean;
  readonly withdraw?: boolean;
  readonly cluster?: string;
  readonly encoding?: string;
  readonly retry?: boolean;
}

export function classCommand(): Command {
  const command = new Command("class")
    .description(
      "Grade a class: pass the files you downloaded from your platform, then upload the tables this command fills in. Run it again after any change.",
    )
    .argument("<CLASS>", "the class folder, such as ../class; created if it doesn't exist")
    .argument(
      "[FILES...]",
      "downloads, or their folder: the class list or gradebook, and the submissions; with --student, emailed work",
    )
    .option(
      "--task <NN>",
      "the task that the next options apply to, such as 01, or 01-tests for the students' own tests; also the default for submissions that don't name one",
    )
    .option("--due <DATE>", 'its deadline, as in "2026-12-01 23:59"; with --student, an extension; "" removes it')
    .option("--worth <N>", "how many points it is worth")
    .option("--late <PERCENT>", "the penalty per late day, for all tasks")
    .option("--late-cap <PERCENT>", "the most that late days can cost, for all tasks")
    .option(
      "--column <NAME>",
      'its assignment in the gradebook, as in "Homework 1", if the name does not identify the task',
    )
    .option("--encoding <NAME>", "the encoding of tables and file names that aren't UTF-8, such as windows-1252")
    .option("--remove-task <NN>", "remove a task from the class; adding it again restores its settings and grades")
    .option("--student <NAME>", "the student that --due and the next options apply to, by id, email address or name")
    .option("--points <N>", 'a manual grade for this student, such as 16/20 or 80%; "" removes it')
    .option("--adjust <N>", 'add a comment with points, such as -2 or +1.5; "" removes the one with this --reason')
    .option("--reason <TEXT>", "the reason for --points or --adjust, which the student can read")
    .option("--comment <TEXT>", 'a comment for the page of this student, or of all in --cluster; "" removes it')
    .option("--cluster <NAME>", "the report's failure group that --comment is for, or several, as in A,B")
    .option("--handed-in <DATE>", 'when this student submitted; "" removes it')
    .option("--withdraw", "take back this student's latest emailed work, as if you had never passed it")
    .option("--accept", "take this student off the list of those to look at; without --student, everything on it")
    .option("--keep-grades", "keep the grades that a changed grader would lower; --student and --task choose some")
    .option("--no-keep-grades", "publish the lower grades of a changed grader")
    .option("--retry", "grade the submissions without a verdict once more")
    .option("--dry-run", "show which grades this command would change, and save nothing")
    .option("--json", "print machine-readable JSON");

  return addGradingOptions(addFormatOptions(command)).action(run);
}

async function run(dir: string, paths: readonly string[], options: Options, command: Command): Promise<void> {
  const { classFolder, expandDownloads, requireOwnWords, watchPublishedWork } = await import(
    "@workbook/classroom/internal"
  );
  const folder = classFolder(resolve(dir));
  await requireClass(folder, dir);
  requireOneScope(command);
  requireCompleteOptions(options, paths);
  requireOwnWords("comment", options.comment ?? "");
  requireOwnWords("reason", options.reason ?? "");
  const formats = await toFormats(options);
  const files = await expandDownloads(paths);

  const isNew = !existsSync(folder.dir);
  mkdirSync(folder.dir, { recursive: true });
  let imported: ImportResult | undefined;
  const publication = await changeClass(dir, { ...options, files }, async () => {
    await confirmLatePolicy(folder, options);
    const accepted = options.accept ? [await acceptGrades(folder, options)] : [];
    const rememberResults = watchPublishedWork(root, folder);

    // Buffer the messages, because an invalid option can still roll back the changes that they report.
    const messages: string[] = [];
    const withdrawnFrom = options.withdraw ? await withdraw(folder, options, messages) : undefined;
    imported = await importFiles(folder, files, options, (text) => messages.push(text));
    const { notices, decided } = await recordDecisions(folder, options);
    rememberResults();
    createPrinter(options)((await noticesText([...notices, ...accepted])) + messages.join(""));

    const change = await revise(folder, imported, options);
    if (options.dryRun) await printPreview(folder, change, options);
    return change && { ...change, decided, withdrawnFrom, formats, reusesPages: isOnlyDecision(options, files) };
  }).finally(() => {
    const isAbandoned = isNew && ![folder.roster, folder.settings].some(existsSync);
    if (isAbandoned) rmSync(folder.dir, { recursive: true });
  });

  if (publication && formats.size > 0) createPrinter(options)(exportText(folder, publication.exported));
  const remarks = await printRemarks(publication, options);

  const wasInterrupted = !publication && existsSync(folder.collected);
  if (options.json && !options.dryRun && !wasInterrupted)
    printJson("class-update", { ...imported, ...toJsonReport(publication), ...remarks });
}

/** Prints what the instructor has to know about the platform, and returns it as data. */
async function printRemarks(publication: Publication | undefined, { json }: Options) {
  const { listOtherDueDates, listUndelivered } = await import("@workbook/classroom/internal");
  const otherDueDates = publication ? listOtherDueDates(publication.data) : [];
  const personal = publication ? listUndelivered(publication.data) : [];

  if (!json) createPrinter({})((await otherDueDatesText(otherDueDates)) + (await undeliveredText(personal)));
  return { otherDueDates, personal };
}

async function printPreview(folder: ClassFolder, change: Change | undefined, options: Options): Promise<void> {
  const { previewClass } = await import("@workbook/classroom/internal");
  const preview = change && previewClass(folder, change);
  const print = createPrinter(options);

  if (preview) print(await previewText(preview));
  print("\nThis was a dry run, so nothing was saved.\n");
  if (options.json) printJson("class-preview", { changes: preview?.changes ?? [] });
}

/** Rejects options that would be ignored. */
function requireCompleteOptions(options: Options, paths: readonly string[]): void {
  const { student, cluster, points, adjust, reason, comment, handedIn } = options;

  const hasStudent = student !== undefined;
  const hasCluster = cluster !== undefined;
  const hasComment = comment !== undefined;
  const needsStudent = handedIn !== undefined || (hasComment && !hasCluster);
  const lacksReason = points !== "" && !reason?.trim();

  if (hasCluster && (!hasComment || hasStudent))
    throw new Error('--cluster needs --comment TEXT, and no --student; --comment "" removes the comment');
  if (needsStudent && !hasStudent) throw new Error("--comment and --handed-in need --student NAME");
  if (options.withdraw && !hasStudent) throw new Error("--withdraw needs --student NAME");
  if (points !== undefined && (!hasStudent || lacksReason))
    throw new Error("--points needs --student NAME and --reason TEXT; the student can read the reason");
  if (adjust !== undefined && (!hasStudent || !reason?.trim()))
    throw new Error("--adjust needs --student NAME and --reason TEXT; the student can read the reason");
  if (adjust !== undefined && points !== undefined)
    throw new Error("--points replaces the whole grade, and --adjust changes it; pass one of them");
  if (reason !== undefined && (points ?? adjust) === undefined)
    throw new Error("--reason needs --points or --adjust; for a remark that changes no grade, use --comment");
  if (hasStudent && !hasStudentOption(options) && paths.length === 0)
    throw new Error(
      "--student needs --due DATE for an extension, or --points, --adjust, --comment, --handed-in, --accept or a FILE",
    );
}

/** Such a command skips what an earlier run has done already. Any other does everything again. */
function isOnlyDecision({ student, cluster, accept }: Options, files: readonly string[]): boolean {
  return files.length === 0 && (student ?? cluster ?? accept) !== undefined;
}

function hasStudentOption({ due, points, adjust, comment, handedIn, accept, keepGrades, withdraw }: Options): boolean {
  return (due ?? points ?? adjust ?? comment ?? handedIn ?? accept ?? keepGrades ?? withdraw) !== undefined;
}

/** Rejects a folder that isn't a class. If the user leaves it out, the first file of a glob takes its place. */
async function requireClass({ dir, roster, settings, local }: ClassFolder, argument: string): Promise<void> {
  const { filesLockOf, gitFileNames, lockFileOf } = await import("@workbook/classroom/internal");
  // A first command that was interrupted can leave only the last three.
  const isClass = [roster, settings, filesLockOf(dir), lockFileOf(dir), join(local, "edits.json")].some(existsSync);
  if (isClass) return;

  const advice = "the first argument is your class folder, as in: npm run class -- ../class ~/Downloads/*";
  const isOccupied =
    existsSync(dir) && (!statSync(dir).isDirectory() || listNames(dir).some((name) => !gitFileNames.includes(name)));
  if (isOccupied) throw new Error(`${argument} is not a class folder; ${advice}`);
  if (isInside(root, dir)) throw new Error(`${argument} is inside the course folder; ${advice}`);
}

/** Which of the given files were imported, and which were not. */
interface ImportResult {
  readonly notes: readonly string[];
  readonly collected: readonly string[];
  readonly unused: readonly Unused[];
}

const isTable = (file: string) => /\.(csv|tsv|txt|xlsx?|ods|numbers|json)$/i.test(file);

/** Stores the files, applies the options to the settings, and collects all downloads again. */
async function importFiles(
  folder: ClassFolder,
  files: readonly string[],
  options: Options,
  print: Print,
): Promise<ImportResult> {
  const classroom = await import("@workbook/classroom/internal");
  const task = options.student === undefined ? options.task : undefined;

  const { notes, unused: unusedTables } = classroom.takeTables(folder, files.filter(isTable), task);
  print(formatLines(...notes));
  await ensureRoster(folder, files, options, unusedText(unusedTables));
  await ensureSettings(folder, options, print);
  if (!existsSync(folder.roster)) return { notes, collected: [], unused: [] };

  const email = await importEmailedWork(folder, files, options);
  const submissions = email ? [] : files.filter((file) => !isTable(file));
  const { kept, unused } = await classroom.importSubmissions(folder, submissions, task);
  if (email || kept.length > 0 || existsSync(folder.collected)) classroom.requireClassGrader(root, folder);
  if (isOnlyDecision(options, files) && classroom.isCollected(root, folder))
    return { notes, collected: [], unused: [] };

  const leftovers = await classroom.collectDownloads(folder, (id) => setStatusLine(printable(id)));
  setStatusLine("");
  classroom.logNewDownloads(folder);
  classroom.markCollected(root, folder);
  if (email) classroom.confirmCollected(folder, email.path, email.student);
  if (email) print(await holdersText(folder, email.holders));

  const collected = kept.flatMap(({ path }) => (leftovers.some(({ file }) => file === path) ? [] : basename(path)));
  if (email?.isNew) collected.push(...files.map((file) => basename(file)));
  const isInputFile = ({ file }: Unused) => files.some((inputFile) => basename(inputFile) === basename(file));
  const result = { notes, collected, unused: [...unusedTables, ...unused, ...leftovers.filter(isInputFile)] };
  print(unusedText(result.unused) + formatLines(...collected.map((name) => `collected: ${name}`)));
  return result;
}

/** With `--student`, imports one archive, one folder or some source files as that student's work. */
async function importEmailedWork(folder: ClassFolder, files: readonly string[], options: Options) {
  const classroom = await import("@workbook/classroom/internal");
  if (options.student === undefined || files.length === 0) return undefined;

  const student = classroom.requireStudent(folder, options.student);
  if (files.some(isTable) || !(await classroom.isEmailedWork(folder, files, student))) {
    if (hasStudentOption(options)) return undefined;
    throw new Error(
      `--student takes only the work of ${options.student}: one archive or folder that names no other student, ` +
        "or source files. For the class's downloads, leave out --student",
    );
  }

  // The files identify their exercise. But one archive has both code and tests, so if those have different deadlines,
  // the instructor must say which task it's for.
  const settings = classroom.readClassSettings(folder.settings, () => {});
  const tasks = Object.keys(settings.tasks);
  const isAmbiguous = tasks.some((id) => classroom.isTests(id) && !classroom.sharesDeadline(settings, id));
  const needsTask = options.task !== undefined || tasks.length === 1 || isAmbiguous;
  const task = needsTask ? await resolveTask(folder, options.task) : undefined;
  if (task && !tasks.includes(task)) throw new Error(`the class has no task ${task}; add it first, without --student`);
  return { student, ...(await classroom.storeEmailedWork(folder, files, student, task)) };
}

/** A group shares a file on purpose, so this is only a warning. */
async function holdersText(folder: ClassFolder, holders: readonly string[]): Promise<string> {
  const { readEveryone } = await import("@workbook/classroom/internal");
  const lines = readEveryone(folder)
    .filter(({ id }) => holders.includes(id))
    .flatMap(({ id, name }) => [
      `${withName(id, name)} already has the same file. If that was a mistake, take it back:`,
      `npm run class -- ${displayPath(folder.dir)} --student ${id} --withdraw`,
    ]);
  return lines.length === 0 ? "" : yellow(formatLines(...lines));
}

/** Returns the student's id. */
async function withdraw(folder: ClassFolder, { student = "", task }: Options, messages: string[]): Promise<string> {
  const { requireStudent, withdrawEmailedWork } = await import("@workbook/classroom/internal");
  const id = requireStudent(folder, student);
  const name =
    existsSync(folder.collected) && withdrawEmailedWork(folder, id, task && (await resolveTask(folder, task)));
  if (!name) throw new Error(`${student} has no emailed work to withdraw; to overrule an upload, use --points`);

  messages.push(formatLines(`withdrawn from ${student}: ${name}`));
  return id;
}

/** Records the options about a student or a cluster. `decided` is the grade that they have decided on, if any. */
async function recordDecisions(folder: ClassFolder, options: Options): Promise<Revision & { notices: Notice[] }> {
  const { recordDecision } = await import("@workbook/classroom/internal");
  const { student, cluster, comment, points, adjust, handedIn } = options;
  if (!existsSync(folder.collected)) {
    if ((points ?? adjust ?? comment ?? handedIn) === undefined) return { notices: [] };
    throw new Error("the class has no submissions yet, so this was not saved; pass the submissions first");
  }

  if (cluster !== undefined)
    return { notices: recordDecision(folder, { kind: "cluster-comment", clusters: [cluster], text: comment ?? "" }) };
  return student === undefined ? { notices: [] } : recordStudentChanges(folder, student, options);
}

/** Grades what is new. Returns nothing before the first submissions, and if interrupted. */
async function revise(folder: ClassFolder, imported: ImportResult, options: Options): Promise<Change | undefined> {
  const { readClass } = await import("@workbook/classroom");
  const print = createPrinter(options);
  if (!existsSync(folder.collected)) {
    const downloads = existsSync(folder.roster) ? "all submissions" : "the class list and all submissions";
    print(`The class is ready. After the deadline, download ${downloads}, and pass them to this command.\n`);
    return undefined;
  }

  const graded = await gradeClass(folder, options);
  if (!graded) return undefined;

  const { gradebook, published, changes } = graded;
  if (options.keepGrades === false) await giveUpOtherResults(readClass(folder.dir, gradebook), options);

  const removedGrades = changes.filter(({ after }) => !after);
  if (removedGrades.length > 0) print(differencesText(removedGrades));

  const hasNewFiles = imported.notes.length + imported.collected.length > 0;
  const hasNewGrades = changes.some(({ before, after }) => before || after?.status !== "missing");
  if (hasNewGrades || hasNewFiles) return { gradebook };

  const { due, worth, late, lateCap, column, student, cluster, accept, keepGrades, format, excel } = options;
  const values = [due, worth, late, lateCap, column, student, cluster, accept, keepGrades, format, excel];
  const isPlainRerun = values.every((value) => value === undefined) && published?.grader === gradebook.grader;
  const describeNoChange = (hasEdits: boolean) =>
    `${isPlainRerun && !hasEdits ? "Nothing" : "No grade"} has changed since the last run.\n`;
  return { gradebook, describeNoChange };
}

function toJsonReport(publication: Publication | undefined) {
  if (!publication) return { uploads: [], problems: [], grades: [], empty: [], look: [], concealed: [] };

  const { report, uploads, problems, data, empty, look, concealed } = publication;
  const files = uploads.map(({ file, how, table }) => ({ file, how, warning: table?.warning }));
  return { report, uploads: files, problems, grades: data.gradebook.grades, empty, look, concealed };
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
