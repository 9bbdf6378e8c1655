/** @module-tag thorough */
import { describe, expect, test } from "vitest";
import { bundleSubmission } from "../src/index.ts";
import { bundleSource } from "../src/load/bundle-source.ts";
import { toy, toyCourse } from "./fixtures/toy-course.ts";

/** Evaluates the modules of a node whose file begins with `top`, and whose constructor runs `statement`. */
async function evaluated(top: string, statement = "") {
  const own = `${top}\nexport class Ponger { constructor(readonly ctx: object) { ${statement} } onPing() {} }`;
  const root = toyCourse({ [`exercises/${toy}/src/ponger.ts`]: own });
  const bundle = await bundleSubmission({ root, exerciseId: toy, target: { kind: "submission" } });
  return bundleSource(bundle, { name: "ping-pong", params: { rounds: 1 } }).evaluate();
}

describe("evaluated modules are reused", () => {
  test.each([
    "const patienceMs = 10 * 2;",
    "const words = { yes: [1, 2], no: Object.freeze([]) };",
    "enum Phase { Open, Done }\nconst ends = new Set([Phase.Done]);",
    "function helper() { let count = 0; return count++; }",
    "const deep = (a: number) => { const seen = new Set(); seen.add(a); return seen; };",
    "class Base { static limit = 3; #own = 1; get it() { return this.#own; } }",
    "class Base {}\nclass Other extends Base { fields = new Map(); }",
  ])("if a run hasn't mutated them: %s", async (top) => {
    const modules = await evaluated(top);
    modules.create("ponger", {} as never);
    expect(modules.renewal?.isUntouched()).toBe(true);
  });
});

describe("modules are evaluated again", () => {
  test.each([
    ["const seen = new WeakSet();", "seen.add(this);"],
    ["const ids = [1, 2].values();", "ids.next();"],
    [
      "function give(o: object) { return o; }\nclass Mark extends (give as never as typeof Object) { #n = 1; }",
      "new Mark(Ponger);",
    ],
  ])("if they may have hidden state: %s", async (top, statement) => {
    expect((await evaluated(top, statement)).renewal).toBeUndefined();
  });

  test.each([
    ["let count = 0;", "count++;"],
    ["let count = 0;", "for (count of [1]);"],
    ["const seen = new Set();", "seen.add(1);"],
    ["const next = (() => { let n = 0; return () => n++; })();", "next();"],
    ["const words = /a/g;", "words.test('a');"],
    ["class Base { static #n = 0; static next() { return Base.#n++; } }", "Base.next();"],
    ["let next; { let n = 0; next = () => n++; }", "next();"],
    ["const counts = { pings: [0] };", "counts.pings[0]++;"],
    ["const counts: any = {};", "counts.pings = 1;"],
    ["", "Ponger.last = 1;"],
    ["", "Ponger.prototype.last = 1;"],
    ["", "Ponger.prototype.onPing.last = 1;"],
    ["", "this.onPing.last = 1;"],
    ["", "Object.defineProperty(this.onPing, 'last', { value: 1 });"],
    ["", "this.onPing[Symbol.for('last')] = 1;"],
    ["class Base { declare static last: number; }", "Base.last = 1;"],
  ])("if a run has mutated them: %s %s", async (top, statement) => {
    const modules = await evaluated(top, statement);
    expect(modules.renewal?.isUntouched()).toBe(true);
    modules.create("ponger", {} as never);
    expect(modules.renewal?.isUntouched()).toBe(false);
  });
});

test("reusing the modules builds the cluster again, so its nodes get fresh arrays", async () => {
  const own = "export class Ponger { constructor(readonly ctx: object, list: number[]) { list.push(1); } onPing() {} }";
  const cluster = `import { defineCluster } from "@workbook/harness";
import { Ponger } from "#submission/ponger.ts";
export const one = defineCluster("one", () => {
  const list: number[] = [];
  return { nodes: { ponger: (ctx: object) => Object.assign(new Ponger(ctx, list), { length: list.length }) }, inFlightCap: 1 };
});`;
  const files = { [`exercises/${toy}/src/ponger.ts`]: own, [`exercises/${toy}/given/cluster.ts`]: cluster };
  const bundle = await bundleSubmission({
    root: toyCourse(files),
    exerciseId: toy,
    target: { kind: "submission" },
  });
  const modules = bundleSource(bundle, { name: "one", params: {} }).evaluate();
  const lengths = [modules, modules, modules.renewal?.renewed()].map((it) => it?.create("ponger", {} as never));
  expect(lengths).toMatchObject([{ length: 1 }, { length: 2 }, { length: 1 }]);
});
