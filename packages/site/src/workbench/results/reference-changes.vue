<script setup lang="ts">
/** A diff of the learner's files against the reference solution, which is loaded on demand. */

import { ref, shallowRef } from "vue";
import { loadReference } from "../../assets/assets.ts";
import type { Files } from "../../files/drafts.ts";
import { describeProblem } from "../../supervision/problem.ts";
import FileChanges from "../widgets/file-changes.vue";
import { revealOpened } from "../widgets/reveal.ts";

const { exercise, files } = defineProps<{ exercise: string; files: Files }>();
const reference = shallowRef<Files>();
const problem = ref("");

async function load({ target }: Event): Promise<void> {
  problem.value = "";
  try {
    reference.value ??= new Map(Object.entries(await loadReference(exercise)));
  } catch (error) {
    problem.value = describeProblem(error, "open this again");
  }
  await revealOpened(target);
}
</script>

<template>
  <details @toggle="load">
    <summary>Compare with the reference solution</summary>
    <p v-if="problem" class="broken" role="alert">{{ problem }}</p>
    <FileChanges v-if="reference" :before="reference" :after="files" />
  </details>
</template>
