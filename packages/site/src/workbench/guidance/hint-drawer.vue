<script setup lang="ts">
/**
 * The hints, below the editor so that they stay in view while the learner types: those for the failure first, and then
 * all others.
 */
import { isLessonHint, nameHint, type OfferedHint } from "@workbook/grading/feedback";
import { computed } from "vue";
import MessageText from "../widgets/message-text.vue";
import { revealOpened } from "../widgets/reveal.ts";
import type { Workbench } from "../workbench.ts";
import HintLevels from "./hint-levels.vue";
import StepCheckpoint from "./step-checkpoint.vue";

const { bench } = defineProps<{ bench: Workbench }>();
const { exercise, experiment, results } = bench;
const { viewedNumber, brokenSteps, reached, explanation } = results;
/** Taking a checkpoint discards the grade, but the hint that has offered it stays open. */
const ownHints = computed((previous: readonly OfferedHint[] = []) =>
  results.stage.value === "none" ? previous : (explanation.value?.hints ?? []),
);
const otherHints = computed(() => {
  const shownHints = ownHints.value.flatMap((hint) => (hint.kind === "choice" ? hint.candidates : hint));
  return experiment ? [] : exercise.hints.filter(({ name }) => !shownHints.some((shown) => shown.name === name));
});
/** The step that the reader has open, if it has a checkpoint to offer after the last hint. */
const checkpointStep = computed(() => {
  const viewed = viewedNumber.value;
  // The code of an earlier step would undo the learner's work since.
  const step = brokenSteps.value.includes(viewed) ? reached.value : viewed;
  return !experiment && step > 0 && step <= (exercise.checkpointCount ?? 0) ? step : undefined;
});

function labelOwnHint(hint: OfferedHint, index: number): string {
  if (index === 0) return nameHint(hint);
  return ownHints.value[index - 1]?.kind === "symptom" ? "Hint for the rule" : "Hint for the other rule";
}
</script>

<template>
  <section class="strip hints" aria-label="Hints" tabindex="0" @toggle.capture="revealOpened($event.target)">
    <template v-for="(hint, index) in ownHints" :key="hint.name">
      <div v-if="hint.kind === 'choice'" class="hint-choice">
        <p><MessageText :text="hint.levels[0]!" /></p>
        <HintLevels v-for="candidate in hint.candidates" :key="candidate.name" :hint="candidate" :label="candidate.name">
          <StepCheckpoint v-if="checkpointStep" :bench="bench" :step="checkpointStep" />
        </HintLevels>
      </div>
      <HintLevels v-else class="own" :open="index === 0" :hint="hint" :label="labelOwnHint(hint, index)">
        <StepCheckpoint v-if="checkpointStep && isLessonHint(hint)" :bench="bench" :step="checkpointStep" />
      </HintLevels>
    </template>
    <component :is="ownHints.length > 0 ? 'details' : 'div'" v-if="otherHints.length > 0">
      <summary v-if="ownHints.length > 0">Other hints</summary>
      <HintLevels v-for="hint in otherHints" :key="hint.name" :hint="hint" :label="hint.name.replaceAll('-', ' ')">
        <StepCheckpoint v-if="checkpointStep" :bench="bench" :step="checkpointStep" />
      </HintLevels>
    </component>
  </section>
</template>
