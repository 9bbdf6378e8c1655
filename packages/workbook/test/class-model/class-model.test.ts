/**
 * One random term on each platform. `many-terms.test.ts` tries more before a release.
 *
 * @module-tag thorough
 */
import { hasGit } from "@workbook/test-kit";
import { test } from "vitest";
import { stubCourse } from "../class-course.ts";
import { checkTerms, platforms } from "./terms.ts";

stubCourse();

test.for(platforms)("on %s, every command keeps the invariants of a class", async (platform, { skip }) => {
  skip(platform === "git" && !hasGit, "needs Git");
  await checkTerms(platform, { seed: platforms.indexOf(platform), numRuns: 1 });
});
