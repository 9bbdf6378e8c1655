/** Inserts the workbench into lessons. */
import type { MarkdownRenderer } from "vitepress";
import { readBuggyProtocols } from "../assets/build/broken-protocols.ts";
import { createToken, findExercise, type State, type Tokens } from "./tokens.ts";

/**
 * Inserts a workbench below the heading "Your task", below the instruction that follows "Break it on purpose", and
 * below each counterexample whose buggy protocol this edition can show.
 * @param exercises the ids of the exercises that have a workbench
 */
export function insertWorkbenches(md: MarkdownRenderer, root: string, exercises: readonly string[]): void {
  md.core.ruler.push("workbench", (state) => {
    const id = findExercise(state, root) ?? "";
    if (!exercises.includes(id)) return;

    const buggyProtocols = readBuggyProtocols(root, id);
    const taskHeading = findTaskHeading(state.tokens);
    linkToWorkbench(state, taskHeading?.attrGet("id") ?? "");

    let mutant = "";
    let awaitsCopy = false;
    state.tokens = state.tokens.flatMap((token, index) => {
      const heading = token.type === "heading_close" ? state.tokens[index - 2] : undefined;

      const appendWorkbench = (offer: string, experiment?: string, file?: string) => {
        const attributes = Object.entries({ exercise: id, offer, experiment, file }).filter(([, value]) => value);
        const html = `<LessonWorkbench ${attributes.map(([name, value]) => `${name}="${value}"`).join(" ")} />\n`;
        return [token, createToken(state, "html_block", html)];
      };

      const marker = /<!-- counterexample: \S+ (?:mutant=([\w-]+))?/.exec(token.content);
      if (marker) mutant = marker[1] ?? "";

      if (heading && heading === taskHeading) return appendWorkbench("task");

      awaitsCopy ||= heading?.attrGet("data-role") === "break-a-copy";
      if (awaitsCopy && token.type === "paragraph_close" && token.level === 0) {
        awaitsCopy = false;
        return appendWorkbench("copy", "copy", /`src\/([\w./-]+)`/.exec(state.tokens[index - 1]?.content ?? "")?.[1]);
      }

      const protocol = token.content.includes("<!-- /counterexample -->") ? buggyProtocols.get(mutant) : undefined;
      if (!protocol) return [token];
      return appendWorkbench(protocol.spoils ? "spoiler" : "broken", mutant);
    });
  });
}

/** A lesson without "Your task", such as the one that `new` creates, has its workbench in its first step. */
function findTaskHeading(tokens: Tokens): Tokens[number] | undefined {
  const headings = tokens.filter(({ type }) => type === "heading_open");
  const withRole = (role: string) => headings.find((heading) => heading.attrGet("data-role") === role);
  return withRole("task") ?? withRole("step") ?? headings[0];
}

/** Adds a link to the workbench to the line that lists a lesson's commands, for readers who have installed nothing. */
function linkToWorkbench(state: State, anchor: string): void {
  const facts = state.tokens.find((_, index) => state.tokens[index - 1]?.attrGet("data-role") === "facts");
  const link = `<strong>Or, with nothing to install:</strong> <a href="#${anchor}">solve it on this page</a>`;
  facts?.children?.push(createToken(state, "html_inline", `<span class="how-to-start"> · ${link}</span>`));
}
