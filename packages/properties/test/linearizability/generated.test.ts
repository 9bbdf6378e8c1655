/**
 * Longer histories, whose verdicts are known from how they were made: random histories that are linearizable by
 * construction, and contradictions to spoil them.
 *
 * @module-tag thorough
 */

import { describe, expect, it } from "vitest";
import { checkLinearizability, type RegisterOperation, type RegisterValue } from "../../src/index.ts";
import { rng } from "../support.ts";
import { isWitness } from "./all-orders.ts";

/** The size of a generated history. */
interface Shape {
  readonly operations: number;
  readonly sessions: number;
  readonly keys: number;
  /** On average, one of this many operations has an unknown outcome or fails. */
  readonly unheard: number;
}

/**
 * Operations that take effect one after the other, ten units apart, each at some moment between its invocation and its
 * return. A session asks again when it has been answered. No value is written twice to a key.
 */
function linearizableHistory(seed: number, { operations, sessions, keys, unheard }: Shape): RegisterOperation[] {
  const roll = rng(seed);
  const state = new Map<string, RegisterValue>();
  const free = Array.from({ length: sessions }, () => 0);
  return Array.from({ length: operations }, (_, at): RegisterOperation => {
    const effectAt = 10 * (at + 1);
    const idle = [...free.keys()].filter((session) => free[session]! <= effectAt);
    // If all sessions are busy, a new one begins.
    const session = idle[roll(Math.max(1, idle.length))] ?? free.length;
    const from = free[session] ?? 0;
    const invokedAt = Math.max(from, effectAt - roll(40));
    const returnedAt = effectAt + roll(40);
    free[session] = returnedAt;
    const outcome = roll(unheard) > 0 ? "ok" : roll(2) > 0 ? "unknown" : "failed";
    const call = { session: `s${session}`, key: `k${roll(keys)}`, outcome, invokedAt, returnedAt } as const;
    // Half of the operations with an unknown outcome take effect.
    return done(call, at, roll, state, outcome === "ok" || (outcome === "unknown" && roll(2) > 0));
  });
}

type Call = Pick<RegisterOperation, "session" | "key" | "outcome" | "invokedAt" | "returnedAt">;

function done(
  call: Call & { readonly returnedAt: number },
  value: number,
  roll: (below: number) => number,
  state: Map<string, RegisterValue>,
  takesEffect: boolean,
): RegisterOperation {
  const found = state.get(call.key) ?? null;
  const kind = roll(4);
  if (kind < 2) return { ...call, kind: "read", result: found };
  if (kind === 2) {
    if (takesEffect) state.set(call.key, value);
    return { ...call, kind: "write", value };
  }
  const expected = roll(2) > 0 ? found : -1;
  if (takesEffect && expected === found) state.set(call.key, value);
  return { ...call, kind: "cas", expected, value, result: expected === found };
}

/**
 * Operations that follow a history and contradict each other on one key, by the kind of contradiction. Their values are
 * new.
 */
const contradictions = {
  "a stale read": (at) => [write("p", 1, at), write("p", 2, at + 10), read("q", 1, at + 20)],
  "a lost write": (at) => [write("p", 1, at), read("q", 1, at + 10), write("p", 2, at + 20), read("q", 1, at + 30)],
  "a value that nobody wrote": (at) => [write("p", 1, at), read("q", 3, at + 10)],
  "a new-old inversion": (at) => [
    write("p", 1, at),
    { ...write("p", 2, at + 10), returnedAt: at + 100 },
    read("q", 2, at + 20),
    read("r", 1, at + 30),
  ],
  "a cas race with two winners": (at) => [write("p", 1, at), cas("q", 1, 2, at + 10), cas("r", 1, 3, at + 11)],
  "an unknown write twice": (at) => [
    { ...write("p", 1, at), outcome: "unknown" },
    ...[write("q", 2, at + 10), read("q", 1, at + 20), write("q", 3, at + 30), read("q", 1, at + 40)],
  ],
  "a failed write that is seen": (at) => [{ ...write("p", 1, at), outcome: "failed" }, read("q", 1, at + 10)],
} satisfies Record<string, (at: number) => RegisterOperation[]>;

/** A history that is correct up to its end, where it contradicts itself. */
function spoilt(history: readonly RegisterOperation[], fault: keyof typeof contradictions): RegisterOperation[] {
  const end = Math.max(...history.map(({ returnedAt = 0 }) => returnedAt));
  return [...history, ...contradictions[fault](end + 10)];
}

const call = (session: string, at: number) =>
  ({ session, key: "k0", outcome: "ok", invokedAt: at, returnedAt: at + 5 }) as const;
const write = (session: string, value: number, at: number): RegisterOperation => ({
  ...call(session, at),
  kind: "write",
  value: 1_000_000 + value,
});
const read = (session: string, value: number, at: number): RegisterOperation => ({
  ...call(session, at),
  kind: "read",
  result: 1_000_000 + value,
});
const cas = (session: string, expected: number, value: number, at: number): RegisterOperation => ({
  ...call(session, at),
  kind: "cas",
  expected: 1_000_000 + expected,
  value: 1_000_000 + value,
  result: true,
});

const shapes: Shape[] = [
  { operations: 60, sessions: 1, keys: 1, unheard: 10 },
  { operations: 120, sessions: 3, keys: 2, unheard: 8 },
  { operations: 200, sessions: 5, keys: 3, unheard: 20 },
  { operations: 300, sessions: 8, keys: 1, unheard: 6 },
];
const cases = shapes.flatMap((shape, at) =>
  Array.from({ length: 10 }, (_, number) => ({ seed: 100 * at + number + 1, ...shape })),
);
const faults = Object.keys(contradictions) as (keyof typeof contradictions)[];

describe("a generated history", () => {
  it.each(cases)("of seed $seed with $sessions sessions is linearizable", ({ seed, ...shape }) => {
    const history = linearizableHistory(seed, shape);
    const verdict = checkLinearizability(history);
    if (verdict.verdict !== "linearizable") throw new Error(JSON.stringify(verdict));
    const keys = new Set(history.map(({ key }) => key));
    expect(new Set(verdict.orders.keys())).toEqual(keys);
    for (const [key, order] of verdict.orders) {
      const own = history.filter((one) => one.key === key);
      expect(isWitness(order, own)).toBe(true);
    }
  });

  it.each(cases.flatMap(({ seed, ...shape }) => ({ seed, shape, fault: faults[seed % faults.length]! })))(
    "of seed $seed with $fault at its end is not linearizable",
    ({ seed, shape, fault }) => {
      const good = linearizableHistory(seed, shape);
      const history = spoilt(good, fault);
      const verdict = checkLinearizability(history);
      if (verdict.verdict !== "not linearizable") throw new Error(`it is ${verdict.verdict}`);
      const { key, prefix, blocked } = verdict.violation;
      expect({ key, isLate: !good.includes(blocked) }).toEqual({ key: "k0", isLate: true });
      const placed = history.filter((one) => one.key === key && (prefix.includes(one) || one.outcome === "unknown"));
      expect(isWitness(prefix, placed)).toBe(true);
    },
  );

  it("of 20,000 operations takes about one step per operation", () => {
    const history = linearizableHistory(1, { operations: 20_000, sessions: 4, keys: 5, unheard: 100 });
    const { verdict, steps } = checkLinearizability(history);
    expect(verdict).toBe("linearizable");
    expect(steps).toBeLessThan(1.5 * history.length);
  });

  it("that is one long sequence on one key needs no deep stack", () => {
    const history = linearizableHistory(2, { operations: 50_000, sessions: 1, keys: 1, unheard: 50_000 });
    expect(checkLinearizability(spoilt(history, "a stale read")).verdict).toBe("not linearizable");
  });
});
