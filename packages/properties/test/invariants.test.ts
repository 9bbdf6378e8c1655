import { eventually, type Observed, sometimes } from "@workbook/harness";
import { describe, expect, it } from "vitest";
import {
  conservation,
  conserved,
  followAmounts,
  followStatus,
  isSeen,
  monotoneStatus,
  neverNegative,
} from "../src/index.ts";

describe("conservation", () => {
  const cents = followAmounts("money", { ann: 1000 }, (event) =>
    event.kind === "stable" ? [event.record as { place: string; amount: number }] : [],
  );
  const move = (place: string, amount: number): Observed => ({
    kind: "stable",
    node: "bank",
    record: { place, amount },
  });
  const after = (...events: Observed[]) => events.reduce((all, event) => cents.observe(all, event), cents.initial([]));

  it("is violated while an amount is in transit or counted twice", () => {
    const { check, name } = conservation(cents);
    expect(name).toBe("conservation of money");
    expect(check(after(move("ann", -300), move("shop", 300)))).toBe(false);
    expect(check(after(move("ann", -300)))).toBe("the total changed from 1000 to 700: ann 700");
    expect(check(after(move("ann", -300), move("shop", 600)))).toBe(
      "the total changed from 1000 to 1300: ann 700, shop 600",
    );
  });

  it("can be a goal for transfers that take several steps", () => {
    const { reached } = conserved(eventually, cents);
    expect(reached(after(move("ann", -300)))).toBe(false);
    expect(reached(after(move("ann", -300), move("shop", 300)))).toBe(true);
  });

  it("forbids a negative balance", () => {
    const { check } = neverNegative(cents);
    expect(check(after(move("ann", -1000)))).toBeUndefined();
    expect(check(after(move("ann", -1001)))).toMatch(/^ann holds -1: a node took more money/);
  });
});

describe("the status that readers see", () => {
  const stages = [["placed"], ["paid"], ["completed", "cancelled"]];
  const status = followStatus(stages, (event) =>
    event.kind === "emit" ? (event.observation as { of: string; status: string }) : undefined,
  );
  const { check } = monotoneStatus(status);
  const see = (name: string, of = "order 1"): Observed => ({
    kind: "emit",
    node: "c",
    observation: { of, status: name },
  });
  const after = (...events: Observed[]) =>
    events.reduce((all, event) => status.observe(all, event), status.initial([]));

  it("may skip or repeat stages as it advances", () => {
    expect(check(after(see("placed"), see("placed"), see("paid"), see("completed"), see("completed")))).toBeUndefined();
    expect(check(after(see("placed"), see("cancelled"), see("placed", "order 2")))).toBeUndefined();
  });

  it("may not go backward, switch between final stages, or be unknown", () => {
    expect(check(after(see("paid"), see("placed")))).toBe('a reader saw order 1 as "paid", and later as "placed"');
    expect(check(after(see("cancelled"), see("completed")))).toBe(
      'a reader saw order 1 as "cancelled", and later as "completed"',
    );
    expect(check(after(see("lost")))).toMatch(/^a reader saw order 1 as "lost", but the only stages are placed/);
  });

  it("is reported by its first violation", () => {
    expect(check(after(see("paid"), see("placed"), see("completed")))).toBe(
      'a reader saw order 1 as "paid", and later as "placed"',
    );
  });

  it("has reached a stage if that was the last one read", () => {
    const { reached } = isSeen(sometimes, status, { of: "order 1", status: "completed" });
    expect(reached(after(see("paid")))).toBe(false);
    expect(reached(after(see("completed")))).toBe(true);
  });
});
