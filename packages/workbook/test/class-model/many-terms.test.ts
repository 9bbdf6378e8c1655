/**
 * More random terms than the gate has time for.
 *
 * @module-tag thorough
 * @module-tag release
 */
import { test } from "vitest";
import { stubCourse } from "../class-course.ts";
import { checkAudiences, setups } from "./audience.ts";
import { forms } from "./importers.ts";
import { checkMerges } from "./merges.ts";
import { checkTerms, platforms } from "./terms.ts";
import { checkUploads } from "./uploads.ts";

stubCourse();

const cases = platforms.flatMap((platform, index) =>
  [1, 2, 3].map((round) => ({ platform, seed: 10 * round + index })),
);

test.for(cases)("on $platform, with the seed $seed, every command keeps the invariants", async ({ platform, seed }) => {
  await checkTerms(platform, { seed, numRuns: 2 });
});

test.for(forms)("%s gets our grades or the student is listed, and no other cell changes", async (form) => {
  await checkUploads(form, { seed: 10 + forms.indexOf(form), numRuns: 3 });
});

const merges = cases.filter(({ platform }) => platform !== "git");

test.for(merges)(
  "on $platform, with the seed $seed, no merge undoes anything in silence",
  async ({ platform, seed }) => {
    await checkMerges(platform, { seed, numRuns: 3 });
  },
);

test.for(setups)("no file shows a student what is another's: %j", async (setup) => {
  await checkAudiences(setup, { seed: 10 + setups.indexOf(setup), numRuns: 3 });
});
