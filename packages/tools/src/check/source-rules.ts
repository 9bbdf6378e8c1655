/** House rules on source files that Biome can't express. The others are in `biome.json`. */
import { lineAt } from "../lessons/marker.ts";
import type { Rule } from "./rule.ts";

/** Unit tests are exempt: their titles say what they are. */
export const firstComment: Rule = {
  title: "a source file starts with a comment that says what it is",
  isStyle: true,
  findings: (project) =>
    project
      .matching(/^(?!packages\/.*\.test\.ts$).*\.m?ts$/)
      .filter((path) => !/^(#![^\n]*\n)?\s*\/\*\*[\s*]*[^\s*/]/.test(project.text(path)))
      .map((path) => ({ path, line: 1, message: "start it with /** what it is */" })),
};

/**
 * grading-core runs in browsers, but the compiler and the sandbox need Node.js. Biome's restricted imports can't exempt
 * types.
 */
export const typeOnlyImports: Rule = {
  title: "grading-core imports only types from the compiler and the sandbox",
  findings: (project) =>
    project.matching(/^packages\/grading-core\/src\/.*\.ts$/).flatMap((path) => {
      const text = project.text(path);
      return [...text.matchAll(/"@workbook\/(compiler|sandbox)\b[^"]*"/g)]
        .filter(({ index }) => !/\b(im|ex)port type\b[^;]*$/.test(text.slice(0, index)))
        .map(({ 0: name, index }) => ({ path, line: lineAt(text, index), message: `it may not import ${name}` }));
    }),
};

/** The packages with a public API. Internal ones have a single audience. */
const libraries = [
  "harness",
  "explorer",
  "simulator",
  "properties",
  "grading",
  "adversary",
  "protocols",
  "postgres",
  "intake",
];

/** The API reference takes the audience of each export from these comments. */
export const groupedExports: Rule = {
  title: `${libraries.join(", ")} list their exports in a group for each audience`,
  findings: (project) =>
    project.matching(new RegExp(`^packages/(${libraries.join("|")})/src/index\\.ts$`)).flatMap((path) => {
      const lines = project.lines(path);
      const index = lines.findIndex((text) => /^export |^\/\/ For .+\.$/.test(text));
      const message = 'add a comment such as "// For learners." before the group';
      return lines[index]?.startsWith("export") ? [{ path, line: index + 1, message }] : [];
    }),
};

export const sourceRules: readonly Rule[] = [firstComment, typeOnlyImports, groupedExports];
