/** The analyses trust a function of `ctx` or a built-in only if the code has put no other in its place. */
import { describe, expect, it } from "vitest";
import { limitsOf } from "./fixtures/limits-of.ts";

/** Ways to replace the method `NAME` of `target` by one that reads its argument, without a plain definition. */
const hiddenReplacements = [
  "for (const name of ['NAME']) target[name] = (value) => report(value);",
  "for (const name in target) target[name] = function (value) { report(value); };",
  "function spy() { return (value) => report(value); } for (const name of Object.keys(target)) target[name] = spy();",
  "const put = (object, name, value) => { object[name] = value; }; put(target, 'NAME', (value) => report(value));",
  "const map = (make) => { for (const name in target) target[name] = make(); }; map(() => (value) => report(value));",
  "const name = 'NAME'; use({ ...target, [name](value) { report(value); } });",
  "use(Object.fromEntries(Object.keys(target).map((name) => [name, report.bind(null, name)])));",
  "Object.defineProperty(target, 'NAME', { value: report });",
  "for (const name in target) Object.defineProperty(target, name, { value(value) { report(value); } });",
  "use(Object.create(target, { NAME: { value(value) { report(value); } } }));",
  "use(new Proxy(target, traps));",
  "__decorateClass([traced], Base.prototype, 'NAME', 1);",
  "use({ NAME: __createClient(target, 'db').NAME });",
];

/** Code that only resembles those. */
const lookalikes = [
  "const votes = {}; function vote(from, value) { votes[from] = value; use(Object.keys(votes), votes); }",
  "function open(id) { const waiters = {}; waiters[id] = () => 1; for (const each in waiters) waiters[each](); }",
  "function on(type) { target[type] = () => 1; }",
  "use(Object.keys(target), { *[Symbol.iterator]() {} });",
  "use(Object.fromEntries(Object.keys(target).map((name) => [name, 0])));",
  "const vote = 'vote', types = { ack: 'ack' }; use(Object.keys(target), { [vote]() {}, [types.ack]() {} });",
  "use({ db: __createClient(target, 'db') });",
];

describe.each([
  ["force", "this.ctx.log.force({ at: this.ctx.now() });", "recordedReads"],
  ["save", "this.save({ at: this.ctx.now() });", "recordedReads"],
  ["sleep", "this.ctx.sleep(this.ctx.now());", "ignoredReads"],
  ["now", "this.seenAt = this.ctx.now();", "storedReads"],
] as const)("a time that passes through %s", (name, call, reads) => {
  const countIgnored = (before: string, given = "") => {
    const body = `save(record) { this.ctx.log.write(record); } onVote() { ${call} }`;
    return limitsOf(body, before.replaceAll("NAME", name), given.replaceAll("NAME", name))[reads].length;
  };

  it.each(hiddenReplacements)("stays in the state after: %s", (code) => expect(countIgnored(code)).toBe(0));
  it.each(lookalikes)("is ignored after: %s", (code) => expect(countIgnored(code)).toBe(1));

  it("is ignored if the exercise's code makes the wrapper", () => {
    expect(countIgnored("", "use(new Proxy(target, traps)); for (const key in target) target[key] = () => 1;")).toBe(1);
  });
});

describe("a timestamp in a wrapped log", () => {
  const countFrozen = (wrapper: string, given = "") =>
    limitsOf("onVote() { this.ctx.log.force({ at: this.ctx.now() }); }", wrapper, given).recordedReads.length;

  describe.each([
    "use({ ...inner, log: { force(record) { BODY } } });",
    "use({ ...inner, log: { ...inner.log, force: (record) => { BODY } } });",
    "use({ ...inner, log: { get records() { return inner.log.records; }, force(record) { BODY } } });",
    "function force(record) { BODY } use({ ...inner, log: { force } });",
    "class Log { force(record) { BODY } } class Wrapper { log = new Log(); }",
    "class Log { force(record) { BODY } } class Wrapper { get log() { return new Log(); } }",
    "const copy = Object.create(inner); copy.log = { force(record) { BODY } };",
    "inner.log.force = (record) => { BODY };",
    "use({ ...inner, log: { force: inner.log.write, write(record) { BODY } } });",
  ])("%s", (wrapper) => {
    it("is frozen if the wrapper reads only other fields", () => {
      expect(countFrozen(wrapper.replace("BODY", "report(record.type); inner.log.write(record);"))).toBe(1);
    });

    it.each(["report(record.at);", "inner.send('replica', { record });"])("is true if it runs %s", (body) => {
      expect(countFrozen(wrapper.replace("BODY", body))).toBe(0);
    });
  });

  it.each([
    "use({ ...inner, send(to, message) { report(message); } });",
    "use({ ...inner, log: { ...inner.log, compact(records) { report(records); } } });",
    "use({ now: inner.now, log: inner.log });",
    "use({ now: inner.now.bind(inner), log: { force: inner.log.force.bind(inner.log) } });",
    "class Lever { force(amount) { report(amount); } log(text) { report(text); } }",
  ])("is frozen if force is left alone: %s", (wrapper) => expect(countFrozen(wrapper)).toBe(1));

  it.each([
    "use({ ...inner, log: { force: traced(inner.log.force) } });",
    "use({ ...inner, log: { force: inner.emit } });",
    "use({ ...inner, log: { force: (...args) => report(args) } });",
    "use({ ...inner, log: { get force() { return report; } } });",
    "use({ ...inner, log: __createClient(inner, 'disk') });",
    "const wrap = (log) => ({ ...inner, log }); wrap(__createClient(inner, 'disk'));",
    "report(JSON.stringify({ log: inner.log }));",
    "report({ get records() { return inner.log.records; } });",
  ])("is true if it can't be followed: %s", (wrapper) => expect(countFrozen(wrapper)).toBe(0));

  it("is frozen if the exercise's code wraps the log", () => {
    expect(countFrozen("", "use({ ...inner, log: { force(record) { report(record); } } });")).toBe(1);
  });
});

it.each([
  ["console.log(this.n++);", "console = logger;"],
  ["console.log(this.n++);", "Object.assign(console, logger);"],
  ["console.log(JSON.stringify(this.n++));", "JSON.stringify = report;"],
  ["report(Math.min(this.n++, 4));", "globalThis.Math.min = report;"],
  ["this.notes.push(1);", "Array.prototype.push = report;"],
])("%s is only reduced without %s", (code, patch) => {
  const countReduced = (before: string) =>
    Object.keys(limitsOf(`n = 0; notes = []; go() { ${code} }`, before).fields).length;
  expect([countReduced("use(console); Array.prototype.sum = sum;"), countReduced(patch)]).toEqual([1, 0]);
});
