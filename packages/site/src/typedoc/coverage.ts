/** Checks that the API reference has every name that the course's exercises and guides import. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { listNames } from "@workbook/compiler/internal/file-names";
import { exerciseIds, readExercise } from "@workbook/grading";
import { type Entry, listImports } from "./entries.ts";

/** @throws Error that lists the names without an entry */
export function checkCoverage(root: string, entries: readonly Entry[]): void {
  const known = new Set(entries.map(({ module, name }) => `${module} ${name}`));
  // A learner's edition has `protocols` only as a black box, which gets no page.
  const blackBox = existsSync(join(root, "packages/protocols/src/index.d.ts")) ? "protocols" : undefined;
  const isDocumented = (module: string) => !module.includes("/") && module !== blackBox;
  const findGaps = (folder: string, extension: string, exercise?: string) =>
    (existsSync(join(root, folder)) ? listNames(join(root, folder)) : [])
      .filter((file) => file.endsWith(extension))
      .flatMap((file) =>
        listImports(readFileSync(join(root, folder, file), "utf8")).flatMap(({ module, name }) => {
          const owner = module.startsWith("#given/") ? exercise : module;
          // An entry such as `properties/internal/anomalies`, or another exercise's file, has no page.
          const hasPage = module.startsWith("#given/") ? exercise !== undefined : isDocumented(module);
          return hasPage && !known.has(`${owner} ${name}`) ? `  ${folder}/${file}: ${name} from ${module}` : [];
        }),
      );

  // An instructor's exercise may import any export, also one that the reference doesn't show.
  const exercises = exerciseIds(root).filter((id) => readExercise(root, id).strict);
  const gaps = [
    ...exercises.flatMap((id) => findGaps(`exercises/${id}/starter`, ".ts", `exercises/${id}`)),
    ...exercises.flatMap((id) =>
      ["given", "test", "grading"].flatMap((part) => findGaps(`exercises/${id}/${part}`, ".ts")),
    ),
    ...["docs", "docs/instructors"].flatMap((folder) => findGaps(folder, ".md")),
  ];
  if (gaps.length === 0) return;

  const advice = "Correct each name, or move it to a public group of its package's index.ts.";
  throw new Error(`These imports have no entry in the API reference:\n${gaps.join("\n")}\n${advice}`);
}
