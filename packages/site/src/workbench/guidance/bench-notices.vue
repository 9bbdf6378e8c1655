<script setup lang="ts">
/**
 * What the learner must see whichever tab is open: errors of the page, of the storage and of the compiler, and changes
 * in the course.
 */
import { computed } from "vue";
import { BrowserStore } from "../../files/browser-store.ts";
import { DiskStore } from "../../files/disk/disk-store.ts";
import type { SourceLocation } from "../../grader/source-locations.ts";
import { findDashboard } from "../../page/storage.ts";
import BrowserNotices from "../saving/browser-notices.vue";
import DiskNotices from "../saving/disk-notices.vue";
import LinkedMessage from "../widgets/linked-message.vue";
import type { Workbench } from "../workbench.ts";

const { bench } = defineProps<{ bench: Workbench; atTests: boolean }>();
defineEmits<{ go: [place: SourceLocation] }>();
const { files, tests, experiment, problem, compileError, isOutdated } = bench;
const browserStores = [files.store, tests?.files.store].filter((store) => store instanceof BrowserStore);
const saveError = computed(() => browserStores.find((store) => store.saveError.value)?.saveError.value);
/** The dashboard's usual port, if it was taken. Storage is per origin, so the learner's files are still there. */
const preferredPort = findDashboard()?.takenPort;
</script>

<template>
  <div class="notices">
    <DiskNotices v-if="files.store instanceof DiskStore" :store="files.store" :files="files" :is-shown="!atTests" @chosen="bench.grade()" />
    <DiskNotices v-if="tests?.files.store instanceof DiskStore" :store="tests.files.store" :files="tests.files" :is-shown="atTests" />
    <p v-if="problem" class="broken" role="alert">{{ problem }}</p>
    <p v-if="compileError && isOutdated && !atTests" class="compile-error"><LinkedMessage :message="compileError" @go="$emit('go', $event)" /></p>
    <p v-if="saveError === 'newer'" class="broken" role="alert">
      Your files were saved by a newer version of this page, and this version can't read them. Reload the page. Until you do, your edits won't be saved.
    </p>
    <p v-else-if="saveError" class="broken" role="alert">
      This browser can't save your files because its storage is {{ saveError === "full" ? "full" : "blocked" }}. Download them before you leave the page.
    </p>
    <BrowserNotices v-if="files.store instanceof BrowserStore" :store="files.store" :is-starter="files.isStarter.value" :is-experiment="experiment !== undefined" />
    <p v-if="preferredPort" class="news">
      Port {{ preferredPort }} was in use when the dashboard started, so this site has a different URL. Whatever only this browser has is still saved under the
      usual one. To get back to it, stop the program that's using the port and restart the dashboard.
    </p>
  </div>
</template>
