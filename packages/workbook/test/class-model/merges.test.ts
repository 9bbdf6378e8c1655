/**
 * Random decisions in two clones of a class. `many-terms.test.ts` tries more before a release.
 *
 * @module-tag thorough
 */
import { hasGit } from "@workbook/test-kit";
import { test } from "vitest";
import { stubCourse } from "../class-course.ts";
import { checkMerges } from "./merges.ts";

stubCourse();

test.skipIf(!hasGit).for(["canvas", "moodle"] as const)(
  "on %s, no merge undoes a decision in silence, or brings back a forgotten student (needs Git)",
  (platform) => checkMerges(platform, { seed: platform === "canvas" ? 7 : 10, numRuns: 2 }),
);
