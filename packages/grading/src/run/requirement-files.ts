/** Finds and classifies the test files that define an exercise's requirements. */
import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { demonstrationFolder, homeOf, isFile, outlineTest, sourcesIn, testOnlyMethods } from "@workbook/compiler";
import { listNames } from "@workbook/compiler/internal/file-names";
import { readSource } from "@workbook/compiler/target";
import { type GradedTarget, type GradeSettings, locateRequirement } from "@workbook/grading-core";
import { exerciseIds, readExercise } from "../exercise.ts";

/**
 * The files that a grade needs: exercise by exercise, visible requirements before hidden ones, then the requested
 * demonstrations.
 */
export function requirementFiles({ root, targets }: Pick<GradeSettings, "root" | "targets">): string[] {
  const exercises = Object.keys(targets).length === 0 ? exerciseIds(root) : Object.keys(targets).sort();
  return exercises.flatMap((id) => {
    const folder = join(root, "exercises", id);
    // Learners see the requirements in `test/`, and may add their own.
    const testFolder = join(homeOf(root), "exercises", id, "test");
    const demonstrations = listDemonstrationFiles(targets[id] ?? []).map((path) => join(folder, path));
    return [...listTests(testFolder), ...hiddenFiles(root, id), ...new Set(demonstrations)];
  });
}

/** The files of the demonstrations that these targets name, relative to their exercise. */
export function listDemonstrationFiles(targets: readonly GradedTarget[]): string[] {
  return targets.flatMap(({ target, demonstration }) => {
    const name = demonstration ?? (target.kind === "solution" ? target.name : undefined);
    return name === undefined ? [] : [`${demonstrationFolder}/${name}.test.ts`];
  });
}

/** The files of an exercise's hidden requirements; none in a learner's edition. */
export function hiddenFiles(root: string, exerciseId: string): string[] {
  return listTests(join(root, "exercises", exerciseId, "grading"));
}

/** A learner's own test files for an exercise: all in `test/` except the course's `visible.test.ts`. */
export function ownTests(root: string, exerciseId: string): string[] {
  const folder = join(homeOf(root), "exercises", exerciseId, "test");
  return listTests(folder).filter((file) => basename(file) !== "visible.test.ts");
}

/**
 * True unless a learner has added this file. An author may split the visible requirements among several files, so a
 * file also counts if it defines a requirement of the exercise's steps.
 */
export function isCourseFile(root: string, file: string): boolean {
  const { exercise, visibility } = locateRequirement(file);
  if (visibility === "hidden" || basename(file) === "visible.test.ts") return true;

  const ids = readExercise(root, exercise).steps?.flatMap(({ requirements }) => Object.keys(requirements));
  const requirements = outlineTest(readSource(file))?.requirements ?? [];
  if (!ids) return requirements.some(({ points = 0 }) => points > 0);

  // A learner may have begun with a copy of a visible requirement.
  const visibleFiles = listTests(dirname(file)).filter((other) => basename(other) === "visible.test.ts");
  const isCopy = (id: string) => visibleFiles.some((other) => definesRequirement(readSource(other), id));
  return requirements.some(({ id }) => id !== undefined && ids.includes(id) && !isCopy(id));
}

/** True if the source of a test file defines the requirement with this id. */
export function definesRequirement(source: string, id: string): boolean {
  return outlineTest(source)?.requirements.some((requirement) => requirement.id === id) ?? false;
}

function listTests(folder: string): string[] {
  if (!existsSync(folder)) return [];
  const names = listNames(folder).filter((name) => name.endsWith(".test.ts"));
  return names.sort().map((name) => join(folder, name));
}

/** True if a test file, or a helper that it imports, uses more of Vitest than plain `expect`. */
export function needsVitest(file: string): boolean {
  // Starting the parser would delay every grade, and usually nothing in the folder gives a reason to.
  const folder = dirname(file);
  const nearbyFiles = new Set([file, ...sourcesIn(folder).map((path) => join(folder, path))]);
  const mayNeedVitest = [...nearbyFiles].some((path) => mayUseTestApi(readSource(path)));
  if (!mayNeedVitest) return false;

  const files = new Set([file]);
  for (const path of files) {
    const text = readSource(path);
    const outline = outlineTest(text);
    if (outline?.usesTestApi ?? mayUseTestApi(text)) return true;

    const localImports = outline?.imports.filter((name) => name.startsWith("./")) ?? [];
    for (const name of localImports) {
      const stem = join(dirname(path), name);
      const helper = [stem, `${stem.replace(/\.js$/, "")}.ts`, `${stem}.js`, join(stem, "index.ts")].find(isFile);
      if (helper !== undefined) files.add(helper);
    }
  }
  return false;
}

/** False if the text lacks every word that a use of the test API needs. Otherwise only the syntax tree can tell. */
function mayUseTestApi(text: string): boolean {
  const rest = text.replace('import { expect } from "vitest";', "");
  const words = ["vitest", "Snapshot(", ...testOnlyMethods.map((method) => `.${method}(`)];
  return words.some((word) => rest.includes(word));
}

/** True if a file has only plain Vitest tests, such as `describe` and `it`, and defines no requirement. */
export function isPlainTest(file: string): boolean {
  const text = readSource(file);
  const outline = outlineTest(text);
  // A file with a syntax error has no tree.
  if (!outline) return mayUseTestApi(text) && !text.includes("requirement(");
  return outline.usesTestApi && outline.requirements.length === 0;
}
