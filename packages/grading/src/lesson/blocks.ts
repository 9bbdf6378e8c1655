/** Cuts Markdown into its top-level blocks with markdown-it, and nests those that are inside a `<details>`. */
import { createRequire } from "node:module";
import type MarkdownIt from "markdown-it";

export interface MarkdownBlock {
  readonly type: "heading" | "paragraph" | "fold" | "other";
  /** Its first line, counted from 1. */
  readonly line: number;
  /** Its Markdown. */
  readonly text: string;
  /** A heading's level, or else 0. */
  readonly level: number;
  /** The Markdown of a heading without its `#` signs, or of a fold's `<summary>`. */
  readonly title: string;
  /** The blocks inside a fold. */
  readonly children: readonly MarkdownBlock[];
}

const foldTag = /^<\/?(details|summary)\b/;
let parser: MarkdownIt | undefined;

export function parseBlocks(markdown: string): MarkdownBlock[] {
  parser ??= createParser();
  const tokens = parser.parse(markdown, {});
  const lines = markdown.split("\n");

  const blocks = tokens.flatMap(({ type, tag, map, level }, index): MarkdownBlock[] => {
    if (level > 0 || !map) return [];

    const text = lines.slice(...map).join("\n");
    const block = { line: map[0] + 1, text: text.trimEnd(), level: 0, title: "", children: [] };
    if (type === "heading_open")
      return [{ ...block, type: "heading", level: Number(tag.slice(1)), title: tokens[index + 1]?.content ?? "" }];
    if (type === "fold_tag") return [{ ...block, type: "fold" }];
    return [{ ...block, type: type === "paragraph_open" ? "paragraph" : "other" }];
  });
  return nestFolds(blocks, lines);
}

/** Joins blocks again. Those that had no blank line between them get none. */
export function toMarkdown(blocks: readonly MarkdownBlock[]): string {
  const texts = blocks.map((block, index) => {
    const touchesNext = blocks[index + 1]?.line === block.line + block.text.split("\n").length;
    return block.text + (touchesNext ? "\n" : "\n\n");
  });
  return texts.join("").trimEnd();
}

/** Most processes that import the grader never read a lesson, so they needn't load markdown-it. */
function createParser(): MarkdownIt {
  const Parser: typeof MarkdownIt = createRequire(import.meta.url)("markdown-it");
  const md = new Parser({ html: true });
  md.core.ruler.enableOnly(["normalize", "block"]);

  // A block of HTML runs to the next blank line, and would swallow a heading that follows `</details>` directly.
  const readFoldTag: Parameters<typeof md.block.ruler.push>[1] = (state, line, _end, isSilent) => {
    if (!foldTag.test(state.getLines(line, line + 1, state.blkIndent, false).trimStart())) return false;
    if (isSilent) return true;

    state.line = line + 1;
    state.push("fold_tag", "", 0).map = [line, line + 1];
    return true;
  };
  md.block.ruler.before("html_block", "fold_tag", readFoldTag, { alt: ["paragraph"] });
  return md;
}

/** Takes blocks in which each line with a fold's tag is a block of its own. */
function nestFolds(blocks: readonly MarkdownBlock[], lines: readonly string[]): MarkdownBlock[] {
  const nested: MarkdownBlock[] = [];

  for (let start = 0; start < blocks.length; start++) {
    const block = blocks[start]!;
    if (block.type !== "fold") nested.push(block);
    if (block.type !== "fold" || !block.text.trimStart().startsWith("<details")) continue;

    const end = findFoldEnd(blocks, start);
    const last = blocks[end]!;
    const text = [...lines.slice(block.line - 1, last.line - 1), last.text].join("\n");
    const title = /<summary>(.*?)<\/summary>/s.exec(text)?.[1] ?? "";
    nested.push({ ...block, text, title, children: nestFolds(blocks.slice(start + 1, end + 1), lines) });
    start = end;
  }
  return nested;
}

/** The index of a fold's last block. One that's never closed ends with its section. */
function findFoldEnd(blocks: readonly MarkdownBlock[], start: number): number {
  let depth = 0;
  for (let index = start; index < blocks.length; index++) {
    const { type, level, text } = blocks[index]!;
    if (level === 2) return index - 1;

    const hasTags = type === "fold" || text.endsWith("</details>");
    if (hasTags) depth += text.split("<details").length - text.split("</details>").length;
    if (depth <= 0) return index;
  }
  return blocks.length - 1;
}
