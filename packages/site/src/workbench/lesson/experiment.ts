/** An experiment in the split view: the reader breaks their own solution, grades it, and undoes the change. */
import { computed, shallowRef, watch } from "vue";
import { areFilesEqual, type Files, isStringRecord } from "../../files/drafts.ts";
import { readStored, writeStored } from "../../page/storage.ts";
import type { Workbench } from "../workbench.ts";
import type { LessonPart } from "./lesson-parts.ts";

/** @param lessonPart the part in the Lesson tab */
export function useExperiment(
  exercise: string,
  lessonPart: () => LessonPart | undefined,
  bench: () => Workbench | undefined,
) {
  const storageName = `${exercise}:before-experiment`;
  const stored = readStored(storageName);
  /** The solution from which the reader started. It's stored, so that they can still undo after a reload. */
  const solution = shallowRef<Files | undefined>(isStringRecord(stored) ? new Map(Object.entries(stored)) : undefined);
  const part = computed(() => (lessonPart()?.kind === "experiment" ? lessonPart() : undefined));

  const findSolvedFiles = () => {
    const { results, isOutdated, files } = bench() ?? {};
    return part.value && results?.isSolved.value && !isOutdated?.value ? files?.texts.value : undefined;
  };
  watch(findSolvedFiles, (files) => {
    if (!files) return;
    solution.value = files;
    writeStored(storageName, Object.fromEntries(files));
  });

  /** True while the reader is at an experiment that they began with a solution, and haven't started over since. */
  const isUnderWay = computed(() => {
    // A reset, here or in a terminal, forgets the code that has passed, and a checkpoint replaces it with a step's.
    const passedCode = bench()?.results.passedCode.value;
    const hasSolved = passedCode !== undefined && passedCode.step === undefined;
    return part.value !== undefined && solution.value !== undefined && hasSolved;
  });

  /** True once the broken code has been graded. */
  const canUndo = computed(() => {
    const { files, isOutdated, isGrading } = bench() ?? {};
    if (!isUnderWay.value || !files || isOutdated?.value || isGrading?.value) return false;
    return solution.value !== undefined && !areFilesEqual(files.texts.value, solution.value);
  });

  /** Restores the solution, and grades it. The changed files remain as an earlier version. */
  const undo = () => {
    if (solution.value) bench()?.files.replace(solution.value, "experiment");
    void bench()?.grade();
  };

  return { part, isUnderWay, canUndo, undo };
}
