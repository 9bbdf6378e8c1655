/** Brings a text that has changed elsewhere into the editor, as small edits that leave the cursor where it is. */
import { history, historyField } from "@codemirror/commands";
import { Compartment, EditorState, type TransactionSpec } from "@codemirror/state";
import { diffArrays } from "diff";

const historyStart = new Compartment();

/** The extension that an editor needs for a replacement that can't be undone. */
export const resettableHistory = historyStart.of([]);

/** A diff's time is quadratic in the number of changed tokens. */
const maxEditLength = 2_000;

/** The transactions to dispatch, in order. A replacement that isn't undoable also clears the history before it. */
export function replaceText(
  state: EditorState,
  text: string,
  { isUndoable }: { isUndoable: boolean },
): TransactionSpec[] {
  const after = state.toText(text);
  if (after.eq(state.doc)) return [];

  const changes = findChanges(state.doc.toString(), after.toString());
  const { number } = state.doc.lineAt(state.selection.main.head);
  const sameLine = { anchor: after.line(Math.min(number, after.lines)).from };
  const edit = changes
    ? { changes }
    : { changes: { from: 0, to: state.doc.length, insert: after }, selection: sameLine };
  if (isUndoable) return [edit];

  const emptyHistory = historyField.init(() => EditorState.create({ extensions: history() }).field(historyField));
  return [edit, { effects: historyStart.reconfigure(emptyHistory) }];
}

/** `undefined` if the texts have too little in common. */
function findChanges(before: string, after: string) {
  const tokenize = (text: string): string[] => text.match(/\w+|[ \t]+|./gsu) ?? [];
  let offset = 0;

  return diffArrays(tokenize(before), tokenize(after), { maxEditLength })?.flatMap(({ value, added, removed }) => {
    const text = value.join("");
    const from = offset;
    if (!added) offset += text.length;
    return added || removed ? { from, to: offset, insert: added ? text : "" } : [];
  });
}
