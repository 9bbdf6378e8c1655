/** Citations such as [BHG87 ch. 7], linked to their line in docs/PAPERS.md. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { MarkdownRenderer } from "vitepress";
import { createToken, mapOutsideLinks, type State, type Tokens, wrapInLink } from "./tokens.ts";

/** The citation keys in PAPERS.md. Each row's anchor is its key in lower case. */
function readKeys(root: string): string[] {
  const rows = readFileSync(join(root, "docs/PAPERS.md"), "utf8").matchAll(/^\| *([A-Za-z][\w-]*) *\|/gm);
  return [...rows].map(([, key]) => key!).filter((key) => key !== "key");
}

export function linkCitations(md: MarkdownRenderer, root: string): void {
  const keyPattern = new RegExp(`\\b(${readKeys(root).join("|")})\\b`);
  md.core.ruler.push("citations", (state) => {
    for (const token of state.tokens)
      if (token.children) token.children = linkBrackets(state, token.children, keyPattern);
  });
}

/** Only keys in brackets are linked, since elsewhere a key may be an ordinary word. */
function linkBrackets(state: State, tokens: Tokens, keyPattern: RegExp): Tokens {
  return mapOutsideLinks(tokens, (token) => {
    if (token.type !== "text") return [token];
    return token.content.split(/(\[[^[\]]+\])/).flatMap((part) => {
      if (!part.startsWith("[")) return [createToken(state, "text", part)];
      return part.split(/([^,;[\]]+)/).flatMap((text) => linkKey(state, text, keyPattern));
    });
  });
}

function linkKey(state: State, text: string, keyPattern: RegExp): Tokens {
  const key = keyPattern.exec(text)?.[1];
  const content = createToken(state, "text", text);
  return key === undefined ? [content] : wrapInLink(state, content, `/papers.md#${key.toLowerCase()}`);
}
