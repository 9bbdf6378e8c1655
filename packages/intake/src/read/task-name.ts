/** Tasks in the words of people, platforms and folders: by their ids, numbers and titles. */
import { type Exercise, exerciseIds, findRoot, readExercise } from "@workbook/grading";
import { memoized } from "../lists.ts";
import { spaced, stands, wordsOf } from "./words.ts";

/** The names of each task: its id, with its number and without, and its title, whole and up to a colon. */
let known: ReadonlyMap<string, readonly string[]> | undefined;

function namesOfAll(): ReadonlyMap<string, readonly string[]> {
  if (known) return known;
  const root = findRoot(import.meta.dirname);
  const namesOf = (task: string, { title }: Exercise) => [task, task.slice(3), title, title.replace(/:.*/, "")];
  known = new Map(exerciseIds(root).map((task) => [task, namesOf(task, readExercise(root, task)).map(spaced)]));
  return known;
}

/** The exercise of a task. The tests that students write for an exercise can be a task of their own: `01-two-phase-commit-tests`. */
export function exerciseOf(task: string): string {
  return task.replace(/-tests$/, "");
}

/** Tells whether a task asks for tests. */
export function isTests(task: string): boolean {
  return exerciseOf(task) !== task;
}

/** Finds the id of a task by its name, such as `1`, `01`, `Two-phase commit` or `01-tests`. */
export function taskCalled(name: string): string | undefined {
  const [, wanted = "", tests] = /^(.*?)( tests)?$/.exec(spaced(name.replace(/^\s*(task|exercise)\b/i, "")))!;
  const [found] =
    [...namesOfAll()].find(([task, names]) =>
      /^\d\d?$/.test(wanted)
        ? Number(wanted) === Number(task.slice(0, 2))
        : names.some((own) => own === wanted || `${task.slice(0, 2)} ${own}` === wanted),
    ) ?? [];
  return found && tests ? `${found}-tests` : found;
}

/**
 * Finds the id of a task by its name, as `taskCalled` does.
 *
 * @param _root the course's folder
 * @throws Error when no task has this name; the message lists the tasks
 */
export function taskNamed(_root: string, name: string): string {
  const found = taskCalled(name);
  if (found !== undefined) return found;
  throw new Error(`there is no exercise "${name}"; there are ${[...namesOfAll().keys()].join(", ")}`);
}

/**
 * Finds the task whose title stands in a text. Of several, the longest counts if it has all others: _Three-phase commit_ is a part of
 * _The three-phase commit protocol_.
 *
 * @param ofClass the tasks of the class. If it has the tests of the exercise, the word _tests_ beside the title means these.
 */
export function taskWithin(text: string, ofClass: readonly string[] = []) {
  const words = spaced(text);
  const all = [...namesOfAll()].flatMap(([task, names]) => names.map((name) => ({ task, name })));
  const [first, ...others] = all
    .filter(({ name }) => stands(name, words))
    .sort((a, b) => b.name.length - a.name.length);
  const isOther = ({ task, name }: (typeof all)[0]) =>
    task !== first?.task && (name === first?.name || !stands(name, first!.name));
  if (!first || others.some(isOther)) return undefined;
  const tests = `${first.task}-tests`;
  const meansTests = ofClass.includes(tests) && /\btests?\b/.test(words);
  return { task: meansTests ? tests : first.task, isWhole: first.name === words };
}

/** Finds the task whose id stands in a name, also with other words around it: `01_Two-Phase-Commit (1).zip`. */
export function taskIn(name: string, tasks: readonly string[]): string | undefined {
  const text = spaced(name);
  return tasks.find((id) => stands(spaced(id), text));
}

/** Finds the task whose title or number stands in a name, but not both: `DS-Two-phase commit-77.zip`, `Task 1`. */
export function titledTask(name: string, tasks: readonly string[]): string | undefined {
  const titled = taskWithin(name)?.task;
  return tasks.find((task) => task === titled) ?? numberedTask(name, tasks);
}

/** Finds the task whose number stands behind the word: `Task 1`, `task01.zip`. */
function numberedTask(name: string, tasks: readonly string[]): string | undefined {
  const [, number] = /(?<![\p{L}\p{N}])task[^\p{L}\p{N}]*(\d+)(?![\p{L}\p{N}])/iu.exec(name) ?? [];
  return tasks.find((task) => number !== undefined && Number.parseInt(task, 10) === Number(number));
}

/** Finds the task of a path. */
export type TaskOf = (path: string) => string | undefined;

/**
 * Makes a function that finds the task of a path within a student's work. There, a folder can be named by the task's title or number alone:
 * `two-phase-commit`, `01`. The function reads each folder once, because whole projects have thousands of files.
 *
 * @param all the tasks of the course
 */
export function taskFinder(all: readonly string[], ofClass: readonly string[]): TaskOf {
  const taskOf = (part: string) => {
    const name = spaced(part);
    const isNumber = ofClass.length > 1 && /^\d\d$/.test(name);
    const isCalled = (task: string) =>
      namesOfAll().get(task)?.includes(name) || (isNumber && task.startsWith(`${name}-`));
    return taskIn(part, all) ?? ofClass.find(isCalled) ?? numberedTask(part, ofClass);
  };
  const inFolder = memoized((folder: string) => folder.split("/").map(taskOf).findLast(Boolean));
  return (path) => inFolder(path.slice(0, path.lastIndexOf("/") + 1));
}

/** Removes the task from a name, because its number could be a student's. */
export function withoutTask(name: string, task: string | undefined): string {
  if (task === undefined) return name;
  const words = wordsOf(task).join("[^\\p{L}\\p{N}]+");
  return name.replace(new RegExp(`(?<![\\p{L}\\p{N}])${words}(?![\\p{L}\\p{N}])`, "iu"), "");
}

/** Removes titles of tasks and names of files, also without the task's number: `alee_coordinator.ts` leaves `alee`. */
export function withoutTitles(name: string, titles: readonly string[]): string {
  const bare = titles.map((title) => title.replace(/^\d+-/, "").replace(/\.ts$/, ""));
  return bare.reduce((text, title) => withoutTask(text, title), name.replace(/(\.ts)+(\.txt)?$/i, ""));
}
