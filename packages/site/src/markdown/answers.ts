/** Folds the answer below each of a lesson's "Questions to think about", if this edition has the solutions. */
import { existsSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { maskCode } from "@workbook/course/internal/pages/markdown";
import type { MarkdownRenderer } from "vitepress";
import { createToken, findExercise, type State, type Tokens } from "./tokens.ts";

const answersHeading = "Answers to the lesson's questions";

/** Add this after `markLessonRoles`, whose attributes it reads. */
export function insertAnswers(md: MarkdownRenderer, root: string): void {
  // This runs before inline markup is parsed, so the other plugins treat an answer like the rest of the lesson.
  md.core.ruler.after("lesson-roles", "answers", (state) => {
    const id = findExercise(state, root);
    const notes = `solutions/${id}/NOTES.md`;
    if (id === undefined || !existsSync(join(root, notes))) return;

    const { tokens } = state;
    const pointer = tokens.findIndex((token) => token.attrGet("data-role") === "answers-pointer");
    if (pointer < 0) return;

    const noteTokens: Tokens = [];
    md.block.parse(readFileSync(join(root, notes), "utf8").replaceAll("\r\n", "\n"), md, {}, noteTokens);
    const heading = tokens.slice(0, pointer).findLastIndex((token) => token.attrGet("data-role") === "questions");
    const questions = listItems(tokens, heading);
    const answers = listItems(noteTokens, noteTokens.findIndex(({ content }) => content === answersHeading) - 1);
    // With lists of different lengths, an answer could land under the wrong question.
    if (answers.length === 0 || answers.length !== questions.length) return;

    tokens.splice(pointer, 3);
    for (const [index, question] of questions.entries())
      tokens.splice(tokens.indexOf(question.at(-1)!) + 1, 0, ...foldAnswer(state, answers[index]!, notes));
  });
}

/** The contents of each numbered item in the section whose heading is at this index. */
function listItems(tokens: Tokens, heading: number): Tokens[] {
  const items: Tokens[] = [];
  let isInSection = false;

  for (const [index, { type, tag, level, info }] of tokens.entries()) {
    if (type === "heading_open" && tag === "h2") isInSection = index === heading;
    const isNumberedItem = type === "list_item_open" && level === 1 && info !== "";
    if (!isInSection || !isNumberedItem) continue;

    const end = tokens.findIndex((token, at) => at > index && token.level === level);
    items.push(tokens.slice(index + 1, end));
  }
  return items;
}

function foldAnswer(state: State, answer: Tokens, notes: string): Tokens {
  const texts = answer.filter(({ type }) => type === "inline");
  // The notes repeat the question in bold.
  if (texts[0]) texts[0].content = texts[0].content.replace(/^\*\*.+?\*\*\s*/s, "");
  for (const text of texts) text.content = adaptToLesson(text.content, notes);

  const start = createToken(state, "html_block", '<details class="answer"><summary>Show the answer</summary>\n');
  return [start, ...answer, createToken(state, "html_block", "</details>\n")];
}

/** Makes links relative to the lesson, and escapes what Vue would take for a tag. */
function adaptToLesson(text: string, notes: string): string {
  const prose = maskCode(text);
  return text.replace(/<(?!https?:|!--)|\]\((?![a-z]+:)([^)#]*)/g, (markup, path: string | undefined, offset) => {
    if (prose[offset] === " ") return markup;
    if (path === undefined) return "\\<";
    return `](../../${path === "" ? notes : posix.join(posix.dirname(notes), path)}`;
  });
}
