/** Builds the arguments for `turbo run`, and asks turbo what its tasks hash. */
import { execFileSync } from "node:child_process";
import { createRequire } from "node:module";
import { posix } from "node:path";

/** The arguments for `execFile`, `execFileSync` or `spawn`. The version of Node.js is an input of every task. */
export function turboExecArgs(root: string, ...args: readonly string[]) {
  const turbo = createRequire(import.meta.url).resolve("turbo/bin/turbo");
  const env = { ...process.env, WORKBOOK_NODE: process.version, TURBO_TELEMETRY_DISABLED: "1", NO_COLOR: "1" };
  const argv = [turbo, "run", ...args, "--no-update-notifier"];
  return [process.execPath, argv, { cwd: root, env, encoding: "utf8", maxBuffer: 1 << 28 }] as const;
}

/**
 * Whether turbo runs this task under a hash that would be the same on another version of Node.js. It learns the version
 * from `turboExecArgs`, or else from the user agent of the `npx` that started it.
 */
export function isHashBlindToNode(root: string, id: string, taskEnv: NodeJS.ProcessEnv): boolean {
  const { TURBO_HASH: hash, WORKBOOK_NODE: version, npm_config_user_agent: agent, ...env } = taskEnv;
  if (hash === undefined || version !== undefined) return false;
  if (!agent?.includes(`node/${process.version} `)) return true;

  // The npm that runs the task's script sets a user agent too, so only the hash tells whether turbo saw one.
  const [node, argv, options] = turboExecArgs(root, id, "--dry=json");
  const tasks: PlannedTask[] = JSON.parse(execFileSync(node, argv, { ...options, env })).tasks;
  return tasks.some((task) => task.hash === hash);
}

export interface PlannedTask {
  readonly taskId: string;
  readonly task: string;
  readonly directory: string;
  readonly command: string;
  readonly hash: string;
  readonly inputs: Readonly<Record<string, string>>;
  readonly dependencies: readonly string[];
  readonly resolvedTaskDefinition: { readonly cache: boolean };
}

/** A dry run of some tasks. */
export class TurboPlan {
  readonly tasks: readonly PlannedTask[];
  private readonly globalFiles: readonly string[];

  constructor(root: string, ...args: readonly string[]) {
    const { tasks, globalCacheInputs } = JSON.parse(execFileSync(...turboExecArgs(root, ...args, "--dry=json")));
    this.tasks = tasks;
    this.globalFiles = Object.keys(globalCacheInputs.files);
  }

  getTask(id: string): PlannedTask {
    const task = this.tasks.find(({ taskId }) => taskId === id);
    if (!task) throw new Error(`turbo hasn't planned the task ${id}`);
    return task;
  }

  /** The inputs of a task and of all that it depends on, by path from the root. */
  listHashedFiles(id: string): Set<string> {
    const tasks = new Set([this.getTask(id)]);
    for (const { dependencies } of tasks) for (const dependency of dependencies) tasks.add(this.getTask(dependency));

    const files = [...tasks].flatMap(({ directory, inputs }) =>
      Object.keys(inputs).map((file) => posix.join(directory.replaceAll("\\", "/"), file)),
    );
    return new Set([...files, ...this.globalFiles]);
  }
}
