/**
 * Drafts: the learner's files in the browser's storage. A draft records which version of the course's files it is based
 * on.
 */
import type { WorkbenchExercise } from "../grader/messages.ts";
import {
  listStoredNames,
  readFromOtherCourses,
  readStored,
  removeStored,
  type StorageFailure,
  writeStored,
} from "../page/storage.ts";

/** The learner's files by path below `src`. */
export type Files = ReadonlyMap<string, string>;

export type CourseFiles = Pick<WorkbenchExercise, "starter" | "given">;

/** Fingerprints of the course's files by path, such as `given/messages.ts`. */
export type Basis = Readonly<Record<string, string>>;

/** The learner's files, and fingerprints of the course's files when the learner started. */
export interface Draft {
  readonly files: Files;
  readonly basis: Basis;
}

/** Why a draft isn't saved. `newer`: a newer version of the site has stored one that this version can't read. */
export type SaveError = StorageFailure | "newer";

/** Drafts that couldn't be saved. They stay in memory, also across client-side navigation. */
const unsavedDrafts = new Map<string, { readonly draft: Draft; readonly reason: SaveError }>();

/** Makes the browser ask for confirmation before it closes the page. */
const confirmUnload = (event: Event) => event.preventDefault();

/** `undefined` if the learner hasn't started, or if this version of the site can't read the draft. */
export function readDraft(name: string): Draft | undefined {
  return unsavedDrafts.get(name)?.draft ?? parseDraft(readStored(name));
}

/** `undefined` if the draft is saved, or if there is none. */
export function getSaveError(name: string): SaveError | undefined {
  return unsavedDrafts.get(name)?.reason ?? (isUnreadable(name) ? "newer" : undefined);
}

/** The drafts that other courses on this host have under a name, by course. */
export function readOtherCoursesDrafts(name: string): ReadonlyMap<string, Draft> {
  const drafts = [...readFromOtherCourses(name)].map(([course, stored]) => [course, parseDraft(stored)] as const);
  return new Map(drafts.filter((entry): entry is [string, Draft] => entry[1] !== undefined));
}

/** Appended to an exercise's id for the draft of the learner's own tests. */
export const testsSuffix = ":tests";

/** The drafts of all started exercises, by id. Pass {@link testsSuffix} to get the tests. */
export function readAllDrafts(suffix = ""): ReadonlyMap<string, Files> {
  const ids = [...listStoredNames(), ...unsavedDrafts.keys()].flatMap((name) => /^\d\d-[\w-]+/.exec(name) ?? []);
  const drafts = ids.sort().map((id) => [id, readDraft(id + suffix)?.files] as const);
  return new Map(drafts.filter((entry): entry is [string, Files] => entry[1] !== undefined));
}

/** Saves a draft. If that fails, {@link getSaveError} has the reason. */
export function saveDraft(name: string, draft: Draft): void {
  const { files, basis } = draft;
  // Preserve fields that a newer version of the site may have added.
  const value = {
    ...(readStored(name) as object | undefined),
    files: Object.fromEntries(files),
    basis,
    editedAt: Date.now(),
  };
  const reason = isUnreadable(name) ? "newer" : writeStored(name, value);
  if (!reason) return clearUnsaved(name);

  unsavedDrafts.set(name, { draft, reason });
  addEventListener("beforeunload", confirmUnload);
}

export function deleteDraft(name: string): void {
  clearUnsaved(name);
  if (!isUnreadable(name)) removeStored(name);
}

function clearUnsaved(name: string): void {
  unsavedDrafts.delete(name);
  if (unsavedDrafts.size === 0) removeEventListener("beforeunload", confirmUnload);
}

function isUnreadable(name: string): boolean {
  const stored = readStored(name);
  return stored !== undefined && parseDraft(stored) === undefined;
}

export function computeBasis({ starter, given }: CourseFiles): Basis {
  const files = [...prefixPaths("starter", starter), ...prefixPaths("given", withoutLabels(given))];
  return Object.fromEntries(files.map(([path, text]) => [path, fingerprint(text)]));
}

/** 32-bit FNV-1a. It detects changes, and isn't meant to resist attacks. */
export function fingerprint(text: string): string {
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193) >>> 0;
  return hash.toString(36);
}

export function areFilesEqual(some: Files, others: Files): boolean {
  return some.size === others.size && [...some].every(([path, text]) => others.get(path) === text);
}

export function isStringRecord(value: unknown): value is Readonly<Record<string, string>> {
  return typeof value === "object" && value !== null && Object.values(value).every((text) => typeof text === "string");
}

function parseDraft(stored: unknown): Draft | undefined {
  const { files, basis } = (stored ?? {}) as { readonly files?: unknown; readonly basis?: unknown };
  return isStringRecord(files) && isStringRecord(basis) ? { files: new Map(Object.entries(files)), basis } : undefined;
}

function prefixPaths(folder: string, texts: Readonly<Record<string, string>>): [string, string][] {
  return Object.entries(texts).map(([path, text]) => [`${folder}/${path}`, text]);
}

/** The given files that concern a learner. `labels.json` and `tables.json` only concern the diagrams. */
export function withoutLabels({
  "labels.json": _labels,
  "tables.json": _tables,
  ...given
}: CourseFiles["given"]): CourseFiles["given"] {
  return given;
}
