<script setup lang="ts">
/** The verdict on the learner's own tests, and what to fix next. */
import { withBase } from "vitepress";
import { computed } from "vue";
import type { OwnTests } from "../../grader/own-tests.ts";
import type { SourceLocation } from "../../grader/source-locations.ts";
import LinkedMessage from "../widgets/linked-message.vue";
import MessageText from "../widgets/message-text.vue";

const { tests } = defineProps<{ tests: OwnTests }>();
defineEmits<{ go: [place: SourceLocation] }>();
const { verdict, problem, progress, isGrading, isOutdated } = tests;
const summary = computed(() => {
  if (isGrading.value) return "Grading your tests…";
  if (problem.value) return "Your tests couldn't be graded.";
  return (
    verdict.value?.summary ??
    "Your tests should pass on the course's correct implementations and fail on its buggy ones."
  );
});
</script>

<template>
  <p class="summary" role="status"><MessageText :text="summary" /></p>
  <p v-if="isGrading" class="progress">{{ progress }}</p>
  <p v-if="problem" class="compile-error" role="alert"><LinkedMessage :message="problem" @go="$emit('go', $event)" /></p>
  <p v-if="isOutdated && (verdict || problem)" class="progress">You've changed your tests since they were graded.</p>
  <div v-if="verdict?.fault" class="failure">
    <h2 class="message"><MessageText :text="verdict.fault.heading" /></h2>
    <p><MessageText :text="verdict.fault.message" /></p>
    <p><MessageText :text="verdict.fault.advice" /></p>
  </div>
  <p class="keys"><a class="place" :href="withBase('/own-schedules.html')" target="_blank">How to write tests</a></p>
</template>
