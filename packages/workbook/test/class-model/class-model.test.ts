/**
 * One random term on each platform. `many-terms.test.ts` tries more before a release.
 *
 * @module-tag thorough
 * @module-tag classes
 */
import { hasGit } from "@workbook/test-kit";
import { test, vi } from "vitest";
import { checkTerms, platforms } from "./terms.ts";

// Hashing the real grader would take most of each command's time.
vi.mock(import("../../../classroom/src/grade/grader-hash.ts"), async (importOriginal) => ({
  ...(await importOriginal()),
  graderHash: () => "grader",
}));

test.for(platforms)("on %s, every command keeps the invariants of a class", async (platform, { skip }) => {
  skip(platform === "git" && !hasGit, "needs Git");
  await checkTerms(platform, { seed: platforms.indexOf(platform), numRuns: 1 });
});
