<script setup lang="ts">
/** The home page: the demo, and below it the page's own text about the course. */
import { ContinueLink, OtherStarts, progressById } from "../page/progress.ts";
import FirstMinute from "./first-minute.vue";
</script>

<template>
  <main class="first-page">
    <FirstMinute>
      <template #above>
        <p class="welcome">
          <ContinueLink v-if="progressById.size > 0" />
          <a v-else href="#about">A hands-on course in TypeScript <span aria-hidden="true">↓</span></a>
          <OtherStarts />
        </p>
      </template>
      <template #next><ContinueLink class="next-up" /></template>
    </FirstMinute>
    <section id="about" class="vp-doc" aria-label="About the course">
      <div><slot /></div>
    </section>
  </main>
</template>

<style src="./first-page.css"></style>
