/** Everyday idioms, and shrunk programs on which a search once went wrong. `searches.ts` explains their form. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are code.
import type { Program } from "./searches.ts";

const start = (body: string) => `async onStart() { ${body} }`;

/** A node that runs `write` for each request, and later emits `value`. */
const last = (value: string, fields: string, write: string) =>
  `${fields} handle(from) { ${write} } ${start(`WAIT; WAIT; this.ctx.emit(${value});`)}`;

const table: Record<string, string | [top: string, body: string]> = {
  "plain field": last("this.x", `x = "";`, "this.x += from;"),
  "#private": last("this.#x", `#x = "";`, "this.#x += from;"),
  "static field": last("Subject.limit + this.x", `static limit = 2; x = "";`, "this.x = from;"),
  getter: last("this.y", `x = ""; get y() { return this.x; }`, "this.x = from;"),
  "Map order": last("[...this.m.keys()]", "m = new Map();", "this.m.set(from, 1);"),
  WeakMap: last(`this.m.get(this) ?? ""`, "m = new WeakMap();", "this.m.set(this, from);"),
  aliasing: last(
    "(this.cur.push(1), this.a.length)",
    "a = []; b = []; cur = [];",
    `this.cur = from === "c1" ? this.a : this.b;`,
  ),
  "regex lastIndex": last("this.r.lastIndex", "r = /1/g;", "this.r.test(from);"),
  generator: [
    "function* ids() { for (let i = 0; ; i++) yield i; }",
    last("this.g.next().value", "g = ids();", "this.g.next();"),
  ],
  iterator: last("this.g.next().value", "g = [1, 2, 3].values();", "this.g.next();"),
  closure: last("this.f()", `f = () => "";`, "this.f = () => from;"),
  "destructuring assignment": last("this.y", `x = ""; y = "";`, "[this.x, this.y] = [from, this.x];"),
  "promise chain": `tail = Promise.resolve(); handle(from) { this.tail = this.tail.then(async () => { WAIT; this.ctx.emit(from); }); }`,
  "labelled loop": start(
    `outer: for (let i = 0; i < 2; i++) { for (let j = 0; j < 2; j++) { if (ASK) continue outer; this.ctx.emit([i, j]); } }`,
  ),
  using: start(`const ok = ASK; using guard = { [Symbol.dispose]: () => this.ctx.emit(ok) }; WAIT;`),
  "state is a method": last(
    "this.state()",
    `state = this.no; yes() { return 1; } no() { return 0; }`,
    `this.state = from === "c1" ? this.yes : this.no;`,
  ),
  "state is a module function": [
    "const yes = () => 1; const no = () => 0;",
    last("this.state()", "state = no;", `this.state = from === "c1" ? yes : no;`),
  ],
  "state is a symbol": [
    `const yes = Symbol(), no = Symbol();`,
    last("this.state === yes", "state = no;", `this.state = from === "c1" ? yes : no;`),
  ],
  "for-of over a drained queue": `q = ["first"]; handle(from) { this.q.push(from); } async onStart() { WAIT; for (const x of this.q.splice(0)) { WAIT; this.ctx.emit(x); } }`,
  "for-of over a snapshot": `s = new Set(["first"]); handle(from) { this.s.add(from); } async onStart() { WAIT; for (const x of [...this.s]) { WAIT; this.ctx.emit(x); } }`,
  "for-of over a reply": start(
    `for (const x of (ASK) ? ["x", "y"] : ["x"]) { WAIT; this.ctx.emit(x); } this.ctx.emit("end");`,
  ),
  "finally holds a result": `${start("const r = await this.work(); this.ctx.emit(r);")} async work() { try { return ASK; } finally { WAIT; } }`,
  "finally holds an error": start(
    `try { try { if (ASK) throw new Error("no"); } finally { WAIT; } this.ctx.emit("ok"); } catch { this.ctx.emit("failed"); }`,
  ),
  "inner function declaration": start(
    `const { ctx } = this; const ok = ASK; function report() { ctx.emit(ok); } WAIT; report();`,
  ),
  "inner arrow": start(`const ok = ASK; const report = () => this.ctx.emit(ok); WAIT; report();`),
  "Promise.all with a plain value": `x = ""; handle(from) { this.x = from; } async slow() { WAIT; } async onStart() { WAIT; const [x] = await Promise.all([this.x, this.slow()]); this.ctx.emit(x); }`,
  "Promise.all with a local": `${start("const ok = ASK; const [x] = await Promise.all([ok, this.slow()]); this.ctx.emit(x);")} async slow() { WAIT; }`,
  "returned Promise.all": `${start("const [x] = await this.both(); this.ctx.emit(x);")} async both() { return Promise.all([this.ask(), this.slow()]); } async ask() { return ASK; } async slow() { WAIT; }`,
  "awaited Promise.all": `${start("const [x] = await Promise.all([this.ask(), this.slow()]); this.ctx.emit(x);")} async ask() { return ASK; } async slow() { WAIT; }`,
  "destructuring default": `${start("const ok = ASK; const { a = await this.slow(), b } = { b: ok }; this.ctx.emit(b);")} async slow() { WAIT; }`,
  "compound assignment": `n = 0; handle() { this.n++; } async slow() { WAIT; return 10; } async onStart() { WAIT; this.n += await this.slow(); this.ctx.emit(this.n); }`,
  "mutex with resolvers": `waiters = []; busy = true; async onStart() { WAIT; this.busy = false; for (const w of this.waiters.splice(0)) w(); } async handle(from) { if (!this.busy) return; await new Promise((r) => this.waiters.push(r)); this.ctx.emit(from); }`,
  "||= with a call": `sent = false; handle(from) { this.sent = from === "c1"; } tell() { this.ctx.emit("told"); return true; } async onStart() { WAIT; this.sent ||= this.tell(); this.ctx.emit("end"); }`,
  "local &&= await": `${start(`let ok = ASK; WAIT; ok &&= this.tell(); this.ctx.emit("end");`)} tell() { this.ctx.emit("told"); return true; }`,
  "this in an object literal": last(
    "this.t.read()",
    `t = { who: "", read() { return this.who; } };`,
    "this.t.who = from;",
  ),
  "record sent whole": last("this.r", `r = { who: "" };`, "this.r.who = from;"),
  "helper instance spread": [
    `class Row { who = ""; note(x) { this.who = x; } }`,
    last("{ ...this.r }", "r = new Row();", "this.r.note(from);"),
  ],
  "key order in a message": `m = {}; handle(from) { this.m[from] = 1; if (Object.keys(this.m).length === 2) this.ctx.send("subject", { type: "batch", m: this.m }); } onBatch(_, { m }) { this.ctx.emit(Object.keys(m)); }`,
  "key order in the log": `m = {}; handle(from) { this.m[from] = 1; if (Object.keys(this.m).length < 2) return; this.ctx.log.force(this.m); this.m = {}; this.ctx.setTimer("t", 5); } onTimer() { this.ctx.emit(Object.keys(this.ctx.log.records[0])); }`,
  "operand throws at once": `${start("const ok = ASK; await this.work(); this.ctx.emit(ok);")} check() { throw new Error("no"); } async work() { try { await this.check(); } catch {} WAIT; }`,
  "#private and JSON": ["class Row { #n = 1; id = 2; }", start("this.ctx.emit(JSON.stringify(new Row()));")],
  "#private and freeze": [
    "class Ids { #n = 0; constructor() { Object.freeze(this); } next() { return ++this.#n; } }",
    start("this.ctx.emit(new Ids().next());"),
  ],
  "enum, optional call, tagged template": [
    "enum P { A, B }",
    start("this.ctx.emit([P[P.B], this.none?.() ?? 0, String.raw`a${1}`]);"),
  ],
  "microtask order": start(
    `const o = []; await Promise.all([(async () => { await null; o.push(1); await Promise.all([]); o.push(3); })(), (async () => { await Promise.resolve(); o.push(2); await 0; o.push(4); })()]); this.ctx.emit(o);`,
  ),
  "class extends Map": [
    "class Tally extends Map { last = ''; add(k) { this.last = k; } }",
    last("this.t.last", "t = new Tally();", "this.t.add(from);"),
  ],
  "field guards ||=": `sent = false; tell() { this.ctx.emit("told"); return true; } ${start(`this.sent = ASK; WAIT; this.sent ||= this.tell(); this.ctx.emit("end");`)}`,
  "field guards ??= await": `id; async create() { this.ctx.emit("created"); return 1; } ${start(`const ok = ASK; this.id = ok ? 1 : undefined; WAIT; this.id ??= await this.create(); this.ctx.emit("end");`)}`,
  "reply into a record sent whole": `r = { paid: false }; ${start("this.r.paid = ASK; WAIT; this.ctx.emit(this.r);")}`,
  "reply into a helper, spread": [
    "class Row { paid = false; note(x) { this.paid = x; } }",
    `r = new Row(); ${start("const ok = ASK; this.r.note(ok); WAIT; this.ctx.emit({ ...this.r });")}`,
  ],
  "reply picks a method": `yes() { return 1; } no() { return 0; } ${start("const ok = ASK; this.state = ok ? this.yes : this.no; WAIT; this.ctx.emit(this.state());")}`,
  "reply picks a symbol": [
    "const yes = Symbol(), no = Symbol();",
    start("const ok = ASK; this.state = ok ? yes : no; WAIT; this.ctx.emit(this.state === yes);"),
  ],
  "module variable": ["let flag;", start("flag = ASK; WAIT; this.ctx.emit(flag);")],
  "value that decides whether a log line throws": start(
    "this.order = ASK ? {} : null; WAIT; try { console.log(this.order.id); } catch { this.ctx.emit(0); } this.ctx.emit(1);",
  ),
  "rows mapped to copies": `lines = [{ isHeld: 0 }]; ${start("this.lines[0].isHeld = ASK; WAIT; this.ctx.emit(this.lines.map((line) => ({ ...line })));")}`,
  "built-ins with one name": start("const test = ASK ? Number.isFinite : isFinite; WAIT; this.ctx.emit(test('5'));"),
  "counter read by a mixin": [
    "const mixin = { report() { this.ctx.emit(this.n); } };",
    `n = 0; report = mixin.report; ${start("if (ASK) this.n++; WAIT; this.report();")}`,
  ],
  "typed array": last("this.t[0]", "t = new Uint8Array(1);", "this.t[0] = from.charCodeAt(1);"),
};

export const idioms = Object.entries(table).map(([name, idiom]): [string, Program] => {
  const [top, members] = typeof idiom === "string" ? ["", idiom] : idiom;
  return [name, { top, members }];
});
