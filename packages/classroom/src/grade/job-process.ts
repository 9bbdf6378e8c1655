/**
 * A process that grades jobs, one after another: the trusted side of a grade, apart from the grader so that its memory is the
 * machine's again when it ends. Learner code runs in processes of its own, which this one starts.
 */
import type { RequirementRecord } from "@workbook/grading";
import { judgeHandedInTests, runRequirements, testsSentence } from "@workbook/grading/run";
import { contentsOf, exerciseOf, isTests } from "@workbook/intake";
import type { Job, Manner, Outcome } from "./pool.ts";

// The grader ends this process. A grader that has ended itself, killed for example, cannot; then all that was started goes too.
process.on("SIGINT", () => {});
process.on("disconnect", () => {
  if (process.platform !== "win32") process.kill(-process.pid, "SIGKILL");
  process.exit();
});

process.on("message", async ({ job, manner }: { job: Job; manner: Manner }) => {
  const broken = (error: Error | undefined): Outcome => ({ kind: "broken", sentence: error?.message ?? String(error) });
  process.send?.(await (isTests(job.task) ? gradedTests : graded)(job, manner).catch(broken));
});
process.send?.("ready");

async function graded({ task, dir }: Job, { root, version, level, patienceMs }: Manner): Promise<Outcome> {
  const controller = new AbortController();
  const noteFault = ({ fault }: RequirementRecord) => {
    // Whatever else it would say, it is to be tried again.
    if (fault === "no-answer") controller.abort();
  };
  const targets = { [task]: [{ target: { kind: "submission", dir } as const }] };
  const settings = { root, version, executor: "child", level, patienceMs, targets } as const;
  const { records, errors } = await runRequirements(settings, noteFault, controller.signal);
  const [error] = errors;
  const unanswered = records.find(({ fault }) => fault === "no-answer");
  if (unanswered) return { kind: "unanswered", sentence: `${unanswered.id}: ${unanswered.message}`, records };
  const own = records.find(({ fault }) => fault === "workbook");
  if (own) return { kind: "broken", sentence: `${own.id}: ${own.message}` };
  if (error !== undefined) return { kind: "broken", sentence: error };
  return records.length > 0 ? { kind: "graded", records } : { kind: "broken", sentence: `${task} has no requirement` };
}

/** Tests earn the share of the known mistakes that they catch. They run in bubblewrap at every level, or not at all. */
async function gradedTests({ task, dir }: Job, { root, version }: Manner): Promise<Outcome> {
  const began = performance.now();
  // At the judge's own limit of time, a slow machine would cost points. The limit of the job comes long before, and leaves no verdict.
  const asked = { root, version, exercise: exerciseOf(task), files: contentsOf(dir), patienceMs: 24 * 3_600_000 };
  const grade = await judgeHandedInTests(asked, new AbortController().signal);
  const { caught, outOf } = grade.wrong;
  const refusing = grade.tests.flatMap(({ isRight, record }) =>
    isRight ? [] : `The test ${record.id} does not accept a right protocol, so it catches nothing: ${record.message}`,
  );
  const record: RequirementRecord = {
    ...{ id: "mistakes", title: "the tests catch the known mistakes", exercise: task, target: "submission" },
    points: Math.round((caught / outOf) * 10_000) / 100,
    outOf: 100,
    visibility: "public",
    status: caught === outOf ? "passed" : "failed",
    message: [testsSentence(grade), ...refusing, ...grade.errors].join(" "),
    coverage: `${outOf} wrong protocols, and ${grade.right.outOf} right ones`,
    elapsedMs: performance.now() - began,
    // The searches are those of the student's tests, so the record has none of its own.
    ...{ trace: "", hint: "", states: 0, transitions: 0, executions: 0, steps: 0, searches: [], notes: [] },
    ...{ complete: true, partial: false, sampled: false },
  };
  return { kind: "graded", records: [record] };
}
