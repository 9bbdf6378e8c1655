/** The `green` marker: lists the visible requirements that pass ("turn green") once the surrounding step is done. */

import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { listNames } from "@workbook/compiler/internal/file-names";
import { readExercise } from "@workbook/grading";
import { parseLesson } from "@workbook/grading/internal/lesson";
import { expectArgs, type Producer } from "../producer.ts";
import { listRequirements, parse, type RequirementCall } from "../syntax.ts";

export const green: Producer = {
  name: "green",
  usage: "green:",
  isBlock: false,
  needsSolutions: () => false,
  produce(marker, { root, page }) {
    expectArgs(green, marker, 0);
    const exercise = posix.basename(posix.dirname(page));
    const number = findStepNumber(readFileSync(join(root, page), "utf8"), marker.line);
    const step = number === undefined ? undefined : readExercise(root, exercise).steps?.[number - 1];
    if (!step) throw new Error("move this marker below the heading of a step that exercise.json lists");
    const visible = readRequirements(join(root, "exercises", exercise, "test"));
    const calls = Object.keys(step.requirements).flatMap((id) => visible.filter((call) => call.id === id));
    return { text: calls.map(describeRequirement).join(" · ") };
  },
};

/** The number of the step that a line of a lesson is in. */
function findStepNumber(lesson: string, line: number): number | undefined {
  const { sections, steps } = parseLesson(lesson);
  const section = sections.findLast((candidate) => candidate.line <= line);
  return steps.find((step) => step.line === section?.line)?.number;
}

export function describeRequirement({ id, title }: RequirementCall): string {
  return title ? `${title} (\`${id}\`)` : `\`${id}\``;
}

export function readRequirements(folder: string): RequirementCall[] {
  return listNames(folder, { recursive: true })
    .filter((file) => file.endsWith(".test.ts"))
    .flatMap((file) => listRequirements(parse(file, readFileSync(join(folder, file), "utf8"))));
}
