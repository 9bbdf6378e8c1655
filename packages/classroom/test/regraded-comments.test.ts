/**
 * A comment on a cluster follows its failures when a regrade changes their runs, or is listed. The class is of version
 * 0.9.0: s3 and s4 have the same bug, and one comment on its three clusters.
 *
 * @module-tag thorough
 */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { RequirementRecord } from "@workbook/grading";
import { createTempFolder, writeFiles } from "@workbook/test-kit";
import { beforeEach, expect, it } from "vitest";
import { findClusters } from "../src/failures/clusters.ts";
import { carryComments } from "../src/failures/regraded-comments.ts";
import { listAttempts } from "../src/grade/make-gradebook.ts";
import { resultKey } from "../src/grade/results.ts";
import { classFolder, lookAt, Results, readClass } from "../src/index.ts";
import { recordDecision, rememberEarlierResults, updateNotes } from "../src/internal.ts";
import { publishClass } from "../src/publish/publish.ts";
import { readReviewState } from "../src/review/state.ts";
import { findOrigin } from "../src/standings/grader-changes.ts";
import files from "./released/class-13672ba3.json" with { type: "json" };

const task = "00-warm-up";
const text = "Remember each order that you have shipped.";

let dir = "";
beforeEach(() => {
  dir = createTempFolder("regraded-comments-");
  writeFiles(dir, files);
});

type Change = (records: RequirementRecord[], student: string) => RequirementRecord[];

/** Stores another grader's results for the same work, and returns its gradebook. */
function gradeAgain(grader: string, change: Change) {
  const data = readClass(dir);
  const grades = data.gradebook.grades.map((grade) => {
    const key = resultKey(task, findOrigin(grade, data.gradebook, data)!.hash, grader);
    const result = data.resultOf(grade)!;
    new Results(classFolder(dir).results).put({ ...result, key, records: change(result.records, grade.student) });
    return { ...grade, key };
  });
  const graders = { [task]: { ...data.gradebook.graders![task]!, hash: grader } };
  const gradebook = { ...data.gradebook, grader, graders, grades };
  updateNotes(classFolder(dir), rememberEarlierResults(data.gradebook, readClass(dir, gradebook)));
  return gradebook;
}

/** Like publishing, without the report. */
function regrade(grader: string, change: Change): void {
  const gradebook = gradeAgain(grader, change);
  carryComments(readClass(dir).gradebook, readClass(dir, gradebook));
  writeFileSync(classFolder(dir).gradebook, JSON.stringify(gradebook));
}

function changeRuns(records: RequirementRecord[], violation = {}): RequirementRecord[] {
  return records.map((record) => {
    const { run } = record;
    if (!run?.violation) return record;
    return {
      ...record,
      run: { ...run, steps: [run.steps[0]!, ...run.steps], violation: { ...run.violation, ...violation } },
    };
  });
}

const otherRuns: Change = (records) => changeRuns(records);
const readRecords = (student: string) => readClass(dir).resultOf(readClass(dir).gradeOf(student, task)!)!.records;
const listClusters = () => findClusters(readClass(dir));
const listReached = () => [...new Set(listClusters().flatMap(({ comment, students }) => (comment ? students : [])))];
const listStranded = () =>
  lookAt(readClass(dir)).flatMap(({ reason }) => (reason.code === "comment-stranded" ? reason : []));

it("publishing a regrade keeps the comment on the students' pages, and the reviewed mark", async () => {
  const oldNames = listClusters().map(({ name }) => name);
  await publishClass(join(import.meta.dirname, "../../.."), classFolder(dir), {
    gradebook: gradeAgain("b", otherRuns),
  });

  expect(listClusters().filter(({ name }) => oldNames.includes(name))).toEqual([]);
  expect(listClusters().map(({ comment }) => comment)).toEqual([text, text, text]);
  expect(readFileSync(join(dir, "report", "students", "s4.html"), "utf8")).toContain(text);
  expect(listStranded()).toEqual([]);
  expect(readReviewState(readClass(dir), "s1", task).reviewed.isReviewed).toBe(true);
});

it("a comment follows through two regrades, one of which splits its clusters", () => {
  regrade("b", otherRuns);
  regrade("c", (records, student) => (student === "s3" ? changeRuns(records) : records));
  expect(listClusters().map(({ comment }) => comment)).toEqual(Array(6).fill(text));
  expect(listStranded()).toEqual([]);
});

it.each<{ what: string; change: (bug: RequirementRecord[]) => Change; reached: string[] }>([
  {
    what: "another student joins its new clusters",
    change: (bug) => (records, student) => changeRuns(student === "s1" ? bug : records),
    reached: [],
  },
  {
    what: "another student joins its old clusters",
    change: (bug) => (records, student) => (student === "s1" ? bug : records),
    reached: [],
  },
  {
    what: "one of its students now violates another property",
    change: () => (records, student) => changeRuns(records, student === "s3" ? { id: "another" } : {}),
    reached: ["s4"],
  },
])("a comment is listed until it's removed, if $what", ({ change, reached }) => {
  regrade("b", change(readRecords("s3")));
  expect(listReached()).toEqual(reached);
  expect(listStranded()).toMatchObject([{ text, clusters: { length: 3 } }]);

  regrade("c", otherRuns);
  const [stranded] = listStranded();
  expect(stranded?.text).toBe(text);

  recordDecision(classFolder(dir), { kind: "cluster-comment", clusters: [stranded!.names.join()], text: "" });
  expect([listStranded(), listReached()]).toEqual([[], reached]);
});

it.each([
  { what: "is listed if the new work has the same bug", change: otherRuns, listed: [text] },
  { what: "isn't listed if the new work passes", change: () => [], listed: [] },
])("a comment whose student resubmits along with the regrade $what", ({ change, listed }) => {
  const results = new Results(classFolder(dir).results);
  const { gradebook, submissionOf, resultOf, gradeOf } = readClass(dir);
  const bug = resultOf(gradeOf("s3", task)!)!;
  const [firstAttempt, latest] = listAttempts(submissionOf("s5", task)!);
  const withResult = (grader: string, hash: string, records: RequirementRecord[]) => {
    const key = resultKey(task, hash, grader);
    results.put({ ...bug, key, records });
    return { ...gradebook, grader, grades: [{ ...gradeOf("s5", task)!, key }] };
  };
  const published = withResult("a", firstAttempt!.hash, bug.records);
  const current = withResult("b", latest!.hash, change(bug.records, "s5"));

  carryComments(published, readClass(dir, current));
  expect(listStranded().map((reason) => reason.text)).toEqual(listed);
});

it("a colleague's comment that arrives after the regrade is listed", () => {
  writeFiles(dir, { "comments.json": "{}", "comments.jsonl": "" });
  regrade("b", otherRuns);
  writeFiles(dir, { "comments.jsonl": files["comments.jsonl"] });

  expect(listStranded()).toMatchObject([{ text, names: ["5d0abd58", "c136d47a", "c59757a8"] }]);
});
