<script setup lang="ts">
/** What the learner must know about files in the browser's storage: a changed course, and work elsewhere. */

import { expectsDisk } from "../disk/access-key.ts";
import { describeDiskProblem } from "../disk/disk-problems.ts";
import MessageText from "../widgets/message-text.vue";
import type { BrowserStore } from "./browser-store.ts";
import { describeCourseChanges } from "./course-changes.ts";
import { readOtherCoursesDrafts } from "./drafts.ts";

const { store } = defineProps<{ store: BrowserStore; isStarter: boolean; isExperiment: boolean }>();
const { courseChanges, refusal } = store;
const otherCoursesDrafts = readOtherCoursesDrafts(store.name);
const isLocal = expectsDisk();
</script>

<template>
  <p v-if="isLocal && !isExperiment" class="news">
    This code is only in this browser.
    <MessageText :text="refusal ? describeDiskProblem(refusal) : 'To work on your `src` folder, open the link that `npm start` shows.'" />
  </p>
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
