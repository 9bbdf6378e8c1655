import { join } from "node:path";
import { createTempFolder, writeFiles } from "@workbook/test-kit";
import { createMarkdownRenderer, disposeMdItInstance } from "vitepress";
import { expect, it } from "vitest";
import { markLessonRoles } from "../src/markdown/lesson-roles.ts";
import { insertWorkbenches } from "../src/markdown/workbench.ts";

const root = createTempFolder("lesson-roles-");
// VitePress keeps one renderer for each process, which another test file may have configured.
disposeMdItInstance();
const md = await createMarkdownRenderer(root, {
  highlight: () => "",
  config(renderer) {
    markLessonRoles(renderer, root);
    insertWorkbenches(renderer, root, ["30-votes"]);
  },
});

function render(page: string, ...blocks: string[]): string {
  writeFiles(root, { [page]: blocks.join("\n\n") });
  return md.render(blocks.join("\n\n"), { path: join(root, page) });
}

const listRoles = (html: string) => [...html.matchAll(/<(\w+)[^>]* data-role="(.+?)"/g)].map((match) => match.slice(1));
const lesson = [
  "# Votes",
  "**Before this:** nothing · **Start:** `npm start`",
  "## Your task",
  "## Step 1: Count",
  "```sh\n## Summary\n```",
  "<details>\n<summary>Why this works</summary>\n\nIt's a set.\n\n</details>",
  "## What if?",
];

it("the parts of a lesson carry their roles", () => {
  expect(listRoles(render("exercises/30-votes/README.md", ...lesson))).toEqual([
    ["p", "facts"],
    ["span", "commands"],
    ["h2", "task"],
    ["h2", "step"],
    ["details", "why"],
    ["h2", "what-if"],
  ]);
});

it("another page with the same headings has no roles", () => {
  expect(listRoles(render("docs/GUIDE.md", ...lesson))).toEqual([]);
});

it.each([
  { blocks: lesson, anchor: "your-task" },
  { blocks: lesson.toSpliced(2, 1), anchor: "step-1-count" },
  { blocks: lesson.slice(0, 2), anchor: "votes" },
])("the workbench goes below the heading #$anchor", ({ blocks, anchor }) => {
  const html = render("exercises/30-votes/README.md", ...blocks);
  expect(html).toMatch(new RegExp(`<h\\d[^>]* id="${anchor}".*\n<LessonWorkbench `));
  expect(html).toContain(`<a href="#${anchor}">solve it on this page`);
});
