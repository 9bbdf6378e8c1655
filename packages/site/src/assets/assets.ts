/** Loads the workbench's assets on demand: exercises, reference solutions, checkpoints, and the workers' scripts. */

import checkpoints from "virtual:workbench/checkpoints";
import exercises from "virtual:workbench/exercises";
import programUrls, { totalBytes } from "virtual:workbench/programs";
import references from "virtual:workbench/references";
import { shallowRef } from "vue";
import { Bundler } from "../bundler/bundler.ts";
import type { Files } from "../files/drafts.ts";
import type { GraderPrograms } from "../grader/grader.ts";
import type { WorkbenchExercise } from "../grader/messages.ts";
import { fetchCompressed } from "../supervision/download.ts";

export const exerciseIds: readonly string[] = Object.keys(exercises);

export function hasExercise(id: string): boolean {
  return id in exercises;
}

export async function loadExercise(id: string): Promise<WorkbenchExercise> {
  return (await fetchCompressed(exercises[id]!)).json();
}

/** A class's site has no reference solutions. */
export function hasReference(id: string): boolean {
  return id in references;
}

/** The reference solution by path below `src`. The page offers it only after the learner has solved the exercise. */
export async function loadReference(id: string): Promise<Readonly<Record<string, string>>> {
  return (await fetchCompressed(references[id]!)).json();
}

/** The starter, and then the code after each step. The page offers it only after the last level of a hint. */
export async function loadCheckpoints(id: string): Promise<readonly Files[]> {
  const list: Record<string, string>[] = await (await fetchCompressed(checkpoints[id]!)).json();
  return list.map((files) => new Map(Object.entries(files)));
}

/** How much of the workers' scripts has arrived; `undefined` unless they are downloading. */
export const programsProgress = shallowRef<{ readonly loadedBytes: number; readonly totalBytes: number }>();

let programsPromise: Promise<GraderPrograms> | undefined;

/**
 * Loads the grader's and the bundler's scripts, once for all workbenches on a page. A failed attempt is retried on the
 * next call.
 */
export function loadPrograms(): Promise<GraderPrograms> {
  programsPromise ??= fetchPrograms().catch((error: unknown) => {
    programsPromise = undefined;
    throw error;
  });
  return programsPromise;
}

async function fetchPrograms(): Promise<GraderPrograms> {
  const bytesByName = new Map<string, number>();
  let isOver = false;
  const fetchProgram = (name: string) =>
    fetchCompressed(programUrls[name]!, (bytes) => {
      bytesByName.set(name, bytes);
      const loadedBytes = [...bytesByName.values()].reduce((sum, each) => sum + each);
      // When one download fails, the others go on.
      if (!isOver) programsProgress.value = { loadedBytes, totalBytes };
    });

  try {
    const [bundler, grader, wasm] = await Promise.all([
      fetchProgram("bundler").then((file) => file.text()),
      fetchProgram("grader").then((file) => file.text()),
      fetchProgram("wasm").then((file) => file.arrayBuffer()),
    ]);
    return { bundler: new Bundler(bundler, wasm), grader };
  } finally {
    isOver = true;
    programsProgress.value = undefined;
  }
}
