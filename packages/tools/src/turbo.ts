/** Runs tasks of workspaces through turbo, which skips those whose inputs are as they were. */
import { spawn } from "node:child_process";
import { createRequire } from "node:module";
import { availableParallelism } from "node:os";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { endsFirst } from "./interrupt.ts";

/** A task of a workspace. */
export interface Task {
  /** The workspace's package name. */
  readonly workspace: string;
  readonly task: string;
}

/** The result of a run. */
export interface TurboRun {
  /** The output of each task. */
  readonly said: ReadonlyMap<string, readonly string[]>;
  /** The tasks that failed. */
  readonly failed: ReadonlySet<string>;
  /** The error that turbo itself reports; empty if there is none. */
  readonly problem: string;
}

/** The number of tasks at once. It is at most four, because more model checkers need more memory than a laptop has. */
const atOnce = Math.min(4, availableParallelism());

/** The lines of turbo and npm around a task's own output. */
const noise = /^(cache (hit|miss)|> |npm (error|warn)|\s*$)/;

/** A task in one word, as turbo has it. */
export function taskId({ workspace, task }: Task): string {
  return `${workspace}#${task}`;
}

/**
 * Runs tasks. A task that fails stops no other.
 *
 * @param onLine receives each line of a task's output: of this run or, if nothing has changed, of the run before
 */
export async function runTasks(
  root: string,
  tasks: readonly Task[],
  onLine: (task: string, line: string) => void = () => {},
): Promise<TurboRun> {
  const said = new Map<string, string[]>(tasks.map((task) => [taskId(task), []]));
  const run = { said, failed: new Set<string>(), problem: "" };
  if (tasks.length === 0) return run;
  const child = start(root, tasks, ["--json", "--continue=always", `--concurrency=${atOnce}`]);
  const errors: string[] = [];
  const reading = eachLine(child.stdout, (line) => {
    const { source, text } = entryOf(line);
    if (source === "turbo") for (const task of failedIn(text)) run.failed.add(task);
    else if (!noise.test(text)) {
      said.get(source)?.push(text);
      onLine(source, text);
    }
  });
  const readingErrors = eachLine(child.stderr, (line) => errors.push(line));
  const code = await new Promise<number | null>((resolve) => child.on("close", resolve));
  await Promise.all([reading, readingErrors]);
  return { ...run, problem: code === 0 || run.failed.size > 0 ? "" : errors.join("\n") || `turbo ended with ${code}` };
}

/** The tasks that would not run again, because nothing has changed on which they depend. */
export async function rememberedTasks(root: string, tasks: readonly Task[]): Promise<Set<string>> {
  if (tasks.length === 0) return new Set();
  const child = start(root, tasks, ["--dry=json"]);
  child.stderr.resume();
  let plan = "";
  for await (const text of child.stdout) plan += text;
  const { tasks: planned } = JSON.parse(plan) as { tasks: { taskId: string; cache: { local: boolean } }[] };
  return new Set(planned.filter(({ cache }) => cache.local).map((task) => task.taskId));
}

/** The command that starts turbo, for tasks by their ids. */
export function turboCommand(tasks: readonly string[], options: readonly string[]) {
  return {
    program: process.execPath,
    words: [turbo(), "run", ...tasks, "--no-update-notifier", ...options],
    env: { ...process.env, WORKBOOK_NODE: process.version, TURBO_TELEMETRY_DISABLED: "1", NO_COLOR: "1" },
  };
}

function start(root: string, tasks: readonly Task[], options: readonly string[]) {
  const { program, words, env } = turboCommand(tasks.map(taskId), options);
  const child = spawn(program, words, { cwd: root, env, stdio: ["ignore", "pipe", "pipe"] });
  endsFirst(child);
  return child;
}

function turbo(): string {
  return createRequire(import.meta.url).resolve("turbo/bin/turbo");
}

async function eachLine(stream: Readable, read: (line: string) => void): Promise<void> {
  for await (const line of createInterface({ input: stream })) read(line);
}

function entryOf(line: string): { source: string; text: string } {
  try {
    const { source, text } = JSON.parse(line) as { source: string; text: string };
    return { source, text };
  } catch {
    return { source: "turbo", text: line };
  }
}

/** `Failed:    a#check, b#test` */
function failedIn(text: string): string[] {
  const [, list] = /^\s*Failed:\s+(.+)$/.exec(text) ?? [];
  return list ? list.split(/,\s*/) : [];
}
