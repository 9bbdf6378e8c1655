/**
 * A learner who is stuck sees the step's change, and takes its checkpoint. Vitest's output is about the step that
 * they're at.
 *
 * @module-tag thorough
 */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "@workbook/course/internal/installation";
import { readCheckpoints, readFiles } from "@workbook/grading/checkpoints";
import { afterAll, beforeAll, expect, it } from "vitest";
import { isForLearners, learnerManifest } from "../src/handout/learner-edition.ts";
import { copyCourse, runNode } from "./course-copy.ts";

const id = "01-two-phase-commit";
let home: string;
beforeAll(() => {
  home = copyCourse("a clone");
});
afterAll(() => rmSync(home, { recursive: true }));

const at = (path: string) => join(home, "exercises", id, path);
const workbook = (...argv: string[]) =>
  runNode(home, "packages/launcher/src/run-source.js", "packages/workbook/src/main.ts", ...argv);

it("checkpoints open with the third hint, and taking one keeps the learner's code", () => {
  expect(workbook("hint", "01", "voters", "--level", "2").out).not.toContain("checkpoint");
  writeFileSync(at("src/mine.ts"), "// my work");
  const work = readFiles(at("src"));
  expect(workbook("diff", "01", "--step", "1")).toEqual({ code: 1, out: expect.stringContaining("try those first") });
  expect(workbook("reset", "01", "--checkpoint", "1").code).toBe(1);
  expect(readFiles(at("src"))).toEqual(work);

  const { out } = workbook("hint", "01", "voters", "--level", "3");
  expect(out).toMatch(/npm run diff -- 01 --step 1\n.*npm run reset -- 01 --checkpoint 1\n/);
  const change = workbook("diff", "01", "--step", "3").out;
  expect(change).toMatch(/^Step 3: Silence is a No\n[\s\S]*^\+ +this\.ctx\.setTimer\("votes"/m);
  expect(change).not.toMatch(/participant\.ts|retransmission/);

  expect(workbook("reset", "01", "--checkpoint", "6").out).toContain("its last one is for step 5");
  expect(workbook("reset", "01", "--checkpoint", "2").out).toContain("src.backup-1");
  expect(readFiles(at("src"))).toEqual(readCheckpoints(root, id)[2]);
  expect(readFiles(at("src.backup-1"))).toEqual(work);
});

it("Vitest keeps the finished steps green, and draws only the run of the current one", () => {
  const program = join(root, "node_modules", "vitest", "vitest.mjs");
  const { out } = runNode(at(""), program, "run", "--reporter=default");
  expect(out).not.toMatch(/FAIL.*Step [12]/);
  expect(out.match(/^Replay: .*/gm)).toEqual(["Replay: npm run replay -- 01 silence"]);
  expect(out).toMatch(/FAIL.*Step 4.*AC5.*\n( FAIL.*\n)+.*comes after step 3.*\n.*--all\n/);
  expect(out).toMatch(
    / +coordinator .*\n(.*[│├┤].*\n)+.*\nThese lines ran in event 0.*\n.*, event 0.*\n( +(\d+|↑) .*\n)+\nHint: /,
  );
  expect(out).toMatch(/\nStep 3 doesn't pass yet \(silence\)\.\n✗ .*\nWhat must hold: .*\(rule 4.*\nIn this run, .*\n/);
  expect(workbook("hint", "01", "silence", "--level", "3").out).toContain("--checkpoint 3");
});

it("a mistake after a checkpoint names the step that it breaks, and the report has the changed line", () => {
  const file = at("src/coordinator.ts");
  const step3 = readCheckpoints(root, id)[3]!["coordinator.ts"]!;
  writeFileSync(file, step3.replace('return this.decide("abort")', 'return this.decide("commit")'));

  const { out } = workbook("grade", "01");
  expect(out).toContain("Your work on step 3 breaks step 2");
  expect(out).toMatch(/changed those with \+[\s\S]*\+ +if \(vote === "no"\) return this\.decide\("commit"\);/);
  expect(out).toMatch(/Steps: 1 . {2}2 ✗ {2}3 ● {2}4 · {2}5 ·\n/);
});

it("a learner's edition has no checkpoints, and doesn't offer any", () => {
  expect(isForLearners(`solutions/${id}/checkpoints/step-1.diff`)).toBe(false);
  expect(learnerManifest(readFileSync(join(root, "package.json"), "utf8"))).not.toContain("checkpoints");
  rmSync(join(home, "solutions"), { recursive: true });
  const work = readFiles(at("src"));
  expect(workbook("hint", "01", "silence", "--level", "3")).toEqual({
    code: 0,
    out: expect.not.stringContaining("checkpoint"),
  });
  const refusal = { code: 1, out: expect.stringContaining("this edition of the course has no checkpoints") };
  expect(workbook("diff", "01", "--step", "1", "--show-me")).toEqual(refusal);
  expect(workbook("reset", "01", "--checkpoint", "1")).toEqual(refusal);
  expect(readFiles(at("src"))).toEqual(work);
});
