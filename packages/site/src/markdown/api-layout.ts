/**
 * Marks up the API reference for the theme: the tables whose descriptions get a line of their own, the headings of
 * the outline, and the links to source files.
 */

import { firstOf, itemAt, lastOf } from "@workbook/harness/internal";
import type { MarkdownRenderer } from "vitepress";
import { type PageEnv, sourceOf, type Tokens, wrapInLink } from "./tokens.ts";

/** The first column's title in a table of properties or parameters. */
const memberTitles = new Set(["Property", "Name", "Parameter", "Type Parameter"]);
/** What TypeDoc prints for a member without a default. */
const noDefaults = new Set(["-", "`undefined`"]);

export function layOutReference(md: MarkdownRenderer, root: string, repositoryUrl: string | undefined): void {
  md.core.ruler.push("reference-layout", (state) => {
    const { env, tokens } = state;
    if (!sourceOf(env as PageEnv, root).startsWith("docs/api/")) return;

    for (const [index, token] of tokens.entries()) {
      if (token.type === "table_open") markMemberTable(sliceUntil(tokens, index, "table_close"));
      // VitePress leaves a heading with this class out of the outline, along with the headings below it.
      const isSubsection = token.type === "heading_open" && token.tag === "h4";
      if (isSubsection && !hasMemberHeadings(tokens, index)) token.attrJoin("class", "ignore-header");

      // Vue would evaluate `{{ name }}` in a comment's code.
      for (const child of token.children ?? [])
        if (child.type === "code_inline" && child.content.includes("{{")) child.attrSet("v-pre", "");

      const namesSource = tokens[index - 1]?.attrGet("class") === "source";
      if (!namesSource || !token.children || repositoryUrl === undefined) continue;
      token.children = token.children.flatMap((child) =>
        child.type === "code_inline" ? wrapInLink(state, child, toSourceUrl(repositoryUrl, child.content)) : child,
      );
    }
  });
}

/** A file's page on GitHub or GitLab. */
function toSourceUrl(repositoryUrl: string, path: string): string {
  return `${repositoryUrl.replace(/(\.git)?\/?$/, "")}/blob/HEAD/${encodeURI(path)}`;
}

/**
 * True for "Methods", and for "Properties" if each has its own heading. False for "Parameters", "Example" and the like.
 */
function hasMemberHeadings(tokens: Tokens, open: number): boolean {
  const title = tokens[open + 1]?.content;
  const next = tokens.find(({ type }, index) => index > open && type === "heading_open");
  return (title === "Methods" || title === "Properties") && next?.tag === "h5";
}

/** The tokens of the element that opens at an index. */
function sliceUntil(tokens: Tokens, open: number, closingType: string): Tokens {
  const close = tokens.findIndex(({ type }, index) => index > open && type === closingType);
  return tokens.slice(open, close);
}

/** A cell's opening token, and its Markdown. */
interface Cell {
  readonly token: Tokens[number];
  readonly text: string;
}

function listRows(table: Tokens): Cell[][] {
  const rows: Cell[][] = [];
  for (const [index, { type, content }] of table.entries()) {
    if (type === "tr_open") rows.push([]);
    if (type === "inline") lastOf(rows).push({ token: itemAt(table, index - 1), text: content });
  }
  return rows;
}

function markMemberTable(table: Tokens): void {
  const [head = [], ...body] = listRows(table);
  const titles = head.map(({ text }) => text);
  const listsMembers = titles.at(-1) === "Description" && memberTitles.has(firstOf(titles));
  if (!listsMembers) return;

  // VitePress drops the attributes of the table itself.
  table.find(({ type }) => type === "thead_open")?.attrJoin("class", "visually-hidden");
  table.find(({ type }) => type === "tbody_open")?.attrJoin("class", "members");

  const defaultColumn = titles.findIndex((title) => title.startsWith("Default"));
  if (defaultColumn < 0) return;
  for (const row of body) {
    const { token, text } = itemAt(row, defaultColumn);
    token.attrJoin("class", noDefaults.has(text) ? "visually-hidden" : "default");
  }
}
