/**
 * The questions of an oral check, with the real grader.
 *
 * @module-tag thorough
 */

import { join } from "node:path";
import { openWorker } from "@workbook/grading/internal/small-searches";
import { runRequirements } from "@workbook/grading/run";
import { endIdleChildren } from "@workbook/sandbox";
import { createTempFolder, writeFiles } from "@workbook/test-kit";
import { afterAll, expect, test } from "vitest";
import { applyEdit, listEdits } from "../src/questions/edits.ts";
import { findQuestions } from "../src/questions/find-questions.ts";
import { readReference } from "../src/report/sources.ts";
import { type Files, readTexts } from "../src/storage/read-texts.ts";

const root = join(import.meta.dirname, "../../..");
afterAll(endIdleChildren);

function submit(task: string, files: Files) {
  const dir = createTempFolder("questions-");
  writeFiles(dir, files);
  const targets = { [task]: [{ target: { kind: "submission", dir } as const }] };
  const controls = { signal: new AbortController().signal, onProgress: () => {} };
  return {
    root,
    version: "1",
    executor: "in-process",
    level: "D",
    responseTimeoutMs: 600_000,
    targets,
    task,
    dir,
    ...controls,
  } as const;
}

test("each answer replays to its violation on the edited code, and the original passes that requirement", async () => {
  const task = "01-two-phase-commit";
  const files = readReference(root, task);
  const original = submit(task, files);
  const { records } = await runRequirements(original);
  const { questions } = await findQuestions({ ...original, records });

  expect(new Set(questions.map(({ rules, guarantee }) => rules[0] ?? guarantee)).size).toBe(questions.length);
  expect(questions.length).toBeGreaterThan(1);
  expect(readTexts(original.dir)).toEqual(files);

  for (const { edit, source, answer } of questions) {
    const worker = await openWorker(submit(task, { ...files, [edit.file]: applyEdit(source, edit) }));
    const retry = await worker.retry(answer).finally(() => worker.end());
    expect(retry).toMatchObject({ outcome: "fails", failure: { message: answer.message, trace: answer.trace } });
    expect(records.find(({ id }) => id === answer.id)?.status).toBe("passed");
  }
});

test.each([
  ["if (a) return;", [""]],
  ["if (a) throw b;", []],
  ["if (a) this.b();", ["this.b();"]],
  ["return a &&\nb;", ["return a;\n", "return b;\n"]],
  ["this.ctx.log.force(a);", ["this.ctx.log.write(a);"]],
  ["await a();", ["a();", ""]],
  ["console.log(a ?? b);", []],
])("edits %j without moving the lines below", (body, expected) => {
  const wrap = (code: string) => `class A {\nconstructor() { c(); }\nasync m(): Promise<void> {\n${code}\n} }`;
  expect(listEdits({ "a.ts": wrap(body) }).map((edit) => applyEdit(wrap(body), edit))).toEqual(expected.map(wrap));
});
