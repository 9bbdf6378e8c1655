/** Draws the reports on a submission's failures in a process of their own, whose crash or hang can't cost the score. */
import { spawn } from "node:child_process";
import { fileURLToPath } from "node:url";
import type { RequirementRecord, SandboxLevel } from "@workbook/grading";
import { runSource } from "@workbook/launcher";

export interface ReportRequest {
  readonly root: string;
  readonly task: string;
  /** The folder of the submission's files. */
  readonly dir: string;
  /** The level at which the submission was graded. */
  readonly level: SandboxLevel;
  /** Only the records that the student may see. */
  readonly records: readonly RequirementRecord[];
}

/** A report replaces an earlier one on the same requirement. */
export type ReportMessage = { readonly id: string; readonly report: string } | "done";

const script = fileURLToPath(new URL("./report-process.ts", import.meta.url));
/** The process should run out of memory before the container does. */
const heapLimit = "--max-old-space-size=512";

/** Returns the reports that were drawn in time, by requirement id, and with the failure to fix next in front. */
export async function drawReports(request: ReportRequest, timeoutMs: number): Promise<Map<string, string>> {
  const reports = new Map<string, string>();
  if (request.records.every(({ status }) => status === "passed")) return reports;

  // With its own process group, it can be killed with the sandbox. Its errors go to the log, which is our stdout.
  const child = spawn(process.execPath, [heapLimit, runSource, script], {
    stdio: ["ignore", "ignore", 1, "ipc"],
    detached: true,
  });
  await new Promise((resolve) => {
    setTimeout(resolve, timeoutMs).unref();
    child.on("error", resolve).on("disconnect", resolve);
    child.on("message", (message: ReportMessage) => {
      if (message === "done") resolve(undefined);
      else reports.set(message.id, message.report);
    });
    child.send?.(request);
  });

  try {
    if (child.pid !== undefined) process.kill(-child.pid, "SIGKILL");
  } catch {
    // It has already exited.
  }
  return reports;
}
