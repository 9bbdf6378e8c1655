<script setup lang="ts">
/**
 * A hunt's board: the interactive diagram on which the player makes moves, or drags the "now" line to rewind. A status
 * message says which move is being computed, and further clicks are queued meanwhile.
 */
import type { PlayedRun } from "@workbook/adversary/play";
import { type NarratedRun, type RowDetails, RunPlayer } from "@workbook/diagram/board";
import type { Choice } from "@workbook/harness";
import { useData } from "vitepress";
import { computed, onMounted, onUnmounted, ref, watch } from "vue";
import type { HuntRun } from "./hunt-run.ts";

const { run, showsCode } = defineProps<{ run: HuntRun; showsCode: boolean }>();
const emit = defineEmits<{ line: [line: string | undefined] }>();
const { shown, pending, problem, skippedMove, isComputing } = run;
const { isDark } = useData();
const host = ref<HTMLElement>();
let player: RunPlayer | undefined;
/** The run on the board as JSON, and the number of rows above its line. */
let drawnRun = "";
let cursor = 0;
/** False while `draw` moves the "now" line, so that this isn't mistaken for the player dragging it. */
let isSeeking = false;

const status = computed(() => {
  if (!isComputing.value) return skippedMove.value && `Your move “${skippedMove.value}” was no longer possible.`;
  if (!shown.value) return "Starting the protocol…";
  const labels = pending.value.flatMap((action) => (action.kind === "move" ? action.label : []));
  return labels.length > 0 ? `Computing: ${labels.join("; then ")}…` : "Computing…";
});

/** A legend for the diagram's symbols, limited to the moves that are possible now. */
const legend = computed(() => {
  const moves = shown.value?.played.moves ?? [];
  const offers = (kind: Choice["kind"]) => moves.some(({ choice }) => choice.kind === kind);

  return [
    offers("deliver") && "Click a message to deliver it.",
    offers("drop") && "✗ loses it.",
    offers("duplicate") && "×2 duplicates it.",
    moves.some(({ choice }) => "early" in choice) && "A clock fires a timer.",
    moves.some(({ cuts }) => cuts.length > 0) && "⚡ crashes a node in the middle of that event.",
  ].filter(Boolean);
});

onMounted(() => watch([shown, () => showsCode], draw, { immediate: true }));
onUnmounted(() => player?.close());

function draw(): void {
  if (!shown.value) return;

  const { played, rows = played.run.rows.length } = shown.value;
  const narratedRun = prepareRun(played);
  const json = JSON.stringify(narratedRun);
  // The player has already moved the line elsewhere.
  const hasLineMovedOn = json === drawnRun && rows !== cursor && pending.value.some(({ kind }) => kind === "seek");
  if (hasLineMovedOn) return;

  isSeeking = false;
  player ??= new RunPlayer(host.value!, narratedRun, { isBrief: true, onMove, onRow });
  if (json !== drawnRun || rows !== cursor) player.show(narratedRun, rows);
  player.offer(played.moves);
  drawnRun = json;
  isSeeking = true;
}

/** The reader is the one to find the faulty line, so an event shows only where it entered the code, or nothing. */
function prepareRun({ run: { openingRow: _row, ...run } }: PlayedRun): NarratedRun {
  return { ...run, told: run.told.map(({ path: _path, code, ...row }) => ({ ...row, code: showsCode ? code : [] })) };
}

function onMove(choice: Choice): void {
  const moves = shown.value!.played.moves.flatMap((move) => [move, ...move.cuts]);
  const { label = "" } = moves.find((move) => JSON.stringify(move.choice) === JSON.stringify(choice)) ?? {};
  run.act({ kind: "move", choice, label });
}

function onRow({ code }: RowDetails, rows: number): void {
  cursor = rows;
  emit("line", code[0]?.place);
  if (isSeeking) run.act({ kind: "seek", rows });
}
</script>

<template>
  <section class="table" aria-label="The run">
    <div v-if="problem" class="trouble" role="alert">
      <p>The run couldn't be computed: {{ problem }}. Your moves are saved.</p>
      <div class="acts"><button type="button" class="go" @click="run.resume()">Try again</button></div>
    </div>
    <p class="state" :class="{ busy: isComputing }">
      <span role="status">{{ status }}</span>
      <template v-if="!status">{{ legend.join(" ") }}</template>
    </p>
    <div ref="host" :theme="isDark ? 'dark' : 'light'" :aria-busy="isComputing" />
  </section>
</template>
