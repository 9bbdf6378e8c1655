/**
 * Rewording a message changes no cluster's key, and loses no comment, even one that a released version stored.
 *
 * @module-tag thorough
 */

import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { createTempFolder } from "@workbook/test-kit";
import { beforeEach, expect, test } from "vitest";
import { failureSignature, findClusters } from "../src/failures/clusters.ts";
import { classFolder, commentOn, Results, readClass } from "../src/index.ts";
import { listFailureComments } from "../src/records/comments.ts";
import files from "./released/class-8f353e49.json" with { type: "json" };

/** The keys that the release gave to this class's clusters. */
const releasedKeys = ["5d0abd58", "66fb80d7", "c136d47a", "c379a85b", "c59757a8", "dea835c1"];

let dir = "";
beforeEach(() => {
  dir = createTempFolder("cluster-keys-");
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, path)), { recursive: true });
    writeFileSync(join(dir, path), text);
  }
});

const clusters = () => findClusters(readClass(dir));

/** Lists each failure as its student, its requirement and its comment. */
function commentsByFailure(): string[] {
  const rows = clusters().flatMap(({ students, requirements, example, comment }) =>
    [...requirements.keys()].map((id) => `${students} ${example.exercise} ${id}: ${comment}`),
  );
  return rows.sort();
}

/**
 * Simulates regrading with a release that words every message differently. As in a real class, the earlier results stay
 * on disk.
 */
function regradeReworded(): void {
  const { gradebook, resultOf } = readClass(dir);
  const results = new Results(classFolder(dir).results);
  const grades = gradebook.grades.map((grade) => {
    const result = resultOf(grade);
    if (!result) return grade;
    const reword = (field: string, value: unknown) =>
      ["message", "sentence"].includes(field) && typeof value === "string" ? `Reworded: ${value.toUpperCase()}` : value;
    results.put({ ...JSON.parse(JSON.stringify(result, reword)), key: `new-${grade.key}` });
    return { ...grade, key: `new-${grade.key}` };
  });
  writeFileSync(classFolder(dir).gradebook, JSON.stringify({ ...gradebook, grades }));
}

function storeReleasedComments(): void {
  writeFileSync(
    classFolder(dir).formerComments,
    JSON.stringify(Object.fromEntries(releasedKeys.map((key) => [key, key]))),
  );
}

test("a reworded message keeps its cluster's key and comment", () => {
  const names = clusters().map(({ name }) => name);
  const kinds = clusters().map(({ example }) => example.run?.violation?.property);
  expect(kinds).toEqual(expect.arrayContaining([undefined, "endless-loop", "no effect twice"]));
  for (const name of names) commentOn(dir, name, name);
  regradeReworded();
  expect(clusters().map(({ name, comment }) => [name, comment])).toEqual(names.map((name) => [name, name]));
});

test("comments under a release's keys stay with the same failures after regrading with reworded messages", () => {
  storeReleasedComments();
  expect(clusters().map(({ name }) => name)).toEqual(releasedKeys);
  const before = commentsByFailure();
  regradeReworded();
  expect(clusters().map(({ name }) => name)).not.toEqual(releasedKeys);
  expect(commentsByFailure()).toEqual(before);
});

test("a comment under a release's key can be replaced by that key, and removed, without affecting the others", () => {
  storeReleasedComments();
  regradeReworded();
  const { name, comment = "" } = clusters().find((one) => one.name !== one.comment)!;
  const before = commentsByFailure();
  commentOn(dir, comment, "new");
  expect(commentsByFailure()).toEqual(before.map((row) => row.replace(comment, "new")));
  commentOn(dir, name, "");
  expect(clusters().find((one) => one.name === name)?.comment).toBeUndefined();
  expect(JSON.stringify(listFailureComments(readClass(dir).comments))).not.toContain(comment);
});

test("an exception's signature doesn't depend on the words around it", () => {
  const { run: _, ...record } = clusters()[0]!.example;
  const stored = { ...record, message: "loading the file threw TypeError: x is null; move it" };
  const reworded = { ...record, message: "TypeError: x is null, while loading", detail: "TypeError: x is null" };
  expect(failureSignature(reworded)).toBe(failureSignature(stored));
});

test("one comment can go to several clusters, but to none if one of their names is unknown", () => {
  const [first, second] = clusters().map(({ name }) => name);
  const listCommented = () => clusters().flatMap(({ name, comment }) => (comment ? name : []));

  expect(() => commentOn(dir, `${first},nonsense`, "Think.")).toThrow("there is no failure group nonsense");
  expect(listCommented()).toEqual([]);
  commentOn(dir, `${first},${second}`, "Think.");
  expect(listCommented()).toEqual([first, second]);
});
