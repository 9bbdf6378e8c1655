/**
 * The learner's progress, from the grades stored in this browser and from the dashboard (the local program that
 * `npm start` runs), if it serves the site.
 */
import { pickNext, type Work } from "@workbook/course/internal/pick-next";
import { isSolved } from "@workbook/grading/internal/work-state";
import { type DefaultTheme, useData, useRoute, withBase } from "vitepress";
import { type ComputedRef, computed, defineComponent, h, onMounted, shallowRef, watch } from "vue";
import { findKey } from "../workbench/disk/access-key.ts";
import type { StoredGrade } from "../workbench/grader/grade-state.ts";
import { findDashboard, progressEvent, readStored, watchStorage } from "../workbench/page/storage.ts";

/**
 * Progress in an exercise, counting visible requirements only. The dashboard's `/progress.json` has the same fields.
 */
interface Progress extends Work {
  readonly id: string;
  readonly points: number;
  readonly outOf: number;
  /** True if the files differ from the graded ones. */
  readonly changed?: boolean;
}

/** The progress in every exercise that the learner has started, by id. `trackProgress` keeps it current. */
export const progressById = shallowRef<ReadonlyMap<string, Progress>>(new Map());

interface ExerciseLink {
  readonly id: string;
  /** Its number and title. */
  readonly text: string;
  readonly link: string;
}

/** All exercises in track order, taken from the sidebar. One that is in several tracks appears in each. */
export function listExercises(theme: DefaultTheme.Config): readonly ExerciseLink[] {
  return listTracks(theme).flat();
}

function listTracks({ sidebar }: DefaultTheme.Config): ExerciseLink[][] {
  return (sidebar as { "/": DefaultTheme.SidebarItem[] })["/"].map(({ items = [] }) =>
    items.flatMap(({ text = "", link = "" }) => {
      const [, id] = /^\/exercises\/(.+)\/$/.exec(link) ?? [];
      return id === undefined ? [] : { id, text, link };
    }),
  );
}

/**
 * Keeps `progressById` and the sidebar current, whichever tab or terminal grades. Call this once, from the theme's
 * `setup`.
 */
export function trackProgress(): void {
  const { theme } = useData<DefaultTheme.Config>();
  const route = useRoute();
  const exercises = listExercises(theme.value);
  let fromDashboard: readonly Progress[] = [];
  let isOnDisk = false;

  const update = () => {
    // The grades of this browser's drafts say nothing about the code on disk.
    progressById.value = mergeProgress(isOnDisk ? [] : exercises, fromDashboard);
  };
  const askDashboard = async () => {
    isOnDisk = (await findKey()) !== undefined;
    fromDashboard = await fetchDashboardProgress();
    update();
  };

  onMounted(() => {
    watchStorage(throttle(update));
    // A reader who has graded in a terminal comes back to this window.
    addEventListener("focus", askDashboard);
    addEventListener(progressEvent, throttle(askDashboard));
    watch(() => route.path, askDashboard, { immediate: true });
    watch([progressById, () => route.path], () => markSidebar(exercises), { flush: "post" });
  });
}

/** The exercise to do next, as on the dashboard. */
export function useNextExercise(leavingIds: readonly string[] = []): ComputedRef<ExerciseLink | undefined> {
  const tracks = listTracks(useData<DefaultTheme.Config>().theme.value);
  return computed(() => pickNext(tracks, ({ id }) => progressById.value.get(id), leavingIds));
}

/** The link to the next exercise. */
export const ContinueLink = defineComponent(() => {
  const next = useNextExercise();
  return () => {
    if (!next.value) return h("a", { href: withBase("/rabbit-holes.html") }, "All solved. See what to explore next");
    const verb = progressById.value.size === 0 ? "Start" : "Continue";
    return h("a", { href: withBase(next.value.link) }, `${verb} with ${next.value.text}`);
  };
});

/** The default theme has no slot in a sidebar entry, so the style sheet shows an attribute. */
function markSidebar(exercises: readonly ExerciseLink[]): void {
  for (const { id, link } of exercises) {
    const progress = progressById.value.get(id);
    for (const entry of document.querySelectorAll(`.VPSidebar a[href="${withBase(link)}"]`)) {
      if (!progress) entry.removeAttribute("data-progress");
      else entry.setAttribute("data-progress", formatBriefProgress(progress));
    }
  }
}

const throttleMs = 250;

/** Every keystroke in the editor is stored, and parsing all grades each time would slow typing down. */
function throttle(act: () => void): () => void {
  let isPending = false;
  return () => {
    if (isPending) return;
    isPending = true;
    setTimeout(() => {
      isPending = false;
      act();
    }, throttleMs);
  };
}

/** If an exercise was graded both in the browser and on the command line, the better grade wins. */
function mergeProgress(exercises: readonly ExerciseLink[], fromDashboard: readonly Progress[]): Map<string, Progress> {
  const fromStorage = exercises.flatMap(({ id }) => readStoredProgress(id) ?? []);
  const entries = [...fromStorage, ...fromDashboard].sort((left, right) => rankOf(left) - rankOf(right));
  return new Map(entries.map((progress) => [progress.id, progress]));
}

function rankOf({ passed, points }: Progress): number {
  return passed ? Number.POSITIVE_INFINITY : points;
}

export function formatProgress({ points, outOf, passed, changed }: Progress): string {
  const score = passed ? "solved" : `${points} of ${outOf} points`;
  return changed ? `${score}, changed since` : score;
}

/** The short form, for the sidebar and a lesson's header. */
export function formatBriefProgress({ points, outOf, passed, changed }: Progress): string {
  if (changed) return "changed since";
  return passed ? "solved" : `${points}/${outOf}`;
}

/** The last grade from the exercise's workbench. */
function readStoredProgress(id: string): Progress | undefined {
  const grade = (readStored(`${id}:grade`) ?? {}) as Partial<StoredGrade>;
  const { requirements = [], judged: results = [], ended, files, isStarter, workedAt } = grade;
  const records = results.map(([, { record }]) => record);
  if (!ended || records.every(({ status }) => status === "not-started")) return undefined;

  const passed = isSolved({ records, isComplete: ended });
  const draft = readStored(id) as { readonly files?: unknown } | undefined;
  const changed = serializeFiles(draft?.files) !== serializeFiles(isStarter ? undefined : files);
  return { id, points: sumPoints(records), outOf: sumPoints(requirements), passed, changed, workedAt };
}

function serializeFiles(files: unknown): string {
  return `${Object.entries(files ?? {}).sort()}`;
}

function sumPoints(items: readonly { readonly points: number }[]): number {
  return items.reduce((sum, { points }) => sum + points, 0);
}

/** Progress made on the command line, which only the dashboard knows. */
async function fetchDashboardProgress(): Promise<readonly Progress[]> {
  if (!findDashboard()) return [];
  const request = fetch(withBase("/progress.json"));
  // The page may outlive the dashboard.
  return request.then((response) => (response.ok ? response.json() : [])).catch(() => []);
}
