/** Tells from an exercise's files alone that a grade would find nothing but `todo`s. */
import type { RequirementRecord } from "@workbook/grading";
import { readExercise } from "@workbook/grading/course";
import { describeTodo } from "@workbook/grading/report-text";
import { root } from "../installation.ts";
import { listVerdicts, progressOf, readProgress } from "../progress.ts";
import { isStillStarter, readWorkCode } from "../starter-code.ts";

/** A `todo` whose question has a number, as in `todo("1a: who votes?")`. */
const numberedTodo = /\btodo\(\s*"(\d+[a-z]?: [^"\\]*)"/g;

/**
 * The first `todo` of an untouched exercise, with its file and line; `undefined` if the exercise needs a real grade.
 */
export function describeUntouched(exercise: string): string | undefined {
  try {
    return findFirstTodo(exercise);
  } catch {
    // The grade reports an unreadable file as a failure of this exercise. Here it would stop Vitest's whole run.
    return undefined;
  }
}

function findFirstTodo(exercise: string): string | undefined {
  // Only a `strict` exercise's starter is known to stop at a `todo`. Another may be buggy code to fix.
  if (!readExercise(root, exercise).strict) return undefined;

  // If the learner has gone back to the starter, a grade has to replace the saved points.
  const wasBegun = listVerdicts(progressOf(readProgress(root), exercise)).some(
    ({ status }) => status !== "not-started",
  );
  if (wasBegun || !isStillStarter(root, exercise)) return undefined;

  const texts = [...readWorkCode(root, exercise).values()];
  const questions = texts.flatMap((text) => [...text.matchAll(numberedTodo)].flatMap((match) => match[1] ?? []));
  const [message] = questions.sort((left, right) => left.localeCompare(right, "en", { numeric: true }));
  return message && describeTodo(root, { exercise, message } as RequirementRecord, { kind: "submission" });
}
