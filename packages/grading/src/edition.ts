/**
 * Internal: `edition.json`, which records the version and the visible requirements of a student's copy of the course
 * (an edition), so that class grading can notice a difference from the instructor's. It's next to an exercise's `src`,
 * both in a learner's edition and in a packed archive.
 *
 * @packageDocumentation
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { computedIds, hashRequirements } from "@workbook/compiler";
import { listNames } from "@workbook/compiler/internal/file-names";
import * as z from "zod";
import { readExercise } from "./exercise.ts";
import { isCourseFile } from "./run/requirement-files.ts";

export { resolveCourseImport } from "@workbook/compiler";

export const editionFile = "edition.json";

/** The `schema` of the file. Version 0.2.0 wrote none, and ignores it. */
export const editionFormat = "workbook.edition/1";

/** A student can edit this file, so it may flag a submission for the instructor, but it never changes a grade. */
export const editionSchema = z.object({
  version: z.string().max(40).optional(),
  commit: z.string().max(40).optional(),
  /** The hash of each visible requirement, by id. */
  requirements: z.record(z.string(), z.string()).optional(),
  /** The requirements that the packed code passed in the student's own grade. */
  passed: z.array(z.string()).optional(),
});
export type Edition = z.infer<typeof editionSchema>;

/** What to write to the file. */
export function withEditionFormat(edition: Edition): Edition & { readonly schema: string } {
  return { schema: editionFormat, ...edition };
}

export type RequirementHashes = Readonly<Record<string, string>>;

export function hashVisibleRequirements(root: string, id: string): RequirementHashes {
  const folder = join(root, "exercises", id, "test");
  const sources = existsSync(folder) ? listNames(folder).map((name) => join(folder, name)) : [];
  const files = sources.filter((file) => file.endsWith(".test.ts") && isCourseFile(root, file));
  if (files.length === 0) return {};

  return hashRequirements(root, files, String(readExercise(root, id).deliverAfterRestart));
}

/** Whether two versions of an exercise differ in a requirement, or only one has it. */
export function differsIn(id: string, left: RequirementHashes, right: RequirementHashes): boolean {
  return (left[id] ?? left[computedIds]) !== (right[id] ?? right[computedIds]);
}
