/** Experiments: scratch protocols that a reader can edit without touching their own files. */
import protocols from "virtual:workbench/broken";
import { loadExercise } from "../assets/assets.ts";
import type { BuggyProtocol, WorkbenchExercise } from "../grader/messages.ts";
import { fetchCompressed } from "../supervision/download.ts";
import { readWork } from "./open-store.ts";

/** The experiment on a copy of the learner's files. All others are named after a buggy protocol. */
const copyExperiment = "copy";

/** An exercise with different starter files. */
export interface Experiment {
  readonly exercise: WorkbenchExercise;
  /** Its draft's name in the storage. */
  readonly name: string;
  readonly introduction: string;
  /** The file to show first. */
  readonly initialFile?: string | undefined;
  /** A requirement id, to grade only that one. */
  readonly requirementId?: string;
}

export async function loadExperiment(id: string, experiment: string): Promise<Experiment> {
  const name = `${id}:${experiment}`;
  const exercise = await loadExercise(id);

  if (experiment === copyExperiment) {
    const learnerFiles = (await readWork(id)) ?? new Map(Object.entries(exercise.starter));
    const hasTodo = [...learnerFiles.values()].some((text) => /^\s*todo\(/m.test(text));
    const introduction = hasTodo
      ? "This is a copy of your files, which aren't finished yet. Solve the exercise first."
      : "This is a copy of your files. Break whatever you like: the originals won't change.";
    return { exercise: { ...exercise, starter: Object.fromEntries(learnerFiles) }, name, introduction };
  }

  const response = await fetchCompressed(protocols[name.replace(":", "/")]!);
  const { files, mistake, buggyFile: initialFile, fails: requirementId }: BuggyProtocol = await response.json();
  const introduction = `This protocol has a bug: it ${mistake}. Fix the code so that the failing run can't happen. Your own files won't change.`;
  return { exercise: { ...exercise, starter: files }, name, introduction, initialFile, requirementId };
}
