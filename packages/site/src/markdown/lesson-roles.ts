/** Marks a lesson's headings, folds and paragraphs with `data-role`, so that nothing later has to match their words. */
import { type Block, parseLesson } from "@workbook/grading/internal/lesson";
import type { MarkdownRenderer } from "vitepress";
import { findExercise, type Tokens } from "./tokens.ts";

const blockStarts = new Set(["heading_open", "paragraph_open", "html_block"]);

export function markLessonRoles(md: MarkdownRenderer, root: string): void {
  md.core.ruler.after("block", "lesson-roles", (state) => {
    if (state.inlineMode || findExercise(state, root) === undefined) return;

    const { blocks } = parseLesson(state.src);
    const blocksByLine = new Map(blocks.map((block) => [block.line, block]));
    for (const [index, { type, map }] of state.tokens.entries()) {
      const block = map && blockStarts.has(type) ? blocksByLine.get(map[0] + 1) : undefined;
      if (block?.role) markBlock(block, state.tokens, index);
    }
  });
}

function markBlock({ role, fields }: Block, tokens: Tokens, index: number): void {
  const token = tokens[index]!;
  if (token.type === "html_block") {
    // `markFigures` replaces the fold of a figure's scenes.
    if (role !== "scenes") token.content = token.content.replace("<details", `<details data-role="${role}"`);
    return;
  }

  token.attrSet("data-role", String(role));
  if (fields["number"]) token.attrSet("data-step", fields["number"]);

  const inline = tokens[index + 1]!;
  const commands = fields["commands"];
  if (commands)
    inline.content = inline.content.replace(commands, () => `<span data-role="commands">${commands}</span>`);
}
