/**
 * Decides when a workbench gets its language service. The service is large, so it waits for the learner and yields to
 * the grader.
 */
import { computed, getCurrentScope, ref, watch } from "vue";
import { loadPrograms } from "../../assets/assets.ts";
import type { EditorSession } from "./session.ts";

/**
 * Loads the service once the learner has turned to the editor or has files of their own, the bundler has warmed up, and
 * no grade is running. If that fails, the editor works without it. It stops with the current Vue scope.
 */
export function addLanguageService(parent: HTMLElement, session: EditorSession): void {
  const scope = getCurrentScope()!;
  const { files, isGrading, isReady } = session.bench;

  const isVisited = ref(false);
  const markVisited = () => {
    isVisited.value = true;
  };
  for (const event of ["focusin", "pointermove"]) parent.addEventListener(event, markVisited, { once: true });
  const isDue = computed(() => (isVisited.value || !files.isStarter.value) && isReady.value && !isGrading.value);

  let isConnected = false;
  const load = async () => {
    await (await loadPrograms()).bundler.warmedUp;
    const { connect } = await import("./session.ts");
    if (isConnected || !isDue.value || !scope.active) return;
    isConnected = true;
    scope.run(() => connect(session));
  };

  const loadIfDue = () => {
    if (isDue.value) load().catch(() => {});
  };
  watch(isDue, loadIfDue, { immediate: true });
}
