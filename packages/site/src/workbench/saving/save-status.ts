/** Says where the learner's code lives, and whether their latest edit has got there. */
import { DiskStore } from "../../files/disk/disk-store.ts";
import type { FileStore } from "../../files/file-store.ts";

/** @param savedAt the time of the learner's last Ctrl+S, or the empty string */
export function describeSaveStatus(store: FileStore, savedAt: string): string {
  if (!(store instanceof DiskStore)) {
    if (!store.isSaved.value) return "Your work isn't saved.";
    return savedAt ? `Saved at ${savedAt}, in this browser only.` : "In this browser only.";
  }

  // The bar has no room for the whole path.
  const folder = `${store.folder.split("/").at(-1)}/ on disk`;
  if (store.isSaved.value) return `Saved in ${folder}`;

  const isStuck = store.problem.value !== undefined || store.conflicts.value.length > 0;
  return isStuck ? `Not saved in ${folder}` : `Saving to ${folder}`;
}
