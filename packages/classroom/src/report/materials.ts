/** Loads a task's lesson, starter, reference solution and known bugs, once for all the pages of a report. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { markCitedSteps } from "@workbook/grading/citation";
import { readExercise, readLesson, readQuestions } from "@workbook/grading/course";
import { diagnose, type Graded, type Lesson } from "@workbook/grading/feedback";
import { memoize, starterFolder } from "@workbook/intake/internal";
import { type Files, readTexts } from "../storage/read-texts.ts";
import { readSuspects } from "./likely-bugs.ts";
import type { Report } from "./page.ts";
import { readReference, renderNotes } from "./sources.ts";

type Materials = ReturnType<typeof readMaterials>;

const readers = new WeakMap<Report, (task: string) => Materials>();

export function getMaterials(report: Report, task: string): Materials {
  const read = readers.get(report) ?? memoize((id: string) => readMaterials(report.root, id));
  readers.set(report, read);
  return read(task);
}

function readMaterials(root: string, task: string) {
  // A class can outlive an exercise, which then has no rules and no hints.
  const exists = existsSync(join(root, "exercises", task, "exercise.json"));
  const lesson: Lesson = exists ? readLesson(root, task) : { steps: [], rules: {}, hints: [] };
  const reference = readReference(root, task);
  const mutants = tryReadMutants(root, task, reference);
  const questions = readQuestions(root, task);

  return {
    title: exists ? readExercise(root, task).title : task,
    lesson,
    withDiagnosis: memoize((record: Graded) => addDiagnosis(lesson, record)),
    starter: readTexts(starterFolder(root, task)),
    reference,
    notes: renderNotes(root, task),
    mutants,
    /** The mutants that come with a question to ask a student with that bug. */
    knownBugs: mutants.flatMap((mutant) => {
      const question = questions.get(mutant.name);
      return question === undefined ? [] : { ...mutant, question };
    }),
  };
}

/**
 * Works out which rule of the lesson a failing run breaks, and in which events. A stored run has the events that the
 * lesson cited back then, which needn't go with today's rule.
 *
 * It uses a copy of the run to save memory: `diagnose` caches data for as long as the run's steps are alive, and the
 * originals live until the report is done.
 */
function addDiagnosis(lesson: Lesson, record: Graded): Graded {
  const { run, id } = record;
  if (!run?.violation) return { ...record, diagnosis: diagnose(lesson, record) };

  const { citedSteps: _stored, ...violation } = run.violation;
  const copy = markCitedSteps(lesson, { ...run, violation, steps: [...run.steps] }, id);
  return { ...record, run: { ...copy, steps: run.steps }, diagnosis: diagnose(lesson, { ...record, run: copy }) };
}

/** Reads the mutants, which are buggy versions of the reference. */
function tryReadMutants(root: string, task: string, reference: Files) {
  try {
    return readSuspects(root, task, reference);
  } catch {
    // Mutants are patches, which may not fit a reference that an instructor has edited. That mustn't hold up grades.
    return [];
  }
}
