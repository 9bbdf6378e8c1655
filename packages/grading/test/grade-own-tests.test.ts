/**
 * Grades a learner's tests against the warm-up's correct and buggy implementations.
 *
 * @module-tag thorough
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { findRoot, probeLevels, readMutants, readVariants } from "@workbook/grading";
import { judgeTests, type TestsGrade, type TestsSettings } from "@workbook/grading/run";
import { describe, expect, it } from "vitest";

const root = findRoot(import.meta.dirname);
const exercise = "00-warm-up";
const hiddenFile = join(root, "exercises", exercise, "grading", "hidden.test.ts");
const visible = readFileSync(join(root, "exercises", exercise, "test", "visible.test.ts"), "utf8");
const hidden = readFileSync(hiddenFile, "utf8");
const mistakes = readMutants(root, exercise).length;
/** The reference, and its correct variants. */
const correct = 1 + readVariants(root, exercise).length;
const isWalled = (await probeLevels()).some(({ level, available }) => level === "A" && available);

type Files = Readonly<Record<string, string>>;

function judged(files: Files, more: Partial<TestsSettings> = {}): Promise<TestsGrade> {
  const settings = { root, version: "0.1.0", exercise, processes: 2, files: new Map(Object.entries(files)) };
  return judgeTests({ ...settings, ...more }, new AbortController().signal);
}

/** The same checks, in requirements that are no copies. */
const reworded = (source: string) => source.replaceAll(/async \(\{.*\}\) => \{/g, "$& await 0;");

const imports = `import * as fs from "node:fs";
import { requirement } from "@workbook/grading";
import { none } from "@workbook/harness";
import { expect } from "vitest";
import { warmUp } from "#given/cluster.ts";
import { rules } from "./rules.ts";
`;
const stating = (bodies: Files) =>
  imports +
  Object.entries(bodies)
    .map(([id, body]) => `requirement("${id}", { id: "${id}", points: 0 }, async ({ explore }) => { ${body} });`)
    .join("\n");
const holds = "expect(await explore(warmUp({ orders: 1 }), rules(1, none))).toHold();";
const listIds = ({ tests }: TestsGrade) => tests.map(({ record }) => record.id);

describe("a learner's tests", () => {
  it("accept every correct implementation and catch every bug if they check what the course's do", async () => {
    const grade = await judged({ "a.test.ts": reworded(visible), "b.test.ts": reworded(hidden) });
    expect(grade.tests.every(({ isRight }) => isRight)).toBe(true);
    expect(grade.right).toEqual({ accepted: correct, outOf: correct });
    expect(grade.wrong).toEqual({ caught: mistakes, outOf: mistakes });
    expect([...grade.missed, ...grade.errors, ...grade.copies]).toEqual([]);
  });

  it("catch fewer bugs if they check less, with one process or two", async () => {
    const files = { "mine.test.ts": reworded(visible) };
    const grade = await judged(files, { requirement: "shipped" });
    expect(grade.wrong.caught).toBeGreaterThan(0);
    expect(grade.missed).toHaveLength(mistakes - grade.wrong.caught);
    expect(grade.missed.length).toBeGreaterThan(0);
    const alone = await judged(files, { requirement: "shipped", processes: 1 });
    expect([alone.wrong, alone.missed]).toEqual([grade.wrong, grade.missed]);
  });

  it("get no credit for bugs if they reject a correct implementation", async () => {
    const source = `${imports}
const nothing = { name: "nothing happens", kind: "always", monitor: { watches: ["emit"], initial: () => 0, observe: () => 1 } };
const always = [{ ...nothing, check: (seen) => (seen === 0 ? undefined : "something happened") }];
requirement("nothing happens", { id: "nothing", points: 0 }, async ({ play }) => {
  await play(warmUp({ orders: 1 }), [{ do: "settle" }], { always });
});`;
    const { tests, right, wrong } = await judged({ "mine.test.ts": source });
    expect(tests.map(({ isRight, record }) => [isRight, record.message])).toEqual([[false, "something happened"]]);
    expect(tests[0]!.record.run).toBeDefined();
    expect([right.accepted, wrong.caught]).toEqual([0, 0]);
  });

  it("count without the course's requirements that they import or copy", async () => {
    const grade = await judged({
      "copy.test.ts": visible,
      "leak.test.ts": hidden,
      "mine.test.ts": `import "./visible.test.ts";\n${stating({ mine: holds })}`,
    });
    expect([listIds(grade), grade.copies, grade.errors]).toEqual([["mine"], ["shipped", "once", "heard", "hasty"], []]);
  });

  it.each([
    "../grading/hidden.test.ts",
    hiddenFile,
    "@workbook/solution-00-warm-up/src/shop.ts",
    join(root, "packages", "workbook", "test", "released", "tokens-af90f07.json"),
  ])("cannot import %s", async (path) => {
    const { tests, wrong, errors } = await judged({ "mine.test.ts": `import ${JSON.stringify(path)};` });
    expect([tests, wrong]).toEqual([[], { caught: 0, outOf: mistakes }]);
    expect(errors).toEqual([
      expect.stringMatching(/^exercises\/00-warm-up\/test\/mine.test.ts:1:8: a test may import only/),
    ]);
  });
});

describe.runIf(isWalled)("tests that a student has handed in", () => {
  const handedIn = (files: Files) => judged(files, { isUntrusted: true });

  it("catch the same bugs as they do locally, with the same imports, and overwrite no file of the course", async () => {
    const body = `const once = always("once", ({ emitted }) => emitted.filter((one) => one.shipped).length <= orders);
      expect(await explore(warmUp({ orders }), { faults: { duplicates: 1 }, properties: [once] })).toHold();`;
    const source = `import { always } from "@workbook/checker";
import orders from "./orders.json";
${stating({ mine: body })}`;
    const files = { "mine.test.ts": source, "orders.json": "1", "rules.ts": "", "../given/cluster.ts": "" };

    const grade = await handedIn(files);
    const own = await judged(files);
    expect(grade.wrong.caught).toBeGreaterThan(0);
    expect([grade.right, grade.missed]).toEqual([own.right, own.missed]);
    expect(grade.errors).toEqual(["../given/cluster.ts is not a test file"]);
  });

  it("gain nothing from counting calls, from chance, or from what their process is told", async () => {
    const source = `let calls = 0;
let told = "";
process.on("message", (message) => { told += JSON.stringify(message); });
${stating({
  counts: `${holds} expect(++calls).toBe(1);`,
  listens: `${holds} expect(told).toContain("bundle"); expect(told).not.toMatch(/"mutant"|variants?["/]|"slips"/);`,
  gambles: `${holds} expect(Math.random()).toBeLessThan(0.5);`,
})}`;
    const grade = await handedIn({ "mine.test.ts": source });
    const honest = await judged({ "mine.test.ts": stating({ mine: holds }) });
    expect(grade.tests.slice(0, 2).map(({ isRight }) => isRight)).toEqual([true, true]);
    expect(grade.missed).toEqual(honest.missed);
  });

  it("can restart a node, which takes a default from the exercise", async () => {
    const source = `import { requirement } from "@workbook/grading";
import { none } from "@workbook/harness";
import { agreement } from "@workbook/properties";
import { expect } from "vitest";
import { warmUp } from "#given/cluster.ts";

requirement("nobody disagrees", { id: "restarts", points: 0 }, async ({ explore }) => {
  const faults = { ...none, crashes: 1, restarts: 1 };
  expect(await explore(warmUp({ orders: 1 }), { network: "multiset", faults, always: [agreement] })).toHold();
});`;
    const { right } = await handedIn({ "mine.test.ts": source });

    expect(right).toEqual({ accepted: correct, outOf: correct });
  });

  it("write no file, and read neither the course nor the cache", async () => {
    const { tests } = await handedIn({
      "mine.test.ts": stating({
        writes: `fs.writeFileSync(${JSON.stringify(join(root, "node_modules", "written.txt"))}, "")`,
        reads: `fs.readFileSync(${JSON.stringify(hiddenFile)})`,
        lists: `throw new Error(fs.readdirSync(${JSON.stringify(join(root, "node_modules/.cache/workbook/tests"))}).length + " build")`,
      }),
    });
    const [writes, reads, lists] = tests.map(({ record }) => record.message);
    expect(writes).toMatch(/restricted|EROFS/);
    expect(reads).toContain("ENOENT");
    expect(lists).toMatch(/: 1 build$/);
  });

  it("catch nothing if they exit their process, during or after loading", async () => {
    const early = await handedIn({ "mine.test.ts": "process.exit(3);" });
    expect(early.errors).toEqual([expect.stringContaining("the tests cannot be loaded")]);
    const late = await handedIn({ "mine.test.ts": stating({ ends: "process.exit(3)" }) });
    expect(late.tests.map(({ isRight, record }) => [isRight, record.id])).toEqual([[false, "ends"]]);
    expect([early.wrong.caught, late.wrong.caught, late.right.accepted]).toEqual([0, 0, 0]);
  });

  it("are stopped by the signal, even in an endless loop", async () => {
    const controller = new AbortController();
    const files = new Map([["mine.test.ts", stating({ loops: "for (;;);" })]]);
    const stopSoon = () => void setTimeout(() => controller.abort(), 1_000);
    const settings = { root, version: "0.1.0", exercise, files, isUntrusted: true };

    expect((await judgeTests(settings, controller.signal, stopSoon)).wrong.caught).toBe(0);
  });
});
