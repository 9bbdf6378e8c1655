/**
 * Highlights TypeScript and renders Markdown while a page is written, because the pages run no script for it. All text
 * is escaped.
 */
import { highlightCode, tagHighlighter, tags } from "@lezer/highlight";
import { parser } from "@lezer/javascript";
import { memoize } from "@workbook/intake/internal";
import MarkdownIt from "markdown-it";
import { Html, type HtmlValue, html, maxCachedParts } from "./page.ts";

const typescript = parser.configure({ dialect: "ts" });
const highlighter = tagHighlighter([
  { tag: tags.keyword, class: "keyword" },
  { tag: tags.comment, class: "remark" },
  { tag: [tags.string, tags.regexp], class: "string" },
  { tag: [tags.number, tags.bool, tags.null], class: "constant" },
  { tag: [tags.typeName, tags.className], class: "type" },
]);

/**
 * Highlights a whole file, so that comments and strings can span lines. Returns its lines without their line breaks.
 */
export const highlightLines = memoize((code: string): readonly Html[] => {
  const lines: Html[][] = [[]];
  const addText = (text: string, kind: string) =>
    lines.at(-1)!.push(kind ? html`<span class="${kind}">${text}</span>` : html`${text}`);
  try {
    highlightCode(code, typescript.parse(code), highlighter, addText, () => lines.push([]));
  } catch {
    // A submission can be nested deeply enough to overflow the stack.
    return code.split("\n").map((line) => html`${line}`);
  }
  return lines.map((parts) => html`${parts}`);
}, maxCachedParts);

export function highlight(code: string): Html {
  const lines = highlightLines(code).map(({ text }) => text);
  return new Html(lines.join("\n"));
}

const markdown = new MarkdownIt({
  html: false,
  highlight: (code, language) => (["ts", "js"].includes(language) ? highlight(code).text : ""),
});

/** Renders a document as part of a page: without its title, and with its sections under the page's own. */
export function renderMarkdown(text: string): Html {
  const tokens = markdown.parse(text.replace(/^# .*\n/, ""), {});
  for (const token of tokens.filter(({ type }) => type.startsWith("heading_")))
    token.tag = `h${Math.min(6, token.markup.length + 1)}`;
  return new Html(markdown.renderer.render(tokens, markdown.options, {}));
}

export function renderInlineMarkdown(text: string): Html {
  return new Html(markdown.renderInline(text));
}

/** Sets what is between backticks as code. It makes no links or images, so it's safe for text that quotes a student. */
export function renderCodeSpans(text: string): Html {
  return html`${text.split(/`([^`]+)`/).map((part, index) => (index % 2 === 0 ? part : html`<code>${part}</code>`))}`;
}

/** Renders an instructor's comment. Its only markup is code: between backticks, or in a fenced block. */
export function renderComment(text: string, prefix: HtmlValue = ""): Html {
  const parts = text.split(/\n?^```\w*\n(.*?)\n```$\n?/ms);
  const rendered = parts.map((part, index) => (index % 2 === 0 ? renderCodeSpans(part) : html`<pre>${part}</pre>`));
  return html`<div class="comment">${prefix}${rendered}</div>`;
}
