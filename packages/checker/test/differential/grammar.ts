/**
 * A grammar of nodes, for differential testing. A wrong merge only shows if the outcome of a race is kept in one place
 * for a while and then has an effect, so most productions carry a value across a wait.
 *
 * In a production, `$E` is any expression and `$S` any statement. `$P` is a place that can be assigned, and `$O` an
 * object with a field `v`; those two stay the same within one production. `searches.ts` explains `ASK` and `WAIT`.
 */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are code.
import fc from "fast-check";
import type { Program } from "./searches.ts";

const places = [
  "local",
  "local",
  "this.field",
  "this.field",
  "this.#secret",
  "this.accessor",
  "this.record.v",
  "this.row.v",
  "this.list[0]",
  "this.table.get('k').v",
  "this.cell.v",
  "Subject.shared",
  "moduleVariable",
];

const objects = [
  "this.record",
  "this.row",
  "this.table.get('k')",
  "this.list[1]",
  "this.nested.inner",
  "this.lookUp()",
  "box",
];

/** Ways to read an object, with and without naming its field. */
const objectReads = [
  "$O.v",
  "({ ...$O })",
  "Object.assign({}, $O)",
  "structuredClone($O)",
  "JSON.stringify($O)",
  "Object.values($O)",
  "$O['vw'[0]]",
  "(({ ...rest }) => rest)($O)",
  "copy($O)",
  "[$O].map((each) => ({ ...each }))",
  "(await this.ctx.call('db', { type: 'echo', value: { ...$O } })).reply",
  "[...new Map([[1, $O]])].map(([, each]) => copy(each))",
];

const leaves = ["ASK", "ASK", "ASK", "ASK", "v", "v", "$P", "0", "1"];

const operands = [
  "[$E, $E]",
  "[$E, WAIT]",
  "[...[$E], WAIT]",
  "({ first: $E, second: WAIT })",
  "({ v, second: $E })",
  "({ ...$O, second: $E })",
  "({ [`${$E}`]: WAIT })",
  "`${$E} ${WAIT}`",
  "`${this.list} ${WAIT}`",
  "String.raw`${$E} ${WAIT}`",
  "($E + WAIT)",
  "($E ? $E : $E)",
  "($E && $E)",
  "($E ?? $E)",
  "!$E",
  "($E, $E)",
  "[$E][WAIT]",
  "pair($E, WAIT)",
  "pair(...[$E], ...[WAIT])",
  "new Array($E, WAIT)",
  "[$E].concat(WAIT)",
  "[$E]?.concat(WAIT).at(0)",
  "($E ? yes : no)(WAIT)",
  "this[$E ? 'accept' : 'decline'](WAIT)",
  "($P = $E)",
  "($P += WAIT)",
  "($P ||= $E)",
  "($P &&= $E)",
];

const promises = [
  "(await Promise.all([$E, this.slow(0)]))",
  "(await Promise.all([this.slow($E), (async () => $E)()]))",
  "(await Promise.allSettled([this.failIf($E), this.slow(0)])).map(({ status }) => status)",
  "(await Promise.race([this.slow($E), this.slow(2)]))",
  "(await Promise.any([this.failIf($E), this.slow(2)]))",
  "(await Promise.all([$E, 2].map(async (v) => [WAIT, $E])))",
  "(await this.slow($E).then(async (v) => $E))",
  "(await this.failIf($E).catch(() => this.slow(2)))",
  "(await Promise.resolve($E).finally(async () => WAIT))",
  "(await this.forward($E, 2))",
  "(await this.recover($E))",
  "[$E, await this.recover(0)]",
  "(await { value: $E, then(resolve) { ctx.sleep(1).then(() => resolve(this.value)); } })",
  "(await (async (v) => { $S return $E; })($E))",
  "(await (async function () { WAIT; return arguments[0]; }).call(this, $E))",
  "(await (async () => { try { return $E; } finally { WAIT; } })())",
];

/** Each stores a value in something, waits, and reads it back. */
const carriers = [
  ...objectReads.map((read) => `($O.v = $E, WAIT, ${read})`),
  "($P = $E, WAIT, $P)",
  "($P = $E, $E, $P)",
  "(this.record.v = $E, WAIT, this.snapshot)",
  "(this.lines[0].v = $E, WAIT, this.lines.map((line) => ({ ...line })))",
  "(this.kept = Tally.create(), $E && this.kept.add(), WAIT, this.kept.total)",
  "(this.kept = new Meter(), $E && this.kept.add(), WAIT, { ...this.kept })",
  "(await ctx.sleep($E ? 500 : 1), WAIT, isLate({ timeoutMs: 400 - ctx.now() }))",
  "($E && (await ctx.sleep(1 + Math.floor(ctx.random()))), WAIT, [0, 1, 2].map(() => toss(ctx.random)))",
  "(this.row.put($E), WAIT, { ...this.row })",
  "(this.record.v = $E, WAIT, this.record)",
  "(this.nested.inner.v = $E, WAIT, this.nested)",
  "(this.table.get('k').v = $E, WAIT, [...this.table])",
  ...[
    ["$E ? this.accept : this.decline", "()"],
    ["$E ? this.#agree : this.#refuse", "()"],
    ["$E ? yes : no", "()"],
    ["$E ? () => 1 : () => 0", "()"],
    ["$E ? Math.max : Math.min", "(0, 1)"],
    ["$E ? Number.isFinite : isFinite", "('5')"],
    ["((v) => () => v)($E)", "()"],
    ["pair.bind(null, $E)", "(0)"],
    ["((v) => ({ get() { return v; } }).get)($E)", "()"],
    ["((v) => new (class { get() { return v; } })())($E)", ".get()"],
    ["((v) => new Proxy({}, { get: () => v }))($E)", ".any"],
    ["new (kinds[$E ? 1 : 0])()", ".get()"],
    ["new Vault($E)", ".open()"],
    ["tokens[$E ? 1 : 0]", " === tokens[0]"],
    ["tokens[$E ? 3 : 2]", " === tokens[2]"],
    ["Object.create({ inherited: $E })", ".inherited"],
    ["new Error(`${$E}`)", ".message"],
    ["new Date($E ? 1 : 0)", ".getTime()"],
    ["$E ? /a/ : /b/", ".test('a')"],
    ["new WeakMap([[this, $E]])", ".get(this)"],
    ["[$E].values()", ".next().value"],
    ["new Set($E ? [0, 1] : [1, 0])", ".values().next().value"],
    ["linkCounters($E)", ".map((next) => next())"],
  ].map(([value, use]) => `(this.kept = ${value}, WAIT, this.kept${use})`),
  "(this.kept = $E ? Object.freeze({}) : {}, WAIT, Object.isFrozen(this.kept))",
  "(this.kept = this.slow($E), WAIT, WAIT, await this.kept)",
  "JSON.stringify(new Vault($E))",
  "(await ctx.call('db', { type: 'keys', value: orderKeys($E) })).reply",
  "(ctx.log.force(orderKeys($E)), WAIT, Object.keys(ctx.log.records.at(-1)))",
];

/** Each writes the outcome of a race to `$B`, an object of tallies. */
const tallyWrites = ["if ($E) $B.v++;", "$B[$E ? 'v' : 'w'] += 1;", "{ const inner = $B; inner.v = $E; }"];
const tallyReads = [
  "console.log($B.v, { ...$B });",
  "ctx.emit([$B.v > 0]);",
  "ctx.emit([$B.w]);",
  "ctx.emit([{ ...$B }]);",
  "{ const alias = $B; ctx.emit([Object.values(alias)]); }",
];

/** Bookkeeping, both where a search may leave it out and where something reads it after all. */
const bookkeeping = [
  ...tallyWrites
    .flatMap((write) => tallyReads.map((read) => `${write} WAIT; ${read}`))
    .flatMap((text) => [
      text.replaceAll("$B", "this.stats"),
      `{ const sums = { v: 0, w: 0 }; ${text.replaceAll("$B", "sums")} }`,
    ]),
  "{ const { stats } = this; if ($E) stats.v++; WAIT; ctx.emit([stats.v]); }",
  "{ const outer = { v: 0 }; this.stats = outer; if ($E) this.stats.v++; WAIT; ctx.emit([outer]); }",
  "this.latest = $E; WAIT; console.log(this.latest);",
  "this.latest = $E; WAIT; ctx.emit([Object.entries(this).find(([key]) => key === 'latest')]);",
  "this.latest = $E; WAIT; { const { latest } = this; ctx.emit([latest]); }",
  "this.latest = $E ? Symbol.iterator : 0; WAIT; console.log(`${this.latest}`);",
  ...[
    "this.latest = v; console.log(this.latest);",
    "this.latest = this.tell();",
    "{ this.latest = v; this.tell(); }",
    "this.latest = v; else this.tell();",
    "this.stats[this.tell()] = v;",
    "this.field = 1; ctx.emit([this.field]);",
  ].map((branch) => `this.latest = $E; WAIT; if (!this.latest) ${branch}`),
  "this.journal.push($E); WAIT; console.log(this.journal.join());",
  "this.journal.push($E); WAIT; ctx.emit([this.journal.pop()]);",
  "if ($E) this.meter.add(); WAIT;",
  "if ($E) this.meter.add(); WAIT; ctx.emit({ ...this.meter });",
  "await ctx.sleep($E ? 5 : 1); WAIT; this.latest = ctx.now(); WAIT;",
  "await ctx.sleep($E ? 5 : 1); WAIT; ctx.log.force({ at: ctx.now() }); WAIT;",
  "await ctx.sleep($E ? 5 : 1); WAIT; ctx.emit(isEarly(new Stamp(ctx)));",
  "await ctx.sleep($E ? 5 : 1); WAIT; ctx.log.force({ at: ctx.now() }); ctx.emit(isEarly(ctx.log.records.at(-1)));",
];

/** Ways to make a copy of the object `$T` in which the function `$F` is the method `$M`. */
const replacements = [
  "({ ...$T, $M: $F })",
  "Object.assign(Object.create($T), { $M: $F })",
  "Object.create($T, { $M: { value: $F } })",
  "Object.defineProperty($T, '$M', { value: $F })",
  "((own) => { own.$M = $F; return own; })($T)",
  "((own) => { for (const name of ['$M']) own[name] = $F; return own; })($T)",
  "Object.fromEntries(Object.entries($T).map(([name, old]) => [name, name === '$M' ? $F : old]))",
  "new Proxy($T, { get: (target, name) => (name === '$M' ? $F : target[name]) })",
  "Object.assign(new (class { $M(value) { return ($F)(value); } })(), { now: ctx.now, log: ctx.log })",
];

const forceTime = "this.ctx.log.force({ at: this.ctx.now() });";
const copyOfLog = "({ force: ctx.log.force })";
const copyOfContext = "({ ...ctx })";

/** What a wrapper replaces, and the call that gives it the time. Only the first two look at that time. */
const wrappedCalls = [
  [copyOfLog, "force", "(record) => ctx.emit([isEarly(record)])", forceTime],
  [copyOfContext, "sleep", "(ms) => ctx.emit([isLate({ timeoutMs: ms - 4 })])", "this.ctx.sleep(this.ctx.now());"],
  [copyOfLog, "force", "(record) => { ctx.emit(['forced']); ctx.log.force(record); }", forceTime],
  [copyOfContext, "emit", "(value) => ctx.emit([value])", `${forceTime} this.ctx.emit(0);`],
] as const;

const wrappers = wrappedCalls.flatMap(([target, method, replacement, call]) =>
  replacements.map((form) => {
    const copy = form.replaceAll("$T", target).replaceAll("$M", method).replaceAll("$F", replacement);
    const wrapper = target === copyOfLog ? `{ ...ctx, log: ${copy} }` : copy;
    return `await ctx.sleep($E ? 5 : 1); WAIT; this.ctx = ${wrapper}; ${call} this.ctx = ctx; WAIT;`;
  }),
);

const simpleStatements = [
  "ctx.emit([$E]);",
  "ctx.emit([$E]);",
  "ctx.emit([$E]);",
  "WAIT;",
  "$P = $E;",
  "ctx.log.write([$E]);",
  "$P = $E; WAIT; $P ||= this.tell();",
  "$P = $E || null; WAIT; $P ??= this.tell();",
  "$P = $E ? {} : null; WAIT; void $P.any;",
  "$P = 0; if ($E) $P++; $P++; WAIT; if ($P > 1) this.tell();",
  "if ($E) this.count++; WAIT; ctx.emit({ ...this }.count);",
  "if ($E) this.count++; WAIT; ctx.emit(this.valueOf().count);",
  "{ let n = 0; const get = () => n; if ($E) n++; WAIT; ctx.emit(get()); }",
  "{ const id = $E ? 7n : 7; WAIT; id + 1; }",
  "await ctx.sleep(1 + Math.floor(ctx.random()));",
  "$O.v = $E ? 1 : 0; WAIT; ctx.emit({ v: $O.v + 1 });",
  "{ const { first = WAIT, second } = { second: $E }; ctx.emit([second]); }",
  "{ const early = $E; const { late = early } = [WAIT]; ctx.emit([late]); }",
  "{ const early = $E; function report() { ctx.emit([early]); } WAIT; report(); }",
  "for (const each of [this.record]) each.v = $E;",
  "if ($E) throw new Error('failed');",
  "void this.slow($E).then((value) => ctx.emit([value]));",
  "for (const name of $E ? [0, 1] : [1, 0]) void this.queueUp(name); WAIT; this.wakeAll();",
  "{ const gate = this.slow(0); await Promise.all(($E ? [0, 1] : [1, 0]).map(async (v) => ctx.emit([v, await gate]))); }",
  "{ const work = this.slow(0); for (const v of [$E, 0]) (v ? work.finally(yes) : work).then(() => ctx.emit([v])); }",
];

const compoundStatements = [
  "$S $S",
  "if ($E) { $S } else { $S }",
  "switch ($E) { case 1: { $S } default: { $S } }",
  "switch ($E) { case WAIT: { $S } }",
  "{ const outer = $E; { const v = outer; WAIT; $S } }",
  "for (let round = 0; round < 2; round++) { $S }",
  "for (let round = +!$E; round + WAIT < 2; round++) { $S }",
  "{ let round = 0; do { $S } while (++round < 2 && $E); }",
  ...[
    "each of [0, $E]",
    "each of $E ? [0] : [0, 0]",
    "each of new Set([2, $E])",
    "each of $E ? 'ab' : 'ac'",
    "each of [0, $E].entries()",
    "each of new Map([[0, 0], [1, $E]]).values()",
    "each of twice($E)",
    "each in $E ? { a: 0, b: 0 } : { a: 0 }",
  ].map((head) => `for (const ${head}) { const v = each; WAIT; ctx.emit([v]); $S }`),
  "for (const each of this.members) { if ($E) this.members.delete(each + 1); WAIT; ctx.emit(each); }",
  "for await (const each of [this.slow(0), $E]) { ctx.emit([each]); $S }",
  "try { $S } catch (error) { WAIT; ctx.emit(error.name); }",
  "try { $S } finally { $S }",
  "try { await this.failIf($E); } finally { WAIT; }",
  "for (const each of [0]) { try { if ($E) continue; } finally { WAIT; } $S }",
  "{ const early = $E; using guard = { [Symbol.for('Symbol.dispose')]: () => ctx.emit([early]), [Symbol.dispose]: () => ctx.emit([early]) }; $S }",
];

/** A program gets only the declarations that it mentions, because an unused one could switch an analysis off. */
const members = {
  field: "field = 0;",
  secret: "#secret = 0;",
  accessor: "behind = 0; get accessor() { return this.behind; } set accessor(value) { this.behind = value; }",
  lookUp: "lookUp() { return this.table.get('k'); }",
  stats: "stats = { v: 0, w: 0 };",
  journal: "journal = [];",
  meter: "meter = new Meter();",
  count: "count = 0;",
  lines: "lines = [{ v: 0 }];",
  snapshot: "get snapshot() { return { ...this.record }; }",
  record: "record = { v: 0 };",
  row: "row = new Row();",
  list: "list = [0, { v: 0 }];",
  table: "table = new Map(); filled = void this.table.set('k', { v: 0 });",
  nested: "nested = { inner: { v: 0 } };",
  cell: "cell = ((value) => ({ get v() { return value; }, set v(next) { value = next; } }))(0);",
  shared: "static shared = 0; wasReset = void (Subject.shared = 0);",
  moduleVariable: "isReset = void (moduleVariable = 0);",
  members: "members = new Set([0, 1, 2]);",
  accept: "accept() { return 1; } decline() { return 0; }",
  agree: "#agree() { return 1; } #refuse() { return 0; }",
  tell: "tell() { this.ctx.emit('told'); return 1; }",
  forward: "async forward(value, depth) { return depth > 0 ? this.forward(value, depth - 1) : this.slow(value); }",
  slow: "async slow(value) { WAIT; return value; }",
  failIf: "async failIf(fails) { if (fails) throw new Error('failed'); return 0; }",
  recover: "async recover(value) { try { await JSON.parse(''); } catch {} WAIT; return value; }",
  queueUp:
    "waiters = []; async queueUp(name) { await new Promise((go) => this.waiters.push(go)); this.ctx.emit(name); }",
  wakeAll: "wakeAll() { for (const go of this.waiters.splice(0)) go(); }",
};

const declarations = {
  Row: "class Row { v = 0; put(value) { this.v = value; } }",
  Tally: "class Tally { total = 0; static create() { return new this(); } add() { this.total++; } }",
  Meter: "class Meter { total = 0; add() { this.total++; } }",
  Stamp: "class Stamp { constructor(ctx) { this.made = ctx.now(); } }",
  isEarly: "const isEarly = (stamp) => Object.values(stamp)[0] < 4;",
  isLate: "const isLate = ({ timeoutMs }) => timeoutMs < 0;",
  toss: "const toss = (draw) => draw() < 0.5;",
  Vault: "class Vault { #v; constructor(v) { Object.freeze(this); this.#v = v; } open() { return this.#v; } }",
  kinds: "const kinds = [class Kind { get() { return 0; } }, class Kind { get() { return 1; } }];",
  tokens: "const tokens = [{}, {}, Symbol(), Symbol()];",
  moduleVariable: "let moduleVariable = 0;",
  yes: "const yes = () => 1; const no = () => 0;",
  pair: "function pair(first, second) { return [first, second]; }",
  copy: "function copy(object) { return { ...object }; }",
  twice: "function* twice(value) { yield 0; yield value; }",
  orderKeys: "const orderKeys = (isSorted) => (isSorted ? { a: 0, b: 0 } : { b: 0, a: 0 });",
  linkCounters: `const counters = (n = 0) => [() => n++, () => n++];
    const linkCounters = (areLinked) => (areLinked ? counters() : [counters()[0], counters()[1]]);`,
};

type Tie = (name: "expression" | "statement") => fc.Arbitrary<string>;

function expand(productions: readonly string[], tie: Tie): fc.Arbitrary<string> {
  const expandOne = (production: string) => {
    const holes = production.match(/\$[ES]/g) ?? [];
    const fillings = holes.map((hole) => tie(hole === "$E" ? "expression" : "statement"));
    return fc
      .tuple(fc.constantFrom(...places), fc.constantFrom(...objects), ...fillings)
      .map(([place, object, ...parts]) =>
        production
          .replaceAll("$P", place)
          .replaceAll("$O", object)
          .replace(/\$[ES]/g, () => parts.shift() ?? ""),
      );
  };
  return fc.oneof({ withCrossShrink: true }, ...productions.map(expandOne));
}

const { statement } = fc.letrec<{ expression: string; statement: string }>((tie) => {
  const choose = (depthIdentifier: string, ...groups: (readonly string[])[]) =>
    fc.oneof({ depthIdentifier, maxDepth: 2, withCrossShrink: true }, ...groups.map((group) => expand(group, tie)));
  return {
    expression: choose("expression", leaves, leaves, operands, promises, carriers, carriers),
    statement: choose(
      "statement",
      simpleStatements,
      ["ctx.emit([$E]);"],
      [...bookkeeping, ...wrappers],
      compoundStatements,
    ),
  };
});

function handler(signature: string, initialValue: string, body: string): string {
  return `async ${signature} {
    const { ctx } = this; const v = ${initialValue}; const box = { v: 0 }; let local = 0;
    try { ${body} ctx.emit("end"); } catch (error) { ctx.emit(error.name); }
  }`;
}

/** An entry may mention the entries below it. */
function pickMentioned(entries: Record<string, string>, code: string): string {
  let picked = "";
  for (const [name, text] of Object.entries(entries))
    if (new RegExp(`\\b${name}\\b`).test(code + picked)) picked += `${text}\n`;
  return picked;
}

/** What the node does with the requests of the two clients, while its `onStart` runs. */
const requestHandlers = fc.oneof(
  { arbitrary: fc.constant(""), weight: 5 },
  fc.constantFrom(...places).map((place) => `handle(from) { let local; ${place} = from; }`),
  fc
    .constantFrom("ctx.emit([v, await ctx.sleep(1) ?? 0]);", "this.field += await ctx.sleep(1) ?? 1;")
    .map((body) => handler("handle(from)", "from", body)),
);

function toProgram(body: string, onRequest = ""): Program {
  const handlers = `${handler("onStart()", "ctx.log.records.length", body)}\n${onRequest}`;
  const allMembers = pickMentioned(members, handlers) + handlers;
  return { top: pickMentioned(declarations, allMembers), members: allMembers };
}

/** Without `noBias`, fast-check would favor the first and the last entries of each list. */
export const programs = fc.noBias(fc.tuple(statement, requestHandlers).map((parts) => toProgram(...parts)));

/** Each production on its own, with a race in every hole, and with each place or object. */
export function listSmallestPrograms(): [statement: string, program: Program][] {
  const emits = [...operands, ...promises, ...carriers].map((expression) => `ctx.emit([${expression}]);`);
  const statements = [...emits, ...simpleStatements, ...bookkeeping, ...wrappers, ...compoundStatements]
    .map((text) => text.replaceAll("$S", "ctx.emit([v]);").replaceAll("$E", "ASK"))
    .flatMap((text) => places.map((place) => text.replaceAll("$P", place)))
    .flatMap((text) => objects.map((object) => text.replaceAll("$O", object)));
  return [...new Set(statements)].map((text) => [text, toProgram(text)]);
}
