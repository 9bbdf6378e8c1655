<script setup lang="ts">
/** The line above the editor: a tab for each file, and the menu for all of them. */
import { computed, nextTick, ref } from "vue";
import { type EventBadge, listRunLines, type SelectedEvent } from "../runs/selected-event.ts";
import DropDown from "../widgets/drop-down.vue";
import FileChanges from "../widgets/file-changes.vue";
import type { Workbench } from "../workbench.ts";
import FileMenu from "./file-menu.vue";
import type { OpenFiles } from "./open-files.ts";

const { bench, openFiles, event } = defineProps<{
  bench: Workbench;
  openFiles: OpenFiles;
  event: SelectedEvent | undefined;
  isPersistent: boolean;
}>();
const { allFiles, path, atTests } = openFiles;
const { starter, texts, store } = bench.files;
/** True once the learner has asked for the rarely needed given files. */
const showsAll = ref(false);
const tabs = computed(() =>
  allFiles.value.filter((file) => {
    const isOftenNeeded = !file.readOnly || (/messages/.test(file.path) && !atTests.value);
    return showsAll.value || isOftenNeeded || file.path === path.value;
  }),
);
const runLines = computed(() => (event ? listRunLines(event) : []));

/** The marked events that ran in a file, and the selected one. */
function listBadges(file: string): EventBadge[] {
  const badges = runLines.value.flatMap((line) => (line.path === file ? line.badges : []));
  return [...new Map(badges.map((badge) => [badge.number, badge])).values()].sort(
    (left, right) => left.number - right.number,
  );
}

/** The selection comes first, since it opens the file of the event's handler. */
async function openAt(file: string, badge: EventBadge): Promise<void> {
  badge.select();
  await nextTick();
  path.value = file;
}
</script>

<template>
  <div class="file-tabs">
    <div class="files" role="group" aria-label="Files">
      <span v-for="file in tabs" :key="file.path">
        <button type="button" :aria-pressed="file.path === path" @click="path = file.path">
          {{ file.path.replace(/^(given|test)\//, "") }}<span v-if="file.readOnly" class="visually-hidden"> (read-only)</span>
        </button>
        <button v-for="badge in listBadges(file.path)" :key="badge.number" type="button" class="badge" :class="{ selected: badge.isSelected }" :aria-label="`Show the lines of event ${badge.number}`" :data-number="badge.number" @click="openAt(file.path, badge)" />
      </span>
      <button v-if="tabs.length < allFiles.length" type="button" @click="showsAll = true">more<span class="visually-hidden"> provided files</span></button>
    </div>
    <DropDown label="Files">
      <button v-if="bench.experiment" type="button" data-closes @click="bench.replaceFiles(starter, 'reset')">Start over</button>
      <FileMenu v-else :bench="bench" :at-tests="atTests" @tests="openFiles.showTests()">
        <p v-if="store.folder">Your code is in {{ store.folder }}. You can edit it here or in any other editor.</p>
        <p v-else-if="!isPersistent">A browser may delete your files if you don't visit for a week, or when you close a private window.</p>
      </FileMenu>
      <details v-if="!atTests">
        <summary>Changes</summary>
        <FileChanges :before="starter" :after="texts" />
      </details>
    </DropDown>
  </div>
</template>
