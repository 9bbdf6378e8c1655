/** The Vitest configuration of the exercises. `vitest.config.ts` files and the UI of `npm start` all use it, and so give the same verdicts. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { GradeSettings } from "@workbook/grading";
import { exerciseIds, isTestFile, sourcesIn, workFolder } from "@workbook/grading/course";
import { gradePlugins, gradeTestOptions } from "@workbook/grading/run";
import { isInside } from "@workbook/launcher/internal/files";
import type { Plugin, TestProjectConfiguration, ViteUserConfig } from "vitest/config";
import { learnerFolder, root, version } from "../installation.ts";
import { readyCourse } from "../ready-course.ts";
import { isReady } from "../update/is-ready.ts";
import { scorePlugin } from "./score-plugin.ts";
import { untouchedPlugin } from "./untouched-plugin.ts";

/** True once {@link defineCourse} has checked the starters, so that its projects needn't each check them again. */
let isWholeCourse = false;

/** The settings that grade the learner's `src/` of these exercises. */
export function ownWorkSettings(ids: readonly string[]): GradeSettings {
  const targets = Object.fromEntries(ids.map((id) => [id, [{ target: { kind: "submission" } as const }]]));
  return { root, version, executor: "in-process", targets };
}

/** The configuration of one exercise. It works by itself, and as a project of {@link defineCourse}. */
export function defineExercise(id: string): ViteUserConfig {
  if (!isWholeCourse && !isReady(root)) readyCourse(root);

  const config = defineGrade(ownWorkSettings([id]));
  return { ...config, plugins: [config.plugins, untouchedPlugin(id)], test: { ...config.test, name: id } };
}

/** The configuration of the whole course: a project for each exercise, and any others. */
export function defineCourse(others: readonly TestProjectConfiguration[] = []): ViteUserConfig {
  // Vitest may be the first command to need `src/`. Its watcher is already on when it loads the projects, so this can't wait for them.
  if (!isReady(root)) readyCourse(root);
  isWholeCourse = true;

  const ids = exerciseIds(root);
  const exercises = ids.map((id) => {
    // Vitest reads this as a glob, and the folders above may have brackets in their names.
    const file = `exercises/${id}/vitest.config.ts`;
    // An exercise that was written for an earlier version has no such file.
    return existsSync(join(learnerFolder, file)) ? file : defineExercise(id);
  });
  const extraFolders = others.length > 0 ? [join(learnerFolder, "packages")] : [];
  const { plugin, server, test } = defineWatch(ownWorkSettings(ids), extraFolders);
  return {
    plugins: [plugin, scorePlugin()],
    server,
    test: { ...test, root: learnerFolder, projects: [...exercises, ...others] },
  };
}

/** One project that grades these targets, and runs the learner's own tests. */
export function defineGrade(settings: GradeSettings): ViteUserConfig {
  const { fileParallelism: _, ...options } = gradeTestOptions(settings);
  const { plugin, server, test } = defineWatch(settings);
  const include = Object.keys(settings.targets).map(
    (id) => `exercises/${id}/{src,test}/**/*.{test,spec}.{ts,mts,js,mjs}`,
  );
  return {
    plugins: [...gradePlugins(settings), plugin, scorePlugin()],
    server,
    test: { ...options, ...test, include, provide: { grade: settings, groupsByStep: true } },
  };
}

/** Reruns an exercise's tests when its code changes. Vite's module graph alone can't tell: the model checker loads that code, not the tests. */
function defineWatch({ targets }: GradeSettings, extraFolders: readonly string[] = []) {
  const sources = Object.entries(targets).flatMap(([id, gradedTargets]) => {
    const dirs = gradedTargets.flatMap(({ target: { dir } }) => dir ?? []);
    return [workFolder(root, id), ...dirs].map((folder) => ({ id, folder }));
  });

  // Vitest crashes if a change triggers a run before it has loaded its projects. Its first run sees that change anyway.
  let isStarting = true;
  const plugin: Plugin = {
    name: "workbook:watch",
    // Vite calls the returned function after all of these hooks, including the one in which Vitest loads the projects.
    configureServer: () => () => {
      isStarting = false;
    },
  };
  const testsToRun = (file: string) => {
    if (isStarting) return [];
    const id = sources.find(({ folder }) => isInside(folder, file))?.id;
    return id === undefined ? undefined : findTestFiles(id);
  };

  // Watch only what is needed, because the system limits file watches.
  const watchedFolders = [join(learnerFolder, "exercises"), ...extraFolders, ...sources.map(({ folder }) => folder)];
  const ignored = (path: string) => !watchedFolders.some((folder) => isInside(folder, path) || isInside(path, folder));
  return {
    plugin,
    server: { watch: { ignored } },
    test: { watchTriggerPatterns: [{ pattern: /\.(m?[jt]s|json)$/, testsToRun }] },
  };
}

function findTestFiles(id: string): string[] {
  const folders = ["src", "test"]
    .map((name) => join(learnerFolder, "exercises", id, name))
    .filter((folder) => existsSync(folder));
  const files = folders.flatMap((folder) => sourcesIn(folder).map((path) => join(folder, path)));
  return files.filter(isTestFile);
}
