<script setup lang="ts">
/**
 * A run of the learner's code. It is replayed whenever the code changes, and the learner can play on from any event.
 */

import type { PlayedRun } from "@workbook/adversary/play";
import { computed, ref, shallowRef, watch } from "vue";
import type { LiveRun } from "../../grader/live-run.ts";
import CallView from "../widgets/call-view.vue";
import RunView from "./run-view.vue";

/**
 * The default slot is the caption. A status such as "this run passes" replaces it, unless `isReplay` is set. The slot
 * `location` says where the run or the call fails.
 */
const { run: liveRun } = defineProps<{ run: LiveRun; isGrading?: boolean; isReplay?: boolean; isStatic?: boolean }>();
const { playedRun, problem } = liveRun;
const isPlayingOn = ref(false);
/**
 * The run, with the row that its moves were computed for. This isn't a `computed`, because selecting another row must
 * not change it until that row's moves have arrived.
 */
const shown = shallowRef<PlayedRun & { readonly rows: number | undefined }>();
watch(
  playedRun,
  (played) => {
    shown.value = played && { ...played, rows: liveRun.selectedRow };
  },
  { immediate: true },
);

/** A legend for the diagram's symbols, limited to the moves that are possible now. */
const instructions = computed(() => {
  const moves = playedRun.value?.moves ?? [];
  const offers = (kind: string) => moves.some(({ choice }) => choice.kind === kind);

  const sentences = [
    offers("deliver") && "Click a message to deliver it.",
    offers("duplicate") && "×2 duplicates it.",
    offers("drop") && "✗ drops it.",
    moves.some(({ cuts }) => cuts.length > 0) && "⚡ crashes a node in the middle of that event.",
  ];

  return moves.length === 0 ? "Nothing else can happen here." : sentences.filter(Boolean).join(" ");
});

function stopPlaying(): void {
  isPlayingOn.value = false;
  void liveRun.restore();
}
</script>

<template>
  <p v-if="problem" class="broken" role="alert">{{ problem }}</p>
  <p v-else-if="!shown" class="report waiting" role="status">Replaying the run…</p>
  <CallView v-if="shown?.run.call" :call="shown.run.call">
    <slot v-if="!shown.run.call.hasRun" name="location" />
    <p v-if="shown.holds && !isReplay" class="news-of-run" role="status">With your change, this call passes. {{ isGrading ? "Checking the others…" : "Grade to check the others." }}</p>
  </CallView>
  <RunView v-if="shown && playedRun && shown.run.call?.hasRun !== false" v-model:is-playing-on="isPlayingOn" :shown="isStatic ? { run: shown.run } : shown" @seek="liveRun.selectRow($event)" @move="(choice, rows) => liveRun.choose(choice, rows)">
    <p v-if="playedRun.broken && (isReplay || playedRun.isChosenByReader)" class="verdict">{{ playedRun.broken }}</p>
    <p v-if="isPlayingOn" class="remarks">{{ instructions }}</p>
    <template #status>
      <p v-if="isPlayingOn" role="status">
        <template v-if="playedRun.isChosenByReader">You're now exploring your own run{{ playedRun.holds ? ", and nothing goes wrong in it" : "" }}.</template>
        <template v-else>Choose what happens next.</template>
        {{ " " }}<button type="button" class="place" @click="stopPlaying()">Back to the {{ isReplay ? "replay" : "failing run" }}</button>
      </p>
      <slot v-else-if="isReplay" />
      <p v-else-if="playedRun.departure" class="news-of-run" role="status">Since your change, {{ playedRun.departure }}.</p>
      <p v-else-if="playedRun.holds" class="news-of-run" role="status">With your change, this run passes. {{ isGrading ? "Checking the others…" : "Grade to check the others." }}</p>
      <template v-else><slot name="location" /><slot /></template>
    </template>
  </RunView>
</template>
