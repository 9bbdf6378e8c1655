/**
 * State that a node's fields don't show, and the repeated steps that a search can skip if a node has none.
 *
 * @module-tag thorough
 */
import type { Input, StepRequest } from "@workbook/harness";
import { describe, expect, test } from "vitest";
import { openToy, start } from "./fixtures/steps.ts";
import { toy, toyCourse, toySubmission } from "./fixtures/toy-course.ts";

/** Pings with equal messages, each an object of its own. */
const from = (sender: string): Input => ({ kind: "deliver", from: sender, message: { type: "ping" } });
const one = from("one");
const other = from("other");

const ponger = (body: string, top = "") =>
  `${top}\nexport class Ponger { constructor(readonly ctx: object) {} kept: unknown; read() { return this.kept; } ${body} }`;

/** The node after a ping of one sender, and after a ping of the other. */
async function after(source: string, pings = [one, other]) {
  const executor = await openToy(toySubmission({ "ponger.ts": source }));
  return executor.execute(pings.map((input) => ({ node: "ponger", history: [start], input })));
}

test.each([
  ["names in a Set", ponger("onPing() { this.kept = new Set(['a']); }")],
  ["a closure that captures only its node", ponger("onPing() { this.kept = () => this.ctx; }")],
  ["a bound method", ponger("onPing() { this.kept = this.onPing.bind(this); }")],
  [
    "a bound private method with an argument",
    ponger("#tell() {} onPing() { this.kept = [this.#tell.bind(this, 1)]; }"),
  ],
  ["an optional bind", ponger("onPing() { this.kept = [this.none?.tell.bind(this), this.none?.bind(this)]; }")],
  ["an object of a class", ponger("onPing() { this.kept = new Vote(); }", "class Vote { yes = [1]; }")],
  ["equal messages", ponger("onPing(from: string, message: object) { this.kept = new Set([message]); }")],
  [
    "a message, and a copy of it",
    ponger("onPing(from: string, message: object) { this.kept = from === 'one' ? message : { ...message }; }"),
  ],
])("two nodes with equal fields are proven equal if they hold %s", async (_, source) => {
  const [first, second] = await after(source);
  expect(first?.proof).toBeDefined();
  expect(second).toMatchObject({ fields: first?.fields, identity: first?.identity, proof: first?.proof });
});

test.each([
  [
    "different log records",
    ponger("onPing(from) { this.ctx.log.compact([{}, {}]); this.kept = this.ctx.log.records[+(from === 'one')]; }"),
  ],
  [
    "a log record, and a copy of it that can be changed",
    ponger(
      "onPing(from: string) { this.ctx.log.force({}); this.kept = from === 'one' ? this.ctx.log.records[0] : {}; }",
    ),
  ],
  [
    "different functions",
    ponger("onPing(from: string) { this.kept = from === 'one' ? yes : no; }", "function yes() {}\nfunction no() {}"),
  ],
])("two nodes with equal fields have different identities if they hold %s", async (_, source) => {
  const [first, second] = await after(source);
  expect(second?.fields).toBe(first?.fields);
  expect(second?.identity).not.toBe(first?.identity);
});

test.each([
  ["a counter in a closure", "function made(n) { return () => n++; }"],
  ["a variable that a class captures", "function made(n) { return new (class { next() { return n++; } })(); }"],
  ["whether a field can be set", "function made(n) { return Object.defineProperty({}, 'a', { writable: n === 3 }); }"],
])("a node's identity shows %s", async (_, top) => {
  const results = await after(ponger("onPing(from) { this.kept = made(from.length); }", top), [one, one, other]);
  const [first, same, different] = results.map(({ identity }) => identity);
  expect(same).toBe(first);
  expect(different).not.toBe(first);
});

test.each([
  "new WeakMap()",
  "[].values()",
  "Symbol()",
  "new Proxy({}, {})",
  "new Uint8Array(1)",
  "new Intl.Collator()",
])("a node that holds %s is never merged", async (value) => {
  const [result] = await after(ponger(`onPing() { this.kept = ${value}; }`));
  expect(result).toMatchObject({ failure: undefined, mergeable: false, waiting: undefined });
});

test.each([
  ["method", "this[from].bind(this)"],
  ["receiver", "this.one.bind({ from })"],
  ["argument", "this.one.bind(this, from)"],
  ["closure", "(() => from).bind(this)"],
])("the fields show a bound function's %s", async (_, bound) => {
  const [first, second] = await after(ponger(`one() {} other() {} onPing(from: string) { this.kept = ${bound}; }`));
  expect(first?.mergeable).toBe(true);
  expect(second?.fields).not.toBe(first?.fields);
});

describe("repeating a step in fresh modules", () => {
  const asked = (input: Input, history: Input[] = [start]): StepRequest[] => [
    { node: "ponger", history, input },
    { node: "ponger", history, input, fresh: true },
  ];

  test("is skipped once the modules are known to have no hidden state", async () => {
    const executor = await openToy(toySubmission({ "ponger.ts": ponger("onPing() { this.kept = 1; }") }));
    await executor.execute(asked(start, []));
    const [first, again] = await executor.execute(asked(one));
    expect(again).toBe(first);
  });

  test.each([
    ["the time", "onPing() { this.kept = new Intl.DateTimeFormat().format(); }"],
    ["the last regular expression match", "onPing() { this.kept = RegExp.$1; }"],
    ["the host's globals", "onPing() { this.kept = this.onPing.constructor('return 1')(); }"],
  ])("isn't skipped if the node may read %s", async (_, body) => {
    const executor = await openToy(toySubmission({ "ponger.ts": ponger(body) }));
    await executor.execute(asked(start, []));
    const [first, again] = await executor.execute(asked(one));
    expect(again).not.toBe(first);
  });

  test("reveals a node that mutates its cluster's array, within one batch of requests or across batches", async () => {
    const given = `import { defineCluster } from "@workbook/harness";
import { Ponger } from "#submission/ponger.ts";
export const pingPong = defineCluster("ping-pong", () => {
  const list: number[] = [];
  return { nodes: { ponger: (ctx: object) => new Ponger(ctx, list) }, inFlightCap: 1 };
});`;
    const own =
      "export class Ponger { constructor(ctx: object, readonly list: number[]) {} onPing() { this.list.push(1); } }";
    const files = { [`exercises/${toy}/src/ponger.ts`]: own, [`exercises/${toy}/given/cluster.ts`]: given };
    for (const batches of [[[one, other]], [[one], [other]]]) {
      const executor = await openToy(toyCourse(files));
      await executor.execute(asked(start, []));
      const pairs = [];
      for (const batch of batches) pairs.push(...(await executor.execute(batch.flatMap((input) => asked(input)))));
      expect(pairs.map(({ fields }) => fields.match(/\d/g)?.length)).toEqual([1, 1, 2, 1]);
    }
  });
});

test("a clock that only affects delays is frozen in a search, but advances in a timed run", async () => {
  const jitter = "onTimer() { this.ctx.setTimer('t', 100 + (this.ctx.now() % 16)); }";
  const executor = await openToy(toySubmission({ "ponger.ts": ponger(`onStart() { this.onTimer(); } ${jitter}`) }));
  const timer = { kind: "timer", name: "t" } as const;
  const [searched, timed] = await executor.execute([
    { node: "ponger", history: [start], input: timer },
    { node: "ponger", history: [{ ...start, at: 0 }], input: { ...timer, at: 100 } },
  ]);
  expect(searched).toMatchObject({ effects: [{ ms: 100 }], readsClock: false });
  expect(timed).toMatchObject({ effects: [{ ms: 104 }] });
});
