<script setup lang="ts">
/** Offers the finished code of a step that repeats an earlier exercise. */
import { defineAsyncComponent } from "vue";
import { showEditor } from "../../lesson/lesson-view.ts";
import type { Workbench } from "../workbench.ts";

defineProps<{ bench: Workbench | undefined; step: number }>();
const StepCheckpoint = defineAsyncComponent(() => import("../guidance/step-checkpoint.vue"));
</script>

<template>
  <div class="workbench">
    <button v-if="!bench" type="button" @click="showEditor">Open the editor to take its code</button>
    <StepCheckpoint v-else-if="step <= (bench.exercise.checkpointCount ?? 0)" :bench="bench" :step="step">See its finished code, and take it</StepCheckpoint>
    <p v-else class="tip">This edition of the course has no finished code, so adapt your own.</p>
  </div>
</template>
