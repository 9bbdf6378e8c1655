<script setup lang="ts">
/** A failure in words: the verdict, the rule that it breaks, and a likely oversight, such as a missing `await`. */
import { listCauseLines, todoAdvice } from "@workbook/grading/feedback";
import { computed } from "vue";
import type { SourceLocation } from "../editor/source-locations.ts";
import type { RequirementResult } from "../messages.ts";
import LinkedMessage from "../widgets/linked-message.vue";
import MessageText from "../widgets/message-text.vue";
import type { Workbench } from "../workbench.ts";

const { bench, failure } = defineProps<{ bench: Workbench; failure: RequirementResult }>();
defineEmits<{ go: [place: SourceLocation] }>();
const { experiment, isGrading } = bench;
const { explanation, feedback, stepsAhead, brokenSteps } = bench.results;
/** Says why the failure of a later step is shown. */
const aside = computed(() => {
  const { next, failure: own } = feedback.value ?? {};
  return next === "fix" && own?.record.id === failure.record.id ? own.aside : undefined;
});
/** A hint waits behind its button, and a `todo` has broken no rule. */
const causes = computed(() => {
  const omittedKinds = failure.record.status === "not-started" ? ["hint", "rule"] : ["hint"];
  return explanation.value ? listCauseLines(explanation.value).filter(({ kind }) => !omittedKinds.includes(kind)) : [];
});
</script>

<template>
  <section class="report failure" :class="failure.record.status" aria-label="What fails" tabindex="0">
    <h2 class="message"><LinkedMessage :message="failure.record.message" @go="$emit('go', $event)" /></h2>
    <p v-if="failure.record.status === 'not-started'">{{ todoAdvice }}</p>
    <p v-if="!failure.record.trace" class="aside requirement">The requirement: <MessageText :text="failure.record.title" /></p>
    <template v-for="(line, index) in causes" :key="index">
      <p v-if="line.kind === 'rule'" class="rule">
        <a :href="`#rule-${line.number}`">{{ line.label }}</a> <MessageText :text="line.text" />
      </p>
      <p v-else :class="line.kind">
        <strong>{{ line.label }}</strong> <LinkedMessage :message="line.text" @go="$emit('go', $event)" />
      </p>
    </template>
    <template v-if="!experiment">
      <p v-if="!isGrading && brokenSteps.length > 0" class="aside">{{ feedback?.position?.warning }}</p>
      <p v-if="stepsAhead" class="aside">This belongs to step {{ stepsAhead.own }}, and step {{ stepsAhead.current }} doesn't pass yet. Start there.</p>
      <p v-if="aside" class="aside">{{ aside }}</p>
    </template>
    <p v-if="failure.laterStep" class="aside">The fix for this run comes later in the lesson, so read ahead to step {{ failure.laterStep }}.</p>
  </section>
</template>
