/**
 * One random term for each setup. `many-terms.test.ts` tries more before a release.
 *
 * @module-tag thorough
 */
import { hasGit } from "@workbook/test-kit";
import { test } from "vitest";
import { stubCourse } from "../class-course.ts";
import { checkAudiences, setups } from "./audience.ts";

stubCourse();

test.skipIf(!hasGit).for(setups)("no file shows a student what is another's: %j", async (setup) => {
  await checkAudiences(setup, { seed: setups.indexOf(setup), numRuns: 1 });
});
