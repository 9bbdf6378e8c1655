import { eventually, type Observed, type Plain } from "@workbook/harness";
import { describe, expect, it } from "vitest";
import {
  effect,
  effectOnlyAfter,
  effectOnlyWith,
  effectWithEach,
  exactlyOnce,
  followEffects,
  noEffectTwice,
  tookEffect,
} from "../src/index.ts";

const emit = (node: string, observation: Plain): Observed => ({ kind: "emit", node, observation });
const after = (...events: Observed[]) =>
  events.reduce((state, event) => noEffectTwice.monitor.observe(state, event), noEffectTwice.monitor.initial([]));

describe("effects", () => {
  it("may not happen twice at one node", () => {
    const shipped = emit("shop", { shipped: 7 });
    expect(
      noEffectTwice.check(after(shipped, emit("shop", { shipped: 8 }), emit("other", { shipped: 7 }))),
    ).toBeUndefined();
    expect(noEffectTwice.check(after(shipped, shipped))).toBe('shop did the same thing twice: {"shipped":7}');
  });

  it.each(["bank", "warehouse"])("count as repeated although the %s has emitted in between", (other) => {
    const shipped = emit("shop", { shipped: 7 });
    expect(noEffectTwice.check(after(shipped, emit(other, "busy"), shipped))).toMatch(/^shop did the same thing twice/);
  });

  it("satisfy a goal only at the node that it names", () => {
    const goal = effect(eventually, "the order is shipped", "shop", { shipped: 7 });
    expect(goal.reached(after(emit("other", { shipped: 7 })))).toBe(false);
    expect(goal.reached(after(emit("shop", { shipped: 7 })))).toBe(true);
  });

  const shipped = { node: "shop", field: "shipped" };

  it("don't satisfy a goal while any value is missing", () => {
    const goal = effectWithEach(eventually, "each order is shipped", shipped, [1, 12]);
    const some = after(emit("shop", { shipped: 12 }), emit("customer", { shipped: 1 }));
    expect(goal.reached(some)).toBe(false);
    expect(goal.missing?.(some)).toBe('shop never emits {"shipped":1}');
    expect(goal.reached(after(emit("shop", { shipped: 12 }), emit("shop", { shipped: 1 })))).toBe(true);
  });

  it("must have the expected values, unless they're of another kind", () => {
    const { check } = effectOnlyWith(shipped, [1, 12]);
    expect(check(after(emit("shop", { shipped: 12 }), emit("shop", "closed"), emit("other", { shipped: 2 })))).toBe(
      undefined,
    );
    expect(check(after(emit("shop", { shipped: 2 })))).toBe('shop did something that nobody asked for: {"shipped":2}');
  });

  it("may not come before their causes", () => {
    const { check } = effectOnlyAfter({ node: "customer", field: "received" }, shipped);
    expect(check(after(emit("shop", { shipped: 1 }), emit("customer", { received: 1 })))).toBeUndefined();
    expect(check(after(emit("shop", { shipped: 1 }), emit("customer", { received: 2 })))).toBe(
      'customer did {"received":2} before shop did {"shipped":2}',
    );
  });
});

describe("the exactly-once property", () => {
  const effects = followEffects((node, record) => (node === "bank" ? String(record) : undefined));
  const { check } = exactlyOnce(effects);

  const force = (record: Plain, node = "bank"): Observed => ({ kind: "stable", node, record });
  const replace = (...records: Plain[]): Observed => ({ kind: "compact", node: "bank", records });
  const after = (...events: Observed[]) =>
    events.reduce((had, event) => effects.observe(had, event), effects.initial([]));

  it("is violated only if the same effect reaches stable storage twice", () => {
    expect(check(after(force("charge a"), force("charge b"), force("charge a", "elsewhere")))).toBeUndefined();
    expect(check(after(force("charge a"), force("charge b"), force("charge a")))).toBe("charge a took effect twice");
  });

  it("counts the records that a compaction adds, and not those that it keeps", () => {
    expect(check(after(force("charge a"), replace("charge a", "charge b")))).toBeUndefined();
    expect(check(after(replace("charge a", "charge a")))).toBe("charge a took effect twice");
    expect(check(after(force("charge a"), replace(), force("charge a")))).toBe("charge a took effect twice");
  });

  it("ignores a compaction's records that aren't effects", () => {
    const compaction: Observed = { kind: "compact", node: "elsewhere", records: ["note", "note"] };
    expect(after(compaction)).toEqual(after());
  });

  it("reaches its goal once the effect has happened", () => {
    const { reached } = tookEffect(eventually, effects, "charge a");
    expect(reached(after(force("charge b")))).toBe(false);
    expect(reached(after(force("charge a")))).toBe(true);
  });
});
