import { expect, it } from "vitest";
import { parseLesson, toMarkdown } from "../src/lesson/parse-lesson.ts";

const fold = (summary: string, text: string) => `<details>\n<summary>${summary}</summary>\n\n${text}\n\n</details>`;
const writeLesson = (recipe: string) =>
  [
    "# Votes",
    "A coordinator counts votes.",
    "## Your task",
    "## Step 1: Count `yes`",
    "**Goal:** each vote counts once.",
    fold("Show me how", recipe),
    fold("Why this works", "A set has no duplicates."),
    "## Step 2: Abort",
    "## Summary",
    "## The rules",
    '### <a id="rule-1"></a>1. Count voters',
    "Not votes.\n",
  ].join("\n\n");

const lookalikes = '## comment\n## Step 9: None\n\n</details>\n\n### <a id="rule-9"></a>9. None\n<details>';

it.each([
  { place: "a code fence", recipe: `\`\`\`sh\n${lookalikes}\n\`\`\`` },
  { place: "a fence of tildes", recipe: `~~~\n${lookalikes}\n~~~` },
  { place: "a fence that holds a fence", recipe: `\`\`\`\`md\n\`\`\`\n${lookalikes}\n\`\`\`\n\`\`\`\`` },
  { place: "a fence in a list", recipe: `1. Run:\n\n${`\`\`\`\n${lookalikes}\n\`\`\``.replace(/^(?=.)/gm, "   ")}` },
  { place: "indented code", recipe: `Run:\n\n${lookalikes.replace(/^(?=.)/gm, "    ")}` },
  { place: "an HTML comment", recipe: `<!--\n${lookalikes}\n-->` },
  { place: "a code span", recipe: "End it with `</details>`" },
])("headings and tags in $place belong to the recipe", ({ recipe }) => {
  const { steps, rules } = parseLesson(writeLesson(recipe));

  expect(steps.map(({ number }) => number)).toEqual([1, 2]);
  expect(toMarkdown(steps[0]!.recipe!.children)).toBe(recipe);
  expect(toMarkdown(steps[0]!.why!.children)).toBe("A set has no duplicates.");
  expect(rules.map(({ anchor }) => anchor)).toEqual(["rule-1"]);
});

it.each([
  { form: "Unix line endings", save: (text: string) => text },
  {
    form: "Windows line endings and a byte order mark",
    save: (text: string) => `\ufeff${text.replaceAll("\n", "\r\n")}`,
  },
  { form: "no blank line after a fold", save: (text: string) => text.replaceAll("</details>\n\n", "</details>\n") },
  { form: "a fold that's never closed", save: (text: string) => text.replace("</details>\n\n## Step 2", "## Step 2") },
  { form: "spaces after its headings", save: (text: string) => text.replace(/^#.*/gm, "$& ") },
])("a lesson with $form has all its parts", ({ save }) => {
  const { opening, sections, steps, rules } = parseLesson(save(writeLesson("Use a set.")));

  expect(opening.map(({ type }) => type)).toEqual(["heading", "paragraph"]);
  expect(sections.map(({ role }) => role)).toEqual(["task", "step", "step", "summary", "rules"]);
  expect(steps[0]).toMatchObject({
    title: "Count `yes`",
    line: 7,
    goal: { text: "**Goal:** each vote counts once." },
    recipe: { children: [{ text: "Use a set." }] },
    why: { children: [{ text: "A set has no duplicates." }] },
  });
  expect(rules).toEqual([
    { anchor: "rule-1", heading: "1. Count voters", text: expect.stringContaining("Not votes.") },
  ]);
});
