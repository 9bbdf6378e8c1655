/**
 * Each exercise is a project: `npx vitest run exercises/01` tests your code of exercise 01. The workbook's own tests
 * are added only when they are asked for, as in `npx vitest run --project harness`.
 */
import { fileURLToPath } from "node:url";
// biome-ignore lint/correctness/noUndeclaredDependencies: turbo would make a workspace that the root depends on an input of every task
import { defineCourse } from "@workbook/course/vitest";
import { mergeConfig } from "vitest/config";
import { requestedProjects } from "./packages/tools/src/test/projects.ts";

const course = defineCourse(requestedProjects(fileURLToPath(new URL(".", import.meta.url))));
const coverage = {
  include: ["packages/*/src/**/*.ts"],
  exclude: ["**/*.d.ts"],
  reporter: ["text-summary", "html"],
  reportsDirectory: ".workbook/coverage",
};

export default mergeConfig(course, { test: { coverage } });
