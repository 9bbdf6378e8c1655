/**
 * Carries the comments on clusters through a regrade. A cluster's key comes from its run, and another grader can find
 * another run for the same bug.
 *
 * A comment follows its failures to their new cluster, if it was written for every regraded student there. If it can't
 * reach all of its students that way, it's *set aside*: stored under a key that no cluster has, and listed until the
 * instructor removes it. The published gradebook says who had which comment, so this happens just before it's replaced.
 */
import type { RequirementRecord } from "@workbook/grading";
import { classFolder, grouped, unique } from "@workbook/intake/internal";
import type { Grade, Gradebook } from "../grade/gradebook.ts";
import type { Reason } from "../reasons/reasons.ts";
import { changeFailureComments, listFailureComments } from "../records/comments.ts";
import { type ClassData, readClass } from "../standings/graded-class.ts";
import { findOrigin, readEarlierResult } from "../standings/grader-changes.ts";
import { type Cluster, findClusters, listFailures } from "./clusters.ts";

const setAsideSuffix = "-old";

interface Failure {
  readonly record: RequirementRecord;
  readonly cluster: Cluster;
}

/** The failures of one student's work, as they were published and as they are now. */
interface Regrade {
  readonly before: readonly Failure[];
  readonly after: readonly Failure[];
  /** True if a new submission came with the new grader. It gets the comment of whichever cluster it's in. */
  readonly isNewWork: boolean;
}

/** Moves or sets aside the comments whose students a regrade has changed. */
export function carryComments(published: Gradebook, current: ClassData): void {
  const folder = classFolder(current.dir);
  const stored = listFailureComments(current.comments);
  const hasNewResult = published.grades.some(({ student, task, key }) => current.gradeOf(student, task)?.key !== key);
  if (!hasNewResult || Object.keys(stored).length === 0) return;

  const earlier = readClass(current.dir, published);
  const clusters = findClusters(current);
  const regrades = listRegrades(earlier, current, clusters);
  const texts = new Map(clusters.map((cluster) => [cluster, chooseComment(cluster, regrades)]));

  const moved = regrades.flatMap(({ before }) => before.map(({ cluster }) => cluster));
  const unreached = regrades.flatMap(({ before, after }) =>
    before.filter((old) => !after.some(({ cluster }) => texts.get(cluster) === old.cluster.comment)),
  );
  const withdrawn = clusters.filter((cluster) => {
    const hasFollowed = moved.some(({ name, comment }) => name === cluster.name && comment === cluster.comment);
    return texts.get(cluster) !== cluster.comment && !hasFollowed;
  });
  const setAside = unique([...unreached.map(({ cluster }) => cluster), ...withdrawn]).filter(({ comment }) => comment);
  if (setAside.length === 0 && clusters.every((cluster) => texts.get(cluster) === cluster.comment)) return;

  const next = { ...stored };
  for (const { commentKeys } of [...moved, ...clusters]) for (const key of commentKeys) next[key] = "";
  for (const [{ name }, text] of texts) next[name] = text ?? "";
  for (const { name, comment } of setAside) {
    const key = name + setAsideSuffix;
    next[key] = unique([next[key], comment].filter(Boolean)).join("\n\n");
  }

  const changes = Object.entries(next).filter(([key, text]) => text !== (stored[key] ?? ""));
  changeFailureComments(folder, Object.fromEntries(changes));
}

/** Pairs each published grade's failures with the current ones, unless only the submission has changed. */
function listRegrades(earlier: ClassData, current: ClassData, clusters: readonly Cluster[]): Regrade[] {
  const oldClusters = findClusters(earlier);
  return earlier.gradebook.grades.flatMap((old) => {
    const grade = current.gradeOf(old.student, old.task);
    const oldOrigin = findOrigin(old, earlier.gradebook, current);
    const origin = grade && findOrigin(grade, current.gradebook, current);
    if (!oldOrigin || !origin) return [];

    const isNewWork = oldOrigin.hash !== origin.hash;
    if (isNewWork && oldOrigin.grader === origin.grader) return [];

    // A student who has fixed a failure no longer needs its comment.
    const after = locateFailures(grade, current, clusters);
    const isOpen = ({ record }: Failure) => !isNewWork || after.some((other) => isSameFailure(record, other.record));
    return { before: locateFailures(old, earlier, oldClusters).filter(isOpen), after, isNewWork };
  });
}

function locateFailures(grade: Grade, data: ClassData, clusters: readonly Cluster[]): Failure[] {
  return (data.resultOf(grade)?.records ?? []).flatMap((record) => {
    const cluster = clusters.find(({ records }) => records.has(record));
    return cluster ? { record, cluster } : [];
  });
}

/** The comment that each regraded student in a cluster had on a failure that is now in it, if there is exactly one. */
function chooseComment(cluster: Cluster, regrades: readonly Regrade[]): string | undefined {
  const textsByStudent = regrades.flatMap(({ before, after, isNewWork }) => {
    const records = after.flatMap((failure) => (failure.cluster === cluster ? failure.record : []));
    if (isNewWork || records.length === 0) return [];

    const same = before.filter(
      (old) => old.cluster.name === cluster.name || records.some((record) => isSameFailure(old.record, record)),
    );
    return [same.flatMap((old) => old.cluster.comment ?? [])];
  });
  if (textsByStudent.length === 0) return cluster.comment;

  const shared = unique(textsByStudent.flat()).filter((text) => textsByStudent.every((own) => own.includes(text)));
  return shared.length === 1 ? shared[0] : shared.find((text) => text === cluster.comment);
}

function isSameFailure(left: RequirementRecord, right: RequirementRecord): boolean {
  const propertyOf = ({ run }: RequirementRecord) => run?.violation?.id ?? run?.violation?.property;
  return left.id === right.id && propertyOf(left) === propertyOf(right);
}

/**
 * Lists the comments that were set aside, and those whose cluster was regraded away before they arrived, as in a Git
 * merge. A comment whose students have all submitted other work isn't listed.
 */
export function listStrandedComments(data: ClassData): Reason[] {
  const comments = Object.entries(listFailureComments(data.comments));
  const regraded = comments.length === 0 ? [] : data.gradebook.grades.filter((grade) => isRegraded(grade, data));
  if (regraded.length === 0 && !comments.some(([key]) => key.endsWith(setAsideSuffix))) return [];

  const clusters = findClusters(data);
  const orphans = comments.filter(([key]) => !clusters.some(({ commentKeys }) => commentKeys.includes(key)));
  const stranded = orphans.flatMap(([name, text]) => {
    const successors = regraded.flatMap((grade) => {
      const failures = listFailures(readEarlierResult(grade, data)?.records);
      const ids = failures.flatMap(({ key, record }) => (name.startsWith(key) ? record.id : []));
      return locateFailures(grade, data, clusters).filter(({ record }) => ids.includes(record.id));
    });
    const lacking = successors.flatMap(({ cluster }) => (cluster.comment === text ? [] : cluster.name));
    return name.endsWith(setAsideSuffix) || lacking.length > 0 ? { name, text, lacking } : [];
  });

  return [...grouped(stranded, ({ text }) => text)].map(([text, group]) => ({
    code: "comment-stranded",
    text,
    names: group.map(({ name }) => name),
    clusters: unique(group.flatMap(({ lacking }) => lacking)),
  }));
}

/** Whether the class remembers an earlier grader's result for the work that counts. */
function isRegraded(grade: Grade, data: ClassData): boolean {
  const { earlierResult } = data.noteFor(grade.student, grade.task) ?? {};
  return earlierResult !== undefined && earlierResult.hash === findOrigin(grade, data.gradebook, data)?.hash;
}
