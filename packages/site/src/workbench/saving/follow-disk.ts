/** Grades again when the files change on disk, and records each grade there for the dashboard and `npm run status`. */
import { watch } from "vue";
import { DiskStore } from "../../files/disk/disk-store.ts";
import type { Workbench } from "../workbench.ts";

/**
 * Call this from a component, which then owns the watchers.
 * @param onGrade called when a grade begins that the learner didn't ask for in the page
 */
export function followDisk(bench: Workbench, onGrade: (cause: "save" | "visit") => void, signal: AbortSignal): void {
  const { files, results, exercise, isOutdated } = bench;
  const { store } = files;
  if (!(store instanceof DiskStore)) return;

  const isGraded = () => results.stage.value === "ended" && !isOutdated.value;
  const grade = (cause: "save" | "visit") => {
    if (isGraded()) return;
    void bench.grade({ isAutomatic: true });
    onGrade(cause);
  };
  const followHistory = () => results.setHistory(store.snapshot.value.history);
  const recordGrade = () => {
    const requirements = exercise.edition?.requirements ?? {};
    const { testsHash } = exercise;
    if (isGraded()) store.recordGrade(results.files.value, { testsHash, requirements, records: results.listRecords() });
  };

  watch(() => JSON.stringify(store.snapshot.value.history), followHistory, { immediate: true });
  watch([results.stage, isOutdated, () => store.snapshot.value.version], recordGrade, { immediate: true });
  store.onOutsideChange(() => grade("save"), signal);

  const isUntouched = !store.snapshot.value.isStarted && results.stage.value === "none";
  if (!isUntouched) grade("visit");
}

/** Grades the learner's own tests when another program saves them, if the editor shows them. */
export function followTestsOnDisk({ tests }: Workbench, areShown: () => boolean, signal: AbortSignal): void {
  if (!(tests?.files.store instanceof DiskStore)) return;

  tests.files.store.onOutsideChange(() => {
    tests.stop();
    if (areShown() && !tests.files.isStarter.value) void tests.grade();
  }, signal);
}
