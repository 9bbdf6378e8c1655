/** Has turbo run some suites, or replay their results from its cache. */
import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { availableParallelism } from "node:os";
import { createInterface } from "node:readline";
import { isInterrupted, trackChild } from "../cli/interrupt.ts";
import { type ResultGroup, toResult } from "../cli/tally.ts";
import { showProgress } from "../cli/terminal.ts";
import { turboExecArgs } from "../tasks/turbo.ts";
import { countWorkers, maxJobs } from "./projects.ts";
import { parseEvent } from "./suite-events.ts";
import type { Part, Suite } from "./suites.ts";

export interface SuiteRun {
  readonly part: Part;
  /** True to stop at the first test that fails. */
  readonly bails: boolean;
  readonly signal: AbortSignal;
  readonly onGroup: (group: ResultGroup) => void;
}

export async function runSuites(root: string, suites: readonly Suite[], run: SuiteRun): Promise<void> {
  const { signal, onGroup } = run;
  if (suites.length === 0 || signal.aborted || isInterrupted()) return;

  const runId = randomUUID();
  const turbo = startTurbo(root, suites, run, runId);
  const stop = () => turbo.kill();
  signal.addEventListener("abort", stop);

  const pendingIds = new Set(suites.map(({ id }) => id));
  const log: string[] = [];
  let hasFailure = false;
  const receive = (line: string) => {
    const event = parseEvent(line);
    if (!event) return void log.push(line);
    if (event.kind === "progress") return showProgress(event.text);
    if (signal.aborted) return;

    const { id, group } = event;
    pendingIds.delete(id);
    hasFailure ||= group.results.some(({ ok }) => !ok);
    onGroup(
      event.runId === runId ? group : { ...group, name: `${group.name} (cached)`, timings: [], cpuSeconds: undefined },
    );
  };
  for (const input of [turbo.stdout, turbo.stderr]) createInterface({ input }).on("line", receive);

  const [exitCode] = await once(turbo, "close");
  signal.removeEventListener("abort", stop);
  if (signal.aborted || isInterrupted()) return;

  // turbo silently skips a task for which a workspace has no script.
  const problems = [...pendingIds].map((id) => `${id} reported nothing: it crashed, didn't start, or has no script`);
  if (exitCode !== 0 && !hasFailure) problems.push(`turbo exited with code ${exitCode}`);
  if (problems.length > 0) onGroup({ name: "turbo", results: [toResult("all suites run", [...problems, ...log])] });
}

function startTurbo(root: string, suites: readonly Suite[], { part, bails }: SuiteRun, runId: string) {
  const [command, argv, { cwd, env }] = turboExecArgs(
    root,
    ...suites.map(({ id }) => id),
    `--concurrency=${countParallelSuites(suites)}`,
    `--continue=${bails ? "never" : "always"}`,
    "--log-order=stream",
    "--log-prefix=none",
  );
  const settings = { WORKBOOK_TEST_PART: part, WORKBOOK_TEST_RUN: runId, WORKBOOK_TEST_BAIL: String(bails) };

  const turbo = spawn(command, argv, { cwd, env: { ...env, ...settings }, stdio: ["ignore", "pipe", "pipe"] });
  trackChild(turbo);
  return turbo;
}

function countParallelSuites(suites: readonly Suite[]): number {
  // Browser suites share the built site.
  if (suites.some(({ task }) => task.startsWith("browser:"))) return 1;
  if (suites.every(({ task }) => countWorkers(task) === 1)) return maxJobs;
  return Math.ceil(availableParallelism() / (2 * maxJobs));
}
