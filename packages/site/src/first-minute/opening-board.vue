<script setup lang="ts">
/**
 * The first frame of the demo's board, in HTML and CSS alone, so that it is painted with the text. The real board needs
 * the window's size and a worker, and takes over when it has both.
 */
const nodes = ["coordinator", "p1", "p2"];
</script>

<template>
  <div class="opening-board" role="img" aria-label="The coordinator has sent prepare to p1 and p2. Both messages are in flight.">
    <div class="future"><b>now</b></div>
    <div v-for="(node, lane) in nodes" :key="node" class="node" :style="`--x: var(--x${lane}); color: var(--n${lane})`"><b>{{ node }}</b></div>
    <div v-for="lane in 2" :key="lane" class="message" :style="`--x: var(--x${lane})`">
      <svg v-for="part in ['sent', 'in-flight']" :key="part" :class="part"><line x2="100%" y2="100%" /></svg>
      <b>prepare</b>
    </div>
    <div class="start"><span>The coordinator asks p1 and p2 to prepare.</span></div>
  </div>
</template>

<style src="./opening-board.css"></style>
