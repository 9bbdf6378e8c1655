<script setup lang="ts">
/** The run that a part of a lesson is about: a board, or the static picture if it embeds no run. */
import type { NarratedRun } from "@workbook/diagram/board";
import { computed, shallowRef } from "vue";
import { fetchEmbeddedRun } from "../../page/run-in-picture.ts";
import { prefersReducedMotion } from "../../util.ts";
import RunView from "../runs/run-view.vue";
import type { LessonPart } from "./lesson-parts.ts";

const { part } = defineProps<{ part: LessonPart }>();
/** `null` if the picture has no run. */
const shown = shallowRef<{ readonly run: NarratedRun } | null>();
const verdicts = computed(() => shown.value?.run.told.flatMap(({ broken }) => broken) ?? []);
const caption = computed(() => {
  if (verdicts.value.length === 0) return "How it should work";
  return part.kind === "step" ? "What goes wrong without this step" : "What goes wrong";
});

void fetchEmbeddedRun(part.picture!.src).then((run) => {
  shown.value = run ? { run } : null;
});
</script>

<template>
  <div class="step-run" :class="{ loading: shown === undefined }" :data-picture="part.picture!.src">
    <!-- Only an opening's run plays by itself: a step's is there to be studied. -->
    <RunView v-if="shown" :shown="shown" :picture="part.picture!.src" :autoplays="part.kind === 'opening' && verdicts.length === 0 && !prefersReducedMotion()">
      <p>{{ caption }}</p>
      <p v-if="verdicts.length > 0" class="verdict">{{ verdicts[0] }}</p>
    </RunView>
    <p v-else-if="shown === null" class="picture" tabindex="0"><img :src="part.picture!.src" :alt="part.picture!.alt" /></p>
  </div>
</template>
