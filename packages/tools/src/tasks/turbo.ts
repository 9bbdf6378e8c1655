/** Starts `turbo run` from a program. */
import { execFile, execFileSync } from "node:child_process";
import { createRequire } from "node:module";
import { promisify } from "node:util";

/** The arguments for `execFile` or `execFileSync`. */
export function turboExecArgs(root: string, ...args: readonly string[]) {
  const turbo = createRequire(import.meta.url).resolve("turbo/bin/turbo");

  // turbo.json hashes npm's user agent, because it names the version of Node.js. This process may not have come from npm.
  const node = `node/${process.version} `;
  const { npm_config_user_agent: agent } = process.env;
  const settings = { npm_config_user_agent: agent?.includes(node) ? agent : node, TURBO_TELEMETRY_DISABLED: "1" };

  const options = { cwd: root, env: { ...process.env, ...settings }, encoding: "utf8", maxBuffer: 1 << 28 } as const;
  return [process.execPath, [turbo, "run", ...args], options] as const;
}

/** @throws Error if a task fails */
export async function runTurbo(root: string, ...args: readonly string[]): Promise<void> {
  await promisify(execFile)(...turboExecArgs(root, ...args));
}

export interface PlannedTask {
  readonly taskId: string;
  readonly task: string;
  readonly directory: string;
  readonly command: string;
  /** The ids of the tasks that run first. */
  readonly dependencies: readonly string[];
  readonly cache: { readonly status: "HIT" | "MISS" };
  /** Hashes by path from the task's directory. */
  readonly inputs: Readonly<Record<string, string>>;
  readonly resolvedTaskDefinition: { readonly cache: boolean };
}

/** A dry run of some tasks, with those that they depend on. */
export function planTasks(root: string, ...args: readonly string[]): PlannedTask[] {
  return JSON.parse(execFileSync(...turboExecArgs(root, ...args, "--dry=json"))).tasks;
}
