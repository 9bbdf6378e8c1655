<script setup lang="ts">
/** What the learner must know about files in the browser's storage: a changed course, and work elsewhere. */

import { ref } from "vue";
import type { BrowserStore } from "../../files/browser-store.ts";
import { describeCourseChanges } from "../../files/course-changes.ts";
import { describeDiskProblem } from "../../files/disk/disk-problems.ts";
import { readOtherCoursesDrafts } from "../../files/drafts.ts";
import { expectsDisk, reopenWithKey } from "../../page/access-key.ts";
import { findDashboard } from "../../page/storage.ts";
import MessageText from "../widgets/message-text.vue";

const { store } = defineProps<{ store: BrowserStore; isStarter: boolean; isExperiment: boolean }>();
const { courseChanges, refusal } = store;
const otherCoursesDrafts = readOtherCoursesDrafts(store.name);
const isLocal = expectsDisk();
const pastedLink = ref("");
const isRejected = ref(false);

async function connect(): Promise<void> {
  isRejected.value = !(await reopenWithKey(pastedLink.value));
}
</script>

<template>
  <form v-if="isLocal && !isExperiment" class="news" @submit.prevent="connect">
    This code is only in this browser.
    <MessageText :text="refusal ? describeDiskProblem(refusal) : 'To work on your `src` folder, open the link that `npm start` shows.'" />
    <div v-if="findDashboard()">
      <label>Or paste it here: <input v-model="pastedLink" type="text" required autocomplete="off"></label>
      <button type="submit">Connect</button>
    </div>
    <p v-if="isRejected" role="alert">That didn't work. Paste the course site's whole link, and reach this page through localhost.</p>
  </form>
  <div v-if="courseChanges && !isExperiment" class="news">
    <p v-for="text in describeCourseChanges(courseChanges)" :key="text">{{ text }}</p>
    <button type="button" @click="store.acknowledge()">Got it</button>
  </div>
  <div v-if="isStarter && otherCoursesDrafts.size > 0" class="news">
    <p>You've already worked on this exercise in another course on this host.</p>
    <button v-for="[course, draft] in otherCoursesDrafts" :key="course" type="button" @click="store.adopt(draft)">
      Copy my files from {{ decodeURIComponent(course) }}
    </button>
  </div>
</template>
