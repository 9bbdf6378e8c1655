/** Inserts the workbench into lessons. */
import type { MarkdownRenderer } from "vitepress";
import { readBuggyProtocols } from "../workbench/build/broken-protocols.ts";
import { createToken, type PageEnv, type State, sourceOf } from "./links.ts";

/**
 * Inserts a workbench below the headings "Your task" and "Break it on purpose", and below each counterexample whose
 * buggy protocol this edition can show.
 * @param exercises the ids of the exercises that have a workbench
 */
export function insertWorkbenches(md: MarkdownRenderer, root: string, exercises: readonly string[]): void {
  md.core.ruler.push("workbench", (state) => {
    const [, id = ""] = /^exercises\/([^/]+)\/README\.md$/.exec(sourceOf(state.env as PageEnv, root)) ?? [];
    if (!exercises.includes(id)) return;

    const buggyProtocols = readBuggyProtocols(root, id);
    linkToWorkbench(state);

    let mutant = "";
    let hasTask = false;
    state.tokens = state.tokens.flatMap((token, index) => {
      const heading = token.type === "heading_close" ? state.tokens[index - 1]?.content : undefined;

      const appendWorkbench = (offer: string, experiment?: string) => {
        const attribute = experiment === undefined ? "" : ` experiment="${experiment}"`;
        const html = `<LessonWorkbench exercise="${id}" offer="${offer}"${attribute} />\n`;
        return [token, createToken(state, "html_block", html)];
      };

      const marker = /<!-- counterexample: \S+ (?:mutant=([\w-]+))?/.exec(token.content);
      if (marker) mutant = marker[1] ?? "";

      hasTask ||= heading === "Your task";
      if (heading === "Your task") return appendWorkbench("task");
      if (heading === "Break it on purpose") return appendWorkbench("copy", "copy");

      const protocol = token.content.includes("<!-- /counterexample -->") ? buggyProtocols.get(mutant) : undefined;
      if (!protocol) return [token];
      return appendWorkbench(protocol.spoils ? "spoiler" : "broken", mutant);
    });

    if (!hasTask) throw new Error(`the lesson of ${id} needs a "Your task" heading, which is where its workbench goes`);
  });
}

/** Adds a link to the workbench to the line that lists a lesson's commands, for readers who have installed nothing. */
function linkToWorkbench(state: State): void {
  const commands = state.tokens.find(
    ({ type, content }) => type === "inline" && content.startsWith("**Before this:**"),
  );
  const link = '<strong>Or, with nothing to install:</strong> <a href="#your-task">solve it on this page</a>';
  commands?.children?.push(createToken(state, "html_inline", `<span class="how-to-start"> · ${link}</span>`));
}
