/**
 * Code that the learner wrote in this browser before connecting it to their folder on disk. Such drafts are offered for
 * import, and never deleted.
 */

import { readStored, writeStored } from "../../page/storage.ts";
import { type Files, fingerprint, readDraft, readOtherCoursesDrafts } from "../drafts.ts";
import { readForeignEdits } from "./outbox.ts";

/** The drafts and unsaved edits that the learner hasn't decided on, of this course and of others on this host. */
export function listDraftsToImport(name: string): Files[] {
  const settled = readSettled(name);
  const drafts = [readDraft(name), ...readOtherCoursesDrafts(name).values()].flatMap((draft) => draft?.files ?? []);
  return [...drafts, ...readForeignEdits(name)].filter((files) => !settled.includes(identify(files)));
}

/** Stops offering a draft, unless it changes. */
export function settleDraft(name: string, files: Files): void {
  writeStored(`${name}:imported`, [...readSettled(name), identify(files)]);
}

function readSettled(name: string): readonly unknown[] {
  const stored = readStored(`${name}:imported`);
  return Array.isArray(stored) ? stored : [];
}

function identify(files: Files): string {
  return fingerprint(JSON.stringify([...files].sort()));
}
