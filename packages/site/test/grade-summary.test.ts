/** The status line of a finished grade. */
import { expect, it } from "vitest";
import { summarizeGrade } from "../src/workbench/results/grade-summary.ts";
import type { Workbench } from "../src/workbench/workbench.ts";

function summarize(outOf: number, hiddenPoints?: number): string {
  const results = {
    isSolved: { value: true },
    points: { value: outOf },
    outOf: { value: outOf },
    wasCancelled: { value: false },
    stage: { value: "ended" },
  };
  return summarizeGrade({ exercise: { hiddenPoints }, results, isOutdated: { value: false } } as unknown as Workbench);
}

it("mentions hidden points only if the edition lacks some, whatever the total", () => {
  expect(summarize(50)).toMatchInlineSnapshot(`"All requirements pass: 50 of 50 points."`);
  expect(summarize(150, 50)).toMatchInlineSnapshot(
    `"All requirements pass: 150 of 150 points. Hidden requirements account for the other 50."`,
  );
});
