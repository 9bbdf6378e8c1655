/**
 * A class's settings from the command line. Missing ones are prompted for on a terminal; otherwise the error says what
 * to type.
 */

import { existsSync, statSync } from "node:fs";
import { homedir } from "node:os";
import { createInterface } from "node:readline/promises";
import type { ClassFolder } from "@workbook/classroom";
import { root } from "@workbook/course/internal/installation";
import { shortName } from "@workbook/grading/course";
import { yellow } from "../../output/colours.ts";
import { createPrinter, displayPath, formatLines, noticesText, type Print, print } from "./messages.ts";

/** Options that change the settings. */
export interface SettingsOptions {
  readonly task?: string;
  readonly due?: string;
  readonly worth?: string;
  readonly late?: string;
  readonly lateCap?: string;
  readonly column?: string;
  readonly student?: string;
  readonly removeTask?: string;
  readonly json?: boolean;
}

/** Ensures that the class has a roster, unless the command only sets up its tasks, as before the term. */
export async function ensureRoster(
  folder: ClassFolder,
  files: readonly string[],
  options: SettingsOptions,
  unusedFilesText: string,
): Promise<void> {
  const { task, due, worth, late, lateCap, student } = options;
  const hasSettings = existsSync(folder.settings) || !isNoneSet(task, due, worth, late, lateCap);
  // A JSON file has settings, or the grader's lock.
  const needsStudents = student !== undefined || files.some((file) => !/\.json$/i.test(file));
  if (existsSync(folder.roster) || (hasSettings && !needsStudents)) return;

  if (!canAsk(options))
    throw new Error(
      `${unusedFilesText}the class needs a list of its students. Download one, or the Canvas gradebook, and run: npm run class -- ${displayPath(folder.dir)} FILE`,
    );
  print(unusedFilesText);
  await askForRoster(folder);
}

/** Ensures that the class has an exercise, and applies the options to its settings. */
export async function ensureSettings(folder: ClassFolder, options: SettingsOptions, print: Print): Promise<void> {
  const isNew = !existsSync(folder.settings);
  if (isNew && options.task === undefined) {
    if (!canAsk(options))
      throw new Error(
        'the class needs a task and its deadline. Add them to the same command, as in: --task 01 --due "2026-12-01 23:59" --worth 20',
      );
    await askForTask(folder);
  } else await applyOptions(folder, options, print);

  const { readClassSettings, removeTask } = await import("@workbook/classroom/internal");
  if (options.removeTask !== undefined) {
    const task = removeTask(folder, options.removeTask);
    print(`removed the task ${task}, which --task ${options.removeTask} restores with its settings and grades\n`);
  }
  if (!isNew) return;

  const { timeZone } = readClassSettings(folder.settings, () => {});
  const advice = `settings: ${displayPath(folder.settings)}. Deadlines are in the time zone ${timeZone}, which you can change there.`;
  print(formatLines(advice));
}

async function applyOptions(folder: ClassFolder, options: SettingsOptions, print: Print): Promise<void> {
  const { due, worth, late, lateCap, column, student } = options;
  if (isNoneSet(student ? undefined : options.task, due, worth, late, lateCap, column)) return;

  const { changeSettings, readClassSettings, recordDecision, requireStudent } = await import(
    "@workbook/classroom/internal"
  );
  // Accept `01=Homework 1`, the form that the message about an ambiguous gradebook suggests.
  const [, columnTask, name] = /^(\d\d(?:-[\w-]+)?)=(.+)$/s.exec(column ?? "") ?? [];
  const isForAllTasks = isNoneSet(options.task, due, worth, column);
  const [anyTask] = isForAllTasks ? Object.keys(readClassSettings(folder.settings, () => {}).tasks) : [];
  const task = await resolveTask(folder, options.task ?? columnTask ?? anyTask);

  const isExtension = student !== undefined && due !== undefined;
  changeSettings(folder, {
    task,
    due: isExtension ? undefined : due,
    column: name ?? column,
    worth: worth === undefined ? undefined : parseNumber("--worth", worth),
    late: late === undefined ? undefined : parseNumber("--late", late),
    lateCap: lateCap === undefined ? undefined : parseNumber("--late-cap", lateCap),
  });
  if (!isExtension) return;

  print(
    await noticesText(recordDecision(folder, { kind: "due", student: requireStudent(folder, student), task, due })),
  );
}

function isNoneSet(...options: unknown[]): boolean {
  return options.every((option) => option === undefined);
}

/**
 * Asks for confirmation if `--late` or `--late-cap` would change the grades of a task that the command doesn't name.
 * Without a terminal, it only says so.
 * @throws Error when the instructor declines
 */
export async function confirmLatePolicy(folder: ClassFolder, options: SettingsOptions): Promise<void> {
  const { late, lateCap } = options;
  if ((late ?? lateCap) === undefined || !existsSync(folder.gradebook)) return;

  const { listRepricedTasks, readClass } = await import("@workbook/classroom/internal");
  const data = readClass(folder.dir);
  const isNamed = options.task !== undefined || data.tasks.length === 1;
  const named = isNamed ? await resolveTask(folder, options.task) : undefined;
  const change = {
    ...(late !== undefined && { percentADay: parseNumber("--late", late) }),
    ...(lateCap !== undefined && { maxPercent: parseNumber("--late-cap", lateCap) }),
  };
  const others = listRepricedTasks(data, change).filter((task) => task !== named);
  if (others.length === 0) return;

  const warning = formatLines(
    `The late policy applies to all tasks, so this changes grades of ${others.join(" and ")}.`,
    `For one task, add "late": ${JSON.stringify(change)} to its settings in ${displayPath(folder.settings)}.`,
  );
  createPrinter(options)(yellow(warning));
  if (!canAsk(options) || process.env["CI"]) return;

  const answer = await ask("Change it for the whole class? [y/N]");
  if (!/^y(es)?$/i.test(answer)) throw new Error("nothing was changed");
}

/** The id of the task that the options refer to. `--task` is optional in a class with only one. */
export async function resolveTask(folder: ClassFolder, taskOption: string | undefined): Promise<string> {
  const { expandTaskName, readClassSettings, taskNamed } = await import("@workbook/classroom/internal");
  if (taskOption !== undefined) return taskNamed(root, expandTaskName(folder, taskOption));

  const [only = "", ...others] = Object.keys(readClassSettings(folder.settings, () => {}).tasks);
  if (others.length === 0) return only;
  throw new Error(`specify the task, as in --task ${shortName(root, only.replace(/-tests$/, ""))}`);
}

function parseNumber(option: string, text: string): number {
  const number = Number(text.replace(",", "."));
  if (text.trim() !== "" && number >= 0) return number;
  throw new Error(`${option} ${text}: enter a number, such as 20`);
}

async function askForRoster(folder: ClassFolder): Promise<void> {
  const { takeTables } = await import("@workbook/classroom");
  printLines("A new class starts from a list of its students, or from a gradebook exported from Canvas.");
  while (!existsSync(folder.roster)) {
    const file = (await ask("Path to that file")).replace(/^(['"])(.*)\1$/, "$2").replace(/^~(?=\/)/, homedir());
    if (!existsSync(file) || !statSync(file).isFile()) printLines(`There is no file ${file}`);
    else {
      const { notes, unused } = takeTables(folder, [file]);
      printLines(...notes, ...unused.map(({ why }) => why ?? "This file has no columns for ids and names."));
    }
  }
}

async function askForTask(folder: ClassFolder): Promise<void> {
  const { changeSettings } = await import("@workbook/classroom");
  while (!existsSync(folder.settings)) {
    const task = await ask("Exercise number, such as 01");
    const due = await ask("Its deadline, such as 2026-12-01 23:59; leave empty for no deadline");
    const worth = await ask("Its points, as on your platform");
    const late = await ask("Penalty per late day, in percent; leave empty for 0");

    try {
      changeSettings(folder, {
        task,
        worth: parseNumber("points", worth),
        late: parseNumber("percentage", late || "0"),
        due: due === "" ? undefined : due,
      });
    } catch (error) {
      printLines((error as Error).message);
    }
  }
}

export function canAsk({ json }: Pick<SettingsOptions, "json">): boolean {
  return process.stdin.isTTY && process.stdout.isTTY && !json;
}

/** @throws Error when the instructor ends the input */
export async function ask(question: string): Promise<string> {
  const prompt = createInterface({ input: process.stdin, output: process.stdout });
  const inputClosed = new Promise<never>((_, reject) => {
    prompt.once("close", () => reject(new Error("\nstopped; run the command again to resume")));
  });
  inputClosed.catch(() => {});

  try {
    return (await Promise.race([prompt.question(`${question}: `), inputClosed])).trim();
  } finally {
    prompt.close();
  }
}

function printLines(...lines: readonly string[]): void {
  print(formatLines(...lines));
}
