// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are code.
import { specialLimits } from "@workbook/harness/internal";
import { describe, expect, it } from "vitest";
import { limitsOf } from "./fixtures/limits-of.ts";

const { unread, unreadContainer, helper } = specialLimits;

describe.each([
  ["a field", "this.x", (value: string, code: string) => limitsOf(`x = ${value}; onVote(from) { ${code} }`).fields],
  ["a variable", "x", (value: string, code: string) => limitsOf(`go(from) { let x = ${value}; ${code} }`).variables],
])("%s", (_, place, analyse) => {
  const limitOf = (value: string, code: string) => analyse(value, code.replaceAll("X", place))["x"];

  it.each([
    ["0", "X = X + 1; console.log(`attempt ${X}`);", unread],
    ["0", "X += from.size; console.log({ half: Math.floor(X / 2) });", unread],
    ["0", "X = this.ctx.now();", unread],
    ["null", "X ??= this.ctx.now();", unread],
    ["null", "if (!X) X = this.ctx.now();", unread],
    ["0", "if (from > X) { X = from; }", unread],
    ["0", "X = from; console.log(Math.x);", unread],
    ["{ sent: 0 }", "X.sent++; console.log(X.sent, X, JSON.stringify(X, null, 2));", unreadContainer],
    ["{ sent: 0 }", "X.sent++; X = { sent: 0 };", unreadContainer],
    ["0", "console.log((this.ctx.now() - X).toFixed(1)); X = this.ctx.now();", unread],
    ["{ sent: 0 }", "const alias = X; alias.sent++; console.log({ ...X });", unreadContainer],
    ["{ sent: 0, tries: 0, to: 1 }", "X.sent++; report(X.to++, X.tries++ > 3);", { sent: 0, tries: 4 }],
    ["{}", "X[from] ??= 0; X[from]++;", unreadContainer],
    ["{ by: {} }", "X.by[from] = (X.by[from] ?? 0) + 1; X[from ? 'a' : 'b']++;", unreadContainer],
    ["[]", "X.push({ from }); console.log(X.length, X.join());", unreadContainer],
    ["new Map()", "X.set(from, (X.get(from) ?? 0) + 1);", unreadContainer],
  ])("that starts as %s is left out in: %s", (value, code, limit) => {
    expect(limitOf(value, code)).toEqual(limit);
  });

  it.each([
    ["{ sent: 0 }", "if (++X.sent > from) return;"],
    ["{ sent: 0 }", "X.sent++; report(X);"],
    ["{ sent: 0 }", "X.sent++; report({ ...X });"],
    ["{ sent: 0 }", "X.sent++; report(X[from]);"],
    ["{ sent: 0 }", "X.sent++; report(from[X]);"],
    ["{ sent: 0 }", "X.sent++; const alias = X; report(alias.sent);"],
    ["{ sent: 0 }", "X.sent++; report((X = { sent: 0 }));"],
    ["{ sent: 0 }", "X.sent++; X = from;"],
    ["{ sent: 0 }", "X.sent++; [X] = from;"],
    ["{ sent: 0 }", "X.sent ||= report();"],
    ["{ sent: 0 }", "console.log(X.sent++ || report());"],
    ["{ sent: 0 }", "let y = 0; y = X.sent++; report(y);"],
    ["{ sent: 0, tell }", "X.sent++; X.tell();"],
    ["0", "if (!X) X = report();"],
    ["0", "if (!X) X = from.mayThrow;"],
    ["0", "if (!X) X = from; else report();"],
    ["0", "if (!X) { X = from; report(); }"],
    ["0", "if (!X) return (X = from);"],
    ["0", "let y = 0; X = from; if (!X) y = from; report(y);"],
    ["{}", "if (!X.first) X[report()] = from;"],
    ["shared", "X.sent++;"],
    ["{ by: shared }", "X.by.sent++;"],
    ["{ by: {}, ...shared }", "X.by.sent++;"],
    ["{ by: {} }", "X.by.sent++; X[from] = shared;"],
    ["{}", "X.by = {}; X.by.sent++;"],
    ["{ set sent(n) { report(n); } }", "X.sent = from;"],
    ["[]", "report(X.push(1));"],
    ["[]", "X.push(1); X.forEach(report);"],
    ["[]", "X.push(1); X = new Map();"],
    ["new Map()", "X.set(1, from); X.get(1).sent++;"],
    ["new Outbox()", "X.push(1);"],
  ])("that starts as %s stays in the state in: %s", (value, code) => {
    expect(limitOf(value, code)).toBeUndefined();
  });
});

it.each([
  ["it's a flag", "x = false; onVote() { this.x = true; }", ""],
  ["it's a setter", "set x(value) { report(value); } onVote(from) { this.x = from; }", ""],
  ["a descriptor may make it a setter", "onVote(from) { this.x = from; define({ set(value) {} }); }", ""],
  ["another reference names it", "onVote(from) { this.x = from; report(other.x); }", ""],
  ["the exercise's code names it", "onVote(from) { this.x = from; }", "const { x } = node;"],
])("a field that is only written stays in the state if %s", (_, body, given) => {
  expect(limitsOf(body, "", given).fields).toEqual({});
});

it("a counter that goes into a journal saturates if it's a field of the same object, but not if it's a variable", () => {
  const limits = limitsOf("n = 0; notes = []; go(round) { this.notes.push([this.n, round++]); report(this.n++ > 3); }");
  expect([limits.fields, limits.variables]).toEqual([{ n: 4, notes: unreadContainer }, {}]);
});

it.each([
  ["", helper],
  ["report(this.tally.count);", undefined],
  ["report(this.tally);", undefined],
  ["report(this.tally.valueOf());", undefined],
  ["this.tally = shared;", undefined],
])("a helper shares its holder's limits only if nothing but its methods is used: %s", (code, limit) => {
  const tally = "class Tally { count = 0; note() { this.count++; } }";
  expect(limitsOf(`tally = new Tally(); go() { this.tally.note(); ${code} }`, tally).fields["tally"]).toBe(limit);
});

it.each([
  ["this.at = this.ctx.now();", 1],
  ["const start = this.ctx.now(); this.took = this.ctx.now() - start;", 2],
  ["this.at = this.ctx.now(); report(this.ctx.now() - this.at);", 0],
  ["this.at = this.ctx.now(); report({ at: this.ctx.now() });", 1],
  ["const now = this.ctx.now(); return { stamp() { this.at = now; } };", 0],
])("in %s, %i times are only stored", (code, count) => {
  expect(limitsOf(`go() { ${code} }`).storedReads).toHaveLength(count);
});

describe("a timestamp in a log record", () => {
  const countFrozen = (code: string, given = "") => {
    const save = "save(record) { this.ctx.log.force(record); } onVote() { this.save({ at: this.ctx.now() }); }";
    const readers = "tell(value) { report(value); } peek() { report(arguments[0].at); }";
    const body = `kept = new Map(); ${save} ${readers} onStart(key) { ${code} }`;
    return limitsOf(body.replaceAll("LOG", "this.ctx.log.records"), "", `new Node(); ${given}`).recordedReads.length;
  };

  it.each([
    "report(LOG.length, LOG[0].type, LOG.at(-1)?.type);",
    "for (const record of LOG) if (record.type) console.log(record, record.at);",
    "const { type } = LOG.find(({ id }) => id === key); report(type);",
    "for (const record of LOG) this.kept.set(record.id, record); report(this.kept.get(key).type);",
  ])("is frozen in: %s", (code) => expect(countFrozen(code)).toBe(1));

  it.each([
    "report(LOG[0].at);",
    "report(LOG[0][key]);",
    "report(JSON.stringify(LOG));",
    "report({ ...LOG.at(-1) });",
    "report(LOG.map((record) => record));",
    "LOG.forEach(report);",
    "LOG.some((_, index, all) => report(all));",
    "this.tell(LOG[0]);",
    "for (const { type, ...rest } of LOG) report(rest);",
    "const [{ at }] = LOG; report(at);",
    "report(this.ctx.log);",
    "this.kept.set(1, LOG[0]); report(this.kept.get(1));",
    "key.set(1, LOG[0]);",
    "return { get age() { return this.at; } };",
    "const record = key ? LOG[0] : LOG[1]; report(record.at);",
    "const record = LOG.at(-1) ?? key; report(record.at);",
    "this.peek(LOG[0]);",
    "this.kept.set = report; this.kept.set(1, LOG[0]);",
    "Map.prototype.set = report; this.kept.set(1, LOG[0]);",
  ])("is true in: %s", (code) => expect(countFrozen(code)).toBe(0));

  it("is true if the exercise's code names its field", () => {
    expect([countFrozen("", "report(entry.type);"), countFrozen("", "report(entry.at);")]).toEqual([1, 0]);
  });
});
