import { describe, expect, it } from "vitest";
import { copyPlain, type Effect, LocalState, outcomeOf, Refusal } from "../src/index.ts";

const applyEffects = (local: LocalState, ...effects: Effect[]) => {
  for (const effect of effects) local.apply(effect);
  return local;
};
const write = (record: string): Effect => ({ kind: "write", record });

it("a timer ends no sooner than its delay, even without a runner's clock", () => {
  const local = new LocalState(0, []);
  for (let tenths = 1; tenths < 100; tenths++) {
    const start = local.clock;
    applyEffects(local, { kind: "setTimer", name: "t", ms: tenths / 10 }).receive({ kind: "timer", name: "t" });
    expect(local.clock - start).toBeGreaterThanOrEqual(tenths / 10);
  }
});

it("a replayed timer fires at exactly its recorded time, so that a stored run stays the same", () => {
  const local = applyEffects(new LocalState(0, [], 0.1), { kind: "setTimer", name: "t", ms: 0.2 });
  local.receive({ kind: "timer", name: "t", at: 0.3 });
  expect(local.clock).toBe(0.3);
});

it("work that two steps put off by 0 ms is done in their order", () => {
  const local = applyEffects(new LocalState(0, []), { kind: "sleep", sleep: 1, ms: 0 });
  local.receive({ kind: "deliver", from: "client", message: { type: "request" } });
  applyEffects(local, { kind: "sleep", sleep: 0, ms: 0 });
  expect(local.expirable().map(({ input }) => input)).toEqual([{ kind: "wake", sleep: 1 }]);
});

describe("a copy of a local state", () => {
  it("has an independent log", () => {
    const first = applyEffects(new LocalState(0, ["durable"]), write("a"));
    const second = first.clone();
    applyEffects(first, write("b"), { kind: "force" });
    applyEffects(second, write("c"));
    const third = applyEffects(first.clone(), write("d"));

    expect([first.log, second.log, third.log]).toEqual([
      ["durable", "a", "b"],
      ["durable", "a", "c"],
      ["durable", "a", "b", "d"],
    ]);
    expect([first.unforcedRecords(), second.unforcedRecords(), second.unforcedRecords(1)]).toEqual([
      [],
      ["a", "c"],
      ["a"],
    ]);
  });

  it("doesn't change an earlier snapshot of its log", () => {
    const local = applyEffects(new LocalState(0, []), write("a"));
    const before = local.log;
    applyEffects(local, write("b"));
    expect(before).toEqual(["a"]);
  });

  it("has independent timers and calls", () => {
    const first = applyEffects(
      new LocalState(0, []),
      { kind: "setTimer", name: "t", ms: 5 },
      { kind: "sleep", sleep: 0, ms: 7 },
    );
    const second = first.clone();
    applyEffects(first, { kind: "cancelTimer", name: "t" });
    applyEffects(second, { kind: "call", call: "0.1", to: "b", message: { type: "ask" }, retry: false, timeoutMs: 9 });

    expect(first.timers.map(({ ms }) => ms)).toEqual([7]);
    expect(second.timers.map(({ ms }) => ms)).toEqual([5, 7, 9]);
    expect([first.calls.length, second.calls.length, second.nextSleep, second.nextCall()]).toEqual([0, 1, 1, "0.2"]);

    second.receive({ kind: "reply", call: "0.1", message: null });
    expect([second.calls.length, second.timers.length]).toEqual([0, 2]);
  });
});

describe("a copy of plain data", () => {
  it("equals the original, and is deeply frozen", () => {
    const value = { a: [1, { b: "x" }], c: null, left: undefined };
    const copy = copyPlain(value, "a message") as { a: readonly object[] };
    expect(copy).toStrictEqual({ a: [1, { b: "x" }], c: null });
    expect([copy, copy.a, copy.a[1]].every(Object.isFrozen)).toBe(true);
  });

  it("fails with the path to a nested value that isn't plain", () => {
    let deep: unknown = Number.NaN;
    for (let level = 0; level < 20; level++) deep = { deep };
    expect(() => copyPlain({ items: [deep] }, "a message")).toThrow(Refusal);
    expect(() => copyPlain({ items: [1, new Set()] }, "a message")).toThrowErrorMatchingInlineSnapshot(
      `[Refusal: a message contains an instance of Set at .items[1]; use an array: [...set]]`,
    );

    const cycle: Record<string, unknown> = {};
    cycle["self"] = { cycle };
    expect(() => copyPlain(cycle, "a message")).toThrowErrorMatchingInlineSnapshot(
      `[Refusal: a message contains a cycle at .self.cycle; use a tree: refer to the other object by an id]`,
    );
  });
});

describe("what an observer sees", () => {
  const start = { kind: "start", incarnation: 0, log: [] } as const;
  const listObserved = (...effects: Effect[]) =>
    outcomeOf("p1", new LocalState(0, []), start, effects).observed.map(({ kind }) => kind);

  describe("the force event", () => {
    it("happens once per forced write, however many records become stable", () => {
      const buffered = { kind: "write", record: "a" } as const;
      expect(listObserved(buffered, { kind: "force", record: "b" })).toEqual([
        "start",
        "write",
        "stable",
        "stable",
        "force",
      ]);
    });

    it("doesn't happen if there is nothing to write", () => {
      expect(listObserved({ kind: "force" })).toEqual(["start"]);
      expect(listObserved({ kind: "force", record: "a" }, { kind: "force" })).toEqual(["start", "stable", "force"]);
    });

    it("also follows a compaction", () => {
      expect(listObserved({ kind: "compact", records: [] })).toEqual(["start", "compact", "force"]);
    });
  });

  it("the end of a sleep is a wake event", () => {
    const sleeping = new LocalState(0, []);
    sleeping.apply({ kind: "sleep", sleep: 1, ms: 50 });
    expect(outcomeOf("p1", sleeping, { kind: "wake", sleep: 1 }, []).observed).toEqual([{ kind: "wake", node: "p1" }]);
  });
});

describe("the identity of a local state", () => {
  const calling = (to: string, type: string, retry: boolean) =>
    applyEffects(new LocalState(0, []), { kind: "call", call: "0.1", to, message: { type }, retry }).identity(false);

  it("includes a request that may be retransmitted, and its receiver", () => {
    expect(calling("a", "commit", true)).not.toBe(calling("a", "rollback", true));
    expect(calling("a", "commit", true)).not.toBe(calling("b", "commit", true));
    expect(calling("a", "commit", true)).not.toBe(calling("a", "commit", false));
  });

  it("leaves out a request that is sent only once", () => {
    expect(calling("a", "commit", false)).toBe(calling("b", "rollback", false));
  });
});
