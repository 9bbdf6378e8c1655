/** Marks up the API reference for the theme: the tables whose descriptions get a line of their own, and the headings of the outline. */
import type { MarkdownRenderer } from "vitepress";
import { type PageEnv, sourceOf, type Tokens } from "./links.ts";

/** The first column's title in a table of properties or parameters. */
const memberTitles = new Set(["Property", "Name", "Parameter", "Type Parameter"]);
/** What TypeDoc prints for a member without a default. */
const noDefaults = new Set(["-", "`undefined`"]);

export function layOutReference(md: MarkdownRenderer, root: string): void {
  md.core.ruler.push("reference-layout", ({ env, tokens }) => {
    if (!sourceOf(env as PageEnv, root).startsWith("docs/api/")) return;

    for (const [index, token] of tokens.entries()) {
      if (token.type === "table_open") markMemberTable(tokens.slice(index));
      // VitePress leaves a heading with this class out of the outline, along with the headings below it.
      const isSubsection = token.type === "heading_open" && token.tag === "h4";
      if (isSubsection && !hasMemberHeadings(tokens, index)) token.attrJoin("class", "ignore-header");
    }
  });
}

/** True for "Methods", and for "Properties" if each has its own heading. False for "Parameters", "Example" and the like. */
function hasMemberHeadings(tokens: Tokens, open: number): boolean {
  const title = tokens[open + 1]?.content;
  const next = tokens.slice(open + 3).find(({ type }) => type === "heading_open");
  return (title === "Methods" || title === "Properties") && next?.tag === "h5";
}

/** @param rest the page's tokens from the table's first on */
function markMemberTable(rest: Tokens): void {
  const end = rest.findIndex(({ type }) => type === "table_close");
  const table = rest.slice(0, end);
  const listCells = (type: string) =>
    table.flatMap((token, index) => (token.type === type ? [{ token, text: table[index + 1]!.content }] : []));
  const titles = listCells("th_open").map(({ text }) => text);
  if (!memberTitles.has(titles[0]!) || titles.at(-1) !== "Description") return;

  // VitePress drops the attributes of the table itself.
  table.find(({ type }) => type === "thead_open")?.attrJoin("class", "visually-hidden");
  table.find(({ type }) => type === "tbody_open")?.attrJoin("class", "members");
  for (const [index, { token, text }] of listCells("td_open").entries()) {
    const isDefault = titles[index % titles.length]!.startsWith("Default");
    if (isDefault && !noDefaults.has(text)) token.attrJoin("class", "default");
    else if (isDefault) token.attrJoin("class", "visually-hidden");
  }
}
