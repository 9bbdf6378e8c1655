<script setup lang="ts">
/** A diff between two sets of files, such as the starter and the learner's. */
import { computed } from "vue";
import { diffFiles } from "../../files/diff.ts";
import type { Files } from "../../files/drafts.ts";

const { before, after } = defineProps<{ before: Files; after: Files }>();
const files = computed(() => diffFiles(before, after));
const signs = { added: "+", removed: "-", same: " ", place: "" } as const;
</script>

<template>
  <p v-if="files.length === 0">No differences.</p>
  <div v-for="{ path, lines } in files" :key="path" class="changes">
    <h4>{{ path }}</h4>
    <pre tabindex="0" :aria-label="`Changes in ${path}`"><span v-for="({ kind, text }, index) in lines" :key="index" :class="kind">{{ signs[kind] }}{{ text }}
</span></pre>
  </div>
</template>
