/** `collect`: imports a class's submissions, file by file, without running any of them. */

import { existsSync } from "node:fs";
import { resolve, sep } from "node:path";
import type { CollectedSubmission, Collection } from "@workbook/classroom";
import { printJson } from "@workbook/course/internal/json";
import { printable } from "@workbook/diagram";
import { plural } from "@workbook/harness/internal";
import { Command } from "commander";
import { yellow } from "../../colours.ts";
import { root } from "../../installation.ts";
import { setStatusLine } from "../../print.ts";
import { changeClass } from "./change.ts";
import { loadStudentNames, type StudentFormatter } from "./messages.ts";

interface Options {
  readonly from: string;
  readonly task?: string;
  readonly json?: boolean;
}

export function collectCommand(): Command {
  return new Command("collect")
    .description(
      "Collect a class's submissions from folders, archives, repositories and files. Only source files are collected.",
    )
    .argument("<CLASS>", "the class folder, with class.json and roster.csv")
    .requiredOption(
      "--from <DOWNLOAD>",
      "the archive from your platform, or a folder with each student's submission, named by id, name or login",
    )
    .option("--task <NN>", "the task for submissions that don't name one")
    .option("--json", "print machine-readable JSON")
    .action(collect);
}

async function collect(dir: string, options: Options): Promise<void> {
  const { collectClass, downloadsOf, importSubmissions, requireClassGrader } = await import(
    "@workbook/classroom/internal"
  );
  const { task, json } = options;
  const from = resolve(options.from);
  if (!existsSync(dir)) throw new Error(`CLASS: there is no ${dir}`);
  if (!existsSync(options.from)) throw new Error(`--from: there is no ${options.from}`);

  await changeClass(dir, options, async (folder) => {
    requireClassGrader(root, folder);
    const collection = await collectClass(folder.dir, from, setStatusLine, task);
    setStatusLine("");
    // If the class has stored downloads, store this one too. `class` collects from those on every run, and would
    // otherwise go back to older work.
    if (downloadsOf(folder).some(({ kind }) => kind === "works")) await importSubmissions(folder, [from], task);

    const shown = task === undefined ? collection : await filterByExercise(task, collection, from);
    if (json) printJson("collect", collection);
    else process.stdout.write(collectionText(shown, from, await loadFormatters(folder.dir)));
    return {};
  });
}

/** Leaves out submissions for other exercises, unless they come from this download. */
async function filterByExercise(task: string, collection: Collection, from: string): Promise<Collection> {
  const { taskNamed } = await import("@workbook/classroom");
  const classTasks = collection.submissions.map((one) => one.task);
  const id = taskNamed(root, task, classTasks);
  const submissions = collection.submissions.filter((one) => one.task === id || one.source.startsWith(from));
  return { ...collection, submissions };
}

/** Formatters that use the class's roster, time zone and deadlines. */
async function loadFormatters(dir: string): Promise<Formatters> {
  const { classFolder, handInText, readClassSettings } = await import("@workbook/classroom");
  const settings = readClassSettings(classFolder(dir).settings, () => {});
  return { studentText: await loadStudentNames(dir), timeText: (submission) => handInText(submission, settings) };
}

interface Formatters {
  readonly studentText: StudentFormatter;
  readonly timeText: (submission: CollectedSubmission) => string;
}

/**
 * Lists each student's files, their source, and the files that were skipped.
 * @param from the folder of submissions, which paths are shown relative to
 */
function collectionText({ submissions, strangers }: Collection, from: string, format: Formatters): string {
  // File names are untrusted, and may contain terminal escape sequences.
  const sanitize = (text: string) => printable(text.replaceAll(from + sep, ""));
  const lines = submissions.flatMap((one) => [
    submissionLine(one, format),
    ...detailLines(one, sanitize).map((line) => `    ${line}`),
  ]);

  const count = (status: CollectedSubmission["status"]) => submissions.filter((one) => one.status === status).length;
  const unmatchedLines = strangers.map(({ source, why }) => yellow(`  ${sanitize(`${source}: ${why}`)}\n`));
  const totals = `${count("collected")} collected, ${count("missing")} missing, ${count("refused")} refused`;
  return `${lines.join("\n")}\n${strangers.length > 0 ? `\nnot collected:\n${unmatchedLines.join("")}` : ""}\n${totals}\n`;
}

function submissionLine(submission: CollectedSubmission, { studentText, timeText }: Formatters): string {
  const { student, task, status, files } = submission;
  if (status !== "collected") return `${studentText(student)}  ${task}  ${status}`;
  return `${studentText(student)}  ${task}  ${plural(files.length, "file")}  ${timeText(submission)}`;
}

function detailLines(
  { status, source, files, lacks = [], leftOut, problems, attempts = [] }: CollectedSubmission,
  sanitize: (text: string) => string,
): string[] {
  const collectedLines = status === "collected" ? [`${files.map(({ path }) => path).join(", ")} from ${source}`] : [];
  const missingLines =
    lacks.length === 0 ? [] : [yellow(`${lacks.join(", ")} ${lacks.length === 1 ? "is" : "are"} missing`)];
  const skippedLines = leftOut.map(({ path, why }) => `left out: ${path}: ${why}`);
  const attemptLines = attempts.length === 0 ? [] : [`earlier attempts kept: ${attempts.length}`];

  return [
    ...collectedLines.map(sanitize),
    ...attemptLines,
    ...missingLines,
    ...skippedLines.map(sanitize),
    ...problems.map((text) => yellow(sanitize(text))),
  ];
}
