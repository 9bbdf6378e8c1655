<script setup lang="ts">
/** The parts of a lesson as a list of links, with the steps that pass. The slot takes the place of the part that is shown. */
import type { LessonPart } from "./lesson-parts.ts";
import { type LessonPosition, linkTo } from "./lesson-position.ts";
import type { Workbench } from "./workbench.ts";

const { position, bench } = defineProps<{ position: LessonPosition; bench: Workbench | undefined }>();
const { parts, part: current, steps } = position;
const resultOf = (part: LessonPart) => bench?.results.steps.value[steps.value.indexOf(part)];
const isPassed = (part: LessonPart) => resultOf(part)?.isPassed === true && !bench?.isOutdated.value;
</script>

<template>
  <ol class="path">
    <li v-for="part in parts" :key="part.anchors[0]" :class="[`${part.kind}-part`, { passed: isPassed(part), now: part === current && $slots.default }]">
      <slot v-if="part === current && $slots.default" :result="resultOf(part)" />
      <a v-else :href="linkTo(part)" :aria-current="part === current ? 'step' : undefined">
        {{ part.title }}
        <span v-if="isPassed(part)" class="state"><span class="visually-hidden">passes</span></span>
      </a>
    </li>
  </ol>
</template>
