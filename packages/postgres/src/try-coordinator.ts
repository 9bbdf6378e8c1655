/** `npm run postgres -- 02`: runs a coordinator against databases, and crashes it after each of its effects in turn. */
import { inChild, type Target } from "@workbook/grading";
import { LogFile } from "@workbook/runtime/internal";
import { crashEverywhere, type ScenarioResult } from "./crash-points.ts";
import type { Database } from "./database.ts";

/** The exercise whose coordinator is tried. */
export const exerciseId = "02-coordinator-recovery";

/** Whose coordinator to run (`target`), and the databases and the log file to run it with. */
export interface Trial {
  /** The course's folder. */
  readonly root: string;
  readonly target: Target;
  readonly databases: readonly Database[];
  /** The coordinator's log. */
  readonly logFile: string;
  /** Aborts the trial before the next message. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * Runs the coordinator in a child process, as grading does. The databases stand in for its cluster's participants.
 *
 * @throws Refusal when the target's files can't be loaded
 * @throws NotStarted when it reaches a `todo`
 */
export async function tryCoordinator({ root, target, databases, logFile, signal }: Trial): Promise<ScenarioResult[]> {
  const cluster = { name: "coordinator-recovery", params: { votes: databases.map(() => "yes") } };
  const executor = await inChild({ root, exerciseId, target, cluster });
  try {
    const begin = () => executor.begin({ fresh: true });
    return await crashEverywhere({ databases, log: new LogFile(logFile), begin, signal });
  } finally {
    await executor.close();
  }
}
