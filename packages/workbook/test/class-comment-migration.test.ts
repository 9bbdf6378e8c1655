/**
 * The comments of releases up to 0.9.0 move into the one log, and none is lost or revived on the way.
 *
 * @module-tag thorough
 */
import { appendFileSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { classFolder, decide, readClass } from "@workbook/classroom/internal";
import { hasGit } from "@workbook/test-kit";
import { expect, test } from "vitest";
import { contentsOf } from "../../intake/src/files.ts";
import { code, course, first, gradebook, onCanvas, stubCourse, type, zip } from "./class-course.ts";
import { commit, pull, share } from "./class-model/clones.ts";
import { inThisProcess } from "./command.ts";

stubCourse();

/** Writes a comment on a submission as 0.9.0 does. Without a day, it writes it as 0.5.0 does, to the notes alone. */
function writeFormerComment(dir: string, student: string, comment: string, day?: number): void {
  const { notes, decisions } = classFolder(dir);
  const file = JSON.parse(readFileSync(notes, "utf8"));
  Object.assign(
    file.notes.find((note: { student: string }) => note.student === student),
    { comment },
  );
  writeFileSync(notes, `${JSON.stringify(file, null, 1)}\n`);

  const at = `2020-03-${day}T12:00:00.000Z`;
  const entry = { at, by: "prof", student, task: first, seen: 0, kind: "comment", value: comment };
  if (day) appendFileSync(decisions, `${JSON.stringify(entry)}\n`);
}

/** Ann's comment is undated, Bo's is logged, and one on a failure is in both of its files. */
async function formerClass() {
  const made = course();
  const uploads = { [onCanvas(0, "work.zip")]: await zip(code(100)), [onCanvas(1, "work.zip")]: await zip(code(50)) };
  made.download(11, { "Grades.csv": gradebook(["", ""]), "submissions.zip": await zip(uploads) });
  await made.update();

  const { formerComments, formerCommentLog } = classFolder(made.dir);
  writeFormerComment(made.dir, "501", "For Ann");
  writeFormerComment(made.dir, "502", "For Bo", 12);
  writeFileSync(formerComments, JSON.stringify({ "5d0abd58": "For many" }));
  writeFileSync(formerCommentLog, '{"at":"2020-03-12T12:00:00.000Z","cluster":"5d0abd58","text":"For many"}\n');
  return made;
}

const listTexts = (dir: string) => [...readClass(dir).comments.values()].flatMap(({ text }) => text || []).sort();
const listRecords = (dir: string) => [...contentsOf(dir)].filter(([path]) => !/^(\.local|report|exports)/.test(path));
const allTexts = ["For Ann", "For Bo", "For many"];

test("a command moves all comments into the log, once, and marks the class so that 0.9.0 refuses it", async () => {
  const { dir, read } = await formerClass();
  const decisions = read("decisions.jsonl");
  expect(listTexts(dir)).toEqual(allTexts);

  await type(dir);
  const log = read("line-comments.jsonl");
  await type(dir);

  expect(log.match(/For \w+/g)?.sort()).toEqual(allTexts);
  expect([listTexts(dir), read("line-comments.jsonl"), read("decisions.jsonl")]).toEqual([allTexts, log, decisions]);
  expect(JSON.parse(read("notes.json")).schema).toBe("workbook.notes/2");
  expect([read("notes.json").includes("For"), existsSync(join(dir, "comments.json"))]).toEqual([false, false]);
});

test.for([
  "class --dry-run",
  "class --dry-run --student 501 --comment New",
  "class --student 501 --comment New --jobs 0",
  "forget 501",
])("%s migrates nothing", async (line) => {
  const [command = "", ...args] = line.split(" ");
  const { dir } = await formerClass();
  const before = listRecords(dir);
  await inThisProcess(command, dir, ...args);
  expect(listRecords(dir)).toEqual(before);
});

test("a class that is locked to an older grader takes a manual grade but no comment, and isn't migrated", async () => {
  const { dir, read } = await formerClass();
  const lock = { schema: "workbook.grader/1", version: "0.9.0", tasks: { [first]: { hash: "old", requirements: [] } } };
  writeFileSync(join(dir, "grader.json"), JSON.stringify(lock));
  const grade = { student: "501", task: first };

  await decide(dir, { kind: "points", ...grade, points: "15", reason: "We met" });
  await expect(decide(dir, { kind: "comment", ...grade, text: "New" })).rejects.toThrow("version 0.9.0");
  await inThisProcess("forget", dir, "502", "--yes");

  expect(JSON.parse(read("notes.json")).schema).toBe("workbook.notes/1");
  expect([existsSync(join(dir, "line-comments.jsonl")), listTexts(dir)]).toEqual([false, ["For Ann", "For many"]]);
});

test("old files that come back revive neither a deleted comment nor a forgotten student", async () => {
  const { dir, read } = await formerClass();
  const old = ["notes.json", "decisions.jsonl", "comments.json"].map((name) => [name, read(name)] as const);
  await type(dir, "--student", "501", "--comment", "");
  await type(dir, "--cluster", "5d0abd58", "--comment", "");
  await inThisProcess("forget", dir, "502", "--yes");

  for (const [name, text] of old) writeFileSync(join(dir, name), text);
  await decide(dir, { kind: "reviewed", student: "501", task: first, isReviewed: true });
  expect([listTexts(dir), read("line-comments.jsonl").includes("For Bo")]).toEqual([[], false]);
});

test.skipIf(!hasGit).for([true, false])(
  "colleagues who migrate separately lose nothing (ours: %s)",
  async (keepsOurs) => {
    const { dir } = await formerClass();
    const colleague = share(dir);
    await type(dir, "--student", "502", "--comment", "Ours for Bo");
    writeFormerComment(colleague, "501", "", 13);
    writeFormerComment(colleague, "502", "Theirs for Bo", 13);
    await type(colleague);
    for (const copy of [dir, colleague]) commit(copy);
    pull(dir, colleague, () => keepsOurs);

    const merged = await type(dir);
    expect(listTexts(dir)).toEqual(["For many", "Theirs for Bo\n\nOurs for Bo"]);
    expect(merged.reasons()[1]?.map((reason) => reason?.code)).toContain("comments-met");
  },
);
