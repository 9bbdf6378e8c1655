<script setup lang="ts">
/** Asks the learner to choose between the files on disk and another version, and shows how they differ. */
import type { Files } from "../../files/drafts.ts";
import FileChanges from "../widgets/file-changes.vue";

defineProps<{ saved: Files; other: Files; otherPlace: string }>();
</script>

<template>
  <div class="news choice">
    <p role="alert"><slot /></p>
    <slot name="buttons" />
    <details>
      <summary>Compare them (− on disk, + {{ otherPlace }})</summary>
      <FileChanges :before="saved" :after="other" />
    </details>
  </div>
</template>
