/**
 * A class's jobs share a worker, and nothing else.
 *
 * @module-tag thorough
 */
import { join } from "node:path";
import { asSubmission, readMutants } from "@workbook/compiler";
import { folderWith } from "@workbook/test-kit";
import { expect, test } from "vitest";
import { defaultLimits, Worker } from "../src/grade/pool.ts";
import { readReference } from "../src/report/sources.ts";
import { listSandboxes, listWorkers, withoutTimes } from "./worker-processes.ts";

const root = join(import.meta.dirname, "../../..");
const task = "00-warm-up";
const options = { ...defaultLimits, root, version: "1", level: "D", responseTimeoutMs: 60_000 } as const;

/** Grades the folders in one job process, and returns the outcomes and the workers that were left after each. */
async function gradeInTurn(dirs: readonly string[]) {
  const earlierWorkers = listWorkers(process.pid);
  const earlierChildren = listSandboxes(process.pid);
  const jobProcess = new Worker();
  const outcomes: unknown[] = [];
  const workers: number[] = [];

  try {
    for (const dir of dirs) {
      outcomes.push(withoutTimes(await jobProcess.grade({ key: "", task, dir }, options)));
      workers.push(...listWorkers(process.pid).filter((pid) => !earlierWorkers.includes(pid)));
      expect(listSandboxes(process.pid).filter((pid) => !earlierChildren.includes(pid))).toEqual([]);
    }
    return { outcomes, workers };
  } finally {
    jobProcess.end();
  }
}

// In the gate: a worker that serves a class, in `attacks.test.ts`, and `worker-reuse.test.ts` of the grading package.
test.runIf(process.platform === "linux")(
  "the records equal a new worker's in any order, and no child stays",
  { tags: "release" },
  async () => {
    const reference = readReference(root, task);
    const correct = folderWith(reference);
    const buggy = folderWith(asSubmission(readMutants(root, task)[0]!, reference));

    const first = await gradeInTurn([correct, buggy, buggy]);
    const second = await gradeInTurn([buggy, correct]);

    const [coldCorrect] = first.outcomes;
    const [coldBuggy] = second.outcomes;
    expect(coldCorrect).toMatchObject({ kind: "graded", records: Array(4).fill({ status: "passed" }) });
    expect(coldBuggy).toMatchObject({
      records: expect.arrayContaining([expect.objectContaining({ status: "failed" })]),
    });
    expect(first.outcomes).toEqual([coldCorrect, coldBuggy, coldBuggy]);
    expect(second.outcomes).toEqual([coldBuggy, coldCorrect]);
    expect(first.workers).toEqual(Array(3).fill(first.workers[0]));
  },
);
