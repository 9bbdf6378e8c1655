<script setup lang="ts">
/** The page's primary (yellow) button. In a lesson, Ctrl+Enter presses it wherever the focus is. */
import { onBeforeUnmount, onMounted } from "vue";
import { isSplitView } from "../../lesson/lesson-view.ts";
import type { Action } from "./next-action.ts";

const { action, hasShortcut } = defineProps<{ action: Action; hasShortcut: boolean }>();

function onKeyDown(event: KeyboardEvent): void {
  const isShortcut = event.key === "Enter" && (event.ctrlKey || event.metaKey) && !event.defaultPrevented;
  // On a link, the browser opens a new tab.
  if (!isShortcut || !hasShortcut || !isSplitView.value || (event.target as Element).closest("a")) return;

  event.preventDefault();
  if (!event.repeat) action.run();
}

onMounted(() => addEventListener("keydown", onKeyDown));
onBeforeUnmount(() => removeEventListener("keydown", onKeyDown));
</script>

<template>
  <button type="button" class="next" :class="action.kind" :aria-disabled="action.kind === 'wait'" aria-keyshortcuts="Control+Enter" @click="action.run()">{{ action.label }}</button>
</template>
