/** @module-tag thorough */

import { folderWith } from "@workbook/test-kit";
import { describe, expect, it } from "vitest";
import { exerciseDescriptions } from "../../src/check/description-rules.ts";
import {
  checkPoints,
  citedRulesHaveHints,
  hintsAndMutantsExist,
  mistakesHaveQuestions,
  requiredParts,
} from "../../src/check/exercise-rules.ts";
import { dependencies, installedCourse, lockFile, workspaceTasks } from "../../src/check/package-rules.ts";
import { checkRule, Project, type Rule } from "../../src/check/rule.ts";
import { citations, noForeignReferences } from "../../src/check/text-rules.ts";
import { passed, toy } from "../support/toy-lesson.ts";

/** The findings of a rule in files: `path:line what`. */
function found(rule: Rule, files: Record<string, string>): string[] {
  const findings = rule.findings(new Project(folderWith(files)));
  return findings.map(({ path, line, message }) => `${path}:${line ?? ""} ${message}`);
}

const papers =
  "# Papers\n\n| key | work |\n| --- | --- |\n| Gray78 | Notes |\n| Richardson | Patterns |\n| IETF-idem | Draft |\n";
const exercise = {
  id: toy,
  title: "Toy",
  subtrack: "None",
  concepts: ["2PC"],
  prerequisites: [],
  papers: [],
  minutes: 1,
  expectedLines: 1,
  strict: true,
};
const hints = { for: "a", hints: ["one", "two", "three"].map((name) => ({ name, levels: ["a", "b", "c"] })) };
const described = (own: object, ownHints: object = {}) => ({
  [`exercises/${toy}/exercise.json`]: JSON.stringify({ ...exercise, ...own }),
  [`exercises/${toy}/hints.json`]: JSON.stringify({ ...hints, ...ownHints }),
});

describe("a citation", () => {
  const cites = (files: Record<string, string>) => found(citations, { "docs/PAPERS.md": papers, ...files });

  it("in a lesson, a comment or a description must be in the list of papers", () => {
    const lesson = "As [Gray78 ch. 5] says, [Richardson; Gray78] and [IETF-idem]. [Link92](x.md), `[Code93]`, [x].\n";
    const source = '/** By [Gray78]. */\nconst x = ["No94"]; const y = z[Index95];\n';
    expect(cites({ "README.md": lesson, "a.ts": source, ...described({ papers: ["Gray78"] }) })).toEqual([]);
    expect(cites({ "README.md": "\nBy [Grey78 ch. 5].\n" })).toEqual([
      "README.md:2 [Grey78] is not in docs/PAPERS.md; add it there or correct it",
    ]);
    expect(cites({ "a.ts": "/**\n * By [Gray78; Lamport98].\n */\n// [Richards]\n" })).toEqual([
      expect.stringMatching(/^a.ts:2 \[Lamport98\]/),
      expect.stringMatching(/^a.ts:4 \[Richards\]/),
    ]);
    expect(cites(described({ papers: ["Gray78", "Nobody00"] }))).toHaveLength(1);
  });

  it("can't be checked without the list of papers", () => {
    expect(found(citations, { "README.md": "" })).toHaveLength(1);
  });
});

describe("a mutant", () => {
  it("must have a question for students, and each question must have a mutant", () => {
    const diff = "late: waits\nfails R: toy\n@@ a.ts\n-ask();\n\nrude: tells\nfails R: toy\n@@ a.ts\n+tell();\n";
    const solution = { "solutions/90-toy/src/a.ts": "ask();\n", "solutions/90-toy/mutants.diff": diff };
    const mutants = { ...described({}), ...solution };
    const questions = (text: string) => ({ ...mutants, "solutions/90-toy/QUESTIONS.md": text });
    expect(found(mistakesHaveQuestions, questions("- `late`: Who\n  waits?\n- `rude`: Who\n"))).toEqual([]);
    expect(found(mistakesHaveQuestions, questions("- `rude`: Why?\n- `lat`: When?\n"))).toEqual([
      expect.stringContaining('no question for "late"'),
      expect.stringContaining('no mutant "lat"'),
    ]);
    expect(found(mistakesHaveQuestions, mutants)).toHaveLength(2);
  });
});

describe("an exercise", () => {
  it("has each requirement in one step, and for each step a visible requirement, a heading and a rule", () => {
    const files = (steps: object[], lesson: string) => ({
      ...described({ steps }),
      [`exercises/${toy}/README.md`]: lesson,
      [`exercises/${toy}/test/visible.test.ts`]: 'requirement("a", { id: "A" }, body);',
      [`exercises/${toy}/grading/hidden.test.ts`]: 'requirement("b", { id: "B" }, body);',
      [`exercises/${toy}/test/mine.test.ts`]: 'requirement("an own test", { id: "mine" }, body);',
    });
    const lesson = '# Toy\n\n## Step 1: Ask\n\n**Turns green:** `A`\n\n### <a id="rule-1"></a>Ask first.\n';
    expect(found(exerciseDescriptions, files([{ title: "Ask", requirements: { A: 1, B: 1 } }], lesson))).toEqual([]);
    const hidden = lesson.replace("`A`", "`A`, `B`");
    const wrong = found(exerciseDescriptions, files([{ title: "Wait", requirements: { B: 2, C: 1 } }], hidden));
    expect(wrong.map((finding) => finding.replace(/^\S+:\d* /, ""))).toEqual([
      `README.md says that "B" turns green, but it's hidden from learners`,
      '"A" must be in exactly one step',
      'there is no requirement "C"; available: A, B',
      "step 1 has no visible requirement",
      'README.md has no heading "Step 1: Wait"',
      "README.md has no heading with the anchor rule-2; available: rule-1",
    ]);
  });

  it("must have accurate metadata", () => {
    expect(found(exerciseDescriptions, described({}))).toEqual([]);
    expect(found(exerciseDescriptions, described({ minutes: "ten" }))[0]).toMatch(/minutes/);
    expect(found(exerciseDescriptions, described({ id: "91-other" }))[0]).toContain("has the id 91-other");
    expect(found(exerciseDescriptions, described({ prerequisites: ["91-no"] }))[0]).toContain(
      'the prerequisite "91-no" doesn\'t exist',
    );
  });

  it("keeps its hints out of its description", () => {
    expect(found(exerciseDescriptions, described(hints))[0]).toMatch(/exercise.json:1 there is no field .*"hints"/);
    expect(found(requiredParts, described({}, { hints: [] }))).toContainEqual(
      expect.stringMatching(/hints.json: .*at least 3/),
    );
  });

  it("cites no hint that belongs to another rule", () => {
    const citations = [{ rules: [1], hints: ["one"], properties: ["agreement"], requirements: ["gone"] }];
    const lesson = {
      [`exercises/${toy}/README.md`]: '### <a id="rule-1"></a>1. Agree.\n### <a id="rule-2"></a>2. End.\n',
    };
    const ruledHints = { hints: hints.hints.map((hint) => ({ ...hint, rules: [2] })) };
    expect(found(exerciseDescriptions, { ...described({ citations }, ruledHints), ...lesson })).toEqual([
      expect.stringContaining('names the hint "one", which belongs to another rule'),
      expect.stringContaining('names the requirement "gone"'),
    ]);
  });

  it("has a hint for each rule that a step or a citation names, if it's strict", () => {
    const steps = [{ title: "Agree", requirements: { first: 1, second: 2 } }];
    const citations = [{ rules: [2, 3], properties: ["agreement"] }];
    const hintFor = (...rules: number[]) => ({ hints: [{ ...hints.hints[0], rules }] });

    expect(found(citedRulesHaveHints, described({ steps, citations }, hintFor(2)))).toEqual([
      expect.stringMatching(/hints.json: .*rule 1,/),
      expect.stringMatching(/hints.json: .*rule 3,/),
    ]);
    expect(found(citedRulesHaveHints, described({ steps, citations }, hintFor(1, 2, 3)))).toEqual([]);
    expect(found(citedRulesHaveHints, described({ steps, citations, strict: false }, hintFor(2)))).toEqual([]);
  });

  it("cites only rules and hints that exist", () => {
    const citations = [{ rules: [1, 2], hints: ["one", "four"], properties: ["agreement"] }];
    const lesson = { [`exercises/${toy}/README.md`]: '### <a id="rule-1"></a>1. Agree.\n' };
    expect(found(exerciseDescriptions, { ...described({ citations }), ...lesson })).toEqual([
      expect.stringContaining("a citation names rule 2"),
      expect.stringContaining('a citation names the hint "four"'),
    ]);
  });

  it("names only hints and mutants that exist", () => {
    const requirement = 'requirement("t", { id: "R", hint: "one", mutant: "m" }, f);\n';
    const mutant = {
      [`solutions/${toy}/mutants/m.ts`]:
        'export const mutant = { replaces: "a", fails: "R", mistake: "x", setting: "y" };',
    };
    const test = (text: string) => ({ [`exercises/${toy}/test/visible.test.ts`]: text, ...described({}), ...mutant });
    expect(found(hintsAndMutantsExist, test(requirement))).toEqual([]);
    expect(found(hintsAndMutantsExist, test(`\n${requirement.replace("one", "four")}`))).toEqual([
      expect.stringMatching(/visible.test.ts:2 the hint "four" is not among the hints in/),
    ]);
    expect(found(hintsAndMutantsExist, test(requirement.replace('"m"', '"n"')))).toEqual([
      expect.stringMatching(/the mutant "n" is not among the mutants of 90-toy/),
    ]);
  });

  it("has points that sum to 100, and no id twice", () => {
    const rest = { ...passed, id: "R2", outOf: 40, points: 0 };
    expect(checkPoints([passed, rest]).map(({ ok }) => ok)).toEqual([true]);
    expect(checkPoints([passed])[0]?.detail).toBe("its requirements add up to 60 points");
    expect(checkPoints([passed, { ...rest, id: "R1" }])[0]?.detail).toBe('two requirements have the id "R1"');
  });

  it("has the required scripts, and a solution", () => {
    const workspace = (folder: string, ...scripts: string[]) => ({
      [`${folder}/package.json`]: JSON.stringify({
        name: folder,
        scripts: Object.fromEntries(scripts.map((s) => [s, ""])),
      }),
    });
    const root = { "package.json": JSON.stringify({ workspaces: ["exercises/*", "solutions/*", "packages/*"] }) };
    const fine = {
      ...root,
      ...workspace("exercises/a", "grade", "test"),
      ...workspace("solutions/a", "prove", "prove-rest", "prove-variants"),
    };
    expect(found(workspaceTasks, fine)).toEqual([]);
    const wrong = {
      ...root,
      ...workspace("exercises/a"),
      "solutions/b/tsconfig.json": "",
      ...workspace("solutions/b"),
      ...workspace("packages/c"),
      "packages/c/test/one.test.ts": "",
    };
    expect(found(workspaceTasks, wrong).map((text) => text.split(";")[0])).toEqual([
      'exercises/a/package.json: the "grade" script is missing',
      'exercises/a/package.json: the "test" script is missing',
      "exercises/a/package.json: there is no solutions/a",
      'packages/c/package.json: the "test" script is missing',
      'solutions/b/package.json: the "check" script is missing',
      'solutions/b/package.json: the "prove" script is missing',
      'solutions/b/package.json: the "prove-rest" script is missing',
      'solutions/b/package.json: the "prove-variants" script is missing',
    ]);
  });
});

describe("the project", () => {
  it("pins each dependency, and says what it is for", () => {
    const page = { "docs/DEPENDENCIES.md": "| package | for |\n| --- | --- |\n| zod, diff | x |\n" };
    const needs = (own: object) => ({ ...page, "package.json": JSON.stringify({ dependencies: own }, null, 1) });
    expect(found(dependencies, needs({ zod: "4.6.7", "@workbook/x": "0.1.0" }))).toEqual([]);
    expect(found(dependencies, needs({ zod: "^4.6.7" }))[0]).toMatch(/^package.json:3 "zod" is not pinned/);
    expect(found(dependencies, needs({ ink: "6.0.0" }))[0]).toMatch(/"ink" isn't listed in docs\/DEPENDENCIES.md/);
  });

  it("lets only an exercise ask for any version of Vitest", () => {
    const page = { "docs/DEPENDENCIES.md": "| package | for |\n| --- | --- |\n| vitest | x |\n" };
    const manifest = JSON.stringify({ devDependencies: { vitest: "^4" } });

    expect(found(dependencies, { ...page, "exercises/50-own/package.json": manifest })).toEqual([]);
    expect(found(dependencies, { ...page, "packages/a/package.json": manifest })).toHaveLength(1);
  });

  it("gives an installed course the same versions of the packages that its programs need", () => {
    const missing = (root: object, other: object) => {
      const files = { "package.json": { dependencies: root }, "packages/a/package.json": { dependencies: other } };
      const texts = Object.fromEntries(Object.entries(files).map(([path, value]) => [path, JSON.stringify(value)]));
      return found(installedCourse, texts);
    };
    expect(missing({ x: "1.0.0" }, { x: "1.0.0", "@workbook/b": "0.1.0" })).toEqual([]);
    expect(missing({ x: "1.0.0" }, { x: "1.0.1" })).toEqual([
      'package.json: packages/a/package.json needs x 1.0.1: add it to "dependencies" here',
    ]);
    expect(missing({}, { y: "2.0.0" })).toHaveLength(1);
  });

  it("names no registry in its lock file", () => {
    const lock = (resolved: string) => ({ "package-lock.json": `{\n"resolved": "${resolved}"\n}` });
    expect(found(lockFile, lock("packages/x"))).toEqual([]);
    expect(found(lockFile, lock("https://example.org/x.tgz"))[0]).toMatch(/^package-lock.json:2 /);
  });

  it.each([
    ["a.md", "Look into /home/me/course.", '"/home/me" is a path'],
    ["a.ts", 'open("/tmp/x");', '"/tmp/x" is a path'],
    ["a.json", '"registry.npmjs.org"', '"registry.npmjs.org" is a registry'],
    ["a.ts", "// TODO later", '"TODO" is a leftover reminder'],
    ["a.md", "See issue #12.", '"issue #12" is an issue number'],
  ])("contains no private details: %s %j", (path, text, expected) => {
    expect(found(noForeignReferences, { [path]: `\n${text}\n` })).toEqual([
      expect.stringContaining(`${path}:2 ${expected}`),
    ]);
  });

  it("may contain paths that only resemble a machine's", () => {
    const fine =
      'todo("1a: …"); "../home/x"; "https://x.org/home/y"; x + `}/tmp/x`; "exercises/work/x"; "#submission/work/x"';
    expect(found(noForeignReferences, { "a.ts": fine })).toEqual([]);
  });
});

it("a rule passes for the selected files even if it's broken elsewhere", () => {
  const project = new Project(folderWith({ "a.ts": "", "b.ts": "/** B. */" }));
  const rule: Rule = { title: "no a", findings: () => [{ path: "a.ts", line: 3, message: "it is a" }] };
  expect(checkRule(rule, project)).toEqual({ name: "no a", ok: false, detail: "a.ts:3: it is a" });
  expect(checkRule(rule, project, (path) => path === "b.ts")).toEqual({ name: "no a", ok: true });
});
