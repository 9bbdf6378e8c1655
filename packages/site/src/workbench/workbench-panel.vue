<script setup lang="ts">
/** The workbench: the editor, the Grade button, the first failure, and its run on the board. */
import { computed, onBeforeUnmount, onMounted, ref, useId, watch } from "vue";
import { downloadBackup } from "./backup.ts";
import BenchBoard from "./bench-board.vue";
import { describeCourseChanges } from "./course-changes.ts";
import FileChanges from "./file-changes.vue";
import FileMenu from "./file-menu.vue";
import { summarizeGrade } from "./grade-summary.ts";
import HintLevels from "./hint-levels.vue";
import type { LessonPart } from "./lesson-parts.ts";
import LinkedMessage from "./linked-message.vue";
import MessageText from "./message-text.vue";
import { OpenFiles } from "./open-files.ts";
import RequirementResults from "./requirement-results.vue";
import { revealOpened } from "./reveal.ts";
import SolvedExercise from "./solved-exercise.vue";
import StepCheckpoint from "./step-checkpoint.vue";
import { findDashboard, requestPersistence } from "./storage.ts";
import TestsVerdict from "./tests-verdict.vue";
import type { Workbench } from "./workbench.ts";

/** In the split view, `part` is the part of the lesson that is open, and `boardHost` holds the board while it is away from the code. */
const { bench } = defineProps<{
  bench: Workbench;
  part?: LessonPart;
  boardHost?: HTMLElement;
  isBoardAway?: boolean;
}>();
const { files, results, isGrading, progress, problem, compileError, isOutdated } = bench;
const { texts, courseChanges, starter, isStarter, otherCoursesDrafts } = files;
const { requirements, byId, stage, isSolved, failure, explanation, feedback, stepsAhead, reached, brokenSteps } =
  results;
const { exercise, experiment, tests } = bench;
const saveError = computed(() => files.saveError.value ?? tests?.files.saveError.value);
const { hints } = exercise;
const openFiles = new OpenFiles(bench);
const { allFiles, path, atTests } = openFiles;
/** True once the learner has asked for the rarely needed given files. */
const showsAll = ref(false);
const tabs = computed(() =>
  allFiles.value.filter(
    (file) =>
      showsAll.value || !file.readOnly || (/messages/.test(file.path) && !atTests.value) || file.path === path.value,
  ),
);
const editorHost = ref<HTMLElement>();
const resultsPane = ref<HTMLElement>();
const section = ref<HTMLElement>();
const summary = computed(() => summarizeGrade(bench));
/** Says why the failure of a later step is shown. */
const aside = computed(() => {
  const { next, failure: own, aside } = feedback.value ?? {};
  return next === "fix" && own?.record.id === failure.value?.record.id ? aside : undefined;
});
/** The step that the reader has open, if it has a checkpoint to offer after the last hint. */
const checkpointStep = computed(() => {
  const viewed = results.steps.value.indexOf(results.viewedStep.value!) + 1;
  // The code of an earlier step would undo the learner's work since.
  const step = brokenSteps.value.includes(viewed) ? reached.value : viewed;
  return !experiment && step > 0 && step <= (exercise.checkpointCount ?? 0) ? step : undefined;
});
const isSuccess = computed(() => isSolved.value && !isOutdated.value && !experiment);
const usesConsole = computed(() =>
  [...texts.value.values()].some((text) => /^(?!\s*(\/\/|\/?\*)).*\bconsole\.\w+\(/m.test(text)),
);
const helpId = useId();
/** The confirmation after Ctrl+S. */
const saveNotice = ref("");
/** True once the browser has granted persistent storage. */
const isPersistent = ref(false);
const dashboard = findDashboard();
/** The dashboard's usual port, if it was taken. Storage is per origin, so the learner's files are still there. */
const preferredPort = dashboard?.port === location.port ? undefined : dashboard?.port;

function save(): void {
  saveNotice.value = saveError.value ? "" : `Saved at ${new Date().toLocaleTimeString()}, in this browser only.`;
}

// A new verdict starts at the top, wherever the learner had scrolled to.
watch([summary, () => failure.value?.record.id, compileError, saveError, atTests], () =>
  resultsPane.value?.scrollTo(0, 0),
);

// Request persistent storage on the first edit, when there is something to lose.
const hasNothing = () => isStarter.value && tests?.files.isStarter.value !== false;
watch(hasNothing, async (isEmpty) => (isPersistent.value ||= !isEmpty && (await requestPersistence())), {
  immediate: true,
});

onMounted(() => {
  openFiles.open(editorHost.value!, { onSave: save, helpId });
  bench.start();
  // The button that opened the workbench is gone, so move the focus here.
  section.value?.focus({ preventScroll: true });
  // Start with the counterexample that the lesson shows.
  if (experiment?.requirementId && stage.value === "none") void bench.grade();
});
onBeforeUnmount(() => {
  openFiles.close();
  void bench.close();
});
</script>

<template>
  <section ref="section" tabindex="-1" class="workbench" :aria-label="experiment ? 'An experiment' : 'Your protocol'">
    <div class="writing">
      <p v-if="experiment"><MessageText :text="experiment.introduction" /></p>
      <div class="tools">
        <div class="files" role="group" aria-label="Files">
          <button v-for="file in tabs" :key="file.path" type="button" :aria-pressed="file.path === path" @click="path = file.path">
            {{ file.path.replace(/^(given|test)\//, "") }}<span v-if="file.readOnly" class="visually-hidden"> (read-only)</span>
          </button>
          <button v-if="tabs.length < allFiles.length" type="button" @click="showsAll = true">more<span class="visually-hidden"> provided files</span></button>
        </div>
        <button v-if="atTests && tests?.isGrading.value" type="button" @click="tests.stop()">Stop</button>
        <button v-else-if="atTests" type="button" class="grade" @click="tests?.grade()">Grade tests</button>
        <button v-else-if="isGrading && !isOutdated" type="button" @click="bench.stop()">Stop</button>
        <button v-else type="button" class="grade" @click="bench.grade()">Grade</button>
      </div>
      <div ref="editorHost" class="editor" />
      <div ref="resultsPane" class="results" @toggle.capture="revealOpened($event.target)">
        <p v-if="compileError && isOutdated && !atTests" class="compile-error"><LinkedMessage :message="compileError" @go="openFiles.goTo($event)" /></p>
        <p v-if="saveError === 'newer'" class="broken" role="alert">
          Your files were saved by a newer version of this page, and this version can't read them. Reload the page. Until you do, your edits won't be saved.
        </p>
        <p v-else-if="saveError" class="broken" role="alert">
          This browser can't save your files because its storage is {{ saveError === "full" ? "full" : "blocked" }}. Download them before you leave the page.
        </p>
        <TestsVerdict v-if="atTests && tests" :tests="tests" @go="openFiles.goTo($event)" />
        <template v-else>
          <p class="summary" :class="{ success: isSuccess }" role="status">{{ summary }}</p>
          <template v-if="isGrading">
            <progress :value="byId.size" :max="requirements.length || 1" aria-label="Requirements checked" />
            <p class="progress"><button v-if="isOutdated" type="button" class="place" @click="bench.stop()">Stop</button> {{ progress }}</p>
          </template>
          <p v-if="problem" class="broken" role="alert">{{ problem }}</p>
          <SolvedExercise v-if="isSuccess" :bench="bench" @tests="openFiles.showTests()" />
          <p v-if="isSuccess && usesConsole" class="progress">
            <code>console.log</code> prints nothing during a grade, which runs each handler many times. Step through the run on the board to see what each event printed.
          </p>
          <p v-for="(slip, index) in explanation?.slips" :key="index" class="news slip">
            <strong>Likely slip:</strong> <LinkedMessage :message="slip" @go="openFiles.goTo($event)" />
          </p>
          <p v-if="!experiment && !isGrading && brokenSteps.length > 0">You're at step {{ reached }}. {{ feedback?.position?.warning }}</p>
          <div v-if="failure" class="failure" :class="failure.record.status">
            <h3><MessageText :text="failure.record.title" /></h3>
            <p class="message"><LinkedMessage :message="failure.record.message" @go="openFiles.goTo($event)" /></p>
            <p v-if="!experiment && stepsAhead">This belongs to step {{ stepsAhead.own }}, and step {{ stepsAhead.current }} doesn't pass yet. Start there.</p>
            <p v-if="!experiment && aside">{{ aside }}</p>
            <template v-if="failure.record.status !== 'not-started'">
              <p v-for="({ number, text }, index) in explanation?.rules" :key="number" class="rule">
                <a :href="`#rule-${number}`">{{ index === 0 ? "Rule" : "Or rule" }} {{ number }}.</a> <MessageText :text="text" />
              </p>
            </template>
            <p v-if="explanation?.guarantee" class="guarantee">The broken guarantee: <MessageText :text="explanation.guarantee" /></p>
            <p v-if="failure.laterStep">The fix for this run comes later in the lesson, so read ahead to step {{ failure.laterStep }}.</p>
            <HintLevels v-for="(hint, index) in explanation?.hints" :key="hint.name" :hint="hint" :label="index === 0 ? 'Hint' : 'Hint for the other rule'">
              <StepCheckpoint v-if="checkpointStep" :bench="bench" :step="checkpointStep" />
            </HintLevels>
          </div>
        </template>
        <div v-if="courseChanges && !experiment" class="news">
          <p v-for="text in describeCourseChanges(courseChanges)" :key="text">{{ text }}</p>
          <button type="button" @click="files.acknowledge()">Got it</button>
        </div>
        <p v-if="preferredPort" class="news">
          Port {{ preferredPort }} was in use when the dashboard started, so this site has a different URL. Your earlier work is still saved under the
          usual one. To get back to it, stop the program that's using the port and restart the dashboard.
        </p>
        <div v-if="isStarter && otherCoursesDrafts.size > 0" class="news">
          <p>You've already worked on this exercise in another course on this host.</p>
          <button v-for="[course, draft] in otherCoursesDrafts" :key="course" type="button" @click="files.adopt(draft)">
            Copy my files from {{ decodeURIComponent(course) }}
          </button>
        </div>
        <div class="drawers">
          <template v-if="!atTests">
            <details v-if="!experiment?.requirementId && requirements.length > 0">
              <summary>All requirements</summary>
              <RequirementResults :bench="bench" :class="{ outdated: isOutdated && byId.size > 0 }" />
            </details>
            <details v-if="!experiment && hints.length > 0">
              <summary>Hints</summary>
              <HintLevels v-for="one in hints" :key="one.name" :hint="one" :label="one.name.replaceAll('-', ' ')">
                <StepCheckpoint v-if="checkpointStep" :bench="bench" :step="checkpointStep" />
              </HintLevels>
            </details>
            <details>
              <summary>Changes</summary>
              <FileChanges :before="starter" :after="texts" />
            </details>
          </template>
          <FileMenu v-if="!experiment" :bench="bench" :at-tests="atTests" @tests="openFiles.showTests()">
            <p v-if="!saveError && !isPersistent">
              A browser may delete your files if you don't visit for a week, or when you close a private window.
            </p>
          </FileMenu>
          <details>
            <summary>Shortcuts</summary>
            <p>
              Press Ctrl+Enter to grade, Ctrl+Space to complete, Ctrl+I to describe a name, and F8 for the next error.
              <span :id="helpId">To leave the editor with the keyboard, press Escape and then Tab.</span>
            </p>
          </details>
          <button v-if="experiment" type="button" @click="bench.replaceFiles(starter)">Start over</button>
          <span class="keys" role="status">{{ saveNotice }}</span>
        </div>
      </div>
      <p v-if="!experiment && !hasNothing()" class="backup">
        <template v-if="saveError">Your work isn't saved.</template>
        <template v-else>Saved only in this browser{{ isPersistent ? "" : ", which may delete it" }}.</template>
        {{ " " }}<button type="button" class="place" @click="downloadBackup(bench)">Download a backup</button>
      </p>
    </div>
    <slot name="divider" />
    <Teleport :to="boardHost" :disabled="!isBoardAway">
      <BenchBoard :bench="bench" :part="part" :at-tests="atTests" @line="openFiles.highlightLine($event)"><slot /></BenchBoard>
    </Teleport>
  </section>
</template>

<style src="./workbench.css"></style>
