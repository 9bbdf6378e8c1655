/** Rewrites links between the project's files so that they work on the site. */
import { existsSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import type { MarkdownRenderer } from "vitepress";
import { isOnSite, toSitePath } from "../urls.ts";
import { type PageEnv, type State, sourceOf, type Tokens } from "./tokens.ts";

/**
 * Rewrites links to pages as site URLs. Links to other files become plain text, because the site has no source files.
 */
export function rewriteProjectLinks(md: MarkdownRenderer, root: string): void {
  md.core.ruler.push("project-links", (state) => {
    const { tokens, env } = state;
    const page = sourceOf(env as PageEnv, root);
    inlineRunTexts(state, join(root, posix.dirname(page)));
    const exists = (path: string) => isOnSite(path) && existsSync(join(root, path));
    for (const { children } of tokens) if (children) rewriteLinks(children, page, exists);
  });
}

/**
 * Replaces a link to a run's text version with the text itself, collapsed, for readers who can't see the picture above
 * it.
 */
function inlineRunTexts({ tokens, md }: State, folder: string): void {
  for (const [index, { type, content }] of tokens.entries()) {
    const [, name, path] = (type === "inline" && /^\[([^\]]+)\]\(([^)]*pictures\/[^)]+\.txt)\)$/.exec(content)) || [];
    if (name === undefined || path === undefined) continue;

    const text = md.utils.escapeHtml(readFileSync(join(folder, path), "utf8"));
    const paragraphTags = [tokens[index - 1], tokens[index + 1]];
    for (const paragraph of paragraphTags) Object.assign(paragraph ?? {}, { hidden: true });
    Object.assign(tokens[index]!, {
      type: "html_block",
      content: `<details class="run-text"><summary>${name}</summary><pre v-pre>${text}</pre></details>\n`,
      children: null,
      meta: { isRunText: true },
    });
  }
}

function rewriteLinks(tokens: Tokens, page: string, exists: (path: string) => boolean): void {
  const closingTags: string[] = [];
  for (const token of tokens) {
    if (token.type === "link_close") token.tag = closingTags.pop() ?? "a";
    if (token.type !== "link_open") continue;

    const target = resolveLink(token.attrGet("href") ?? "", page, exists);
    closingTags.push(target === undefined ? "span" : "a");
    if (target !== undefined) token.attrSet("href", target);
    else Object.assign(token, { type: "file_open", tag: "span", attrs: [["class", "file"]] });
  }
}

/** A link's URL on the site; `undefined` if the site doesn't have the target. */
function resolveLink(href: string, page: string, exists: (path: string) => boolean): string | undefined {
  const needsNoRewriting = href === "" || href.startsWith("#") || href.startsWith("/") || /^[a-z]+:/i.test(href);
  if (needsNoRewriting) return href;

  const [path = "", hash] = href.split("#");
  const isFolder = path.endsWith("/") || !posix.extname(path);
  const file = posix.join(posix.dirname(page), isFolder ? `${path}/README.md` : path);
  if (!exists(file)) return undefined;
  return `/${toSitePath(file)}${hash === undefined ? "" : `#${hash}`}`;
}
