/** The experiments after a lesson's last step. Later lessons build on them, so a solved exercise leads there first. */
import { computed, type Ref, shallowRef, watch } from "vue";
import { readStored, writeStored } from "../page/storage.ts";
import type { LessonPart } from "./lesson-parts.ts";
import type { LessonPosition } from "./lesson-position.ts";

/** The first of them that the learner hasn't opened with the exercise solved. */
export function useNextExperiment(
  exercise: string,
  { parts, part, steps }: LessonPosition,
  isSolved: () => boolean,
): Readonly<Ref<LessonPart | undefined>> {
  const storageName = `${exercise}:opened-experiments`;
  const stored = readStored(storageName);
  const openedAnchors = shallowRef<readonly unknown[]>(Array.isArray(stored) ? stored : []);

  const remaining = computed(() => {
    const laterParts = parts.value.slice(parts.value.indexOf(steps.value.at(-1)!) + 1);
    return laterParts.filter(({ isExperiment, anchors }) => isExperiment && !openedAnchors.value.includes(anchors[0]));
  });

  watch([part, isSolved], ([opened, hasSolved]) => {
    if (!hasSolved || !opened || !remaining.value.includes(opened)) return;
    openedAnchors.value = [...openedAnchors.value, opened.anchors[0]];
    writeStored(storageName, openedAnchors.value);
  });
  return computed(() => remaining.value[0]);
}
