/** What the markdown-it plugins here share: the page being rendered, and helpers for its tokens. */
import { relative, sep } from "node:path";
import type { MarkdownRenderer } from "vitepress";

/** VitePress's data on the page being rendered; empty when it renders only a title. */
export interface PageEnv {
  readonly path?: string;
  /** The source file, if the page's path was rewritten. */
  readonly realPath?: string;
}

/** The path of the page's source in the project, with slashes. */
export function sourceOf({ path, realPath }: PageEnv, root: string): string {
  return relative(root, realPath ?? path ?? root).replaceAll(sep, "/");
}

export type Tokens = ReturnType<MarkdownRenderer["parse"]>;
/** The state of a markdown-it core rule. */
export type State = Parameters<Parameters<MarkdownRenderer["core"]["ruler"]["push"]>[1]>[0];

/** The id of the exercise whose lesson is being rendered; `undefined` on any other page. */
export function findExercise({ env }: State, root: string): string | undefined {
  return /^exercises\/([^/]+)\/README\.md$/.exec(sourceOf(env as PageEnv, root))?.[1];
}

/** Flat-maps the inline tokens that aren't inside a link. */
export function mapOutsideLinks(tokens: Tokens, replace: (token: Tokens[number]) => Tokens): Tokens {
  let linkDepth = 0;
  return tokens.flatMap((token) => {
    if (token.type === "link_open") linkDepth++;
    if (token.type === "link_close") linkDepth--;
    return linkDepth > 0 ? [token] : replace(token);
  });
}

export function createToken(state: State, type: string, content: string): Tokens[number] {
  return Object.assign(new state.Token(type, "", 0), { content });
}

export function wrapInLink(state: State, token: Tokens[number], href: string): Tokens {
  const open = new state.Token("link_open", "a", 1);
  open.attrSet("href", href);
  return [open, token, new state.Token("link_close", "a", -1)];
}
