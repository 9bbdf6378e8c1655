/** Inserts the workbench into lessons. */
import type { MarkdownRenderer } from "vitepress";
import { readBuggyProtocols } from "../assets/build/broken-protocols.ts";
import { createToken, type PageEnv, type State, sourceOf } from "./tokens.ts";

/**
 * Inserts a workbench below the heading "Your task", below the instruction that follows "Break it on purpose", and
 * below each counterexample whose buggy protocol this edition can show.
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
    let awaitsCopy = false;
    state.tokens = state.tokens.flatMap((token, index) => {
      const heading = token.type === "heading_close" ? state.tokens[index - 1]?.content : undefined;

      const appendWorkbench = (offer: string, experiment?: string, file?: string) => {
        const attributes = Object.entries({ exercise: id, offer, experiment, file }).filter(([, value]) => value);
        const html = `<LessonWorkbench ${attributes.map(([name, value]) => `${name}="${value}"`).join(" ")} />\n`;
        return [token, createToken(state, "html_block", html)];
      };

      const marker = /<!-- counterexample: \S+ (?:mutant=([\w-]+))?/.exec(token.content);
      if (marker) mutant = marker[1] ?? "";

      hasTask ||= heading === "Your task";
      if (heading === "Your task") return appendWorkbench("task");

      awaitsCopy ||= heading === "Break it on purpose";
      if (awaitsCopy && token.type === "paragraph_close" && token.level === 0) {
        awaitsCopy = false;
        return appendWorkbench("copy", "copy", /`src\/([\w./-]+)`/.exec(state.tokens[index - 1]?.content ?? "")?.[1]);
      }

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
