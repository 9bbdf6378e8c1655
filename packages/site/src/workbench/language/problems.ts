/**
 * Shows type errors: as squiggles in the open file, and in a line below the editor that counts those of all files and
 * leads to them.
 */
import type { Extension } from "@codemirror/state";
import { type EditorView, type Panel, showPanel } from "@codemirror/view";
import { type Ref, watch } from "vue";
import type { SourceLocation } from "../../grader/source-locations.ts";
import { replaceDiagnostics } from "../editor/editor-marks.ts";
import type { Project, TypeProblem } from "./protocol.ts";

/** Type errors, and the texts that they were found in. */
export interface CheckedFiles {
  readonly files: Project["files"];
  readonly problems: readonly TypeProblem[];
}

type Checked = Readonly<Ref<CheckedFiles | undefined>>;

const source = "TypeScript";

export function typeProblems(path: string, checked: Checked, goTo: (location: SourceLocation) => void): Extension {
  return showPanel.of((view): Panel => {
    const line = new ProblemLine(goTo);
    const showLine = () => {
      const cursor = { path, line: view.state.doc.lineAt(view.state.selection.main.head).number };
      line.show(checked.value?.problems ?? [], cursor);
    };

    let isOpen = true;
    const refresh = () => {
      if (!isOpen || !checked.value) return;
      underline(view, path, checked.value);
      showLine();
    };
    const stop = watch(checked, refresh);

    return {
      dom: line.dom,
      // The view accepts no transaction while it mounts a panel.
      mount: () => queueMicrotask(refresh),
      update({ selectionSet, docChanged }) {
        if (selectionSet && !docChanged) showLine();
      },
      destroy() {
        isOpen = false;
        stop();
      },
    };
  });
}

function underline(view: EditorView, path: string, { files, problems }: CheckedFiles): void {
  // After an edit, the old squiggles move with the text until the next check.
  if (files.find((file) => file.path === path)?.text !== view.state.doc.toString()) return;

  const diagnostics = problems
    .filter((problem) => problem.path === path)
    .map(({ from, to, message }) => ({ from, to, message, source, severity: "error" as const }));
  view.dispatch(replaceDiagnostics(view.state, source, diagnostics));
}

/**
 * "2 type errors: coordinator.ts:23 …". It shows the error on the cursor's line, so a tap on a squiggle is enough to
 * read it.
 */
class ProblemLine {
  readonly dom = Object.assign(document.createElement("div"), { className: "cm-problems", hidden: true });
  private readonly count = this.dom.appendChild(document.createElement("strong"));
  private readonly link = this.addButton();
  private readonly next = this.addButton();
  private readonly message = this.dom.appendChild(document.createElement("div"));
  private problems: readonly TypeProblem[] = [];
  private index = 0;

  constructor(goTo: (location: SourceLocation) => void) {
    this.count.ariaLive = "polite";
    this.next.textContent = "Next error";
    // A long message scrolls.
    this.message.tabIndex = 0;
    this.link.onclick = () => goTo(this.problems[this.index]!);
    this.next.onclick = () => {
      this.index = (this.index + 1) % this.problems.length;
      goTo(this.problems[this.index]!);
    };
  }

  show(problems: readonly TypeProblem[], cursor: SourceLocation): void {
    const isAtCursor = (problem?: TypeProblem) => problem?.path === cursor.path && problem.line === cursor.line;
    if (!isAtCursor(problems[this.index])) this.index = Math.max(0, problems.findIndex(isAtCursor));
    this.problems = problems;

    const problem = problems[this.index];
    this.dom.hidden = !problem;
    if (!problem) return;

    const count = `${problems.length} type error${problems.length === 1 ? "" : "s"}`;
    // A screen reader announces every change.
    if (this.count.textContent !== count) this.count.textContent = count;
    this.link.textContent = `${problem.path}:${problem.line}`;
    this.next.hidden = problems.length === 1;
    this.message.textContent = problem.message;
  }

  private addButton(): HTMLButtonElement {
    return this.dom.appendChild(
      Object.assign(document.createElement("button"), { type: "button", className: "place" }),
    );
  }
}
