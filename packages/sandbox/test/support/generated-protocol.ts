/**
 * Small random protocols. A keeper receives a few messages and holds one number. Each message changes the number, and
 * the keeper acts by it. A learner may choose any of the ways to hold it: a field, a closure, a generator.
 */
import { type Context, defineCluster, fraction, type NodeFactory } from "@workbook/harness";
import { awaits, captureHooks, labelFunction } from "@workbook/harness/internal";
import { parse } from "acorn";
import { instrument } from "../../../compiler/src/instrument/instrument.ts";

/** Ways to hold a number `s`. Each is the body of a function of `ctx`, `next` and `act`, and returns a node. */
export const holders: Readonly<Record<string, string>> = {
  "a field": "return new (class { s = 0; onTell(from, { k }) { this.s = next(this.s, k); act(ctx, this.s, k); } })();",
  "a private field":
    "return new (class { #s = 0; onTell(from, { k }) { this.#s = next(this.#s, k); act(ctx, this.#s, k); } })();",
  "a closure": "let s = 0; return { onTell(from, { k }) { s = next(s, k); act(ctx, s, k); } };",
  "a function in a field":
    "const stand = (s) => (k) => { const after = next(s, k); act(ctx, after, k); return stand(after); }; return { now: stand(0), onTell(from, { k }) { this.now = this.now(k); } };",
  "a Map in a closure":
    'const kept = new Map([["s", 0]]); return { onTell: (from, { k }) => { kept.set("s", next(kept.get("s"), k)); act(ctx, kept.get("s"), k); } };',
  "a generator":
    "const steps = (function* () { let s = 0; for (;;) { const k = yield; s = next(s, k); act(ctx, s, k); } })(); steps.next(); return { steps, onTell(from, { k }) { steps.next(k); } };",
  "an object that helps":
    "class Helper { #s = 0; take(k) { this.#s = next(this.#s, k); return this.#s; } } const helper = new Helper(); return { onTell: (from, { k }) => act(ctx, helper.take(k), k) };",
  "a bound function":
    "const held = { s: 0 }; const take = function (k) { this.s = next(this.s, k); return this.s; }.bind(held); return { onTell: (from, { k }) => act(ctx, take(k), k) };",
  "a handler that waits":
    "let s = 0, wake; const run = async () => { for (;;) { const k = await new Promise((given) => { wake = given; }); s = next(s, k); act(ctx, s, k); } }; return { onStart() { run(); }, onTell(from, { k }) { wake(k); } };",
  "a variable of an async function":
    "const inbox = []; let wake = () => {}; const take = async () => { while (inbox.length === 0) await new Promise((given) => { wake = given; }); return inbox.shift(); }; return { async onStart() { let s = 0; for (;;) { const k = await take(); s = next(s, k); act(ctx, s, k); } }, onTell(from, { k }) { inbox.push(k); wake(); } };",
  "a function that sleeps":
    "let s = 0; return { async onTell(from, { k }) { const before = s; await ctx.sleep(1); s = next(before, k); act(ctx, s, k); } };",
  "an object that sleeps while it is made":
    "let s = 0; return { async onTell(from, { k }) { const before = s; const made = { before, woken: await ctx.sleep(1) }; s = next(made.before, k); act(ctx, s, k); } };",
  "an argument list that sleeps":
    "let s = 0; const take = (before, _, k) => next(before, k); return { async onTell(from, { k }) { const before = s; s = take(before, await ctx.sleep(1), k); act(ctx, s, k); } };",
  "a sum that sleeps after it has read a variable that others change":
    "let s = 0; return { async onTell(from, { k }) { s = next(s + ((await ctx.sleep(1)) ?? 0), k); act(ctx, s, k); } };",
  "an object that sleeps after it has read a field that others change":
    "return new (class { s = 0; async onTell(from, { k }) { const made = { before: this.s, woken: await ctx.sleep(1) }; this.s = next(made.before, k); act(ctx, this.s, k); } })();",
  "promises that are awaited together":
    "const told = []; const wakes = []; return { async onStart() { const all = await Promise.all([0, 1, 2].map(() => new Promise((given) => wakes.push(given)))); let s = 0; for (const k of all) { s = next(s, k); act(ctx, s, k); } }, onTell(from, { k }) { wakes.shift()?.(k); } };",
};

/** A factory of nodes from its body, prepared as a submission is. */
function factoryOf(body: string): (ctx: Context, next: Next, act: Act) => object {
  const code = `return (() => {\nreturn function make(ctx, next, act) {\n${body}\n};\n})();`;
  const program = parse(code, {
    ecmaVersion: "latest",
    allowReturnOutsideFunction: true,
    locations: true,
    ranges: true,
  });
  const mappings = code.split("\n").map((_, line) => [[0, 0, line, 0] as const]);
  const map = { sources: [{ name: "keeper.ts", own: true }], mappings };
  const made = instrument({ code, program, map, tick: "T", pausable: false });
  return new Function("T", "TKeeps", "TWaits", "TWeighs", made.code)(
    () => {},
    captureHooks,
    awaits,
    (value: unknown) => value,
  );
}

type Next = (state: number, message: number) => number;
type Act = (ctx: Context, state: number, message: number) => void;

const states = 5;
const kinds = 3;

/**
 * A cluster of senders and one keeper. In one transition, which not every order of messages leads to, the keeper
 * decides.
 *
 * @param seed names the tables of the keeper and the messages of the senders
 */
export function generatedCluster(seed: string, holder: string) {
  let drawn = 0;
  const draw = (below: number) => Math.floor(fraction(seed, drawn++) * below);
  const table = Array.from({ length: states * kinds }, () => draw(states));
  const decides = [draw(states), draw(kinds)];
  const next: Next = (state, message) => table[state * kinds + message]!;
  const act: Act = (ctx, state, message) => {
    if (state === decides[0] && message === decides[1]) ctx.decide("commit");
  };
  const make = factoryOf(holders[holder]!);
  const sender = (most: number): NodeFactory => {
    const told = Array.from({ length: 1 + draw(most) }, () => draw(kinds));
    return (ctx) => ({ onStart: () => told.forEach((k) => void ctx.send("keeper", { type: "tell", k })) });
  };
  // A keeper that sleeps is woken in any order, which multiplies the runs.
  const senders = holder.includes("sleeps")
    ? { s1: sender(1), s2: sender(1) }
    : { s1: sender(2), s2: sender(2), s3: sender(1) };
  const nodes = {
    keeper: (ctx: Context) => make(ctx, labelFunction(next, "next"), labelFunction(act, "act")),
    ...senders,
  };
  return defineCluster("generated", () => ({ nodes, inFlightCap: 20 }))({});
}
