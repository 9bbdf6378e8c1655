// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are code.
import { parse } from "acorn";
import { analyze } from "eslint-scope";
import { describe, expect, it } from "vitest";
import { findLimits } from "../src/analysis/counter-saturation.ts";
import { SyntaxIndex } from "../src/analysis/syntax-index.ts";

/** Analyses the members of a node's class, which is wrapped in a function as it is in a bundle. */
function limitsOf(body: string, before = "", given = "") {
  const code = `(() => { ${before}; class Node { ${body} } ${given} return Node; })()`;
  const program = parse(code, { ecmaVersion: "latest", ranges: true });
  const scopes = analyze(program as Parameters<typeof analyze>[0], { ecmaVersion: 2022, sourceType: "script" });
  const { fields, inRecords, unusedTimes, pausesAtRandom, stillClock, variables } = findLimits(
    program,
    new SyntaxIndex(program, scopes),
    ({ start }) => start < code.lastIndexOf(`${given} return`),
  );
  const named = Object.fromEntries([...variables].map(([{ name }, limit]) => [name, limit]));
  return {
    fields: fields["Node"] ?? {},
    classes: fields,
    inRecords,
    unusedTimes: unusedTimes.size,
    pausesAtRandom,
    stillClock,
    variables: named,
  };
}

describe("a field that nothing observable depends on is dropped from the state", () => {
  it.each([
    ["count = 0; onTimer() { this.count++; }"],
    ["count = 0; onTimer() { this.count = this.count + 1; console.log(`attempt ${this.count}`); }"],
    ["count = []; onVote(from) { this.count.push(from); }"],
    ["count = new Map(); onVote(from) { this.count.set(from, (this.count.get(from) ?? 0) + 1); }"],
    ["count = {}; onVote(from) { this.count[from] ??= 0; this.count[from]++; }"],
    ["count = []; onVote(from) { this.count.push(from); console.log(JSON.stringify(this.count, null, 2)); }"],
    ["count = []; onVote(from) { this.count.push(from); console.log(this.count.map((id) => id.trim()).join()); }"],
    ["count = 0; again = this.onTimer.bind(this); onTimer() { this.count++; }"],
    ["#count = 0; onTimer() { this.#count += 1; }"],
    ["count; onTimer() { const now = this.ctx.now(); if (this.count === undefined) this.count = now; }"],
    ["count = 0; last = 0; onTimer() { this.count++; this.last = this.count; }"],
    ["count; onTimer() { this.count ??= this.ctx.now(); }"],
  ])("%s", (body) => {
    expect(Object.values(limitsOf(body).fields)).toContain(0);
    expect(limitsOf(body).fields).toMatchObject({ [body.startsWith("#") ? "ⵌcount" : "count"]: 0 });
  });
});

describe("what the bundler adds doesn't keep a field in the state:", () => {
  it("a class's name after a constructor with parameter properties", () => {
    const members = "constructor() {} static { __name(this, 'Relay'); } count = 0; onTimer() { this.count++; }";
    expect(limitsOf("", `var Relay = class { ${members} }`).classes).toEqual({ Relay: { count: 0 } });
  });

  it("the getters of its exports, which aren't mistaken for the `get` of a Map", () => {
    const before = "__defProp(target, 'Node', { get: all.Node, enumerable: true }); class Other { count = {}; }";
    const body = "count = new Map(); onVote(from) { this.count.set(from, (this.count.get(from) ?? 0) + 1); }";
    expect(limitsOf(body, before).fields).toEqual({ count: 0 });
  });
});

describe("a field stays in the state", () => {
  it.each([
    [
      "if the node sends it",
      "count = 0; onTimer() { this.count++; this.ctx.send('p1', { type: 'a', n: this.count }); }",
    ],
    ["if its increment is used", "count = 0; onTimer() { this.ctx.emit(this.count++); }"],
    [
      "if the node is indexed by a computed name",
      "count = 0; onTimer(name) { this.count++; this.ctx.emit(this[name]); }",
    ],
    ["if the node is passed on", "count = 0; onTimer() { this.count++; report(this); }"],
    ["if another function is bound to the node", "count = 0; onTimer() { this.count++; report.bind(this)(); }"],
    [
      "if the node's own bind gets it",
      "count = 0; to = { bind(node) {} }; onTimer() { this.count++; this.to.bind(this); }",
    ],
    ["if the node is copied", "count = 0; onTimer() { this.count++; this.ctx.emit({ ...this }); }"],
    [
      "if the node is destructured",
      "count = 0; onTimer() { this.count++; const { count } = this; this.ctx.emit(count); }",
    ],
    ["if a getter returns it", "count = 0; onTimer() { this.count++; } get doubled() { return this.count * 2; }"],
    [
      "if it affects another live field",
      "count = 0; last = 0; onTimer() { this.count++; this.last = this.count; this.ctx.emit(this.last); }",
    ],
    [
      "if it controls a side effect",
      "count = 0; onTimer() { this.count++; if (this.count % 2) this.ctx.emit('odd'); }",
    ],
    [
      "if a callback acts on it",
      "count = []; onTimer() { this.count.push(1); this.count.map((n) => this.ctx.emit(n)); }",
    ],
    ["if a named callback gets it", "count = []; onTimer() { this.count.push(1); this.count.map(report); }"],
    ["if a replacer gets it", "count = []; onTimer() { this.count.push(1); JSON.stringify(this.count, report); }"],
    [
      "if it is sent as JSON",
      "count = []; onTimer() { this.count.push(1); this.ctx.emit(JSON.stringify(this.count)); }",
    ],
    ["if its array has an alias", "count = []; onTimer() { this.count = this.others; this.count.push(1); }"],
    ["if the harness calls it", "onVote = () => {}; onTimer() { this.onVote = () => {}; }"],
  ])("%s", (_, body) => {
    const { fields } = limitsOf(body);
    expect(fields["count"] ?? fields["onVote"]).toBeUndefined();
  });

  it("if a subclass reads it", () => {
    const reading = "class Other extends Node { onVote() { this.ctx.emit(this.count); } }";
    expect(limitsOf("count = 0; onTimer() { this.count++; }", reading).fields).toEqual({});
  });

  it("unless it's write-only in the class and all its subclasses", () => {
    const counting = "class Other extends Node { onVote() { this.count++; } }";
    expect(limitsOf("count = 0; onTimer() { this.count++; }", counting).fields).toEqual({ count: 0 });
  });
});

describe("a counter saturates", () => {
  it.each([
    ["at the cap of its backoff", "this.ctx.setTimer('again', Math.min(50 * 2 ** this.count, 800));", 4],
    [
      "at the cap of a delay that is stored in a constant",
      "const pause = 50 * 2 ** this.count; this.ctx.setTimer('again', Math.min(pause, most));",
      5,
    ],
    ["just above the number that it's compared with", "if (this.count > 1000) return; this.ctx.send('p1', {});", 1001],
    ["just above the number that it's tested to equal", "if (this.count === 7) this.ctx.emit('still waiting');", 8],
  ])("%s", (_, use, limit) => {
    const { fields } = limitsOf(`count = 0; onTimer() { this.count++; ${use} }`, "const most = 1600;");
    expect(fields).toEqual({ count: limit });
  });

  it("unless its effect grows without bound", () => {
    const { fields } = limitsOf(
      "count = 0; onTimer() { this.count++; this.ctx.setTimer('again', 50 * 2 ** this.count); }",
    );
    expect(fields).toEqual({});
  });
});

it("a loop variable saturates at the cap of its backoff", () => {
  const loop = "for (let attempt = 0; ; attempt++) await this.ctx.sleep(Math.min(2 ** attempt, 64));";
  expect(limitsOf(`async onStart() { ${loop} }`).variables).toEqual({ attempt: 6 });
});

it("each clock read is classified as used or unused separately", () => {
  const noted = "since = 0; onTimer() { this.since = this.ctx.now(); }";
  expect(limitsOf(noted).unusedTimes).toBe(1);
  expect(limitsOf("onTimer() { const since = this.ctx.now(); console.log(since); }").unusedTimes).toBe(1);
  expect(
    limitsOf(`${noted} onVote() { if (this.ctx.now() - this.since > 9) this.ctx.decide('abort'); }`).unusedTimes,
  ).toBe(0);
  expect(limitsOf(`${noted} onVote() { this.ctx.emit(this.ctx.now()); }`).unusedTimes).toBe(1);
});

it("a write-only counter is dropped even if a given mixin extends its class", () => {
  const mixin = "function subscribed(Node) { return class Subscribed extends Node {}; }";
  expect(limitsOf("count = 0; onTimer() { this.count++; }", "", mixin).fields).toEqual({ count: 0 });
});

it("a given class with the same name keeps only the fields that it mentions in the state", () => {
  const namesake = "{ class Node { onVote() { this.ctx.emit(this.round); } } }";
  expect(limitsOf("count = 0; round = 0; onTimer() { this.count++; this.round++; }", "", namesake).fields).toEqual({
    count: 0,
  });
});

describe("a counter in an instance of the submission's helper class", () => {
  const tally = "class Tally { count = 0; note() { this.count++; } }";
  const node = (code: string) => `tally = new Tally(); onTimer() { this.tally.note(); ${code} }`;

  it("is dropped from the state if it's only written", () => {
    expect(limitsOf(node(""), tally).classes["Tally"]).toEqual({ count: 0 });
  });

  it.each([["this.ctx.emit(this.tally.count);"], ["this.ctx.emit(Object.values(this.tally));"]])(
    "stays in the state if it may be read: %s",
    (code) => expect(limitsOf(node(code), tally).classes["Tally"]).toBeUndefined(),
  );
});

describe("random numbers", () => {
  it.each([
    ["this.ctx.setTimer('again', 50 * (1 + this.ctx.random()));"],
    ["const pause = 50 + Math.floor(this.ctx.random() * 50); this.pause = pause; void this.ctx.sleep(this.pause);"],
    ["this.pause = Math.min(800, 3 * this.pause * this.ctx.random()); this.ctx.setTimer('again', this.pause);"],
    ["void this.ctx.call('p1', { type: 'a' }, { timeoutMs: 50 * this.ctx.random() });"],
  ])("affect only delays in %s", (code) => {
    expect(limitsOf(`pause = 50; onTimer() { ${code} }`).pausesAtRandom).toBe(true);
  });

  it.each([
    ["this.ctx.setTimer(`again ${this.ctx.random()}`, 50);"],
    ["const lot = this.ctx.random(); this.ctx.send('p1', { type: 'a', lot }); this.ctx.setTimer('again', lot);"],
    ["if (this.ctx.random() < 0.5) this.ctx.setTimer('again', 50 * this.ctx.random());"],
  ])("affect more than delays in %s", (code) => {
    expect(limitsOf(`onTimer() { ${code} }`).pausesAtRandom).toBe(false);
  });
});

describe("a counter in the entries of a Map", () => {
  const others = "others = new Map(); onVote(from, { vote }) { this.others.set(from, { vote, count: 0 }); }";
  const uses = "if (this.others.get('p1').vote === 'yes') this.ctx.decide('commit');";

  it.each([
    ["this.others.get('p1').count++;"],
    ["const other = this.others.get('p1'); other.count += 1;"],
    ["const other = this.others.get('p1'); other.count = other.count + 1;"],
    ["const other = this.others.get('p1'); this.others.set('p1', { ...other, count: (other?.count ?? 0) + 1 });"],
  ])("is dropped from the state if it's only written: %s", (code) => {
    expect(limitsOf(`${others} onTimer() { ${code} ${uses} }`).inRecords).toEqual({ count: 0 });
  });

  it("saturates at the number that it's compared with", () => {
    const compares = "const other = this.others.get('p1'); if (++other.count > 1000) return; this.ctx.send('p1', {});";
    expect(limitsOf(`${others} onTimer() { ${compares} ${uses} }`).inRecords).toEqual({ count: 1000 });
  });

  it.each([
    ["const { count } = this.others.get('p1'); this.ctx.emit(count);"],
    ["this.ctx.emit(this.others.get('p1').count);"],
    ["this.ctx.emit(this.others.get('p1')['count']);"],
    ["this.ctx.emit(Object.values(this.others.get('p1')));"],
    ["this.ctx.emit(JSON.stringify(this.others.get('p1')));"],
    ["for (const name in this.others.get('p1')) this.ctx.emit(name);"],
  ])("stays in the state if it may be read: %s", (code) => {
    const { inRecords = {} } = limitsOf(`${others} onTimer() { this.others.get('p1').count++; ${code} }`);
    expect(inRecords).not.toHaveProperty("count");
  });
});

it.each([
  [true, "this.ctx.setTimer('t', 100 + (Math.floor(this.ctx.now()) % 16));"],
  [true, "const began = this.ctx.now(); this.ctx.sleep(Math.max(16, 100 - (this.ctx.now() - began)));"],
  [false, "if (this.ctx.now() < 1e6) this.ctx.setTimer('t', 100);"],
  [
    false,
    "this.ctx.setTimer('t', this.due - this.ctx.now()); if (this.ctx.now() > this.due) this.ctx.decide('abort');",
  ],
  [false, "const { now } = this.ctx; this.ctx.setTimer('t', this.ctx.now() - now());"],
  [false, "this.ctx.setTimer('t', 100);"],
  [true, "this.ctx.log.force(this.ctx.now()); this.ctx.setTimer('t', 100 + (Math.floor(7 * this.ctx.now()) % 16));"],
  [
    false,
    "this.ctx.log.force(this.ctx.now()); this.ctx.setTimer('t', (this.ctx.now() - this.ctx.log.records[0]) % 16);",
  ],
  [false, "this.ctx.log.force(this.ctx.now() % 16); this.ctx.setTimer('t', 100);"],
])("a clock read is frozen if it affects only delays: %s for %s", (expected, code) => {
  expect(limitsOf(`due = 50; onTimer() { ${code} }`).stillClock).toBe(expected);
});

it.each([
  [true, "this.ctx.log.force({ saga: 'a', beganAt: this.ctx.now() }); this.go(this.ctx.log.records[0].saga);"],
  [true, "const at = this.ctx.now(); this.note({ type: 'begun', at });"],
  [false, "this.ctx.log.force({ at: this.ctx.now() }); this.go(this.ctx.log.records[0].at);"],
  [false, "this.ctx.log.force({ at: this.ctx.now() }); this.go(JSON.stringify(this.ctx.log.records));"],
  [false, "const at = this.ctx.now(); this.ctx.log.force({ at }); this.go(at);"],
  [false, "const name = this.go(); this.ctx.log.force({ [name]: this.ctx.now() }); this.go({ name: 1 });"],
])("a clock read is frozen if it's only stored in a field that nothing reads: %s for %s", (expected, code) => {
  expect(limitsOf(`onTimer() { ${code} }`).stillClock).toBe(expected);
});
