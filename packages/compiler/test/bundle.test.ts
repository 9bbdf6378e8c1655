import { canLinkFiles } from "@workbook/test-kit";
import { describe, expect, test } from "vitest";
import type { Target } from "../src/course/target.ts";
import { bundleSubmission } from "../src/index.ts";
import { ask, openToy, refusalOf } from "./fixtures/steps.ts";
import { pinger, ponger, toy, toyCourse, toyFolder, toySubmission } from "./fixtures/toy-course.ts";

const bundle = (root: string, target: Target = { kind: "submission" }) =>
  bundleSubmission({ root, exerciseId: toy, target });
const sentenceFor = (own: Record<string, string | null>) => refusalOf(() => bundle(toySubmission(own)));

describe("a bundle's hash", () => {
  test("doesn't depend on the course's folder or on line endings", async () => {
    const unix = await bundle(toyCourse());
    const windows = await bundle(toySubmission({ "ponger.ts": ponger.replaceAll("\n", "\r\n") }));
    expect(windows.hash).toBe(unix.hash);
    expect(JSON.stringify(unix)).not.toContain("workbook-");
  });

  test("is the same for a folder elsewhere with the same files", async () => {
    const root = toyCourse();
    const dir = toyFolder({ "pinger.ts": pinger, "ponger.ts": ponger });
    expect((await bundle(root, { kind: "submission", dir })).hash).toBe((await bundle(root)).hash);
  });

  test("changes if a comment changes in the submission or in a given file", async () => {
    const plain = await bundle(toyCourse());
    const own = await bundle(toySubmission({ "ponger.ts": `${ponger}// x` }));
    const given = await bundle(toyCourse({ [`exercises/${toy}/given/messages.ts`]: "export const first = 1; // x" }));
    expect(new Set([plain.hash, own.hash, given.hash]).size).toBe(3);
  });
});

describe("an import in a given file", () => {
  test("may refer to a given file of another exercise", async () => {
    const other = "node_modules/@workbook/other";
    const root = toyCourse({
      [`${other}/package.json`]: `{ "name": "@workbook/other", "exports": { "./given/*": "./given/*" } }`,
      [`${other}/given/first.ts`]: `import { one } from "./one.ts"; export const first: number = one;`,
      [`${other}/given/one.ts`]: "export const one = 1;",
      [`exercises/${toy}/given/messages.ts`]: `export { first } from "@workbook/other/given/first.ts";`,
    });
    expect((await bundle(root)).map.sources.map(({ name }) => name)).toContain(`${other}/given/first.ts`);
  });
});

describe("an import in a submission", () => {
  test("may refer to its own files, including those in subfolders, and to the harness's types", async () => {
    const root = toySubmission({
      "ponger.ts": `export { Ponger } from "./parts/real.ts";`,
      "parts/real.ts": `import { name } from "../name.ts"; import { Context } from "@workbook/harness";
import type { Mutant } from "@workbook/grading"; import "#submission/pinger.ts";
export class Ponger { name = name; constructor(readonly ctx: Context) {} other: Mutant | undefined }`,
      "name.ts": "export const name = 1;",
    });
    expect((await bundle(root)).map.sources.map(({ name }) => name)).toContain("parts/real.ts");
  });

  test.each([
    [`import fs from "node:fs"; fs();`],
    [`import "lodash";`],
    [`import "@workbook/explorer";`],
    [`\nimport "../../x.ts";`],
    [`import "/etc/passwd";`],
    [`import "#submission/../given/cluster.ts";`],
    [`import "./log.ts";`],
    [`import "./pinger.mjs";`],
    [`import "#given/no.ts";`],
    [`import "#given/../src/pinger.ts";`],
    [`import "#reference/ponger.ts";`],
    [`import("./pinger.ts");`],
    [`require("./pinger.ts");`],
    [`import { second } from "#given/messages.ts"; second();`],
    [`import { explore } from "@workbook/harness"; explore();`],
  ])("is rejected if its target is missing or not allowed: %s", async (text) => {
    const refusal = await sentenceFor({ "ponger.ts": `${text} export class Ponger {}` });
    expect(refusal).toMatch(/^import: ponger\.ts:\d/);
    expect(refusal).toMatchSnapshot();
  });

  test.runIf(canLinkFiles)("does not follow a link out of the submission (needs links)", async () => {
    const { symlinkSync } = await import("node:fs");
    const root = toySubmission({ "ponger.ts": `import "./secret.ts";` });
    symlinkSync(`${root}/solutions/${toy}/src/ponger.ts`, `${root}/exercises/${toy}/src/secret.ts`);
    expect(await refusalOf(() => bundle(root))).toContain("which is not in your submission");
  });
});

describe("a mutant's imports", () => {
  test("resolve #reference to the replaced file, while other modules get the mutant", async () => {
    const { map } = await bundle(toyCourse(), { kind: "mutant", name: "answers-twice" });
    const names = map.sources.map(({ name }) => name);
    expect(names).toContain("mutants/answers-twice.ts");
    expect(names).toContain("reference/ponger.ts");
    expect(names).not.toContain("ponger.ts");
  });

  test("load a file of the solution once, whether through #reference or #submission", async () => {
    const text = `import { Pinger as A } from "#reference/pinger.ts"; import { Pinger as B } from "#submission/pinger.ts";
export class Ponger { constructor(readonly ctx) {} onPing() { this.ctx.emit(A === B); } }
export const mutant = { replaces: "ponger.ts", fails: "R1", mistake: "m", setting: "s" };`;
    const root = toyCourse({ [`solutions/${toy}/mutants/m.ts`]: text });
    const executor = await openToy(root, { kind: "mutant", name: "m" });
    expect((await ask(executor)).effects).toEqual([{ kind: "emit", observation: true }]);
  });
});

describe("a file that cannot be bundled", () => {
  const notExported =
    /^import: ponger\.ts does not export Ponger; given\/cluster\.ts imports it, so export it under that name$/;

  test.each([
    ["export default class Ponger {}", "exports Ponger as the default; remove `default`"],
    ["export default Ponger;\nclass Ponger {}", "exports Ponger as the default; write `export { Ponger };` instead"],
    ["export default class {}", "has a default export; remove `default`, and name it Ponger"],
    ["export default class Other {}", "has a default export; remove `default`, and name it Ponger"],
    ["class Ponger {}", "declares Ponger without exporting it; put `export` in front"],
    ["export class ponger {}", "exports ponger; if that's meant to be Ponger, rename it"],
    ["export class Pogner {}", "exports Pogner; if that's meant to be Ponger, rename it"],
    ["export class MyPonger {}", "exports MyPonger; if that's meant to be Ponger, rename it"],
  ])("names the line that was meant to be a missing export: %s", async (text, advice) => {
    const sentence = await sentenceFor({ "ponger.ts": `/**\n */ export const limit = 1;\n${text}` });
    expect(sentence).toBe(`import: ponger.ts:3: given/cluster.ts imports { Ponger }, but this line ${advice}`);
  });

  test.each([
    [
      'import { help } from "./helper.ts";',
      "export default function help() {}",
      "helper.ts:1: ponger.ts imports { help }, but this line exports help as the default; remove `default`",
    ],
    [
      'import help from "./helper.ts";',
      "export function help() {}",
      "ponger.ts:1 imports the default export of helper.ts, which has none; put the name in braces, as in `import { … } from`",
    ],
  ])("explains a mismatch between two of the learner's files: %s", async (header, helper, sentence) => {
    const files = { "ponger.ts": `${header}\nexport class Ponger { x = help(); }`, "helper.ts": helper };
    expect(await sentenceFor(files)).toBe(`import: ${sentence}`);
  });

  test.each([
    ["class Ponger {\n  on( {\n", /^syntax: ponger\.ts:3:1: Expected .*end of file; fix the syntax$/],
    [`\nconst ü = "ü"; const x = ;`, /^syntax: ponger\.ts:2:26: Unexpected ";"; fix the syntax$/],
    [
      "export const x = await 1; export class Ponger {}",
      /^syntax: ponger\.ts:1:18: top-level await isn't supported, because modules load synchronously; await inside a handler$/,
    ],
    ["export class Other {}", notExported],
    ["", notExported],
    ["/*\nclass Ponger {}\n*/\n// export default class Ponger {}", notExported],
    [null, /^import: ponger\.ts is missing; given\/cluster\.ts imports it: create it in your submission$/],
    [
      `\nexport class Ponger { x = eval("1"); }`,
      /^real-world: ponger\.ts:2: eval\(\) evaluates a string as code, which the checker can't instrument; write the code directly$/,
    ],
    [
      `\nexport class Ponger { x = new Function("return 1"); }`,
      /^real-world: ponger\.ts:2: Function\(\) evaluates a string/,
    ],
    [
      "export class Ponger { x = (a: string) => import(a); }",
      /^import: ponger\.ts:1: dynamic import\(\) isn't supported; import at the top of the file$/,
    ],
  ])("is rejected with a single message: %s", async (text, sentence) => {
    expect(await sentenceFor({ "ponger.ts": text })).toMatch(sentence);
  });

  test("is always reported by its first error", async () => {
    const own = { "pinger.ts": "class {", "ponger.ts": "class {" };
    const sentences = await Promise.all([1, 2, 3].map(() => sentenceFor(own)));
    expect(new Set(sentences).size).toBe(1);
    expect(sentences[0]).toContain("pinger.ts:1:");
  });

  test("is blamed on the course if it's a given file", async () => {
    const root = toyCourse({ [`exercises/${toy}/given/messages.ts`]: "export const first = ;" });
    expect(await refusalOf(() => bundle(root))).toMatch(
      /^given\/messages\.ts:1:22: .* \(this file belongs to the course: restore it\)$/,
    );
  });
});
