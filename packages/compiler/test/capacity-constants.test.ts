/** Tests that the compiler tells counts from durations, however the code spells them. */
import { parse } from "acorn";
import { analyze } from "eslint-scope";
import { expect, it } from "vitest";
import { findLimits } from "../src/analysis/limits.ts";
import { SyntaxIndex } from "../src/analysis/syntax-index.ts";

const given = "const stamp = (ctx) => ({ issued: ctx.now(), isLong: [].length > 99, pause: ctx.sleep(77) });";

/** Analyses some code, which is wrapped in a function as it is in a bundle. */
function analyzeCode(own: string) {
  const code = `(async () => { ${own}; ${given} })()`;
  const program = parse(code, { ecmaVersion: "latest", ranges: true });
  const scopes = analyze(program as Parameters<typeof analyze>[0], { ecmaVersion: 2022, sourceType: "script" });
  return findLimits(program, new SyntaxIndex(program, scopes), ({ start }) => start < code.indexOf(given));
}

const retryLimits = [
  "for (let n = 0; n < 50; n++) go()",
  "let n = 0; while (!(++n >= 5 * 10)) go()",
  "let n = 50; n--; if (n === 0) stop()",
  "let n = 50; while (n--) go()",
  "let n = 50; n -= 1; if (!n) stop()",
  "let n = -50; n++; if (n > 0) stop()",
  "let n = 0; switch (n++) { case 50: stop() }",
  "function retry(action, most) { for (let n = 0; n < most; n++) action() } retry(go, 50)",
  "const retry = __name((action, n = 50) => n > 0 && retry(action, n - 1), 'retry')",
  "function retry({ maxAttempts }) { let n = 0; while (n++ < maxAttempts) go() } retry({ maxAttempts: 50 })",
  "class A { static most = 50; n = 0; onTimer() { if (this.n++ > A.most) stop() } }",
  "class A { #most = 50; n = 0; onTimer() { if (this.n++ > this.#most) stop() } }",
  "class A { get most() { return 50 } onTimer() { this.n += 1; if (this.n > this.most) stop() } }",
  "class A { constructor(n) { this.n = n } take() { return this.n-- > 0 } } new A(50)",
  "class A { constructor(n) { this.n = n } take() { return this.n-- > 0 } } class B extends A { constructor() { super(50) } }",
  "const n = new Map(); n.set(id, (n.get(id) ?? 0) + 1); if (n.get(id) > 50) stop()",
  "const n = {}; n[id] ??= 50; if (--n[id] <= 0) stop()",
  "let n = 0; n++; const last = n + 50; if (n > last) stop()",
  "const n = []; n.push(1); if (n.length > 50) stop()",
  "let n = 0; n++; const tries = n; const isOver = tries > 50",
];

it.each(retryLimits)("50 is classified as a count that limits n in: %s", (code) => {
  const { capacities, durations, limitChecks } = analyzeCode(code);
  expect({ capacities, durations }).toEqual({ capacities: [50], durations: [] });
  expect(limitChecks.find(({ names }) => names.includes("n"))).toMatchObject({ limit: 50, isTime: false });
});

it.each([
  "delay = Math.min(delay * 2, 10000)",
  "delay *= 2; if (delay > 10000) delay = 10000",
  "delay *= 2; if (10000 <= delay) { delay = 10000 }",
  "delay = delay * 2 > 10000 ? 10000 : delay * 2",
  "const next = 2 * delay; delay = next < 10000 ? next : 10000",
  "if (delay < 10000) delay *= 2",
  "if (delay < 10000) delay += 200",
  "const policy = { cap: 10000 }; delay += 200; if (delay > policy.cap) delay = policy.cap",
])("a cap on a backoff is classified as a duration, and not as a limit, in: %s", (code) => {
  const found = analyzeCode(`let delay = 200; await ctx.sleep(delay); ${code}`);
  expect(found).toMatchObject({ capacities: [], durations: [200, 10_000], limitChecks: [] });
});

it.each([
  "if (ctx.now() - record.at > 5 * 60 * 1000) forget()",
  "const record = { until: ctx.now() + 300000 }; if (ctx.now() > record.until) forget()",
  "const config = { retentionSeconds: 300 }; if (ctx.now() - at > config.retentionSeconds * 1000) forget()",
  "const isOld = (at, seconds) => at + seconds * 1000 < ctx.now(); isOld(at, 300)",
  "if (Math.floor((ctx.now() - at) / 1000) > 300) forget()",
  "const seen = new Map(); seen.set(id, ctx.now()); for (const [, at] of seen) if (latest - at > 300000) forget()",
  "if (message.issued - at > 300000) forget()",
])("five minutes are classified as a time limit in: %s", (code) => {
  const { capacities, durations, limitChecks } = analyzeCode(code);
  expect({ capacities, durations }).toEqual({ capacities: [], durations: [300_000] });
  expect(limitChecks).toContainEqual(expect.objectContaining({ limit: 300_000, isTime: true }));
});

it.each<[string, number[], number[]]>([
  ["for (const _ of Array.from({ length: 50 })) go()", [50], []],
  ["const most = 2 ** 8; ctx.log.records.slice(-most)", [256], []],
  ["class A { most = 64; f() { this.slots[this.next++ % this.most] = 1; this.list.length = 20 } }", [20, 64], []],
  ["const options = { batch: 32 }; Math.min(list.length, options.batch)", [32], []],
  ["if (list.length > 32) list.length = 32", [32], []],
  ["let next = 0; if (++next > 500) next = 0", [500], []],
  ["let next = 0; next++; if (next > 500) next = 0", [500], []],
  ["ended.delete(latest - 500)", [500], []],
  ["new Uint8Array(1); ticket = (ticket + 1) & 0x3f", [63], []],
  ["const leaseMs = 1000; let lease = 0; lease = at + leaseMs; if (at + 1 > lease) go()", [], [1000]],
  ["const write = (key) => key === other.key; write(110); write(message.key)", [], []],
  ["owed &= ~(1 << all.indexOf(from))", [], []],
  ["go(missing.size <= all.length * 0.01, yes.size > all.length / 2, 1 << 4, sum / all.length)", [], []],
  ["let n = 0; if (n++ < 3) ctx.setTimer('again', Math.min(50 * 2 ** n, 800))", [], [50, 800]],
  ["let n = 0; n++; if (n > 10) n = 10; ctx.sleep(50 * 2 ** n)", [], [50]],
  ["ctx.call(to, request, { timeoutMs: 500 }); ctx.sleep(ctx.random() * 40)", [], [40, 500]],
  ["const wait = (length) => ctx.sleep(length); wait(250); ctx.sleep(100 + (ctx.now() % 16))", [], [16, 100, 250]],
  ["const both = 50; let n = 0; if (n++ < both) ctx.sleep(both)", [50], [50]],
  ["let n = 0; if (n++ < 50) ctx.sleep(100 * n)", [50], [100]],
  ["let n = 0; if (n++ < 50) ctx.sleep(100 + n)", [50], [50, 100]],
  [
    "let waited = 0; const pause = { of: 100 }; ctx.sleep(pause.of); waited += pause.of; if (waited > 6000) stop()",
    [60],
    [100, 6000],
  ],
  ["let delay = 10; ctx.sleep(delay); delay += 10; if (delay > 6000) stop()", [600], [10, 6000]],
])("%s has the counts %j and the durations %j", (code, capacities, durations) => {
  expect(analyzeCode(code)).toMatchObject({ capacities, durations });
});

it.each<[string, (number | undefined)[]]>([
  ["let n = 0; if (n++ > 5) stop()", [5]],
  ["let n = 0; n++; if (2 ** n > 1e9) stop()", [1e9]],
  ["let n = 0; if (n++ > params.most) stop()", [undefined]],
  ["let n = 0; if (n++ > 0) console.log('again')", []],
  ["let n = 0; if (n++ % 10 === 0) console.log('again')", []],
  ["let n = 0; n++; send({ ballot: n }); if (message.ballot > n) stop()", []],
])("%s compares its counter with the limits %j", (code, limits) => {
  const checks = analyzeCode(code).limitChecks.filter(({ names }) => names.includes("n"));
  expect(checks.map(({ limit }) => limit)).toEqual(limits);
});

it("finds where a count is used", () => {
  const code = "const rows = []; rows.slice(0, 5000)";
  const sites = analyzeCode(code).countSites.map(({ count, location }) => [count, location.end - location.start]);
  expect(sites).toEqual([[5_000, "5000".length]]);
});
