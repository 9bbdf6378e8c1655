/** The configuration that makes a new exercise and its solution npm workspaces. An author needn't edit it. */
import { createSharedScripts } from "@workbook/course/internal/exercise-scripts";
import { formatJson } from "@workbook/course/internal/json";
import type { File } from "./example.ts";

export function workspaceFiles(id: string): File[] {
  return [
    [`exercises/${id}/package.json`, formatJson(exerciseManifest(id))],
    [`exercises/${id}/tsconfig.json`, tsconfig('"given", "src", "test", "grading"')],
    [`exercises/${id}/vitest.config.ts`, vitestConfig],
    [`solutions/${id}/package.json`, formatJson(solutionManifest(id))],
    [`solutions/${id}/tsconfig.json`, tsconfig('"src", "variants"')],
    [`solutions/${id}/turbo.json`, '{ "extends": ["//"], "tasks": { "test": { "cache": true } } }\n'],
  ];
}

/** The version of every workspace, whatever that of the course. */
const version = "0.1.0";

const common = { version, private: true, license: "MIT", type: "module" };

function dependOn(...names: readonly string[]): Record<string, string> {
  return Object.fromEntries(names.map((name) => [`@workbook/${name}`, version]));
}

function typecheckScripts(program: string): Record<string, string> {
  return { typecheck: `run-source ../../packages/tools/src/tasks/${program}`, check: "npm run typecheck --" };
}

function exerciseManifest(id: string): object {
  return {
    name: `@workbook/${id}`,
    ...common,
    // TypeScript falls back to the starter in a fresh clone, which has no src/ yet.
    imports: { "#submission/*": ["./src/*", "./starter/*"], "#given/*": "./given/*" },
    exports: { "./given/*": "./given/*", "./starter/*": "./starter/*" },
    scripts: {
      test: "vitest run",
      dev: "vitest",
      ...typecheckScripts("check-types.ts"),
      grade: `run-source ../../packages/workbook/src/main.ts grade ${id}`,
      ...createSharedScripts(),
    },
    dependencies: dependOn("checker", "grading", "harness", "properties", "simulator"),
    devDependencies: { ...dependOn("course"), vitest: "*" },
  };
}

function solutionManifest(id: string): object {
  const prove = "run-source ../../packages/tools/src/tasks/prove-exercise.ts";
  return {
    name: `@workbook/solution-${id}`,
    ...common,
    imports: { "#submission/*": "./src/*", "#reference/*": "./src/*", "#given/*": `@workbook/${id}/given/*` },
    scripts: {
      test: `run-source ../../packages/workbook/src/main.ts grade ${id} --solution`,
      ...typecheckScripts("check-solution-types.ts"),
      prove,
      "prove-rest": `${prove} rest`,
      "prove-variants": `${prove} variants`,
    },
    dependencies: dependOn(id, "grading", "harness"),
  };
}

/** Biome keeps short lists on one line, which `JSON.stringify` doesn't. */
const tsconfig = (folders: string) => `{
  "extends": "../../tsconfig.base.json",
  "compilerOptions": {
    "types": ["node"]
  },
  "include": [${folders}]
}
`;

/**
 * The launcher replaces the expression for a module's own URL wherever it appears in a source file, even in a string.
 * The template below needs it literally, so it's assembled from parts.
 */
const ownUrl = ["import", "meta", "url"].join(".");

const vitestConfig = `/** Makes this exercise a Vitest project: \`npm test\` here runs its requirements against \`src/\`. */
import { defineExercise } from "@workbook/course/vitest";

export default defineExercise(${ownUrl});
`;
