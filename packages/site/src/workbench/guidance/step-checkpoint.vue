<script setup lang="ts">
/**
 * The change that a step asks for, and a button that takes its code. Both are loaded on demand. They follow the last
 * hint, and the goal of a step that repeats an earlier exercise.
 */
import { computed } from "vue";
import { loadCheckpoints } from "../../assets/assets.ts";
import { areFilesEqual } from "../../files/drafts.ts";
import FileChanges from "../widgets/file-changes.vue";
import { useLoadOnToggle } from "../widgets/reveal.ts";
import type { Workbench } from "../workbench.ts";

const { bench, step } = defineProps<{ bench: Workbench; step: number }>();
/** The starter, and then the code after each step. */
const { content: checkpoints, problem, onToggle } = useLoadOnToggle(() => loadCheckpoints(bench.exercise.id));
const after = computed(() => checkpoints.value?.[step]);
const isTaken = computed(() => after.value !== undefined && areFilesEqual(after.value, bench.files.texts.value));
</script>

<template>
  <details class="checkpoint" @toggle="onToggle">
    <summary><slot>Still stuck? See what step {{ step }} changes</slot></summary>
    <p v-if="problem" class="broken" role="alert">{{ problem }}</p>
    <template v-if="checkpoints && after">
      <button type="button" :aria-disabled="isTaken" @click="bench.replaceFiles(after, 'checkpoint', step)">Take the code after step {{ step }}</button>
      <p role="status">
        {{ isTaken ? "Your files now have this code, so grade them again." : "That replaces your files." }}
        You can restore your own version under “Files”.
      </p>
      <FileChanges :before="checkpoints[step - 1]!" :after="after" />
    </template>
  </details>
</template>
