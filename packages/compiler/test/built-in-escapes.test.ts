/**
 * The built-in objects are checked less often for code that has no syntactic way to modify them, but a modification is
 * still found.
 *
 * @module-tag thorough
 */
import type { Input } from "@workbook/harness";
import { describe, expect, test } from "vitest";
import { ask, openToy, start } from "./fixtures/steps.ts";
import { pongerThat, toySubmission } from "./fixtures/toy-course.ts";

const opened = (body: string, before = "") => openToy(toySubmission({ "ponger.ts": pongerThat(body, before) }));
const pingOf = (round: number) => ({ kind: "deliver", from: "pinger", message: { type: "ping", round } }) as Input;
const inRound = (round: number, node = "ponger") => ({ node, history: [start], input: pingOf(round) });

describe("the escape analysis for built-in objects", () => {
  test.each([
    "this.seen = new Map(Object.entries(JSON.parse(String(round))));",
    "this.most = Math.min(Number.MAX_SAFE_INTEGER, ...[round].map(Number));",
    "if (round instanceof Error) throw new (class extends Error {})();",
    "const global = { self: round }; global.self++;",
  ])("finds no escape in %s", async (body) => {
    expect((await opened(body)).bundle.sparesBuiltIns).toBe(true);
  });

  test.each([
    "JSON.parse = () => 1;",
    "delete JSON.parse;",
    "const json = JSON; json.parse = () => 1;",
    "Object.assign(Array, { last: 1 });",
    "Array.prototype.last = 1;",
    "Number.LAST = 1;",
    "[].constructor.last = 1;",
    "[]['__proto__'].last = 1;",
    "[][`constructor`].last = 1;",
    "const { constructor } = []; constructor.last = 1;",
    "Object.getPrototypeOf([]).last = 1;",
    "Reflect.set({}, 'last', 1);",
    "globalThis.Date.last = 1;",
  ])("finds an escape in %s", async (body) => {
    expect((await opened(body)).bundle.sparesBuiltIns).toBe(false);
  });
});

test.each([
  ["__proto__", "Object.prototype.last"],
  ["constructor", "Object.last"],
])("modifying a built-in through the key %s from a message is detected immediately", async (key, changed) => {
  const executor = await opened("if (round !== 1) ({})[round].last = 1;");
  expect(executor.bundle.sparesBuiltIns).toBe(true);
  expect((await ask(executor, inRound(1))).failure).toBeUndefined();
  const { failure } = await ask(executor, inRound(key as never));
  expect(failure).toMatchObject({ rule: "real-world", sentence: expect.stringContaining(` ${changed},`) });
});

test("modifying a built-in through a computed name is detected within 64 steps, and immediately from then on", async () => {
  const executor = await opened("if (round > 0) [][['con', 'structor'].join('')].last = 1;");
  expect(executor.bundle.sparesBuiltIns).toBe(true);
  const failures: (string | undefined)[] = [];
  for (let round = 0; round <= 66; round++) failures.push((await ask(executor, inRound(round))).failure?.sentence);
  expect(failures.slice(-3)).toEqual(Array(3).fill(expect.stringContaining(" Array.last,")));
  expect(Array).not.toHaveProperty("last");
});
