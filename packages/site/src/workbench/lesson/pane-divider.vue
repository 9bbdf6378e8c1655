<script setup lang="ts">
/**
 * The divider that resizes the left pane, by dragging or with the arrow keys. The width is remembered, and a double
 * click resets it.
 */
import { onBeforeUnmount, onMounted, ref } from "vue";
import { readStored, removeStored, writeStored } from "../../page/storage.ts";

const storageName = "reading-width";
/** Widths are in percent of the window's, so that they suit a window of another size. */
const min = 25;
const max = 70;
const keyStep = 2;
const divider = ref<HTMLElement>();
const width = ref(min);
/** During a drag, the offset from the pointer to the pane's edge, so that the divider doesn't jump when grabbed. */
let grip: number | undefined;

const toPercent = (x: number) => (100 * x) / innerWidth;

/** The style sheet has the default and the limits in pixels, so the real width can only be measured. */
function measure(): void {
  const box = divider.value?.getBoundingClientRect();
  if (box && box.width > 0) width.value = toPercent(box.left + Math.floor(box.width / 2));
}

function apply(percent: unknown): void {
  const { style } = document.documentElement;
  style.setProperty(`--${storageName}`, typeof percent === "number" ? `${percent}vw` : null);
  measure();
}

function resize(percent: number): void {
  const limited = Math.min(max, Math.max(min, percent));
  apply(limited);
  writeStored(storageName, limited);
}

function reset(): void {
  apply(undefined);
  removeStored(storageName);
}

function grab({ pointerId, clientX }: PointerEvent): void {
  divider.value!.setPointerCapture(pointerId);
  measure();
  grip = width.value - toPercent(clientX);
}

function drag({ clientX }: PointerEvent): void {
  if (grip !== undefined) resize(toPercent(clientX) + grip);
}

function release(): void {
  grip = undefined;
}

function onKeyDown(event: KeyboardEvent): void {
  // Alt+Left is the browser's Back.
  if (event.altKey || event.ctrlKey || event.metaKey) return;

  measure();
  const targets: Record<string, number> = {
    ArrowLeft: width.value - keyStep,
    ArrowRight: width.value + keyStep,
    Home: min,
    End: max,
  };
  const target = targets[event.key];

  if (target !== undefined) resize(target);
  else if (event.key === "Enter") reset();
  else return;
  event.preventDefault();
}

onMounted(() => {
  apply(readStored(storageName));
  addEventListener("resize", measure);
});
onBeforeUnmount(() => removeEventListener("resize", measure));
</script>

<template>
  <div
    ref="divider"
    class="pane-divider"
    role="separator"
    tabindex="0"
    aria-orientation="vertical"
    aria-label="Width of the lesson"
    :aria-valuenow="Math.round(width)"
    :aria-valuemin="min"
    :aria-valuemax="max"
    title="Drag to resize. Double-click or press Enter to reset."
    @focus="measure"
    @pointerdown="grab"
    @pointermove="drag"
    @lostpointercapture="release"
    @dblclick="reset"
    @keydown="onKeyDown"
  />
</template>
