/**
 * A lesson's path: the parts that the primary button leads through. It runs from the opening to the summary, and ends
 * at "What if?".
 */
import { computed, shallowRef, watch } from "vue";
import { readStored, writeStored } from "../../page/storage.ts";
import type { LessonPart } from "./lesson-parts.ts";
import type { LessonPosition } from "./lesson-position.ts";

/** The part to open on the way to a step: the first section that lies between, or else the step itself. */
export function findNextStop(parts: readonly LessonPart[], from: LessonPart, step: LessonPart): LessonPart {
  const between = parts.slice(parts.indexOf(from) + 1, parts.indexOf(step));
  return between.find(({ kind }) => kind !== "step" && kind !== "rules") ?? step;
}

/** The path after the last step. Without a summary, that's just the experiments and "What if?". */
export function listEnding(parts: readonly LessonPart[]): LessonPart[] {
  const laterParts = parts.slice(parts.findLastIndex(({ kind }) => kind === "step") + 1);
  const summaryIndex = laterParts.findIndex(({ kind }) => kind === "summary");
  return laterParts.filter(({ kind }, index) => index <= summaryIndex || kind === "experiment" || kind === "what-if");
}

/**
 * Tracks which parts of the ending the learner has seen with the exercise solved. An experiment counts once they have
 * graded it, or have left it for another part.
 */
export function useEnding(exercise: string, { parts, part }: LessonPosition, isSolved: () => boolean) {
  // Earlier versions stored only experiments in this list.
  const storageName = `${exercise}:opened-experiments`;
  const stored = readStored(storageName);
  const seenAnchors = shallowRef<readonly unknown[]>(Array.isArray(stored) ? stored : []);
  const unseen = computed(() =>
    listEnding(parts.value).filter(({ anchors }) => !seenAnchors.value.includes(anchors[0])),
  );

  const markSeen = (seen: LessonPart | undefined) => {
    if (!isSolved() || !seen || !unseen.value.includes(seen)) return;
    seenAnchors.value = [...seenAnchors.value, seen.anchors[0]];
    writeStored(storageName, seenAnchors.value);
  };
  watch([part, isSolved], ([opened], [left]) => {
    if (left !== opened && opened?.kind !== "rules") markSeen(left);
    if (opened?.kind !== "experiment") markSeen(opened);
  });

  return { next: computed(() => unseen.value[0]), markSeen };
}
