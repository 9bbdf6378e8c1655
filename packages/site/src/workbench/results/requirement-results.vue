<script setup lang="ts">
/** A list of requirements with their results. Clicking a failed one shows its failure. */

import type { RequirementInfo } from "../../grader/messages.ts";
import MessageText from "../widgets/message-text.vue";
import type { Workbench } from "../workbench.ts";

/** With `isBrief`, it leaves out the ids and the points. */
const { bench } = defineProps<{ bench: Workbench; requirements: readonly RequirementInfo[]; isBrief?: boolean }>();
const emit = defineEmits<{ select: [] }>();
const { byId, failure, selectedId } = bench.results;
const icons = { passed: "✓", failed: "✗", "not-started": "○", error: "!", pending: "○" };
const labels = {
  passed: "passed",
  failed: "failed",
  "not-started": "not started",
  error: "error",
  pending: "not checked yet",
};
const statusOf = (id: string) => byId.get(id)?.record.status ?? "pending";

function select(id: string): void {
  selectedId.value = id;
  emit("select");
}
</script>

<template>
  <ol class="checks" :class="{ requirements: !isBrief }">
    <li v-for="{ id, title, points } in requirements" :key="id" :class="byId.get(id)?.record.status">
      <span class="mark" aria-hidden="true">{{ icons[statusOf(id)] }}</span>
      <span class="visually-hidden">{{ labels[statusOf(id)] }}: </span>
      <button v-if="byId.has(id) && statusOf(id) !== 'passed'" type="button" class="title" data-closes :aria-pressed="failure?.record.id === id" @click="select(id)"><MessageText :text="title" /></button>
      <span v-else class="title"><MessageText :text="title" /></span>
      <template v-if="!isBrief">
        <code class="id">{{ id }}</code>
        <span class="points">{{ byId.get(id)?.record.points ?? 0 }} of {{ points }}</span>
      </template>
    </li>
  </ol>
</template>
