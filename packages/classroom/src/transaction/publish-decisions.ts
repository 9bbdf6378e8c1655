/** Publishes what `decide` has recorded. The slow steps don't hold the lock that the next decision needs. */
import { readRelease } from "@workbook/grading/course";
import { type ClassFolder, hashFile } from "@workbook/intake/internal";
import { collectDownloads } from "../downloads/collect-downloads.ts";
import { saveEditedSubmissions } from "../downloads/edited-submissions.ts";
import { chooseLevel, defaultLimits } from "../grade/pool.ts";
import { type Lock, publishClass, type Revision } from "../publish/publish.ts";
import { readLocalFiles } from "../records/local-files.ts";
import { ClassToGrade, gradeAll } from "../standings/grade-class.ts";
import { watchPublishedWork } from "../standings/recollected-work.ts";

/**
 * Returns nothing if a decision came in meanwhile. The caller has `files.lock`.
 * @param hasNewSettings true if the gradebook is older than the settings
 */
export async function publishDecisions(
  root: string,
  folder: ClassFolder,
  revision: Revision,
  lock: Lock,
  hasNewSettings = false,
) {
  const { decisions, hasNewTimes } = await lock(() => ({
    decisions: hashFile(folder.decisions),
    hasNewTimes: readLocalFiles(folder).decided.some(({ isNewTime }) => isNewTime),
  }));

  const gradebook = ((hasNewTimes || hasNewSettings) && (await applyTimes(root, folder, lock))) || revision.gradebook;
  return publishClass(root, folder, { ...revision, gradebook }, { lock, decisions });
}

/**
 * A deadline decides how the platform's mark for lateness is read, and a time can make another attempt count. So this
 * collects again, and grades such an attempt. A changed grader is left to `class`, which asks about lower grades.
 */
async function applyTimes(root: string, folder: ClassFolder, lock: Lock) {
  if (new ClassToGrade(root, folder.dir).listChangedTasks().length > 0) return undefined;

  const rememberResults = watchPublishedWork(root, folder);
  const removeNeedlessCopies = saveEditedSubmissions(folder);
  await collectDownloads(folder, () => {});
  removeNeedlessCopies();
  await lock(rememberResults);

  const classToGrade = new ClassToGrade(root, folder.dir);
  const { results } = classToGrade;
  const jobs = classToGrade.jobs().filter(({ key }) => !results.has(key));
  if (jobs.length === 0) return classToGrade.gradebook(classToGrade.published()?.level ?? "A");

  const { level } = await chooseLevel(undefined, false);
  const manner = { root, ...readRelease(root), level, ...defaultLimits };
  await gradeAll(jobs, { manner, jobs: 1 }, (result) => results.put(result), new AbortController().signal);
  return classToGrade.gradebook(level);
}
