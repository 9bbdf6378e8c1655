/**
 * An esbuild plugin for a course from which an exercise was removed. An import of that exercise would fail the build of
 * the whole program. It becomes a module that throws instead, so that only the commands that load it fail.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";

const exerciseImport = /^@workbook\/(solution-)?(\d\d-[^/]+)/;
const namespace = "removed-exercise";

/** Adds each missing path to `missingPaths`. They're inputs of the build, which is stale once the exercise is back. */
export function removedExercisesPlugin(root, missingPaths) {
  return {
    name: namespace,
    setup({ onResolve, onLoad }) {
      onResolve({ filter: exerciseImport }, ({ path }) => {
        const [, isSolution, id] = exerciseImport.exec(path);
        const folder = join(root, isSolution ? "solutions" : "exercises", id);
        const missingPath = [folder, join(folder, "package.json")].find((each) => !existsSync(each));
        if (missingPath === undefined) return undefined;
        missingPaths.add(missingPath);
        return { path: id, namespace };
      });
      onLoad({ filter: /./, namespace }, ({ path: id }) => {
        const message = `this needs exercise ${id}, which this course doesn't have; restore its folders to use it`;
        // CommonJS, because esbuild doesn't check the names that are imported from it.
        return { contents: `module.exports = {}; throw new Error(${JSON.stringify(message)});` };
      });
    },
  };
}
