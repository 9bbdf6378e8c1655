/** `npm run bench -- --edits`: what harmless edits cost, and whether any of them changes a grade. */
import { fileURLToPath } from "node:url";
import { findExercises } from "@workbook/grading";
import { runSource } from "@workbook/launcher";
import { root } from "@workbook/workbook";
import { timeCommand } from "../bench/timed-command.ts";
import { formatRow, print } from "../cli/terminal.ts";
import type { Summary } from "./grade.ts";
import { listSurvivors, planTrials, withEditedCode } from "./trials.ts";

/**
 * @param numbers the exercises by number; all if there are none
 * @param only selects rows by their names, such as "02 all" and "02 mutants"
 * @throws Error if a reference loses points, or a mutant passes
 */
export async function tryHarmlessEdits(numbers: readonly string[], only: RegExp): Promise<void> {
  const problems: string[] = [];
  print(formatRow("edits", "points", "proved", "tested", "CPU seconds"));

  for (const id of findExercises(root, numbers)) {
    const [number] = id.split("-");
    const { combinations, mutants, waitingMutants } = planTrials(root, id);

    for (const [combination, edits] of Object.entries(combinations)) {
      const name = `${number} ${combination}`;
      if (!only.test(name)) continue;

      const grade = await withEditedCode({ root, id, edits }, (dir) => timeGrade(id, dir));
      print(formatRow(name, ...[grade.points, grade.proved, grade.tested].map(String), grade.seconds.toFixed(1)));
      problems.push(...grade.problems.map((problem) => `${name}, ${problem}`));
    }

    const mutantTrials = [
      { name: `${number} mutants`, edits: combinations.all, mutants },
      { name: `${number} mutants with ticks`, edits: combinations.ticks, mutants: waitingMutants },
      { name: `${number} mutants with deadlines`, edits: combinations.deadlines, mutants },
    ];
    for (const { name, edits, mutants } of mutantTrials.filter(({ name }) => only.test(name))) {
      const survivors = await listSurvivors({ root, id, edits }, mutants);
      print(formatRow(name, `${mutants.length - survivors.length} of ${mutants.length} fail`));
      problems.push(...survivors.map((survivor) => `${name}: ${survivor} is no longer caught`));
    }
  }

  if (problems.length > 0) throw new Error(`harmless edits have changed a grade:\n${problems.join("\n")}`);
}

async function timeGrade(id: string, dir: string): Promise<Summary & { readonly seconds: number }> {
  const script = fileURLToPath(new URL("grade-main.ts", import.meta.url));
  const { exit, output, processorSeconds } = await timeCommand([process.execPath, runSource, script, root, id, dir]);
  if (exit !== 0) throw new Error(`the grade of ${id} exited with code ${exit}`);

  const [summary = ""] = output.split("\n");
  return { ...JSON.parse(summary), seconds: processorSeconds };
}
