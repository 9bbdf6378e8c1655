/**
 * The process that `drawReports` starts. It sends each report twice: first with the run alone, and then with its code,
 * for which it has to replay the run in the sandbox. So a replay that hangs costs only the code.
 */
import { type Bundle, bundleSubmission, type RequirementRecord } from "@workbook/grading";
import { readLesson } from "@workbook/grading/course";
import { createFeedback, explain, todoAdvice } from "@workbook/grading/feedback";
import { addPaths } from "@workbook/grading/internal/add-paths";
import { describeFailureOnPlatform } from "@workbook/grading/internal/failure-text";
import { describeTodo } from "@workbook/grading/report-text";
import { endAllChildren } from "@workbook/sandbox";
import type { ReportMessage, ReportRequest } from "./draw-reports.ts";

// Normally the parent kills this process. If the parent dies first, take the whole process group down.
process.on("disconnect", () => process.kill(-process.pid, "SIGKILL"));
process.once("message", async (request: ReportRequest) => {
  await sendReports(request);
  await endAllChildren();
  await send("done");
});

async function sendReports({ root, task, dir, level, records }: ReportRequest): Promise<void> {
  const lesson = readLesson(root, task);
  const target = { kind: "submission", dir } as const;
  const feedback = createFeedback(lesson, records);
  const next = feedback.next === "write" ? feedback.todo : feedback.failure?.record;
  const unmet = new Set([...(next ? [next] : []), ...records.filter(({ status }) => status !== "passed")]);

  const describe = (record: RequirementRecord) => {
    if (record.status !== "not-started") return describeFailureOnPlatform(explain(lesson, record));
    // With the submission's folder as the root, the path is one that the student knows.
    return `To do: ${describeTodo(dir, record, target)}\n${todoAdvice}`;
  };
  for (const record of unmet) await sendReport(record.id, () => describe(record));

  let bundle: Promise<Bundle> | undefined;
  for (const { run, ...record } of unmet) {
    if (!run) continue;

    await sendReport(record.id, async () => {
      bundle ??= bundleSubmission({ root, exerciseId: task, target, debug: true });
      return describe({ ...record, run: await addPaths(run, await bundle, level) });
    });
  }
}

/** One report that can't be drawn doesn't cost the others. */
async function sendReport(id: string, draw: () => string | Promise<string>): Promise<void> {
  try {
    await send({ id, report: await draw() });
  } catch (error) {
    process.stderr.write(`The report on ${id} is incomplete: ${(error as Error).message}\n`);
  }
}

/** Waits until the message has left, so that it arrives even if the next report hangs. */
function send(message: ReportMessage): Promise<unknown> {
  return new Promise((resolve) => process.send?.(message, resolve));
}
