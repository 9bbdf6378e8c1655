import { parseLesson } from "@workbook/grading/internal/lesson";
import { expect, it } from "vitest";
import { spellOutFigures, toPlainText, toStory } from "../src/pages/lesson-text.ts";

const fold = (summary: string, text: string, tag = "<details>") =>
  `${tag}\n<summary>${summary}</summary>\n\n${text}\n\n</details>`;
const picture = (title: string, ...scenes: string[]) =>
  [
    "<!-- counterexample: 30-x mutant=x -->",
    `![${title}](pictures/x.svg)`,
    ...scenes.map((scene) => fold("The figure in words", `1. **${scene}**`, '<details class="scenes">')),
    "[The same run as text](pictures/x.txt)",
    "<!-- /counterexample -->",
  ].join("\n\n");

const lesson = [
  "## Your task",
  "## Step 1: One",
  picture("No story"),
  picture("A lost vote", "p1 waits."),
  fold("Show me how", "Set a timer."),
  fold("Why this works", `Nobody has committed.\n\n${picture("The fix", "p1 aborts.")}\n\nSo it's safe.`),
  "## Part 2: Recovery",
  "## Step 2: Two",
  "## Experiment: Break it",
  "## What it costs",
  "## Summary",
  "## The rules\n",
].join("\n\n");

it("a step's text has its figures' scenes, and neither its recipe nor its explanation", () => {
  expect(toStory(parseLesson(lesson).steps[0]!.blocks)).toBe("Figure: A lost vote\n\n1. p1 waits.");
});

it.each(["\n", "\r\n"])("an explanation goes on after a figure, with the line ending %j", (ending) => {
  const { why, recipe } = parseLesson(lesson.replaceAll("\n", ending)).steps[0]!;
  expect(toStory(why!.children)).toBe("Nobody has committed.\n\nFigure: The fix\n\n1. p1 aborts.\n\nSo it's safe.");
  expect(spellOutFigures(recipe!.children)).toBe("Set a timer.");
});

it("a terminal doesn't give away the answer to a history", () => {
  const question = fold("Is it serializable?", "**The answer is 2.**", '<details class="what-if">');
  expect(toStory(parseLesson(`Judge it.\n\n<!-- history: x -->\n\n${question}\n\n<!-- /history -->`).opening)).toBe(
    "Judge it.",
  );
});

it("a terminal gets no emphasis, while code and names keep their underscores", () => {
  expect(toStory(parseLesson("It's _in doubt_ about `_from` and max_age.").opening)).toBe(
    "It's in doubt about `_from` and max_age.",
  );
});

it("a section between two steps belongs to the later one", () => {
  expect(parseLesson(lesson).steps.map(({ prelude }) => prelude.map(({ heading }) => heading))).toEqual([
    [],
    ["Part 2: Recovery"],
  ]);
});

it("the conclusion ends with the summary, and a lesson without one has none", () => {
  expect(parseLesson(lesson).conclusion.map(({ heading }) => heading)).toEqual(["What it costs", "Summary"]);
  expect(parseLesson(lesson.replace("## Summary", "## Notes")).conclusion).toEqual([]);
});

it.each(["```", "````", "~~~"])("a terminal prints every line of code in a %s fence", (fence) => {
  const code = `${fence}md\n## comment\n<!-- note -->\n<details>\n**bold**\n</details>\n${fence}`;
  const { blocks, recipe, why } = parseLesson(
    ["## Step 1: One", code, fold("Show me how", `Run:\n${code}`), fold("Why this works", code)].join("\n\n"),
  ).steps[0]!;

  expect(toStory(blocks)).toBe(code);
  expect(toPlainText(spellOutFigures(recipe!.children))).toBe(`Run:\n${code}`);
  expect(toStory(why!.children)).toBe(code);
});
