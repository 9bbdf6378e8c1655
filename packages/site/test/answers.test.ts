import { join } from "node:path";
import { createTempFolder, writeFiles } from "@workbook/test-kit";
import { createMarkdownRenderer, disposeMdItInstance } from "vitepress";
import { expect, it } from "vitest";
import { insertAnswers } from "../src/markdown/answers.ts";
import { markLessonRoles } from "../src/markdown/lesson-roles.ts";

const root = createTempFolder("answers-");
// VitePress keeps one renderer for each process, which another test file may have configured.
disposeMdItInstance();
const md = await createMarkdownRenderer(root, {
  highlight: () => "",
  config(renderer) {
    markLessonRoles(renderer, root);
    insertAnswers(renderer, root);
  },
});

function render(id: string, answers?: string): string {
  const notes = `solutions/${id}/NOTES.md`;
  if (answers)
    writeFiles(root, { [notes]: `## Design\n\n1. Secret.\n\n## Answers to the lesson's questions\n\n${answers}\n` });
  const lesson = `## Questions to think about\n\n1. Why?\n2. How?\n\nThe answers are in \`${notes}\`.\n`;
  return md.render(lesson, { path: join(root, "exercises", id, "README.md") });
}

it("folds each answer below its question, and takes nothing else from the notes", () => {
  const html = render(
    "30-a",
    "1. **Why\n   so?** Because:\n   1. nested\n2. **How?** A Set<T>, as in [this](src/a.md).",
  );
  expect(html).toMatch(/Why\?\s*<details.*Because:.*nested.*<\/details>.*How\?\s*<details.*A Set&lt;T&gt;/s);
  expect(html).toContain("../../solutions/30-a/src/a");
  expect(html).not.toMatch(/Secret|so\?|The answers are in/);
});

it.each([
  { id: "31-no-notes", answers: undefined },
  { id: "32-one-answer-missing", answers: "1. **How?** So." },
])("keeps the questions of $id as they are", ({ id, answers }) => {
  expect(render(id, answers)).toMatch(/<li>Why\?<\/li>\s*<li>How\?<\/li>.*The answers are in/s);
});
