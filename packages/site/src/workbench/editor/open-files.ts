/** The editor's tabs: which files there are, and which one is shown. */
import { isSameCode } from "@workbook/grading/internal/work-state";
import { computed, type Ref, ref, watch } from "vue";
import { type Files, withoutLabels } from "../../files/drafts.ts";
import type { SourceLocation } from "../../grader/source-locations.ts";
import { listTodos } from "../../grader/todos.ts";
import { addLanguageService } from "../language/start.ts";
import { listRunLines, locateEvent, type SelectedEvent } from "../runs/selected-event.ts";
import type { Workbench } from "../workbench.ts";
import { Editor, type EditorFile, type EditorSettings } from "./editor.ts";
import { createMarks } from "./editor-marks.ts";
import { keepFocus } from "./kept-focus.ts";

/** The files are compiled after this long without a keystroke. */
const debounceMs = 600;

const testFolder = "test/";

export class OpenFiles {
  readonly allFiles: Ref<readonly EditorFile[]>;
  readonly path: Ref<string>;
  /** True while the learner works on the tests. Viewing a given file doesn't change that. */
  readonly atTests = ref(false);
  private readonly bench: Workbench;
  private editor: Editor | undefined;
  private debounce: ReturnType<typeof setTimeout> | undefined;
  /** True while the learner edits in another program, so that this editor is free to follow the run. */
  private followsRun = false;

  constructor(bench: Workbench) {
    this.bench = bench;
    this.allFiles = computed(() => listFiles(bench));
    this.path = ref(pickInitialFile(this.allFiles.value, bench));
  }

  open(parent: HTMLElement, settings: Omit<EditorSettings, "onChange" | "isOnDisk">): void {
    const { bench } = this;
    const isOnDisk = bench.files.store.folder !== undefined;
    this.followsRun = isOnDisk;
    this.editor = new Editor(parent, { ...settings, isOnDisk, onChange: (path, text) => this.write(path, text) });

    watch([this.allFiles, this.path], () => this.show(), { immediate: true });
    watch(bench.results.viewedNumber, (step) => this.showStep(step), { immediate: true });
    // By then, the result has replaced the last failure's run with that of the new one.
    watch(this.failingLine, (line, before) => this.showFailure(line, before), { flush: "post" });
    watch(this.marks, (marks) => this.editor?.mark(marks), { immediate: true });
    watch(bench.files.texts, () => this.checkSoon());
    if (isOnDisk) watch(bench.files.texts, (after, before) => this.showChange(before, after));

    addLanguageService(parent, {
      bench,
      editor: this.editor,
      files: this.allFiles,
      goTo: (location) => this.goTo(location),
    });
  }

  /** True if the page would interrupt the learner by moving. */
  get isTyping(): boolean {
    return this.editor?.hasFocus === true && !this.bench.awaitsFailure;
  }

  /** Takes the learner back to where they were typing before a reload, and prepares for the next one. */
  resumeTyping(signal: AbortSignal): void {
    const focus = keepFocus(() => this.editor?.findFocus(), signal);
    if (focus && this.switchTo(focus.path)) this.editor?.restoreFocus(focus);
  }

  /** Switches to the learner's tests, creating the starter test if there are none. */
  async showTests(): Promise<void> {
    const { tests, problem } = this.bench;
    try {
      if (!tests) throw new Error("this workbench has no tests");
      if (tests.files.isStarter.value) await tests.begin();
      const [firstPath] = tests.files.texts.value.keys();
      this.goTo({ path: `${testFolder}${firstPath}`, line: 1 });
    } catch (error) {
      problem.value = (error as Error).message;
    }
  }

  /** Shows a file that another program has saved, unless the learner is typing here. */
  private showChange(before: Files, after: Files): void {
    const changedPaths = [...after.keys()].filter((path) => after.get(path) !== before.get(path));
    const [first] = changedPaths;
    const keepsCurrentFile = this.editor?.hasFocus || changedPaths.includes(this.path.value);
    if (first !== undefined) this.followsRun = !this.editor?.hasFocus;
    if (first !== undefined && !keepsCurrentFile) this.path.value = first;
  }

  /** Jumps to a location, if it is in one of the files. */
  goTo(location: SourceLocation): void {
    if (this.switchTo(location.path)) this.editor?.goTo(location);
  }

  /**
   * Marks the lines that an event ran. It switches files for an event that the learner has chosen, or after a save
   * from outside. It never moves the cursor.
   */
  showEvent(event: SelectedEvent | undefined): void {
    const location = event && locateEvent(event);
    const hasFocus = this.editor?.hasFocus;
    if (event?.isChosen) this.bench.awaitsFailure = false;
    if (location && (event.isChosen || this.followsRun) && !hasFocus) this.switchTo(location.path);

    this.editor?.markRunLines(event ? listRunLines(event) : []);
    if (location?.path === this.path.value && !hasFocus) this.editor?.reveal(location);
  }

  close(): void {
    clearTimeout(this.debounce);
    this.editor?.close();
  }

  /** Marks the failure that is shown or, if the files have changed since, the compile error. */
  private readonly marks = computed(() => {
    const { compileError, isOutdated, results } = this.bench;
    if (isOutdated.value) return createMarks([compileError.value]);
    return createMarks([results.failure.value?.record.message ?? ""]);
  });

  /** Where the shown failure points: to its run's event, or else to its `todo` or to the line that its message names. */
  private readonly failingLine = computed(() => {
    const { failingEvent, isOutdated, results } = this.bench;
    // Only the run is replayed after an edit, so the other lines may have moved.
    if (failingEvent.value || isOutdated.value) return failingEvent.value?.location;
    return results.todo.value ?? this.marks.value[0]?.location;
  });

  private showFailure(line: SourceLocation | undefined, before: SourceLocation | undefined): void {
    if (!line || this.isTyping || this.atTests.value) return;
    // A replay finds the line anew, but the learner may have left its file on purpose.
    if (line.path === before?.path && line.path !== this.path.value) return;

    const isOtherFile = line.path !== this.path.value;
    if (!this.switchTo(line.path)) return;

    // The cursor stays where the learner has been typing. In another file, it goes to where they'll type next.
    const typesNext = this.editor?.hasFocus || line === this.bench.results.todo.value;
    if (isOtherFile && typesNext) this.editor?.placeCursor(line);
    else if (isOtherFile || this.bench.awaitsFailure) this.editor?.reveal(line);
  }

  /** Goes to a step's first `todo`. The focus stays where it is. */
  private showStep(step: number): void {
    this.bench.awaitsFailure = false;
    const todo = listTodos(this.bench.files.texts.value).find((candidate) => candidate.step === step);
    if (todo && !this.atTests.value && this.switchTo(todo.path)) this.editor?.placeCursor(todo);
  }

  /** Returns false if there is no such file. */
  private switchTo(path: string): boolean {
    if (!this.allFiles.value.some((file) => file.path === path)) return false;

    this.path.value = path;
    this.show();
    return true;
  }

  private show(): void {
    const file = this.allFiles.value.find(({ path }) => path === this.path.value) ?? this.allFiles.value[0]!;
    this.path.value = file.path;
    if (!file.path.startsWith("given/")) this.atTests.value = this.isTest(file.path);
    // A load error is reported later, when the learner asks for a verdict.
    if (this.atTests.value) this.bench.tests?.load().catch(() => {});
    this.editor?.show(file);
  }

  private isTest(path: string): boolean {
    return path.startsWith(testFolder) && !this.bench.files.texts.value.has(path);
  }

  private write(path: string, text: string): void {
    const { files, tests } = this.bench;
    this.bench.awaitsFailure = false;
    if (this.isTest(path)) tests?.files.write(path.slice(testFolder.length), text);
    else files.write(path, text);
  }

  private checkSoon(): void {
    clearTimeout(this.debounce);
    this.debounce = setTimeout(() => void this.bench.check(), debounceMs);
  }
}

/** The file with the next `todo`, or else one that the learner has changed. */
function pickInitialFile(files: readonly EditorFile[], { experiment, files: { starter, texts } }: Workbench): string {
  if (experiment?.initialFile !== undefined) return experiment.initialFile;
  const [nextTodo] = listTodos(texts.value);
  const editedFile = files.find(({ path, text, readOnly }) => !readOnly && !isSameCode(text, starter.get(path)));
  return (nextTodo ?? editedFile ?? files[0]!).path;
}

/** The learner's files and tests, followed by the course's read-only ones. */
function listFiles({ files, tests, exercise }: Workbench): readonly EditorFile[] {
  const toEditorFiles = (
    folder: string,
    texts: Iterable<readonly [string, string]>,
    { readOnly }: { readOnly: boolean },
  ) => [...texts].map(([path, text]) => ({ path: folder + path, text, readOnly }));

  const courseFiles = tests?.courseFiles.value ?? {};
  const ownTests = [...(tests?.files.texts.value ?? [])].filter(([path]) => !(path in courseFiles));

  return [
    ...toEditorFiles("", files.texts.value, { readOnly: false }),
    ...toEditorFiles(testFolder, ownTests, { readOnly: false }),
    ...toEditorFiles("given/", Object.entries(withoutLabels(exercise.given)), { readOnly: true }),
    ...toEditorFiles(testFolder, ownTests.length === 0 ? [] : Object.entries(courseFiles), { readOnly: true }),
  ];
}
