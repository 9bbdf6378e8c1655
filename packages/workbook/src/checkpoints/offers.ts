/** Tells a learner who is stuck what help there is: hints, a step's recipe, and its checkpoint. */
import { root } from "@workbook/course/internal/installation";
import { npmRun, readHints } from "@workbook/grading/course";
import { readParsedLesson, type Step } from "@workbook/grading/internal/lesson";
import { bold, dim } from "../output/colours.ts";
import { findLearnerStep, findStepToOffer } from "./access.ts";

/** Names an exercise's hints, and says how to read one. */
export function listHints(id: string, number: string): string {
  const names = readHints(root, id).map(({ name }) => name);
  const listing =
    names.length === 0
      ? [`${id} has no hints of its own. If a shared hint fits a failure, the grade shows it.`]
      : [
          `${bold(id)} has hints on: ${names.join(", ")}`,
          dim(`to read one: ${npmRun(root, "hint")} -- ${number} ${names[0]}`),
        ];
  return [...listing, ...offerRecipe(id, number).map((offer) => dim(offer))].join("\n");
}

export function findStep(id: string, number: number): Step | undefined {
  return readParsedLesson(root, id).steps.find((step) => step.number === number);
}

/** A line that says how to see the recipe of the learner's step, if it has one. */
export function offerRecipe(id: string, number: string, step = findLearnerStep(id)): string[] {
  if (!findStep(id, step)?.recipe) return [];
  return [`for the recipe of step ${step}: ${npmRun(root, "hint")} -- ${number} --step ${step}`];
}

export function offerCheckpoint(id: string, number: string): string[] {
  const step = findStepToOffer(id);
  if (step === undefined) return [];
  return [
    `still stuck? See what step ${step} changes: ${npmRun(root, "diff")} -- ${number} --step ${step}`,
    `or take its code, with a backup of yours: ${npmRun(root, "reset")} -- ${number} --checkpoint ${step}`,
  ];
}
