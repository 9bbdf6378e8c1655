/** Finds the `todo`s in a learner's files. A label such as `2b` begins with the number of its step. */
import type { Files } from "../files/drafts.ts";
import type { SourceLocation } from "./source-locations.ts";

export interface Todo extends SourceLocation {
  /** `Infinity` without a label. */
  readonly step: number;
  readonly letter: string;
}

/** A call that isn't in a comment. Its question may begin on the next line. */
const todoPattern = /\btodo\((?<!\/\/.*|^\s*\/?\*.*)\s*["'`]?(?:(\d+)([a-z]?))?/gm;

/** The `todo`s in the order in which the lesson asks for them. */
export function listTodos(files: Files): Todo[] {
  const todos = [...files].flatMap(([path, text]) =>
    Array.from(text.matchAll(todoPattern), ({ 1: step = Infinity, 2: letter = "", index }): Todo => {
      const linesBefore = text.slice(0, index).split("\n");
      return { path, line: linesBefore.length, column: linesBefore.at(-1)!.length + 1, step: Number(step), letter };
    }),
  );

  return todos.sort((left, right) => left.step - right.step || left.letter.localeCompare(right.letter));
}

/** Splits the argument of a `todo`, such as `2b (optional): which votes count?`, into its label and its question. */
export function splitPrompt(prompt: string): { label: string | undefined; question: string } {
  const [prefix = "", label, aside = ""] = /^(\d+[a-z]?)( \([^)]*\))?: */.exec(prompt) ?? [];
  return { label, question: prompt.slice(prefix.length) + aside };
}

/** The `todo` with this prompt: by its label, or else by the start of its question. */
export function findTodo(files: Files, prompt: string): Todo | undefined {
  const { label, question } = splitPrompt(prompt);
  const readCall = ({ path, line }: Todo) =>
    files
      .get(path)!
      .split("\n")
      .slice(line - 1, line + 1)
      .join();
  const matches = (todo: Todo) =>
    label ? `${todo.step}${todo.letter}` === label : readCall(todo).includes(question.slice(0, 30));
  return listTodos(files).find(matches);
}
