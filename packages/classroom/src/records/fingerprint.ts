/** Tells cheaply whether folders have changed, by their files' sizes and dates. */
import { lstatSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { exerciseOf, memoize } from "@workbook/intake/internal";
import { sha256 } from "../grade/results.ts";

/** Links aren't followed. */
export function fingerprint(paths: readonly string[]): string {
  return sha256(paths.flatMap(describeTree).join("\n"), 32);
}

function describeTree(path: string): string[] {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (!stats?.isDirectory()) return stats ? [`${path} ${stats.size} ${stats.mtimeMs}`] : [];

  const names = readdirSync(path).filter((name) => name !== "node_modules" && name !== ".turbo");
  return names.flatMap((name) => describeTree(join(path, name)));
}

/** A process runs one version of the programs. */
const fingerprintPrograms = memoize((root: string) => {
  const packages = ["classroom", "intake", "diagram", "grading", "harness"];
  return fingerprint([join(root, "package-lock.json"), ...packages.map((name) => join(root, "packages", name, "src"))]);
});

/** Covers the programs and the exercises with which a class is collected and shown. */
export function fingerprintCourse(root: string, tasks: readonly string[]): string {
  const exercises = tasks.map(exerciseOf).flatMap((id) => [join(root, "exercises", id), join(root, "solutions", id)]);
  return fingerprintPrograms(root) + fingerprint(exercises);
}
