/** Connects a workbench's editor to the language service, and keeps its type errors up to date. */
import type { Extension } from "@codemirror/state";
import { computed, onScopeDispose, type Ref, shallowRef, watch } from "vue";
import type { SourceLocation } from "../../grader/source-locations.ts";
import type { Editor, EditorFile } from "../editor/editor.ts";
import { createMarks } from "../editor/editor-marks.ts";
import type { Workbench } from "../workbench.ts";
import { ask, loadLanguage } from "./client.ts";
import { completion } from "./completion.ts";
import { type CheckedFiles, typeProblems } from "./problems.ts";
import { theme } from "./theme.ts";
import { hover, type Locate, signatureHelp } from "./tooltips.ts";

export interface EditorSession {
  readonly bench: Workbench;
  readonly editor: Editor;
  readonly files: Readonly<Ref<readonly EditorFile[]>>;
  goTo(location: SourceLocation): void;
}

/** Types are checked after this long without a keystroke. */
const debounceMs = 500;

/** Runs until the current Vue scope ends. */
export function connect(session: EditorSession): void {
  const { bench, editor, files } = session;
  const checked = shallowRef<CheckedFiles>();
  const shown = computed(() => checked.value && withoutCompileError(checked.value, bench.compileError.value));
  let debounce: ReturnType<typeof setTimeout> | undefined;

  const check = async () => {
    const project = { exercise: bench.exercise.id, files: files.value };
    const tests = project.files.filter(({ path }) => path.startsWith("test/"));
    // The course's test helpers load later than the learner's tests, which may import them.
    await Promise.all([loadLanguage(project.exercise, tests.length > 0), tests.length > 0 && bench.tests?.load()]);
    const problems = (await ask("findProblems", project)) ?? [];
    if (project.files === files.value) checked.value = { files: project.files, problems };
  };

  // A failed load is tried again after the next edit.
  const tryCheck = () => void check().catch(() => {});
  watch(files, () => {
    clearTimeout(debounce);
    debounce = setTimeout(tryCheck, debounceMs);
  });
  onScopeDispose(() => clearTimeout(debounce));

  const extend = (path: string) => [theme, typeProblems(path, shown, session.goTo), assist(session, path)];
  const activate = () => {
    editor.setLanguage(extend);
    editor.resumeCompletion();
  };
  watch(checked, activate, { once: true });

  tryCheck();
}

function assist({ bench, files }: EditorSession, path: string): Extension {
  if (!/\.[cm]?ts$/.test(path)) return [];

  const locate: Locate = (state, offset) => {
    const current = files.value.map((file) => (file.path === path ? { ...file, text: state.doc.toString() } : file));
    return [
      { exercise: bench.exercise.id, files: current },
      { path, offset },
    ];
  };

  return [completion(locate), hover(locate), signatureHelp(locate)];
}

/**
 * Some errors, such as a missing module, are found by the bundler too. Its message knows the course's rules, so it
 * wins.
 */
function withoutCompileError({ files, problems }: CheckedFiles, compileError: string): CheckedFiles {
  const location = createMarks([compileError])[0]?.location;
  return { files, problems: problems.filter(({ path, line }) => path !== location?.path || line !== location.line) };
}
