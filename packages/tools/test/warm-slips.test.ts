/** @module-tag thorough */
import { findRoot } from "@workbook/grading";
import { readCheckpoints } from "@workbook/grading/checkpoints";
import { readLesson } from "@workbook/grading/course";
import { withWarmGrader } from "@workbook/grading/internal/warm-grader";
import { itemAt } from "@workbook/harness/internal";
import { expect, it } from "vitest";
import { SlipGrader } from "../src/checkpoints/slips/grade.ts";
import { listSlips } from "../src/checkpoints/slips/list.ts";

const root = findRoot(import.meta.dirname);
const id = "00-warm-up";

it("one worker grades each version of the code by itself, and tells what a learner would be told", async () => {
  const checkpoints = readCheckpoints(root, id);
  const slip = itemAt(listSlips(checkpoints), 0);
  const correct = itemAt(checkpoints, 1);
  const throwing = { ...correct, "shop.ts": (correct["shop.ts"] ?? "").replace("this.shipped.add", "this.shiped.add") };

  await withWarmGrader(root, id, async (warmGrader) => {
    const grader = new SlipGrader(warmGrader, readLesson(root, id));
    expect(await grader.grade(slip, { explains: true })).toMatchObject({
      outcome: "caught",
      help: { threw: false, hints: [{ kind: "cited" }] },
    });
    expect(await grader.findFailureInStep(correct, 1)).toBeUndefined();
    expect(await grader.grade({ ...slip, files: throwing }, { explains: true })).toMatchObject({
      help: { threw: true },
    });
  });
});
