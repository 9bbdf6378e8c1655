/** Records a decision, with optimistic concurrency control. It collects nothing, grades nothing and renders nothing. */
import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { type ClassFolder, classFolder, updateHistory } from "@workbook/intake/internal";
import { planRedo } from "../merges/redo-decisions.ts";
import { completeRecords, listConcealed, recordRecoveredGrades, withoutAccepted } from "../publish/publish.ts";
import { removeArchives, removeExports } from "../publish/uploads.ts";
import { migrateComments } from "../records/comments.ts";
import { readDecisions } from "../records/decisions.ts";
import {
  identifyGrade,
  listDecisionFiles,
  localFilesOf,
  readLocalFiles,
  updateLocalFiles,
} from "../records/local-files.ts";
import { updateNotes } from "../records/notes.ts";
import type { Decision } from "../review/decision.ts";
import { listPointsChanges } from "../standings/comments.ts";
import { type ClassData, exportedPoints, getStanding, readClass } from "../standings/graded-class.ts";
import { requireMerged, writeGitFiles } from "../storage/git-files.ts";
import { lockFileOf, withLock } from "../storage/lock-class.ts";
import { type Notice, Refusal } from "./notices.ts";
import type { Proposal } from "./proposal.ts";
import { propose } from "./proposals.ts";
import { takeSnapshot } from "./snapshot.ts";

/**
 * Waits for the class's lock, records a decision on disk, and removes the files that it outdates.
 * @throws Refusal for a decision that can't be made; with any error, the class's records are as they were
 */
export function decide(
  dir: string,
  decision: Decision,
  { signal, onWait }: { readonly signal?: AbortSignal; readonly onWait?: (notice: Notice) => void } = {},
): Promise<Notice[]> {
  const folder = classFolder(dir);

  const record = () => {
    requireMerged(folder);
    writeGitFiles(folder);
    if (!existsSync(localFilesOf(folder))) adoptClass(folder);
    for (const redo of planRedo(folder)) redo();

    // Reject a task or a student that has gone since the page was shown, because an extension would add the task.
    const data = readClass(dir);
    if ("student" in decision && !data.submissionOf(decision.student, decision.task))
      throw new Refusal({ code: "no-grade", student: decision.student, task: decision.task });

    const rollBack = takeSnapshot([...listDecisionFiles(folder), folder.reviewed]);
    try {
      const notices = recordDecision(folder, decision, data, (proposal) => removeOutdated(folder, decision, proposal));
      migrateComments(folder);
      return decision.kind === "due" ? [...notices, ...listNewConcealments(data, readClass(dir))] : notices;
    } catch (error) {
      rollBack();
      throw error;
    }
  };
  return withLock(lockFileOf(dir), record, { signal, onWait: (holder) => onWait?.({ code: "waiting", ...holder }) });
}

/** One student's extension can conceal the hidden requirements from everybody. */
function listNewConcealments(before: ClassData, after: ClassData): Notice[] {
  const known = listConcealed(before);
  const fresh = listConcealed(after).filter((entry) => !known.some((old) => isDeepStrictEqual(old, entry)));
  return fresh.map((entry) => ({ code: "concealed", ...entry }));
}

/** An earlier version's class can keep facts in files that a decision changes or removes. */
function adoptClass(folder: ClassFolder): void {
  updateHistory(folder);
  recordRecoveredGrades(folder);
  completeRecords(folder);
  updateLocalFiles(folder, {});
}

/**
 * Checks and records a decision. The caller has the lock, and rolls back after an error.
 * @param prepare runs between the checks and the writes
 */
export function recordDecision(
  folder: ClassFolder,
  decision: Decision,
  data = existsSync(folder.gradebook) && existsSync(folder.collected) ? readClass(folder.dir) : undefined,
  prepare: (proposal: Proposal) => Notice[] = () => [],
): Notice[] {
  const proposal = propose(decision, { folder, data });
  const seen = "seen" in decision ? decision.seen : undefined;
  const comparison = data && seen !== undefined && proposal.compare(data);
  if (comparison && comparison.version !== seen) {
    // The reply to an earlier try may have been lost.
    if (comparison.current === comparison.yours) return proposal.notices.slice(0, 1);
    throw new Refusal({ code: "conflict", ...comparison });
  }

  const remarks = prepare(proposal);
  proposal.write();
  const changes = data ? noteOwnChanges(folder, decision, proposal, data) : [];
  return [...proposal.notices, ...changes, ...remarks];
}

/** Remembers the points that the instructor has chosen, so that they aren't listed as a change later. */
function noteOwnChanges(folder: ClassFolder, decision: Decision, proposal: Proposal, before: ClassData): Notice[] {
  const { students, regrades: task } = proposal;
  if (task === undefined) return [];

  const after = readClass(folder.dir);
  const decisions = readDecisions(folder);
  const isNewTime = decision.kind === "due" || decision.kind === "handed-in";
  return students.flatMap((student) => {
    const pointsIn = (data: ClassData) => exportedPoints(getStanding(data, student, task)) ?? null;
    const from = pointsIn(before);
    const to = pointsIn(after);

    const note = before.noteFor(student, task);
    const renewed = from !== to && withoutAccepted(note);
    if (note) updateNotes(folder, [{ student, task, change: undefined, changeReason: undefined, ...renewed }]);

    const logged = "text" in decision ? listPointsChanges(after, student, task) : decisions;
    const { at = "" } = logged.findLast((entry) => entry.student === student && entry.task === task) ?? {};
    const entry = { grade: identifyGrade(student, task), at, points: to, isNewTime };
    updateLocalFiles(folder, { decided: [...readLocalFiles(folder).decided, entry] });

    const isShown = "student" in decision && decision.student === student;
    return isShown && from !== to ? ({ code: "grade-changed", from, to } as const) : [];
  });
}

/** This comes before the decision is written, so that no interruption leaves a stale file beside it. */
function removeOutdated(folder: ClassFolder, decision: Decision, { students, regrades }: Proposal): Notice[] {
  if (students.length === 0) return [];
  if (readLocalFiles(folder).written) updateLocalFiles(folder, { written: undefined });

  // An extension can conceal the hidden requirements again, for everyone.
  const pages = decision.kind === "due" ? [""] : students.map((student) => `${student}.html`);
  for (const page of pages) rmSync(join(folder.report, "students", page), { recursive: true, force: true });

  removeArchives(folder);
  const edits = regrades === undefined ? [] : removeExports(folder);
  return edits.map((edit) => ({ code: "edited-table", ...edit }));
}
