/** The forms for the three kinds of comment. Each says who will read it. */
import { plural } from "@workbook/harness/internal";
import { unique } from "@workbook/intake/internal";
import type { Cluster } from "../../failures/clusters.ts";
import { readReviewState, versionOfClusters } from "../../review/state.ts";
import type { ClassData, Standing } from "../../standings/graded-class.ts";
import { type LineComment, listRecipients } from "../../standings/line-comments.ts";
import { commentField, type Form } from "./form.ts";

type GradeKey = Pick<Standing, "student" | "task">;

const fields = [commentField];
const deletion = "Delete the comment";

export function createCommentForm(data: ClassData, { student, task }: GradeKey): Form {
  const { text, version } = readReviewState(data, student, task).comment;
  return {
    subject: `comment ${task}`,
    title: "Comment on the submission",
    explanation: `Only ${listNames(data, [student])} gets this.`,
    task,
    decision: { kind: "comment", student, task, text, seen: version },
    fields,
    undo: text ? deletion : undefined,
  };
}

/** The script adds the lines and a new id. */
export function createLinesForm(data: ClassData, { student, task }: GradeKey, hash: string, file: string): Form {
  const place = { hash, file, from: 0, to: 0 };
  return {
    subject: `lines ${task} ${hash} ${file}`,
    title: file,
    explanation: describeReaders(data, listRecipients(data, student, task, hash)),
    task,
    decision: { kind: "line-comment", student, task, id: "", text: "", seen: "", place },
    fields,
  };
}

export function createEditForm(data: ClassData, { student, task }: GradeKey, comment: LineComment): Form {
  const { id, text, version, hash, file, from, to, students } = comment;
  return {
    subject: `line-comment ${id}`,
    title: formatPlace(comment),
    explanation: describeReaders(data, students),
    task,
    decision: { kind: "line-comment", student, task, id, text, seen: version, place: { hash, file, from, to } },
    fields,
    undo: deletion,
  };
}

/** If the clusters have different comments, the form starts with all of them, so that none is replaced unseen. */
export function createFailureForm(data: ClassData, task: string, clusters: readonly Cluster[]): Form {
  const names = clusters.map(({ name }) => name);
  const students = listStudents(clusters);
  const text = unique(clusters.flatMap(({ comment }) => comment ?? [])).join("\n\n");
  return {
    subject: `clusters ${names.toSorted()}`,
    title: "Comment on this failure",
    explanation: `Goes to ${plural(students.length, "student")}: ${listNames(data, students)}.`,
    task,
    decision: { kind: "cluster-comment", clusters: names, text, seen: versionOfClusters([...clusters]) },
    fields,
    undo: text ? deletion : undefined,
  };
}

export function listStudents(clusters: readonly Cluster[]): string[] {
  return unique(clusters.flatMap(({ students }) => students));
}

export function formatPlace({ file, from, to }: LineComment): string {
  return from === to ? `${file}:${from}` : `${file}:${from}–${to}`;
}

function describeReaders(data: ClassData, ids: readonly string[]): string {
  const names = listNames(data, ids);
  return ids.length > 1 ? `This is a group's code, so every member gets this: ${names}.` : `Only ${names} gets this.`;
}

function listNames({ students }: ClassData, ids: readonly string[]): string {
  const wanted = new Set(ids);
  return students.flatMap(({ id, name }) => (wanted.has(id) ? name : [])).join("; ");
}
