<script setup lang="ts">
/**
 * A hint that is revealed level by level: a question, a direction, and then the line itself. The slot follows the last
 * level.
 */
import type { Lesson } from "@workbook/grading/feedback";
import { nextTick, ref } from "vue";
import MessageText from "../widgets/message-text.vue";

const { hint, label } = defineProps<{ hint: Lesson["hints"][number]; label: string }>();
const visibleLevels = ref(1);
const summary = ref<HTMLElement>();
const levels = ref<HTMLElement>();

/** The button disappears with the last level, so the focus has to move elsewhere. */
async function revealNextLevel(): Promise<void> {
  visibleLevels.value += 1;
  if (visibleLevels.value === hint.levels.length) summary.value?.focus({ preventScroll: true });

  // Show the new level and, if there's room, the offer that follows it.
  await nextTick();
  levels.value?.nextElementSibling?.scrollIntoView({ block: "nearest" });
  levels.value?.lastElementChild?.scrollIntoView({ block: "nearest" });
}
</script>

<template>
  <details class="hint">
    <summary ref="summary">{{ label }}</summary>
    <div ref="levels" aria-live="polite">
      <p v-for="level in visibleLevels" :key="level"><MessageText :text="hint.levels[level - 1]!" /></p>
    </div>
    <button v-if="visibleLevels < hint.levels.length" type="button" @click="revealNextLevel()">
      {{ visibleLevels === 1 ? "Give me a bigger hint" : "Show me the code" }}
    </button>
    <slot v-else />
  </details>
</template>
