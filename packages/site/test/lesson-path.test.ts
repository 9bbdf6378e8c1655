import { expect, it } from "vitest";
import type { LessonPart } from "../src/workbench/lesson/lesson-parts.ts";
import { findNextStop, listEnding } from "../src/workbench/lesson/lesson-path.ts";

const kinds: Record<string, LessonPart["kind"]> = {
  Step: "step",
  Summary: "summary",
  Rules: "rules",
  Experiment: "experiment",
  What: "what-if",
};
const toParts = (titles: readonly string[]) =>
  titles.map((title) => ({ title, kind: kinds[title.split(" ")[0]!] ?? "section" }) as LessonPart);

it.each([
  { from: "Step 1", to: "Step 2", stop: "Step 2" },
  { from: "Step 1", to: "Step 3", stop: "Part 2" },
  { from: "Part 2", to: "Step 3", stop: "Step 3" },
  { from: "Step 3", to: "Step 4", stop: "Step 4" },
  { from: "Step 3", to: "Step 1", stop: "Step 1" },
])("the way from $from to $to leads to $stop", ({ from, to, stop }) => {
  const parts = toParts(["Step 1", "Step 2", "Part 2", "Step 3", "Rules", "Step 4"]);
  const find = (name: string) => parts.find(({ title }) => title === name)!;
  expect(findNextStop(parts, find(from), find(to)).title).toBe(stop);
});

it.each([
  { rest: ["Costs", "Summary", "What if?", "Questions", "Rules"], ending: ["Costs", "Summary", "What if?"] },
  { rest: ["Experiment", "Rules", "Messages"], ending: ["Experiment"] },
  { rest: ["Rules"], ending: [] },
])("after the last step, the path through $rest is $ending", ({ rest, ending }) => {
  expect(listEnding(toParts(["Step 1", ...rest])).map(({ title }) => title)).toEqual(ending);
});
