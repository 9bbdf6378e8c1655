/**
 * Classes that earlier versions collected and graded open whole: their grades, their overrides, the results behind
 * them, and comments.
 */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createTempFolder, writeFiles } from "@workbook/test-kit";
import { beforeEach, expect, it } from "vitest";
import { findClusters } from "../src/failures/clusters.ts";
import { scoreResult } from "../src/grade/make-gradebook.ts";
import { ClassToGrade, classFolder, exportClass, lookAt, readClass } from "../src/index.ts";
import { planRedo } from "../src/merges/redo-decisions.ts";
import { readCommentLog } from "../src/records/comment-log.ts";
import { migrateComments } from "../src/records/comments.ts";
import { readNotes } from "../src/records/notes.ts";
import second from "./released/class-8f353e49.json" with { type: "json" };
import third from "./released/class-60a6575e.json" with { type: "json" };
import fifth from "./released/class-95ba47a4.json" with { type: "json" };
import fourth from "./released/class-3633e849.json" with { type: "json" };
import eighth from "./released/class-13672ba3.json" with { type: "json" };
import first from "./released/class-af90f07.json" with { type: "json" };
import sixth from "./released/class-d039a87b.json" with { type: "json" };
import seventh from "./released/class-f7026681.json" with { type: "json" };

let dir = "";
beforeEach(() => {
  dir = createTempFolder("released-");
});

interface Released {
  readonly release: string;
  readonly files: Readonly<Record<string, string>>;
  /**
   * Points as the stored gradebook has them, in the order of its grades. An override stands after the points that it
   * replaces.
   */
  readonly points: string;
  /** The grades that count, after weights, late penalties and overrides. */
  readonly finals: string;
  /** The names that the release gave to clusters. An instructor's comments are stored under them. */
  readonly clusters: readonly string[];
}

const classes: readonly Released[] = [
  {
    release: "af90f07",
    files: first,
    finals: "10 20 0 8 10 18",
    points: "100 100 0 0→40 100 90",
    clusters: ["b271dc73"],
  },
  {
    release: "8f353e49",
    files: second,
    finals: "10 20 0 0 3 16 10 0 0 0 0 0 9 20 0 0",
    points: "100 100 0 0 30 30→80 100 0 0 0 0 0 100 100 0 0",
    clusters: ["5d0abd58", "66fb80d7", "c136d47a", "c379a85b", "c59757a8", "dea835c1"],
  },
  { release: "60a6575e", files: third, finals: "20 17", points: "100 100→85", clusters: [] },
  { release: "3633e849", files: fourth, finals: "20 18", points: "100 100", clusters: [] },
  {
    release: "95ba47a4",
    files: fifth,
    finals: "14 17.14",
    points: "100 85.714286",
    clusters: ["4745aadf", "ca660371"],
  },
  {
    release: "d039a87b",
    files: sixth,
    finals: "18 18 12 12 5",
    points: "100 90 60 60 0→25",
    clusters: ["53189ffa", "36df267c"],
  },
  {
    release: "f7026681",
    files: seventh,
    finals: "20 20 10 20 20 14 0",
    points: "100 100 30→50 100 100 100 0",
    clusters: ["5d0abd58", "c136d47a", "c59757a8"],
  },
];

it.each(classes)("a class that was graded with $release still opens", ({ files, finals, points, clusters }) => {
  writeFiles(dir, files);
  const { gradebook, resultOf, submissionOf, students } = readClass(dir);
  const shown = gradebook.grades.map((grade) => `${grade.points}${grade.override ? `→${grade.override.points}` : ""}`);
  expect(shown.join(" ")).toBe(points);
  expect(gradebook.grades.map(({ final }) => final).join(" ")).toBe(finals);
  for (const grade of gradebook.grades) {
    expect(students.map(({ id }) => id)).toContain(grade.student);
    expect(submissionOf(grade.student, grade.task)?.status).toBeDefined();
    // The samples leave out large results.
    if (!(`results/${grade.key}.json` in files)) continue;
    expect(scoreResult(resultOf(grade))).toBe(grade.points);
  }
  writeFileSync(join(dir, "comments.json"), JSON.stringify(Object.fromEntries(clusters.map((name) => [name, name]))));
  expect(findClusters(readClass(dir)).map(({ comment }) => comment)).toEqual(clusters);
  exportClass(dir, ["grades"]);
  expect(readFileSync(join(dir, "exports", "grades.csv"), "utf8").split("\n").length).toBeGreaterThan(3);
});

it.each([...classes, { release: "13672ba3", files: eighth }])(
  "the comments of $release move into the log",
  ({ release, files }) => {
    writeFiles(dir, { "comments.json": '{"5d0abd58": "On a failure"}', ...files });
    const folder = classFolder(dir);
    const observe = () => {
      const { gradebook, comments } = readClass(dir);
      return { grades: gradebook.grades, texts: [...comments.values()].map(({ text }) => text).sort() };
    };
    const noted = readNotes(folder).flatMap(({ comment }) => comment ?? []);
    const before = observe();

    migrateComments(folder);
    expect(observe()).toEqual(before);
    expect(before.texts).toEqual(expect.arrayContaining(noted));

    const isLocked = "grader.json" in files;
    expect(
      readCommentLog(folder)
        .map(({ text }) => text)
        .sort(),
      release,
    ).toEqual(isLocked ? [] : before.texts);
  },
);

it("a class of d039a87b lists only the student whose edition differed", () => {
  writeFiles(dir, sixth);
  const looks = lookAt(readClass(dir));

  expect(new Set(looks.map(({ student }) => student))).toEqual(new Set(["41004"]));
  expect(looks.map(({ reason }) => reason)).toContainEqual(
    expect.objectContaining({ code: "edition-differs", requirements: ["once"] }),
  );
});

it("a grade that was kept with d039a87b is still kept under today's grader", () => {
  writeFiles(dir, sixth);
  const { grades } = new ClassToGrade(join(import.meta.dirname, "../../.."), dir).gradebook("A");
  expect(grades.find(({ student }) => student === "41002")).toMatchObject({ status: "graded", final: 18 });
});

it("the decisions that were merged with f7026681 all count, and only the open conflict is listed", () => {
  writeFiles(dir, seventh);
  const listed = lookAt(readClass(dir)).map(({ student, reason }) => `${student} ${reason.code}`);

  expect(listed).toEqual(["1003 decisions-met", "1003 changed"]);
  expect(planRedo(classFolder(dir))).toEqual([]);
});

it("an extension that a merge has dropped from a class of f7026681 is listed", () => {
  writeFiles(dir, { ...seventh, "class.json": seventh["class.json"].replace(/"1002": "[^"]+"/, "") });
  const reason = expect.objectContaining({ code: "extension-differs", by: "ta", value: "2026-12-08T23:59:59.999Z" });
  expect(lookAt(readClass(dir))).toContainEqual(expect.objectContaining({ student: "1002", reason }));
});
