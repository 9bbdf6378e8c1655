<script setup lang="ts">
/**
 * A button that copies a text that is too long to be worth showing. If the browser refuses, it shows the text to copy
 * by hand.
 */
import { ref, watch } from "vue";

const { text } = defineProps<{ text: string }>();
const state = ref<"copied" | "refused">();
watch(
  () => text,
  () => {
    state.value = undefined;
  },
);

async function copy(): Promise<void> {
  try {
    await navigator.clipboard.writeText(text);
    state.value = "copied";
  } catch {
    // The clipboard needs HTTPS or localhost, and the reader's permission.
    state.value = "refused";
  }
}
</script>

<template>
  <button type="button" aria-live="polite" @click="copy"><template v-if="state === 'copied'">Copied</template><slot v-else /></button>
  <label v-if="state === 'refused'" class="copy-by-hand">
    Your browser didn't allow copying. Copy it from here:
    <input readonly :value="text" @focus="($event.target as HTMLInputElement).select()" />
  </label>
</template>

<style>
.copy-by-hand,
.copy-by-hand input {
  width: 100%;
}

.copy-by-hand input {
  padding: 6px 10px;
  font-family: var(--vp-font-family-mono);
  background: var(--quiet);
  border-radius: 8px;
}
</style>
