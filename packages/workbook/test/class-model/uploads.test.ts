/**
 * One random series of uploads for each importer. `many-terms.test.ts` tries more before a release.
 *
 * @module-tag thorough
 */
import { test } from "vitest";
import { stubCourse } from "../class-course.ts";
import { forms } from "./importers.ts";
import { checkUploads } from "./uploads.ts";

stubCourse();

test.for(forms)("%s gets our grades or the student is listed, and no other cell changes", async (form) => {
  await checkUploads(form, { seed: forms.indexOf(form), numRuns: 1 });
});
