/** Settings of a class in `class.json`: its tasks, their worth, their deadlines, and the cost of lateness. */

import { dirname, join } from "node:path";
import { findRoot, readBlackBoxes } from "@workbook/grading";
import { z } from "zod";
import { studentNamed } from "./collect/people.ts";
import { memoized } from "./lists.ts";
import { lastMoment, offsetIn, placeWithSummerTime, zoneHere, zoneNamed } from "./read/class-clock.ts";
import { readWritten } from "./read/json.ts";
import { isPlaced, momentAt, momentIn } from "./read/moment.ts";
import { numberIn, settingsObject, tasksByName } from "./read/settings.ts";
import { idIn, isSameId } from "./read/student-id.ts";
import { exerciseOf, isTests, taskNamed } from "./read/task-name.ts";
import { type Tell, tellOnce } from "./read/text.ts";
import { lettersOf } from "./read/words.ts";
import { isInRoster, listedIn, named } from "./roster.ts";

const root = findRoot(import.meta.dirname);

/** Rules for the attempt that counts if a student hands in several. */
export const attemptNames = ["latest", "best", "last on time"] as const;

const siteAddress = 'write the address of the site, such as "https://example.org/instructors"';
const naming = "give the class a name";
const percentage = "write a percentage from 0 to 100, such as 10";
const eachTask = 'write each task with its settings, as in { "01-two-phase-commit": { "worth": 20 } }';

/** Finds the name of a rule for attempts, which can have other capitals and dashes. */
const attemptNamed = (value: unknown) =>
  attemptNames.find((name) => lettersOf(name) === lettersOf(String(value))) ?? value;

/** Reads a text by a function whose errors say what is wrong. */
function textRead(read: (text: string) => string, wrongType: string) {
  return z.string(wrongType).transform((text, { addIssue }) => {
    try {
      return read(text);
    } catch (error) {
      addIssue((error as Error).message);
      return z.NEVER;
    }
  });
}

const deadline = textRead(momentIn, 'write a date, such as "2026-12-01"');

/** One task of a class. */
export const taskSettingsSchema = settingsObject(
  {
    /** Value of full points in the class's own scale. */
    worth: numberIn("points", (n) => n.positive("write a number above 0, such as 20")).default(100),
    /** The deadline. A task without one is never late. */
    due: deadline.optional(),
    /** Later deadlines of single students, by their ids in the roster. */
    extensions: z
      .record(z.string(), deadline, 'write students with their deadlines, as in { "s1001": "2026-12-08" }')
      .optional(),
    /** The assignment in the platform's gradebook, if its name does not tell the task. */
    column: z.string('write the name of the assignment, such as "Homework 1"').optional(),
  },
  'write the settings of the task, as in { "worth": 20, "due": "2026-12-01" }',
);

const writtenObject = settingsObject({
  schema: z.literal("workbook.class/1", 'the file needs "schema": "workbook.class/1"'),
  name: z.string(naming).min(1, naming),
  /** The time zone of the class. Days are counted by its clock, and it applies to times that name no zone. */
  timeZone: textRead(zoneNamed, 'write a time zone, such as "Europe/Berlin"').optional(),
  /** Tasks by exercise: its id, such as `01-two-phase-commit`, its number or its title. */
  tasks: z.preprocess(tasksByName, z.record(z.string(), taskSettingsSchema, eachTask).superRefine(requireTasks)),
  late: settingsObject(
    {
      /** Minutes after the deadline that cost nothing. */
      graceMinutes: numberIn("minutes", (n) => n.nonnegative("write 0 or more minutes")).default(0),
      /** Percentage of the points that each day of delay costs. A day that has begun counts. */
      percentADay: numberIn("percent", (n) => n.min(0, percentage).max(100, percentage)).default(0),
      /** Days of delay after which work gets no points. */
      closedAfterDays: numberIn("days", (n) => n.nonnegative("write 0 or more days")).optional(),
    },
    'write what lateness costs, as in { "percentADay": 10 }',
  ).default({ graceMinutes: 0, percentADay: 0 }),
  /** The attempt that counts if a student hands in several. */
  attempt: z.preprocess(attemptNamed, z.enum(attemptNames, 'write "latest", "best" or "last on time"')).optional(),
  /** Shows students the titles and runs of hidden requirements, on their pages and on platforms; `true` if left out. */
  showHiddenRequirements: z.boolean("write true or false, without quotation marks").optional(),
  /** The address of the instructors' edition of the course site. The instructor's pages of the report link to it. */
  instructorSite: z
    .string(siteAddress)
    .regex(/^(https?|file):\/\/./, siteAddress)
    .optional(),
  /** The part of a result that a platform's autograder shows before the deadline; `visible` if left out. */
  showBeforeDeadline: z.enum(["all", "visible", "points"], 'write "all", "visible" or "points"').optional(),
});
type Written = z.infer<typeof writtenObject>;
const writtenSchema = writtenObject.superRefine(requireLaterExtensions);

/** The schema of `class.json`. It gives tasks by their ids, and deadlines with their offsets from UTC. */
export const classSettingsSchema = writtenSchema.transform((written) => settled(written, idIn));

/** Settings of a class. */
export type ClassSettings = z.infer<typeof classSettingsSchema>;

/**
 * Reads `class.json`.
 *
 * @param tell receives a sentence for each doubt about a file that can be read
 * @throws Error when the file is missing or wrong; the message names the place
 */
export function readClassSettings(file: string, tell: Tell = tellOnce): ClassSettings {
  const written = readWritten(file, writtenSchema, tell);
  const doubt = (sentence: string) => tell(`${file}: ${sentence}`);
  for (const sentence of doubtsIn(written)) doubt(sentence);
  return named(file, () => settled(written, extendedStudents(join(dirname(file), "roster.csv"), doubt)));
}

/** Finds students of a roster by id, address or name. Unknown students stop no command, because they may have left the class. */
function extendedStudents(roster: string, tell: Tell) {
  const listed = memoized(listedIn);
  return (name: string, task: string) => {
    const student = studentNamed(listed(roster), name);
    const id = student?.id ?? idIn(name.trim());
    if (student || listed(roster).length === 0) return id;
    const fate = isInRoster(roster, id) ? "has left the class, as roster.csv says" : "is not in roster.csv";
    tell(`the extension for ${task} is for ${name.trim()}, who ${fate}`);
    return id;
  };
}

/** Settings for one student: the student's extensions replace the deadlines. */
export function settingsFor(settings: ClassSettings, student: string): ClassSettings {
  const tasks = Object.entries(settings.tasks).map(([id, task]): [string, SettledTask] => {
    const own = Object.entries(task.extensions ?? {}).find(([extended]) => isSameId(extended, student));
    return [id, own ? { ...task, due: own[1] } : task];
  });
  return { ...settings, tasks: Object.fromEntries(tasks) };
}

/** Tells whether tests are due together with their exercise. Only then can one archive count for both: it would be late for the earlier one. */
export function sharesDeadline({ tasks }: ClassSettings, tests: string): boolean {
  const exercise = tasks[exerciseOf(tests)];
  const [one, other] = [exercise, tasks[tests]].map((task) => task?.due && Date.parse(lastMoment(task.due)));
  return exercise === undefined || one === other;
}

/** The class's time zone. If the settings name none, it is this computer's, unless a deadline is written for another clock. */
export function zoneOf({ timeZone, tasks }: ClassSettings): string {
  const here = zoneHere();
  const written = Object.values(tasks).flatMap(({ due }) => (due === undefined ? [] : offsetIn(due, here)));
  return timeZone ?? written[0] ?? here;
}

/**
 * Parses a date and a time by the class's clock.
 * @throws Error when the text is no date
 */
export function parseClassTime(text: string, settings: ClassSettings): string {
  return momentAt(momentIn(text), zoneOf(settings));
}

/** A task's settings with deadlines that name their offsets from UTC. */
type SettledTask = z.output<typeof taskSettingsSchema>;

function settled({ tasks, ...settings }: Written, extended: (student: string, task: string) => string) {
  const at = (moment: string) => momentAt(moment, settings.timeZone ?? zoneHere());
  const placed = Object.entries(tasks).map(([name, { due, extensions, ...others }]): [string, SettledTask] => {
    const task = taskNamed(root, name);
    const own = new Map<string, string>();
    for (const [student, moment] of Object.entries(extensions ?? {})) {
      const id = extended(student, task);
      if (own.has(id)) throw new Error(`${id} has two extensions for ${task}, of which one is for "${student}"`);
      own.set(id, at(moment));
    }
    const moments = { ...(due && { due: at(due) }), ...(extensions && { extensions: Object.fromEntries(own) }) };
    return [task, { ...others, ...moments }];
  });
  return { ...settings, tasks: Object.fromEntries(placed) };
}

function requireLaterExtensions({ tasks, timeZone = zoneHere() }: Written, { addIssue }: z.RefinementCtx): void {
  for (const [name, { due, extensions = {} }] of Object.entries(tasks)) {
    const students = Object.keys(extensions);
    for (const [student, moment] of Object.entries(extensions)) {
      const complain = (message: string) =>
        addIssue({ code: "custom", path: ["tasks", name, "extensions", student], message });
      const first = students.find((other) => isSameId(idIn(other), idIn(student)));
      if (student.trim() === "") complain("write the student's id before the deadline");
      else if (first !== student) complain(`this is the same student as "${first}"`);
      else if (due === undefined) complain('the task has no "due", so nobody is late; add it, or remove the extension');
      else if (Date.parse(momentAt(moment, timeZone)) <= Date.parse(momentAt(due, timeZone)))
        complain('this is not after the deadline of the class, which is "due"; write a later one, or remove it');
    }
  }
}

function requireTasks(tasks: Readonly<Record<string, unknown>>, { addIssue }: z.RefinementCtx): void {
  const names = new Map<string, string>();
  if (Object.keys(tasks).length === 0) addIssue({ code: "custom", message: eachTask });
  for (const name of Object.keys(tasks)) {
    const complain = (message: string) => addIssue({ code: "custom", path: [name], message });
    try {
      const id = taskNamed(root, name);
      if (names.has(id)) complain(`this is the same exercise as "${names.get(id)}"`);
      if (isTests(id) && readBlackBoxes(root, exerciseOf(id)).length === 0)
        complain(`${exerciseOf(id)} has no protocols for tests to judge; choose the tests of another exercise`);
      names.set(id, name);
    } catch (error) {
      complain((error as Error).message);
    }
  }
}

/** Lists the doubts, each with a way to end it. */
function* doubtsIn({ timeZone, tasks, late: { percentADay: cost } }: Written): Generator<string> {
  const moments = Object.values(tasks).flatMap(({ due, extensions = {} }) =>
    [due ?? [], Object.values(extensions)].flat(),
  );
  for (const [day, time = ""] of moments.map((moment) => moment.split("T")))
    if (/^00:00(:00)?(\.0+)?(Z|[+-].*)?$/.test(time))
      yield `the deadline ${day} 00:00 is the midnight at which that day begins. If you mean its end, write "${day}".`;
  if (timeZone === undefined && !moments.every(isPlaced))
    yield `a deadline names no time zone, so this computer's counts: ${zoneHere()}. To name the class's, add "timeZone": "Europe/Berlin".`;
  const summer = timeZone && placeWithSummerTime(timeZone);
  if (summer) yield `the time zone ${timeZone} has no summer time. If your class has it, write "${summer}".`;
  // In these names, the signs are the other way round.
  const [, sign, hours] = /^Etc\/GMT([+-])(\d+)$/i.exec(timeZone ?? "") ?? [];
  const [side, opposite] = sign === "+" ? ["behind", "-"] : ["ahead of", "+"];
  if (sign)
    yield `the clocks of ${timeZone} are ${hours} h ${side} UTC. If you mean the opposite, write "Etc/GMT${opposite}${hours}".`;
  // Somebody who writes 0.1 for a share means 10%.
  const percentOf = (share: number) => Number((share * 100).toFixed(2));
  if (cost > 0 && cost < 1)
    yield `a day of delay costs ${cost}% of the points. If you mean ${percentOf(cost)}%, write that.`;
  for (const [task, { worth }] of Object.entries(tasks))
    if (worth < 1) yield `full points for ${task} are worth ${worth}. If you mean ${percentOf(worth)}, write that.`;
}
