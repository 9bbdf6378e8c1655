/** What an exercise offers once it's solved. */
import { readBlackBoxes } from "@workbook/grading";
import { findSection, readParsedLesson } from "@workbook/grading/internal/lesson";

export interface Practice {
  /** True if the lesson has a "What if?" section. */
  readonly hasQuestions: boolean;
  readonly hasHunts: boolean;
  /** False if the learner writes only functions, which have no schedules. */
  readonly hasSchedules: boolean;
}

export function findPractice(root: string, id: string): Practice {
  const protocols = readProtocols(root, id);

  return {
    hasQuestions: findSection(readParsedLesson(root, id), "what-if") !== undefined,
    hasHunts: protocols.some(({ run }) => run !== undefined),
    hasSchedules: protocols.length > 0,
  };
}

/**
 * Lists the exercise's correct and buggy implementations. The buggy ones are patches to the reference solution, and one
 * that no longer applies mustn't spoil a passing grade, so errors are left to `npm run check`.
 */
function readProtocols(root: string, id: string): ReturnType<typeof readBlackBoxes> {
  try {
    return readBlackBoxes(root, id);
  } catch {
    return [];
  }
}
