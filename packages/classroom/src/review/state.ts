/** Reads what has been decided so far. Each value has a version, which a decision names to say what it replaces. */
import { firstOf } from "@workbook/harness/internal";
import { classFolder, grouped, hashFile, readClassSettings, type Student, unique } from "@workbook/intake/internal";
import { lookAt } from "../attention/needs-attention.ts";
import { type Cluster, findClusters } from "../failures/clusters.ts";
import { createLookup } from "../grade/make-gradebook.ts";
import { formatCommentPoints } from "../grade/typed-points.ts";
import { describeReason } from "../reasons/reasons.ts";
import { hashRecords } from "../records/local-files.ts";
import { readMarks } from "../records/marks.ts";
import { findManualTime } from "../records/notes.ts";
import { versionOf } from "../standings/comments.ts";
import { type ClassData, getStanding, readClass, worthOf } from "../standings/graded-class.ts";

/** Returns a function that reads the class. It returns the same object until one of the class's records changes. */
export function openClass(dir: string) {
  const folder = classFolder(dir);
  let last: { hash: string; state: ReturnType<typeof readState> } | undefined;

  return () => {
    const hash = hashRecords(folder) + hashFile(folder.published);
    if (last?.hash !== hash) last = { hash, state: readState(dir) };
    return last.state;
  };
}

function readState(dir: string) {
  const data = readClass(dir);
  let clusters: Cluster[] | undefined;
  let issues: ReturnType<typeof lookAt> | undefined;

  return {
    data,
    get clusters() {
      clusters ??= findClusters(data);
      return clusters;
    },
    get issues() {
      issues ??= lookAt(data);
      return issues;
    },
  };
}

export function readReviewState(data: ClassData, student: string, task: string) {
  const note = data.noteFor(student, task);
  const hash = data.submissionOf(student, task)?.hash ?? "";
  const { final, worth, override } = data.gradeOf(student, task) ?? {};
  const time = findManualTime(note, hash) ?? "";
  // The class's data has Moodle's extensions too.
  const due = readClassSettings(classFolder(data.dir).settings, () => {}).tasks[task]?.extensions?.[student] ?? "";

  return {
    points: {
      points: override ? `${final}/${worth}` : "",
      reason: override?.reason ?? "",
      version: versionOf(`${hash} ${final}/${worth} ${override?.at}`),
    },
    due: { due, version: versionOf(due) },
    handedIn: { time, version: versionOf(`${hash} ${time}`) },
    reviewed: { isReviewed: createReviewedTest(data)(student, task), version: versionOf(hash) },
    accepted: (note?.acceptedReasons ?? []).map((reason) => ({
      reason,
      why: describeReason(reason, undefined, data.settings).why,
    })),
  };
}

export function versionOfClusters(clusters: readonly Cluster[]): string {
  return versionOf(joinComments(clusters));
}

export function joinComments(clusters: readonly Cluster[]): string {
  return [...new Set(clusters.flatMap(({ comment }) => comment ?? []))].sort().join("\n\n");
}

/** A mark is for the work that the student had then. */
function createReviewedTest(data: ClassData): (student: string, task: string) => boolean {
  const lastMarkOf = createLookup(readMarks(classFolder(data.dir)));
  return (student, task) => {
    const mark = lastMarkOf(student, task);
    return mark?.isReviewed === true && mark.hash === (data.submissionOf(student, task)?.hash ?? "");
  };
}

/** Lists the students who have handed in something that isn't marked as reviewed, in the roster's order. */
export function listUnreviewed(data: ClassData, task: string): Student[] {
  const isReviewed = createReviewedTest(data);
  const hasWork = (id: string) => (data.submissionOf(id, task)?.status ?? "missing") !== "missing";
  return data.students.filter(({ id }) => hasWork(id) && !isReviewed(id, task));
}

/** A comment to reuse, with its points on the task's scale, and the number of students who have it. */
export type EarlierComment = ReturnType<typeof listEarlierComments>[number];

/** Lists a task's different comments, the most used first. */
export function listEarlierComments(data: ClassData, clusters: readonly Cluster[], task: string) {
  const onWork = data.students.flatMap(({ id }) =>
    getStanding(data, id, task).comments.map(({ text, points }) => {
      return { text, points: formatCommentPoints(points, worthOf(data, task)), students: [id] };
    }),
  );
  const onFailures = clusters.flatMap(({ comment: text, example, students }) =>
    text && example.exercise === task ? { text, points: "", students } : [],
  );

  const uses = grouped([...onWork, ...onFailures], ({ text, points }) => `${points} ${text}`);
  const comments = [...uses.values()].map((copies) => {
    const { text, points } = firstOf(copies);
    return { text, points, count: unique(copies.flatMap(({ students }) => students)).length };
  });
  return comments.sort((left, right) => right.count - left.count);
}
