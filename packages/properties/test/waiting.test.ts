/** The waits-for graph, built from the requests of clients and the answers to them. */
import type { Goal, Observed, Plain } from "@workbook/harness";
import {
  describeWaits,
  followLockRequests,
  type LockRequestEvent,
  type LockRequests,
  noDeadlock,
  noLockLeak,
  noStarvation,
  waitCycleIn,
  waitsOf,
} from "@workbook/properties";
import { describe, expect, test } from "vitest";

const wishes = followLockRequests(["emit"], (event) =>
  event.kind === "emit" ? (event.observation as unknown as LockRequestEvent) : undefined,
);

/** Reads `T1.0 asks w x`, `T1.0 gets`, `T1 gives-up`, `T1 ends`. */
function told(words: string): LockRequestEvent {
  const [name = "", kind, mode, key = ""] = words.split(" ");
  const [tx = "", op] = name.split(".");
  if (kind === "asks") return { kind, tx, op: Number(op), key, mode: mode === "w" ? "write" : "read" };
  if (kind === "gets") return { kind, tx, op: Number(op) };
  return { kind: kind as "gives-up" | "ends", tx };
}

function after(...events: readonly string[]): LockRequests {
  const emitted = events.map(
    (words): Observed => ({ kind: "emit", node: "client", observation: told(words) as unknown as Plain }),
  );
  return emitted.reduce((state, event) => wishes.observe(state, event), wishes.initial(["client"]));
}

function violationOf(goal: Goal, state: LockRequests): string | undefined {
  return goal.reached(state) ? undefined : goal.missing?.(state);
}

const bothHold = ["T1.0 asks w x", "T1.0 gets", "T2.0 asks w y", "T2.0 gets"];
const deadlock = [...bothHold, "T1.1 asks w y", "T2.1 asks w x"];

describe("the waits-for graph", () => {
  test("has an edge from a pending request to each holder of a conflicting lock", () => {
    expect(waitsOf(after(...bothHold, "T1.1 asks w y"))).toEqual([{ from: "T1", to: "T2", key: "y" }]);
  });

  test("has no edge between readers", () => {
    expect(waitsOf(after("T1.0 asks r x", "T1.0 gets", "T2.0 asks r x"))).toEqual([]);
    expect(waitsOf(after("T1.0 asks r x", "T1.0 gets", "T2.0 asks w x"))).toHaveLength(1);
  });

  test("counts a retried request once, and ignores it once it's granted", () => {
    expect(after("T1.0 asks w x", "T1.0 asks w x").asked).toHaveLength(1);
    expect(after("T1.0 asks w x", "T1.0 gets", "T1.0 asks w x").asked).toEqual([]);
  });

  test("has no edge from a transaction that has given up or ended", () => {
    expect(waitsOf(after(...deadlock, "T2 gives-up"))).toEqual([{ from: "T1", to: "T2", key: "y" }]);
    expect(waitsOf(after(...deadlock, "T2 ends"))).toEqual([{ from: "T1", to: "T2", key: "y" }]);
  });
});

describe("cycle detection", () => {
  test("finds a whole cycle, without the paths that lead into it", () => {
    const waits = ["0>1", "1>2", "2>3", "3>1"].map((it) => ({ from: it[0]!, to: it[2]!, key: "k" }));
    expect(describeWaits(waitCycleIn(waits)!)).toBe("1 waits for 2 (k), 2 waits for 3 (k), 3 waits for 1 (k)");
  });

  test("finds nothing in an acyclic graph", () => {
    const waits = ["0>1", "1>2", "0>2"].map((it) => ({ from: it[0]!, to: it[2]!, key: "k" }));
    expect(waitCycleIn(waits)).toBeUndefined();
  });
});

describe("deadlock, leaked locks, starvation", () => {
  test("a deadlock's message says who waits for whom", () => {
    expect(violationOf(noDeadlock(wishes), after(...deadlock))).toBe("T1 waits for T2 (y), T2 waits for T1 (x)");
    expect(violationOf(noDeadlock(wishes), after(...bothHold, "T1.1 asks w y"))).toBeUndefined();
  });

  test("a cycle through a finished transaction is a leaked lock, and not a deadlock", () => {
    const state = after(...deadlock, "T2 ends");
    expect(violationOf(noDeadlock(wishes), state)).toBeUndefined();
    expect(violationOf(noLockLeak(wishes), state)).toBe(
      "T1 still waits for a lock on y, although T2, which held it, has ended",
    );
  });

  test("a lock doesn't count as leaked while another lock also blocks the request", () => {
    const two = ["T1.0 asks r x", "T1.0 gets", "T2.0 asks r x", "T2.0 gets", "T3.0 asks w x"];
    expect(violationOf(noLockLeak(wishes), after(...two, "T1 ends"))).toBeUndefined();
    expect(violationOf(noLockLeak(wishes), after(...two, "T1 ends", "T2 ends"))).toContain(
      "T3 still waits for a lock on x",
    );
  });

  test("a transaction that never gets a reply starves, even if others are served", () => {
    const events = ["T1.0 asks w x", "T2.0 asks r x", "T2.0 gets", "T2 ends", "T3.0 asks r x", "T3.0 gets"];
    expect(violationOf(noStarvation(wishes), after(...events))).toBe(
      "T1 still waits for a lock on x, while T2, T3 got it",
    );
    expect(violationOf(noStarvation(wishes), after(...events, "T1.0 gets"))).toBeUndefined();
  });
});
