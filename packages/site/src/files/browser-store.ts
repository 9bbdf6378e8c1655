/** The learner's files as a draft in the browser's storage, saved on every change and synchronized between tabs. */
import { isStarterCode } from "@workbook/grading/internal/work-state";
import { computed, shallowRef } from "vue";
import { watchOtherTabs } from "../page/storage.ts";
import { type CourseChanges, detectCourseChanges } from "./course-changes.ts";
import {
  areFilesEqual,
  type CourseFiles,
  computeBasis,
  type Draft,
  deleteDraft,
  type Files,
  getSaveError,
  readDraft,
  type SaveError,
  saveDraft,
} from "./drafts.ts";
import type { FileStore } from "./file-store.ts";

export class BrowserStore implements FileStore {
  readonly name: string;
  readonly gradeName: string;
  readonly texts = shallowRef<Files>(new Map());
  /** What has changed in the course since the learner started, until they acknowledge it. */
  readonly courseChanges = shallowRef<CourseChanges>();
  readonly saveError = shallowRef<SaveError>();
  readonly isSaved = computed(() => this.saveError.value === undefined);
  /** Why the files aren't on disk, although this browser has opened the dashboard's link. */
  readonly refusal: Error | undefined;
  private readonly course: CourseFiles;
  private readonly starter: Files;
  private draft: Draft | undefined;

  constructor(name: string, course: CourseFiles, refusal?: Error) {
    this.name = name;
    this.gradeName = name;
    this.course = course;
    this.refusal = refusal;
    this.starter = new Map(Object.entries(course.starter));
    this.load(readDraft(name));
  }

  save(files: Files): void {
    const basis = this.draft?.basis ?? computeBasis(this.course);
    this.texts.value = files;
    this.draft = isStarterCode(files, this.starter) ? undefined : { files, basis };

    if (this.draft) saveDraft(this.name, this.draft);
    else deleteDraft(this.name);
    this.saveError.value = getSaveError(this.name);
  }

  async sync(): Promise<void> {
    const stored = readDraft(this.name);
    if (stored && !areFilesEqual(stored.files, this.draft?.files ?? this.starter)) this.load(stored);
  }

  follow(signal: AbortSignal): void {
    // A page in the back/forward cache gets no `storage` events, so it rereads the draft when it is shown again.
    addEventListener("pageshow", () => this.sync(), { signal });
    watchOtherTabs(this.name, () => this.load(readDraft(this.name)), signal);
  }

  /** Takes over a draft from another course, along with its basis. */
  adopt(draft: Draft): void {
    saveDraft(this.name, draft);
    this.load(draft);
  }

  /** Dismisses the course's changes, and rebases the draft on the current files. */
  acknowledge(): void {
    this.courseChanges.value = undefined;
    this.draft = undefined;
    this.save(this.texts.value);
  }

  private load(draft: Draft | undefined): void {
    this.draft = draft;
    this.saveError.value = getSaveError(this.name);
    this.courseChanges.value = draft && detectCourseChanges(draft, computeBasis(this.course));

    const addedFiles = this.courseChanges.value?.added.map((path) => [path, this.course.starter[path]!] as const) ?? [];
    this.texts.value = draft ? new Map([...draft.files, ...addedFiles]) : this.starter;
  }
}
