/** A save from another editor, as it arrives in the page's. */
import { history, undo } from "@codemirror/commands";
import { EditorState } from "@codemirror/state";
import { expect, it } from "vitest";
import { replaceText, resettableHistory } from "../src/workbench/editor/replace-text.ts";

function open(doc: string, anchor = 0): EditorState {
  return EditorState.create({ doc, selection: { anchor }, extensions: [resettableHistory, history()] });
}

function receive(before: EditorState, text: string, isUndoable = false): EditorState {
  return replaceText(before, text, { isUndoable }).reduce((state, step) => state.update(step).state, before);
}

const canUndo = (state: EditorState) => undo({ state, dispatch() {} });

it("formatting leaves the cursor in the same word", () => {
  const messy = "import {a} from 'a'\nif(a){\n\tshipped.add(id)\n}";
  const formatted = 'import { a } from "a";\n\nif (a) {\n  shipped.add(id);\n}\n';

  const { doc, selection } = receive(open(messy, messy.indexOf("pped")), formatted);
  expect([doc.toString(), selection.main.head]).toEqual([formatted, formatted.indexOf("pped")]);
});

it("undo can't take back any save, but works for what is typed afterwards", () => {
  let state = open("first");
  for (const text of ["second", "third"]) {
    state = receive(state, text);
    expect(canUndo(state)).toBe(false);

    state = state.update({ changes: { from: 0, insert: "typed " } }).state;
    expect(canUndo(state)).toBe(true);
  }
});

it("a replacement of a draft in the browser can be undone", () => {
  expect(canUndo(receive(open("first"), "second", true))).toBe(true);
});
