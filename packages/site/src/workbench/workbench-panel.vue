<script setup lang="ts">
/** The workbench: the editor, the result of the last grade, and the bar with the next thing to do. */
import { computed, nextTick, onBeforeUnmount, onMounted, provide, ref, shallowRef, useId, watch } from "vue";
import type { SourceLocation } from "../grader/source-locations.ts";
import { isSplitView } from "../lesson/lesson-view.ts";
import { addStyle } from "../page/add-style.ts";
import { requestPersistence } from "../page/storage.ts";
import FileTabs from "./editor/file-tabs.vue";
import { OpenFiles } from "./editor/open-files.ts";
import ActionBar from "./guidance/action-bar.vue";
import BenchNotices from "./guidance/bench-notices.vue";
import HintDrawer from "./guidance/hint-drawer.vue";
import { type Action, findNextAction } from "./guidance/next-action.ts";
import type { LessonPanes } from "./lesson/lesson-panes.ts";
import { useNextDestinations } from "./results/next-destinations.ts";
import RequirementResults from "./results/requirement-results.vue";
import ResultPane from "./results/result-pane.vue";
import ChangedLines from "./runs/changed-lines.vue";
import EventStrip from "./runs/event-strip.vue";
import runStyle from "./runs/run-view.css?inline";
import { eventListener, locateEvent, type SelectedEvent } from "./runs/selected-event.ts";
import { followDisk, followTestsOnDisk } from "./saving/follow-disk.ts";
import MessageText from "./widgets/message-text.vue";
import style from "./workbench.css?inline";
import type { Workbench } from "./workbench.ts";

/** An experiment has no `panes`: its parts follow each other on the single page. */
const { bench, panes } = defineProps<{ bench: Workbench; panes?: LessonPanes }>();
const { files, results, experiment, tests } = bench;
const openFiles = new OpenFiles(bench);
const { atTests } = openFiles;
const codePane = ref<HTMLElement>();
const editorHost = ref<HTMLElement>();
const helpId = useId();
const showsHints = ref(false);
/** The time of the last Ctrl+S. */
const savedAt = ref("");
/** True once the browser has granted persistent storage. */
const isPersistent = ref(false);
const listeners = new AbortController();

/** The event that is selected in the result's run. */
const resultEvent = shallowRef<SelectedEvent>();
const isResultShown = computed(() => !panes || ["result", "code"].includes(panes.tab.value));
const shownEvent = computed(() => {
  if (isResultShown.value) return resultEvent.value;
  return panes?.tab.value === "lesson" ? panes.lessonEvent.value : undefined;
});
const stepRequirements = computed(() => {
  const isAtStep = panes?.lessonPart.value?.kind === "step" && !isResultShown.value && !atTests.value;
  const requirements = (isAtStep && results.viewedStep.value?.requirements) || [];
  return requirements.filter(({ visibility }) => visibility !== "hidden");
});

const { destinations } = useNextDestinations(bench.exercise);
const action = computed(() => {
  const { text, brief = text, href } = destinations.value[0]!;
  const whenSolved: Action = { kind: "go", label: brief, run: () => location.assign(href) };
  return findNextAction(bench, { panes, atTests: atTests.value, whenSolved });
});

panes?.yieldToTyping(() => openFiles.isTyping);
for (const css of [runStyle, style]) addStyle(css);
provide(eventListener, {
  select(event) {
    resultEvent.value = event;
  },
  goToCode: goToHandler,
});

watch(resultEvent, (event) => openFiles.showEvent(event));
watch(
  () => panes?.experiment.part.value?.file,
  (path) => {
    if (path) openFiles.path.value = path;
  },
);
watch(results.viewedNumber, () => {
  showsHints.value = false;
});
watch(
  () => results.viewedStep.value?.isPassed,
  (isPassed) => {
    if (isPassed) showsHints.value = false;
  },
);

// Request persistent storage on the first edit, when there is something to lose.
const hasWork = computed(() => !files.isStarter.value || tests?.files.isStarter.value === false);
watch(
  hasWork,
  async (isWorthIt) => {
    if (!isPersistent.value && !files.store.folder) isPersistent.value = isWorthIt && (await requestPersistence());
  },
  { immediate: true },
);

onMounted(() => {
  openFiles.open(editorHost.value!, { onSave: save, onGrade: () => action.value.run(), helpId });
  if (panes) addEventListener("keydown", switchFocus, listeners);
  bench.start();
  results.followOtherTabs(listeners.signal);
  followDisk(bench, (cause) => panes?.followGrade(cause), listeners.signal);
  followTestsOnDisk(bench, () => atTests.value, listeners.signal);
  // The button that opened the workbench is gone, so move the focus here.
  codePane.value?.focus({ preventScroll: true });
  if (!experiment) openFiles.resumeTyping(listeners.signal);
  // Start with the counterexample that the lesson shows.
  if (experiment?.requirementId && results.stage.value === "none") void bench.grade({ isAutomatic: true });
});
onBeforeUnmount(() => {
  listeners.abort();
  openFiles.close();
  void bench.close();
});

function save(): void {
  savedAt.value = new Date().toLocaleTimeString();
  void files.store.sync();
  void tests?.files.store.sync();
}

/** An editor that is hidden can take neither the focus nor a scroll position. */
async function showCode(then: () => unknown): Promise<void> {
  panes?.showCode();
  await nextTick();
  then();
}

/** F6 moves the focus from the editor to the result's run, and back. */
async function switchFocus(event: KeyboardEvent): Promise<void> {
  if (event.key !== "F6" || !isSplitView.value) return;
  event.preventDefault();

  const editor = editorHost.value?.querySelector<HTMLElement>(".cm-content");
  if (editor !== document.activeElement) return showCode(() => editor?.focus());

  panes?.showTab("result");
  await nextTick();
  // A hidden run is drawn only once it has a size.
  await new Promise(requestAnimationFrame);
  document.getElementById("result-pane")?.focus();
  resultEvent.value?.focus();
}

function goTo(place: SourceLocation): void {
  void showCode(() => openFiles.goTo(place));
}

function goToHandler(): void {
  const place = resultEvent.value && locateEvent(resultEvent.value);
  if (place) goTo(place);
}
</script>

<template>
  <section class="workbench" :class="{ experiment }" :aria-label="experiment ? 'An experiment' : 'Your protocol'">
    <p v-if="experiment"><MessageText :text="experiment.introduction" /></p>
    <ResultPane v-if="panes" id="result-pane" class="pane" role="tabpanel" aria-label="Result" tabindex="0" :bench="bench" :panes="panes" :at-tests="atTests" @go="goTo" @tests="showCode(() => openFiles.showTests())" />
    <slot />
    <div :id="panes && 'code-pane'" ref="codePane" class="writing" tabindex="-1">
      <FileTabs :bench="bench" :open-files="openFiles" :event="resultEvent" :is-persistent="isPersistent" />
      <div ref="editorHost" class="editor" />
      <span :id="helpId" hidden>To leave the editor with the keyboard, press Escape and then Tab.{{ panes && " F6 goes to the result." }}</span>
    </div>
    <div class="results">
      <HintDrawer v-if="showsHints && !atTests" :bench="bench" />
      <ChangedLines v-else-if="shownEvent?.run.otherChanges && shownEvent.row === shownEvent.run.openingRow" :code="shownEvent.run.otherChanges" @go="goTo" />
      <EventStrip v-else-if="shownEvent?.needsStrip" :event="shownEvent" @go="goToHandler()" />
      <section v-else-if="stepRequirements.length > 0" class="strip goals" aria-label="This step's requirements" tabindex="0">
        <p>Step {{ results.viewedNumber.value }} passes when</p>
        <RequirementResults :bench="bench" :requirements="stepRequirements" is-brief @select="panes!.showTab('result')" />
      </section>
      <BenchNotices :bench="bench" :at-tests="atTests" @go="goTo" />
      <ActionBar v-model:shows-hints="showsHints" :bench="bench" :panes="panes" :action="action" :at-tests="atTests" :has-work="hasWork" :saved-at="savedAt" />
    </div>
    <ResultPane v-if="!panes" :bench="bench" :at-tests="false" @go="goTo" />
  </section>
</template>
