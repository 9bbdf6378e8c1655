/** Where a set of the learner's files lives: in a folder on disk, or in the browser's storage. */
import type { Ref } from "vue";
import type { Files } from "./drafts.ts";

export interface FileStore {
  /** What the browser stores about these files has this name, such as their earlier versions. */
  readonly name: string;
  /** The name for their grade. A folder and a draft each have their own. */
  readonly gradeName: string;
  /** The path below the course's folder; absent for the browser's storage. */
  readonly folder?: string;
  /** The files, including edits that aren't saved yet. */
  readonly texts: Readonly<Ref<Files>>;
  readonly isSaved: Readonly<Ref<boolean>>;
  save(files: Files): void;
  /** Keeps a version outside the browser, if the store can. */
  backUp?(files: Files): void;
  /** Saves what is waiting, and looks for changes. Afterwards, `isSaved` says whether that worked. */
  sync(): Promise<void>;
  /** Follows the changes of other tabs and programs, until the signal aborts. */
  follow(signal: AbortSignal): void;
}
