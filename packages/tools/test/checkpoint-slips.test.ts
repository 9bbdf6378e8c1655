import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { RequirementRecord } from "@workbook/grading";
import type { Lesson } from "@workbook/grading/feedback";
import type { WarmGrade } from "@workbook/grading/internal/warm-grader";
import { itemAt } from "@workbook/harness/internal";
import { folderWith } from "@workbook/test-kit";
import { describe, expect, it } from "vitest";
import { acceptedFileOf, formatEntry, readAcceptedSlips } from "../src/checkpoints/slips/accepted.ts";
import { checkSlips, findSlipProblems, type GradedSlip, selectSlips } from "../src/checkpoints/slips/check.ts";
import { countHints } from "../src/checkpoints/slips/command.ts";
import { type Help, SlipGrader } from "../src/checkpoints/slips/grade.ts";
import { listSlips, sampleSlips } from "../src/checkpoints/slips/list.ts";
import { passed, toy } from "./support/toy-lesson.ts";

const toFiles = (body: string) => ({ "a.ts": `class A {\n  run() {\n${body}\n  }\n}\n` });
/** The slips of a lesson whose method has these bodies, from step 1 on. */
const slipsOf = (...bodies: string[]) => listSlips(["", ...bodies].map(toFiles));
const namesOf = (...bodies: string[]) => slipsOf(...bodies).map(({ step, name }) => `${step} ${name}`);

const slip = itemAt(slipsOf('send({ type: "ack" });'), 0);
const entry = { step: 1, slip: slip.name, reason: "why" };
const failure = { id: "late", visibility: "public", message: "no ack" } as const;

describe("a step's slips", () => {
  it("leave out each statement that the step adds, except declarations, blocks and todos", () => {
    const added =
      'const x = 1; if (x) return; if (x) { b(); } for (const y of z) c(); switch (x) { case 1: d(); } todo("?");';
    expect(namesOf("a();", `a(); ${added}`)).toEqual([
      "1 omit a.ts run: a();",
      "2 omit a.ts run: if (x) return;",
      "2 omit a.ts run: for (const y of z) c();",
      "2 omit a.ts run: b();",
      "2 omit a.ts run: d();",
    ]);
  });

  it("keep the checkpoint's line numbers, and recur in the finished code", () => {
    expect(slipsOf("a();\nb(\n);\nc();", "a();\nb(\n);\nd();\nc();")[1]).toMatchObject({
      line: 4,
      files: toFiles("a();\n\n\nc();"),
      finishedFiles: toFiles("a();\n\n\nd();\nc();"),
    });
  });

  it("delay a forced write only behind a call", () => {
    const late = slipsOf("log.force(1); send(); log.force(2); x = 1; log.force(3); return f();").filter(({ name }) =>
      name.startsWith("late"),
    );
    expect(late.map(({ files }) => files)).toEqual([
      toFiles("send(); log.force(1); log.force(2); x = 1; log.force(3); return f();"),
    ]);
  });

  it("tell equal statements apart, also when a later step puts one in front", () => {
    expect(namesOf("a(); a();")).toEqual(["1 omit a.ts run: a();", "1 omit a.ts run: a(); (2)"]);

    const slips = slipsOf("b();c();a();", "a();b();c();a();").filter(({ name }) => name.endsWith("a();"));
    expect(slips.map(({ step, finishedFiles }) => [step, finishedFiles])).toEqual([
      [1, toFiles("a();b();c();")],
      [2, toFiles("b();c();a();")],
    ]);
  });

  it("don't include a statement that has only moved", () => {
    expect(slipsOf("a(); b(); c();", "b(); c(); a();").map(({ step }) => step)).toEqual([1, 1, 1]);
  });
});

describe("a sample", () => {
  const slips = slipsOf("a(); b(); c(); d(); e(); f();", "g();");

  it("has at most its size in each step, and depends on the seed", () => {
    const samples = [1, 2].map((seed) => sampleSlips(slips, { size: 2, seed }));
    expect(samples[0]?.map(({ step }) => step)).toEqual([1, 1, 2]);
    expect(samples[0]).not.toEqual(samples[1]);
  });

  it("includes every listed slip of the selected step", () => {
    const accepted = slips.map(({ step, name }) => ({ step, slip: name, reason: "why" }));
    expect(selectSlips(slips, accepted, { step: 1, sample: { size: 1, seed: 1 } })).toEqual(slips.slice(0, 6));
  });
});

describe("a slip's grade", () => {
  const steps = ["first", "second", "third"].map((id) => ({ title: id, requirements: { [id]: 1 } }));
  const lesson: Lesson = { steps, rules: {}, hints: [] };
  const records = ["first", "second", "third", "secret"].map(
    (id): RequirementRecord => ({ ...passed, id, visibility: id === "secret" ? "hidden" : "public" }),
  );

  /** Grades step 2 without `b()`, with one requirement that needs that call. */
  async function grade(failingId: string, lastBody: string) {
    const gradedIds: string[] = [];
    async function* grader({ dir, select }: WarmGrade): AsyncIterable<RequirementRecord> {
      const hasSlip = !readFileSync(join(dir, "a.ts"), "utf8").includes("b();");
      for (const record of select(records)) {
        gradedIds.push(record.id);
        yield hasSlip && record.id === failingId ? { ...record, status: "failed" } : record;
      }
    }

    const { outcome } = await new SlipGrader(grader, lesson).grade(itemAt(slipsOf("", "b();", lastBody), 0));
    return `${outcome}: ${gradedIds.join(" ")}`;
  }

  it.each([
    ["second", "b(); c();", "caught: second"],
    ["first", "b(); c();", "caught: second first"],
    ["third", "b(); c();", "passing: second first third"],
    ["secret", "b(); c();", "passing: second first third second first secret"],
    ["nothing", "b(); c();", "harmless: second first third second first secret"],
    ["third", "c();", "rewritten later: second first"],
  ])("if %s fails and the finished code is %s, is %s", async (failingId, lastBody, expected) => {
    expect(await grade(failingId, lastBody)).toBe(expected);
  });

  it("counts as having a fitting hint only if the code doesn't throw and the hint rests on evidence", () => {
    const caught = (help: Partial<Help>): GradedSlip => {
      const base = { requirement: "", verdict: "", property: "", threw: false, rules: [], hints: [] };
      return { slip, isListed: false, outcome: "caught", failure, help: { ...base, ...help } };
    };
    const hints = (kind: Help["hints"][number]["kind"]) => [{ kind, name: "", text: "" }];
    const offered = (["cited", "symptom", "general", "choice"] as const).map((kind) => ({ hints: hints(kind) }));
    const results = [...offered, {}, { threw: true, hints: hints("cited") }];
    expect(countHints(results.map(caught))).toMatchInlineSnapshot(
      `"5 caught without throwing: 2 with a hint on evidence, 3 without"`,
    );
  });
});

describe("the list of accepted slips", () => {
  const findProblems = (accepted: (typeof entry)[], outcome: "passing" | "caught") => {
    const graded = [{ slip, isListed: accepted.includes(entry), outcome, failure, help: undefined }];
    return findSlipProblems({ slips: [slip], accepted, graded, file: "FILE", command: "COMMAND" });
  };

  it("excuses a slip that passes its step", () => {
    expect(findProblems([entry], "passing")).toEqual([]);
    expect(findProblems([], "caught")).toEqual([]);
    expect(findProblems([], "passing")).toMatchInlineSnapshot(`
      [
        "step 1 passes with slip 1-8cf630 at a.ts:3, omit a.ts run: send({ type: "ack" });
        The finished code then fails late: no ack",
        "Check each of these in its step, move the line to a later checkpoint, or list it in FILE. To see one: COMMAND --slip ID",
      ]
    `);
  });

  it("may not have a slip that is caught or gone", () => {
    expect(findProblems([entry, { ...entry, step: 2 }], "caught")).toMatchInlineSnapshot(`
      [
        "FILE: step 2 has no slip "omit a.ts run: send({ type: "ack" });"; update or remove its entry",
        "FILE: "omit a.ts run: send({ type: "ack" });" of step 1 is now caught; remove its entry",
      ]
    `);
  });

  it("takes the entry that the command prints, once it has a reason", () => {
    const read = (text: string) => readAcceptedSlips(folderWith({ [acceptedFileOf(toy)]: text }), toy);
    expect(read("# None yet.\n")).toEqual([]);
    expect(read(formatEntry(slip).replace("reason: ''", "reason: why"))).toEqual([entry]);
    expect(() => read(formatEntry(slip))).toThrow("entry 1");
  });

  it.each([
    { strict: true, hasList: true, ok: false },
    { strict: true, hasList: false, ok: true },
    { strict: false, hasList: true, ok: true },
  ])("decides with strict whether a problem is only a warning: %o", async ({ strict, hasList, ok }) => {
    const root = folderWith({
      [`exercises/${toy}/exercise.json`]: JSON.stringify({ id: toy, title: "A toy", strict }),
      [`exercises/${toy}/starter/a.ts`]: "a();\n",
      [`solutions/${toy}/checkpoints/step-1.diff`]: "--- a.ts\n+++ a.ts\n@@ -1 +1 @@\n-b();\n+c();\n",
      ...(hasList && { [acceptedFileOf(toy)]: "" }),
    });
    const problem = expect.stringContaining("step-1.diff");
    expect(await checkSlips(root, toy, {})).toMatchObject(ok ? { ok, warning: problem } : { ok, detail: problem });
  });
});
