/**
 * A suspicion of copying stays listed until it's accepted.
 *
 * @module-tag thorough
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "@workbook/course/internal/installation";
import { expect, test } from "vitest";
import { code, course, gradebook, onCanvas, second, secondTask, stubCourse, zip } from "./class-course.ts";

stubCourse();

const read = (exercise: string, file: string) => readFileSync(join(root, "solutions", exercise, "src", file), "utf8");
const workWith = (coordinator: string, participant: string) =>
  zip({
    [`${second}/src/coordinator.ts`]: `${coordinator}// earns 100`,
    [`${second}/src/participant.ts`]: participant,
  });

const copies = {
  copy: await workWith(read(second, "coordinator.ts"), read(second, "participant.ts")),
  identical: await workWith(
    readFileSync(join(import.meta.dirname, "class-course.ts"), "utf8").replace(/^import.*/gm, ""),
    "//",
  ),
};

test.each(["copy", "identical"] as const)("%s stays listed through decisions, until it's accepted", async (kind) => {
  const { download, update } = course();
  const handIn = (student: number, work: Buffer, file: number) => ({ [onCanvas(student, "work.zip", file)]: work });
  const isAnnListed = async (...options: string[]) =>
    (await update(...options)).reasons(second)[0]!.some((reason) => reason?.code === kind);
  const forAnn = ["--task", "01", "--student", "Ann Lee"];

  const both = { ...handIn(0, copies[kind], 9000), ...handIn(1, copies[kind], 9000) };
  download(21, { "Grades.csv": gradebook(["", ""]), "submissions.zip": await zip(both) });
  expect(await isAnnListed(...secondTask)).toBe(true);
  expect(await isAnnListed(...forAnn, "--points", "18/20", "--reason", "no write-up")).toBe(true);

  download(22, { "Grades (1).csv": gradebook(["", ""]).replace(",,9\n", ",EX,9\n") });
  expect(await isAnnListed()).toBe(true);

  const ownWork = await zip(handIn(0, await zip(code(50, second)), 9100));
  download(23, { "Grades (2).csv": gradebook(["", ""]), "submissions (1).zip": ownWork });
  expect(await isAnnListed()).toBe(true);

  expect(await isAnnListed(...forAnn, "--accept")).toBe(false);
  expect(await isAnnListed(...forAnn, "--points", "0/20", "--reason", "copied")).toBe(false);
});
