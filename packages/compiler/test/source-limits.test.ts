/**
 * Long and deep code compiles, or is rejected with the limit that it breaks.
 *
 * @module-tag thorough
 */
import { expect, it } from "vitest";
import { bundleSubmission } from "../src/index.ts";
import { ponger, toy, toySubmission } from "./fixtures/toy-course.ts";

function bundle(code: string) {
  const root = toySubmission({ "ponger.ts": `${code}\n${ponger}` });
  return bundleSubmission({ root, exerciseId: toy, target: { kind: "submission" } });
}

const repeat = (count: number, line: (index: number) => string) =>
  Array.from({ length: count }, (_, index) => line(index)).join("\n");
const calls = (count: number) =>
  `${repeat(count, (index) => `function f${index}(x) { return x < 0 ? f${(index + 1) % count}(-x) : x; }`)}\nf0(1);`;
const definitions = (count: number) =>
  `function f(v0) { ${repeat(count, (index) => `const v${index + 1} = v${index} + 0;`)} return v${count} < 5; }\nf(1);`;
const arrays = (depth: number) => `String(${"[".repeat(depth)}${"]".repeat(depth)}.length);`;
const objects = (depth: number) => `String(${"{ a: ".repeat(depth)}1${" }".repeat(depth)}.a);`;
const nestedCalls = (depth: number) => `${"String(".repeat(depth)}1${")".repeat(depth)};`;
const branches = (count: number) =>
  `function f(x) { ${repeat(count, (index) => `if (x === ${index}) return "${index}"; else`)} return ""; }\nf(1);`;

it.each([
  ["a chain of 700 calls", calls(700)],
  ["a chain of 1000 definitions", definitions(1000)],
  ["900 levels of else if", branches(900)],
  ["400 levels of arrays", arrays(400)],
  ["400 levels of objects", objects(400)],
  ["400 levels of calls", nestedCalls(400)],
])("compiles %s", async (_, code) => {
  await expect(bundle(code)).resolves.toMatchObject({ exerciseId: toy });
});

it.each([
  ["1000 levels of nesting", arrays(1000), /^ponger\.ts:1 is nested more than 1000 levels/],
  ["1000 levels of else if", branches(1000), /^ponger\.ts:\d+ is nested more than 1000 levels/],
  ["more than the parser's stack holds", arrays(50_000), /^ponger\.ts:1 is nested more than 1000 .*400 brackets/],
  ["a chain of 20000 definitions", definitions(20_000), /chain of more than 1000 definitions/],
  ["more than 1 MiB", "/".repeat(2 ** 20), /limit of 1 MiB/],
])("rejects %s", async (_, code, message) => {
  await expect(bundle(code)).rejects.toMatchObject({ rule: "too-large", message: expect.stringMatching(message) });
});
