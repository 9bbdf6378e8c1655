/** The workbench's CodeMirror editor. It shows one file at a time, and keeps an undo history for each. */

import { acceptCompletion, startCompletion } from "@codemirror/autocomplete";
import { indentWithTab } from "@codemirror/commands";
import { javascript } from "@codemirror/lang-javascript";
import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { lintGutter } from "@codemirror/lint";
import { Annotation, Compartment, EditorState, type Extension, Prec, StateField } from "@codemirror/state";
import { Decoration, EditorView, type KeyBinding, keymap, ViewPlugin } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { basicSetup } from "codemirror";
import type { SourceLocation } from "../../grader/source-locations.ts";
import type { RunLine } from "../runs/selected-event.ts";
import { type Mark, runMarks, showMarks, showRunLines, toOffset } from "./editor-marks.ts";
import type { Focus } from "./kept-focus.ts";
import { replaceText, resettableHistory } from "./replace-text.ts";

/** Colours are CSS variables, so the editor follows the site's light and dark themes. */
const highlighting = HighlightStyle.define([
  { tag: [tags.keyword, tags.modifier], color: "var(--code-keyword)" },
  { tag: [tags.string, tags.special(tags.string), tags.regexp], color: "var(--code-string)" },
  { tag: [tags.number, tags.bool, tags.null], color: "var(--code-number)" },
  { tag: tags.comment, color: "var(--vp-c-text-3)" },
  { tag: [tags.typeName, tags.className, tags.definition(tags.variableName)], color: "var(--code-name)" },
]);

const theme = EditorView.theme({
  "&": { color: "var(--vp-c-text-1)", backgroundColor: "var(--vp-c-bg)", fontSize: "14px", maxHeight: "60vh" },
  "&.cm-focused": { outline: "2px solid var(--vp-c-brand-1)" },
  ".cm-scroller": { fontFamily: "var(--vp-font-family-mono)", lineHeight: "1.5" },
  ".cm-gutters": { color: "var(--vp-c-text-3)", backgroundColor: "var(--vp-c-bg-soft)", border: "none" },
  ".cm-activeLine, .cm-activeLineGutter": { backgroundColor: "var(--vp-c-default-soft)" },
  ".cm-line > *, .cm-line::after": { textIndent: "0" },
  ".cm-cursor": { borderLeftColor: "var(--vp-c-text-1)" },
  "&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground": {
    backgroundColor: "var(--vp-c-brand-soft)",
  },
  ".cm-panels": {
    color: "inherit",
    backgroundColor: "var(--vp-c-bg-soft)",
    borderColor: "var(--vp-c-divider)",
    zIndex: "1",
  },
  ".cm-tooltip": {
    maxWidth: "min(560px, 100vw - 16px)",
    backgroundColor: "var(--vp-c-bg-elv)",
    border: "1px solid var(--vp-c-border)",
    borderRadius: "6px",
    boxShadow: "var(--vp-shadow-2)",
  },
  ".cm-tooltip ul, .cm-tooltip li + li": { margin: "0" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul": { fontFamily: "var(--vp-font-family-mono)" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li": { padding: "3px 8px 3px 3px" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li[aria-selected]": {
    color: "inherit",
    backgroundColor: "var(--vp-c-brand-soft)",
  },
});

/**
 * Inserts several lines that arrive as one input, as from dictation. If the browser inserts them, CodeMirror reads the
 * whole text back from the page, and loses the line break where the rendered part begins.
 */
const multilineInput = EditorView.domEventHandlers({
  beforeinput({ inputType, data, cancelable }, view) {
    if (inputType !== "insertText" || !cancelable || !data?.includes("\n") || view.state.readOnly) return false;
    view.dispatch(view.state.replaceSelection(data), { userEvent: "input.paste", scrollIntoView: true });
    return true;
  },
});

/**
 * Indents the rest of a wrapped line one level deeper than its start. Lines with tabs are left alone, since the indent
 * would shift their tab stops.
 */
const hangingIndent = EditorView.decorations.compute(["doc"], ({ doc }) => {
  const lines = Array.from({ length: doc.lines }, (_, index) => doc.line(index + 1));
  const decorations = lines.flatMap(({ from, text }) => {
    if (text.trim() === "" || text.includes("\t")) return [];

    const width = text.search(/\S/) + 2;
    // CodeMirror's own padding is 6px.
    const style = `padding-left: calc(6px + ${width}ch); text-indent: -${width}ch`;
    return Decoration.line({ attributes: { style } }).range(from);
  });
  return Decoration.set(decorations);
});

/**
 * A type error or a result that appears takes its room from the editor. The line that the learner is typing must stay
 * in view.
 */
const cursorKeeper = ViewPlugin.define((view) => {
  const { scrollDOM } = view;
  let height = scrollDOM.clientHeight;

  const observer = new ResizeObserver(() => {
    const { top, bottom } = view.lineBlockAt(view.state.selection.main.head);
    const { scrollTop, clientHeight } = scrollDOM;
    const hidden = bottom + view.documentPadding.top - scrollTop - clientHeight;
    const hasLeftView = hidden > 0 && top < scrollTop + height;
    if (view.hasFocus && hasLeftView) scrollDOM.scrollBy(0, Math.ceil(hidden));
    height = clientHeight;
  });

  observer.observe(scrollDOM);
  return { destroy: () => observer.disconnect() };
});

/**
 * Handles `scrollIntoView` with `y: "start"`: it scrolls only the editor, never the page, and shows the line with some
 * code below it. A scroll handler runs after CodeMirror has measured the lines, so their heights aren't estimates.
 */
const editorOnlyScrolling = EditorView.scrollHandler.of((view, { head }, { y }) => {
  if (y !== "start") return false;
  const { top, bottom } = view.lineBlockAt(head);
  const { scrollTop, clientHeight } = view.scrollDOM;
  const isInView = top >= scrollTop && bottom <= scrollTop + clientHeight * 0.8;
  if (!isInView) view.scrollDOM.scrollTop = top - clientHeight / 3;
  return true;
});

/** True while the learner's last action in the file was to type. */
const isTyping = StateField.define({
  create: () => false,
  update: (was, tr) => tr.isUserEvent("input.type") || (was && !tr.docChanged && !tr.selection),
});

/** Marks a change that the learner didn't make in this editor, and that needn't be saved. */
const fromStore = Annotation.define<boolean>();

export interface EditorFile {
  /** The path as a tab shows it. */
  readonly path: string;
  readonly text: string;
  readonly readOnly: boolean;
}

export interface EditorSettings {
  onChange(path: string, text: string): void;
  /** Called for Ctrl+Enter, and for Cmd+Enter on a Mac. */
  onGrade(): void;
  /** Called for Ctrl+S, and for Cmd+S on a Mac. */
  onSave(): void;
  /** The id of the element that explains how to leave the editor with the keyboard. */
  readonly helpId: string;
  /** True if other programs can save the files too. Undo must not take such a save back. */
  readonly isOnDisk: boolean;
}

/** For this long after Escape, Tab moves the focus out of the editor, unless another key is pressed. */
const tabFocusMs = 60_000;

export class Editor {
  private readonly view: EditorView;
  private readonly settings: EditorSettings;
  /** The cursor and undo history of each file that was shown before. */
  private readonly states = new Map<string, EditorState>();
  private path = "";
  private marks: readonly Mark[] = [];
  private runLines: readonly RunLine[] = [];
  private readonly language = new Compartment();
  private languageFor: (path: string) => Extension = () => [];

  constructor(parent: HTMLElement, settings: EditorSettings) {
    this.view = new EditorView({ parent });
    this.settings = settings;
  }

  /** Switches to a file, or updates the text of the current one. */
  show(file: EditorFile): void {
    const isNewFile = file.path !== this.path;
    if (isNewFile) {
      if (this.path !== "") this.states.set(this.path, this.view.state);
      this.path = file.path;
      this.view.setState(this.states.get(file.path) ?? this.createState(file));
      this.setLanguage(this.languageFor);
      const ownLines = this.runLines.filter(({ path }) => path === file.path);
      const selected = ownLines.find(({ kind }) => kind === "running") ?? ownLines[0];
      if (selected) this.reveal(selected);
      else this.scrollTo(this.view.state.selection.main.head);
    }

    const replacement = replaceText(this.view.state, file.text, { isUndoable: !this.settings.isOnDisk });
    for (const step of replacement) this.view.dispatch(step, { annotations: fromStore.of(true) });

    this.mark(this.marks);
    if (isNewFile) this.markRunLines(this.runLines);
  }

  /** Adds the extensions of a language service, now and whenever a file is shown. */
  setLanguage(languageFor: (path: string) => Extension): void {
    this.languageFor = languageFor;
    this.view.dispatch({ effects: this.language.reconfigure(languageFor(this.path)) });
  }

  /** Opens the completions for a name that the learner is typing. The language service may have missed its last key. */
  resumeCompletion(): void {
    const { state } = this.view;
    const { head } = state.selection.main;
    const isTypingName = this.hasFocus && state.field(isTyping) && /[\w$.]/.test(state.sliceDoc(head - 1, head));
    if (isTypingName) startCompletion(this.view);
  }

  get hasFocus(): boolean {
    return this.view.hasFocus;
  }

  /** Unlike `hasFocus`, this also counts in a window that is in the background. */
  findFocus(): Focus | undefined {
    const { anchor, head } = this.view.state.selection.main;
    return document.activeElement === this.view.contentDOM ? { path: this.path, anchor, head } : undefined;
  }

  restoreFocus({ anchor, head }: Focus): void {
    const { length } = this.view.state.doc;
    this.view.dispatch({ selection: { anchor: Math.min(anchor, length), head: Math.min(head, length) } });
    this.scrollTo(Math.min(head, length));
    this.view.focus();
  }

  /** Replaces a run's marks in all files. */
  markRunLines(runLines: readonly RunLine[]): void {
    this.runLines = runLines;
    const linesInFile = runLines.filter(({ path }) => path === this.path);
    this.view.dispatch(showRunLines(this.view.state, linesInFile));
  }

  /** Scrolls to a location in the current file, and leaves the cursor where it is. */
  reveal(location: SourceLocation): void {
    this.scrollTo(toOffset(this.view.state.doc, location));
  }

  /** Replaces the error marks of all files. */
  mark(marks: readonly Mark[]): void {
    this.marks = marks;
    const marksInFile = marks.filter(({ location }) => location.path === this.path);
    this.view.dispatch(showMarks(this.view.state, marksInFile));
  }

  /** Moves the cursor to a location in the current file. */
  goTo(location: SourceLocation): void {
    const anchor = toOffset(this.view.state.doc, location);
    this.view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: "center" }) });
    this.view.focus();
  }

  /** Moves the cursor without taking the focus or scrolling the page. */
  placeCursor(location: SourceLocation): void {
    const anchor = toOffset(this.view.state.doc, location);
    this.view.dispatch({ selection: { anchor } });
    this.scrollTo(anchor);
  }

  close(): void {
    this.view.destroy();
  }

  /** Scrolls an offset into view without scrolling the page. */
  private scrollTo(offset: number): void {
    this.view.dispatch({ effects: EditorView.scrollIntoView(offset, { y: "start" }) });
  }

  private createState({ path, text, readOnly }: EditorFile): EditorState {
    const listener = EditorView.updateListener.of(({ transactions, state }) => {
      const isEdited = transactions.some((each) => each.docChanged && !each.annotation(fromStore));
      if (isEdited) this.settings.onChange(path, state.doc.toString());
    });

    const attributes = EditorView.contentAttributes.of({
      "aria-label": readOnly ? `${path}, read-only` : path,
      "aria-describedby": this.settings.helpId,
      tabindex: "0",
    });

    // A read-only file stays focusable, so that it can be scrolled with the keyboard.
    const access = EditorState.readOnly.of(readOnly);

    const language = javascript({ typescript: true });
    const appearance = [
      lintGutter(),
      runMarks,
      basicSetup,
      language,
      theme,
      syntaxHighlighting(highlighting),
      EditorView.lineWrapping,
      hangingIndent,
    ];

    // The cursor starts at the first `todo`.
    const selection = { anchor: Math.max(0, text.search(/(?<=^ *)todo\(/m)) };

    const extensions = [
      this.createKeymap(),
      multilineInput,
      cursorKeeper,
      editorOnlyScrolling,
      isTyping,
      resettableHistory,
      appearance,
      listener,
      attributes,
      access,
      this.language.of([]),
    ];

    return EditorState.create({ doc: text, selection, extensions });
  }

  private createKeymap(): Extension {
    const bind = (key: string, call: () => void): KeyBinding => {
      const run = () => {
        call();
        return true;
      };
      return { key, run };
    };

    const { onGrade, onSave } = this.settings;
    const leave = () => this.view.setTabFocusMode(tabFocusMs);
    return [
      Prec.highest(keymap.of([bind("Mod-Enter", onGrade), bind("Mod-s", onSave)])),
      keymap.of([{ key: "Tab", run: acceptCompletion }, indentWithTab]),
      // The first Escape closes the completion list or the search panel, if one is open.
      Prec.lowest(keymap.of([bind("Escape", leave)])),
    ];
  }
}
