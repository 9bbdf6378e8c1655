/** The editor opens at a step's first `todo`, whichever file has it. */
import { expect, it } from "vitest";
import { findTodo, listTodos } from "../src/grader/todos.ts";

it("lists the todos by step and letter, without those in comments", () => {
  const files = new Map([
    ["a.ts", 'todo("why?");\ntodo("10: last");\ntodo("1b: second");\n// todo("1a: done");'],
    ["b.ts", '/** Replace each todo("1a"). */\n  return todo(\n    "1a: first");\ntodo("2: third");'],
  ]);

  const locations = listTodos(files).map(({ path, line, column }) => `${path}:${line}:${column}`);
  expect(locations).toEqual(["b.ts:2:10", "a.ts:3:1", "b.ts:4:1", "a.ts:2:1", "a.ts:1:1"]);
});

it("finds the todo at which a grade has stopped, with or without a label", () => {
  const files = new Map([["a.ts", 'todo("2a: Who votes?");\ntodo("2b: Who votes?");\n\ntodo(\n  "Who decides?");']]);
  const lines = ["2b (optional): Who votes?", "Who decides?", "3a: Who waits?"].map(
    (prompt) => findTodo(files, prompt)?.line,
  );
  expect(lines).toEqual([2, 4, undefined]);
});
