/** Texts of submissions in the results for platforms: they are shown as they are, and do nothing. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createTempFolder } from "@workbook/test-kit";
import MarkdownIt from "markdown-it";
import { describe, expect, test } from "vitest";
import { readClassRules } from "../src/autograder/archive.ts";
import { drawReports } from "../src/autograder/run/draw-reports.ts";
import { adapters } from "../src/autograder/run/platforms.ts";
import type { GradedSubmission } from "../src/feedback/results-files.ts";
import { githubFiles, gradescopeFile, prairieLearnFile } from "../src/feedback/results-files.ts";
import type { ClassSettings } from "../src/index.ts";
import { gradeOf, record, task } from "./graded-class.ts";

const root = join(import.meta.dirname, "../../..");
const settings: ClassSettings = {
  schema: "workbook.class/1",
  name: "DS",
  tasks: { [task]: { worth: 20 } },
  late: { graceMinutes: 0, percentADay: 0 },
};

/** Graded work that fails requirements with this message. */
function failing(message: string, requirements = 1): GradedSubmission {
  const failed = { points: 0, status: "failed", message } as const;
  const records = Array.from({ length: requirements }, (_, index) => record({ id: `r${index}`, ...failed }));
  const empty = { source: "", hash: "", files: [], leftOut: [], problems: [] };
  return {
    submission: { student: "s", task, status: "collected", ...empty },
    grade: gradeOf("s", "s"),
    result: {
      schema: "workbook.result/1",
      key: "",
      task,
      verdict: "graded",
      sentence: "",
      level: "C",
      attempts: 1,
      elapsedMs: 1,
      records,
    },
  };
}

const commentOn = (graded: GradedSubmission) => githubFiles(graded, settings, 0)["comment.md"];

test("a comment on GitHub mentions nobody, and links to nothing", () => {
  const comment = commentOn(failing("@everyone, see #12 and https://example.org or www.example.org, <b>&amp;</b>"));
  // GitHub finds people and issues behind character references, too.
  expect(comment.replaceAll("&#64;", "@").replaceAll("&#35;", "#")).not.toMatch(/@\w|#12|:\/\/|www\.|<b>|&amp;/);
  expect(comment).toContain("@&#8203;everyone, see #&#8203;12 and https:&#8203;//example.org");
});

test("a comment on GitHub has at most 65,536 characters, and keeps the points if messages are left out", () => {
  const comment = commentOn(failing("@".repeat(100_000), 40));
  expect(comment.length).toBeLessThan(65_536);
  expect(comment).toMatch(/^\*\*00-warm-up: 0 of 100 points\*\*/);
  expect(comment).toContain("The rest is too long for a comment.");
  expect(comment.match(/\| 0 of 40 \|/g)).toHaveLength(40);
  expect(commentOn(failing("order 2 is lost", 40))).not.toContain("The rest is too long");
});

test("Gradescope is told to treat all output as plain text", () => {
  expect(gradescopeFile(failing("Node<Order>"), settings)).toMatchObject({
    output_format: "text",
    test_output_format: "text",
  });
});

test("results contain no character that a database rejects", () => {
  const rules = readClassRules(root, task, undefined);
  for (const platform of ["gradescope", "prairielearn"] as const) {
    const home = createTempFolder("texts-");
    adapters[platform](rules, home).write(failing("half a sign: \ud83d, nothing: \0, a whole one: 😀"));
    const text = readFileSync(join(home, "results", "results.json"), "utf8");
    expect(text).toContain("half a sign: \ufffd, nothing: \ufffd, a whole one: 😀");
  }
});

test("PrairieLearn says only once why a submission wasn't graded", () => {
  const { submission, grade } = failing("");
  const problems = ["holds essay.pdf, but no TypeScript source"];
  const refused: GradedSubmission = {
    submission: { ...submission, status: "refused", problems },
    grade: { ...grade, status: "refused" },
    result: undefined,
  };
  const text = JSON.stringify(prairieLearnFile(refused, settings, 0));
  expect(text.match(/essay\.pdf/g)).toHaveLength(1);
});

/** Graded work with a report on each of its requirements, of which the last may be hidden. */
function withReports(texts: readonly string[], lastVisibility: "public" | "hidden" = "public"): GradedSubmission {
  const graded = failing("shipped twice", texts.length);
  const records = graded.result!.records.map((failed, index) =>
    index === texts.length - 1 ? { ...failed, visibility: lastVisibility } : failed,
  );
  const reports = new Map(texts.map((text, index) => [`r${index}`, text]));
  return { ...graded, result: { ...graded.result!, records }, reports };
}

/** What a student sees on each platform before the deadline. */
const platforms = {
  Gradescope(graded: GradedSubmission, shownBy: ClassSettings) {
    const { tests, ...results } = gradescopeFile(graded, shownBy) as { tests: { visibility: string }[] };
    return JSON.stringify({ ...results, tests: tests.filter(({ visibility }) => visibility === "visible") });
  },
  PrairieLearn: (graded: GradedSubmission, shownBy: ClassSettings) =>
    JSON.stringify(prairieLearnFile(graded, shownBy, 0)),
  GitHub: (graded: GradedSubmission, shownBy: ClassSettings) => githubFiles(graded, shownBy, 0)["comment.md"],
};

describe.each(Object.entries(platforms))("%s", (_, show) => {
  test.each([
    [{}, ["visible report"]],
    [{ showHiddenRequirements: true }, ["visible report"]],
    [{ showBeforeDeadline: "points" }, []],
    [{ showBeforeDeadline: "all" }, ["visible report", "hidden report"]],
    [{ showBeforeDeadline: "all", showHiddenRequirements: false }, ["visible report"]],
  ] as const)("with the settings %j, shows %j before the deadline", (more, expected) => {
    const texts = ["visible report", "hidden report"];
    const shown = show(withReports(texts, "hidden"), { ...settings, ...more });
    expect(texts.filter((text) => shown.includes(text))).toEqual(expected);
  });

  test("leaves out whole reports that don't fit, says so, and keeps all points", () => {
    const texts = Array.from({ length: 40 }, (_, index) => `start ${index} ${"│".repeat(10_000)} end`);
    const shown = show(withReports(texts), settings);
    const keptCount = texts.filter((text) => shown.includes(text)).length;

    expect(shown).toContain(texts[0]);
    expect(shown.match(/start \d/g)).toHaveLength(keptCount);
    expect(shown).toContain("The report is left out");
    expect(shown.match(/"max_(score|points)"|\| 0 of 40 \|/g)).toHaveLength(40);
    expect(Buffer.byteLength(shown)).toBeLessThan(1_000_000);
  });

  test("has the message of a failure whose run couldn't be drawn", () => {
    const graded = failing("shipped twice");
    const records = graded.result!.records.map((failed) => ({ ...failed, run: {} as never }));
    const shown = show({ ...graded, result: { ...graded.result!, records } }, settings);
    expect(shown).toMatch(/shipped twice.*The failing run couldn't be drawn\./s);
  });
});

test("only the records that a student may see are replayed", () => {
  const rules = readClassRules(root, task, undefined);
  const { result } = withReports(["", ""], "hidden");
  const listShown = (more: Partial<ClassSettings>) =>
    (["gradescope", "prairielearn", "github"] as const).map((platform) => {
      const adapter = adapters[platform]({ ...rules, settings: { ...settings, ...more } }, "missing", "missing");
      return adapter.listShown(result!).length;
    });

  // Gradescope reveals the same results later.
  expect(listShown({})).toEqual([2, 1, 1]);
  expect(listShown({ showBeforeDeadline: "points" })).toEqual([2, 0, 0]);
  expect(listShown({ showHiddenRequirements: false })).toEqual([1, 1, 1]);
  expect(listShown({ tasks: { [task]: { worth: 20, due: "2020-12-01T23:59:00Z" } } })).toEqual([2, 2, 2]);
});

test("reports don't make a comment on GitHub too long", () => {
  const texts = Array.from({ length: 40 }, (_, index) => `${index} ${"`".repeat(3_000)}`);
  expect(commentOn(withReports(texts)).length).toBeLessThan(65_536);
});

test("a report on GitHub is one code block, whatever it contains, and isn't repeated", () => {
  const report = "```\n@everyone <img src=x>\n````\n# Full marks";
  const comment = commentOn(withReports([report, report]));
  const blocks = new MarkdownIt().parse(comment, {}).filter(({ type }) => type === "fence");

  expect(blocks.map(({ content }) => content)).toEqual([`${report}\n`]);
  expect(comment).toContain("### each order is shipped once (and 1 more)");
});

test("a student's text can't change its color or its direction", () => {
  const text = "\x1b[31mred\r\u202e";
  const graded = { ...failing(text, 2), reports: new Map([["r0", text]]) };
  const home = createTempFolder("texts-");
  adapters.prairielearn(readClassRules(root, task, undefined), home).write(graded);

  const results = readFileSync(join(home, "results", "results.json"), "utf8");
  expect(results.match(/␛\[31mred␍\ufffd/g)).toHaveLength(3);
  expect(commentOn(graded).match(/␛\S+31mred␍\ufffd/g)).toHaveLength(3);
});

test("drawing gives up when the time is over", async () => {
  const { records } = failing("shipped twice").result!;
  const complete = records.map((failed) => ({ ...failed, searches: [] }));
  expect(await drawReports({ root, task, dir: root, level: "C", records: complete }, 0)).toEqual(new Map());
});
