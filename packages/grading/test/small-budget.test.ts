/**
 * No correct solution's grade depends on the budget of work.
 *
 * @module-tag thorough
 * @module-tag release
 */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { readVariants, type Target } from "@workbook/compiler";
import { expect, test } from "vitest";
import { runCourseRequirements } from "../src/run/run-requirements.ts";

const root = join(import.meta.dirname, "../../..");
const exercises = readdirSync(join(root, "solutions")).filter((name) => /^\d\d-/.test(name));

test("each reference, and the first variant of each exercise, passes with a tenth of the budget", async () => {
  const listTargets = (id: string) => {
    const variants = readVariants(root, id).map(({ name }): Target => ({ kind: "variant", name }));
    return [{ kind: "solution" } as const, ...variants.slice(0, 1)].map((target) => ({ target, budgetScale: 0.1 }));
  };
  const targets = Object.fromEntries(exercises.map((id) => [id, listTargets(id)]));
  const { records, errors } = await runCourseRequirements({ root, version: "0.0.0", executor: "in-process", targets });

  const failures = records.filter(({ status }) => status !== "passed");
  expect([...errors, ...failures.map(({ exercise, target, id, message }) => [exercise, target, id, message])]).toEqual(
    [],
  );
  expect(new Set(records.map(({ exercise }) => exercise))).toEqual(new Set(exercises));

  // With the whole budget, every reference is proved.
  expect(records.some(({ target, unproved }) => target === "solution" && unproved)).toBe(true);
});
