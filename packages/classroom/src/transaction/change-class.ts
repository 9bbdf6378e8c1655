/** The path that every command takes to change a class: lock it, record the change, and publish the grades. */
import { existsSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { applyEncodings, type ClassFolder, type EncodingOptions, updateHistory } from "@workbook/intake/internal";
import { saveEditedSubmissions } from "../downloads/edited-submissions.ts";
import { finishRecovery, recoverFromMerge } from "../merges/merge-recovery.ts";
import { planRedo } from "../merges/redo-decisions.ts";
import { resolveResultConflicts } from "../merges/result-conflicts.ts";
import { alreadyLocked, completeRecords, type Lock, type Revision } from "../publish/publish.ts";
import { migrateComments } from "../records/comments.ts";
import { logDownloads } from "../records/download-log.ts";
import { listDecisionFiles, readLocalFiles, updateLocalFiles } from "../records/local-files.ts";
import { gitFileNames, requireMerged, writeGitFiles } from "../storage/git-files.ts";
import { clearLeftovers } from "../storage/leftovers.ts";
import { filesLockOf, type Holder, lockFileOf, withLock } from "../storage/lock-class.ts";
import { hasEditedSettings, watchSettings } from "./changed-settings.ts";
import type { Notice } from "./notices.ts";
import { publishDecisions } from "./publish-decisions.ts";
import { takeSnapshot } from "./snapshot.ts";

export interface ChangeOptions extends EncodingOptions {
  readonly dryRun?: boolean;
  readonly onNotice: (notice: Notice) => void;
}

/** Writes a change to the class's files. It returns `undefined` if nothing is to be published. */
type Recorder = () => Promise<Revision | undefined>;

/**
 * Waits for the class, and changes it. If `record` throws, or if this is a dry run, the class is left as it was.
 * @returns nothing if the class has no grades yet
 */
export function changeClass(root: string, folder: ClassFolder, options: ChangeOptions, record: Recorder) {
  const waiting = { onWait: (holder: Holder) => options.onNotice({ code: "waiting", ...holder }) };
  const lock: Lock = (action) => withLock(lockFileOf(folder.dir), action, waiting);

  const change = async () => {
    const { revision, hasRepaired } = await lock(() => recoverAndRecord(root, folder, options, record));
    const hasGrades = revision?.gradebook !== undefined || existsSync(folder.gradebook);
    if (!revision || !hasGrades) return undefined;

    // If a decision comes in while the files are rendered, the second try keeps further ones waiting.
    const publication =
      (await publishDecisions(root, folder, revision, lock)) ??
      (await lock(() => publishDecisions(root, folder, revision, alreadyLocked)));
    return publication && { ...publication, hasRepaired };
  };
  return withLock(filesLockOf(folder.dir), change, waiting);
}

/** Writes the files for the decisions so far. Returns nothing if another one came in meanwhile. */
export function updateFiles(root: string, folder: ClassFolder) {
  const lock: Lock = (action) => withLock(lockFileOf(folder.dir), action);

  return withLock(filesLockOf(folder.dir), async () => {
    requireMerged(folder);
    applyEncodings(folder, {});
    resolveResultConflicts(folder);

    await lock(async () => {
      clearLeftovers(folder);
      writeGitFiles(folder);
      await recoverFromMerge(root, folder);
      updateHistory(folder);
      completeRecords(folder);
      for (const redo of planRedo(folder)) redo();
      finishRecovery(root, folder, undefined);
    });
    return publishDecisions(root, folder, { reusesPages: true }, lock, hasEditedSettings(folder));
  });
}

async function recoverAndRecord(root: string, folder: ClassFolder, options: ChangeOptions, record: Recorder) {
  const { onNotice } = options;
  requireMerged(folder);
  clearLeftovers(folder);
  const recordEncodings = applyEncodings(folder, options);
  const { length: count } = resolveResultConflicts(folder);
  if (count > 0) onNotice({ code: "results-merged", count });

  const listSettingChanges = watchSettings(folder);
  const recovery = await recoverFromMerge(root, folder);
  for (const notice of listRecoveryNotices(folder, recovery)) onNotice(notice);

  const { revision, hasRedone, edits } = await recordAtomically(folder, record, recordEncodings, options);
  const { removed, gradebook } = finishRecovery(root, folder, revision?.gradebook);
  updateHistory(folder);
  for (const notice of [...listRecoveryNotices(folder, { removed, edits }), ...listSettingChanges()]) onNotice(notice);

  const hasRepaired = hasRedone || recovery.removed.length + removed.length > 0;
  return { revision: revision && { ...revision, gradebook }, hasRepaired };
}

/** Repeats the decisions that a merge has lost, and records the change. If that throws, both are rolled back. */
async function recordAtomically(
  folder: ClassFolder,
  record: Recorder,
  recordEncodings: () => Promise<void>,
  { dryRun = false },
) {
  const redos = planRedo(folder);
  // Downloads are large, and only `forget` changes one that is stored, so their names are enough.
  const rollBack = takeSnapshot(listRecords(folder), { onlyNames: [folder.downloads], except: folder.drafts });

  try {
    // This comes first, so that Git ignores whatever an interruption leaves.
    writeGitFiles(folder);
    await recordEncodings();
    updateHistory(folder);
    completeRecords(folder);
    for (const redo of redos) redo();
    logDownloads(folder);

    const listSavedEdits = saveEditedSubmissions(folder);
    const revision = await record();
    if (revision?.gradebook) markTimesApplied(folder);
    if (revision) migrateComments(folder);
    await recordEncodings();
    const edits = listSavedEdits();
    if (dryRun) rollBack();
    return { revision: dryRun ? undefined : revision, hasRedone: redos.length > 0, edits };
  } catch (error) {
    rollBack();
    throw error;
  }
}

function markTimesApplied(folder: ClassFolder): void {
  const { decided } = readLocalFiles(folder);
  if (decided.length > 0)
    updateLocalFiles(folder, { decided: decided.map((decision) => ({ ...decision, isNewTime: false })) });
}

/** Everything that a command can change before it publishes. Results are left out, because they're a cache. */
function listRecords(folder: ClassFolder): string[] {
  const { grader, roster, collected, history, published, downloadLog, encodings } = folder;
  const files = [grader, roster, collected, history, published, downloadLog, encodings];
  const folders = [folder.local, folder.submissions, folder.attempts, folder.edited];
  return [...listDecisionFiles(folder), ...files, ...gitFileNames.map((name) => join(folder.dir, name)), ...folders];
}

function listRecoveryNotices(
  { dir }: ClassFolder,
  { removed = [], rosterNotes = [], edits = [] }: Partial<Awaited<ReturnType<typeof recoverFromMerge>>>,
): Notice[] {
  // The paths below the top level of the class's folder can name the student.
  const names = [...new Set(removed.map((path) => relative(dir, path).split(sep)[0] ?? ""))].sort();
  return [
    ...(names.length > 0 ? [{ code: "forgotten-again", names } as const] : []),
    ...rosterNotes.map((note) => ({ code: "roster", note }) as const),
    ...edits.map(({ student, task, copy }) => ({ code: "edited-submission", student, task, copy }) as const),
  ];
}
