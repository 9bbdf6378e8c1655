/** The shop's transactions, which fill the outbox. The same scripts run on the provided database and on PostgreSQL. */
import type { Naming } from "@workbook/harness";
import type { Row } from "./messages.ts";

/**
 * One action of the transaction `by`. Before a transaction inserts a row, it updates the customer order, and holds that
 * lock until it ends. So rows with the same key always commit in id order.
 */
export type Action =
  | ({ readonly type: "insert"; readonly by: string } & Row)
  | { readonly type: "commit" | "rollback"; readonly by: string };

/** Actions grouped into bursts. Any amount of time can pass between bursts. */
export type Script = readonly (readonly Action[])[];

/**
 * Each string is a burst, whose actions are separated by commas. `T1 2 paid` means that transaction T1 inserts the
 * event `paid` for order 2. `T1 commit` and `T1 rollback` end the transaction.
 */
const scenarios = {
  one: ["T1 1 placed, T1 commit"],
  late: ["T1 1 placed, T2 2 placed, T2 commit", "T1 commit"],
  gaps: ["T1 1 placed, T1 rollback", "T2 1 placed, T2 commit", "T3 2 placed, T4 3 placed, T4 commit"],
  pair: ["T1 1 placed, T1 1 paid, T1 commit"],
  twins: ["T1 1 changed, T1 commit", "T2 1 changed, T2 commit"],
  "late-pair": ["T1 1 placed, T2 2 placed, T2 commit", "T1 commit, T3 1 paid, T3 commit"],
  "two-orders": ["T1 1 placed, T1 2 placed, T1 commit", "T2 1 paid, T2 2 paid, T2 2 shipped, T2 commit"],
  "similar-keys": ["T1 11 placed, T1 1 placed, T1 commit", "T2 11 paid, T2 commit"],
  "twenty-orders": [`${Array.from({ length: 20 }, (_, index) => `T1 ${index + 1} placed, `).join("")}T1 commit`],
  backlog: [`${"T1 1 changed, ".repeat(1_100)}T1 commit`, "T2 2 placed, T2 commit"],
};

/** The name of a scenario. */
export type Scenario = keyof typeof scenarios;

/**
 * A named scenario, or a number of transactions generated from a seed. Ids start at `firstId` and grow by `idStep`;
 * both default to 1.
 */
export type Shop = { readonly firstId?: number; readonly idStep?: number } & (
  | { readonly scenario: Scenario }
  | { readonly transactions: number; readonly orders: number; readonly seed: number }
);

/** The script of a shop. */
export function scriptOf(shop: Shop, name: Naming = (prefix, nth) => `${prefix}${nth}`): Script {
  const { firstId = 1, idStep = 1 } = shop;

  let inserts = 0;
  const parseAction = (text: string): Action => {
    const [by = "", orderOrOutcome, event = ""] = text.split(" ");
    if (orderOrOutcome === "commit" || orderOrOutcome === "rollback") return { type: orderOrOutcome, by };

    const id = firstId + idStep * inserts;
    inserts++;
    return { type: "insert", by, id, key: name("order-", Number(orderOrOutcome)), event };
  };

  const bursts =
    "scenario" in shop ? scenarios[shop.scenario] : generateBursts(shop.transactions, shop.orders, shop.seed);
  return bursts.map((burst) => burst.split(", ").map(parseAction));
}

/** The rows that one transaction inserts. */
export function rowsBy(transaction: string, script: Script): Row[] {
  return script.flat().flatMap((action) => {
    if (action.type !== "insert" || action.by !== transaction) return [];
    return [{ id: action.id, key: action.key, event: action.event }];
  });
}

/** The rows that commit, in commit order. */
export function committedIn(script: Script): Row[] {
  return script.flat().flatMap(({ type, by }) => (type === "commit" ? rowsBy(by, script) : []));
}

/**
 * The given number of rows, in commit order. Row 1 commits last. Half of the rows share one key, and the rest are
 * spread over hundreds.
 */
export function historyOf(rows: number): Row[] {
  const row = (id: number, order: number) => ({ id, key: `order-${order}`, event: "changed" });
  const orderAt = (index: number) => (index % 2 === 0 ? 2 : 2 + (index % 600));
  const earlier = Array.from({ length: rows - 1 }, (_, index) => row(index + 2, orderAt(index)));
  return [...earlier, row(1, 1)];
}

/**
 * Generates transactions that overlap and end in any sequence. Each has one or two rows, and one in five rolls back.
 */
function generateBursts(transactions: number, orders: number, seed: number): string[] {
  // A Lehmer random number generator (MINSTD).
  let state = seed + 1;
  const pickBelow = (limit: number) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % limit;
  };

  const bursts: string[] = [];
  // For each locked order, the open transaction that holds its lock.
  const lockedBy = new Map<number, string>();
  const end = (by: string) => {
    bursts.push(`${by} ${pickBelow(5) === 0 ? "rollback" : "commit"}`);
    for (const [order, holder] of lockedBy) if (holder === by) lockedBy.delete(order);
  };
  const endAny = () => end([...lockedBy.values()][pickBelow(lockedBy.size)]!);

  for (let nth = 1; nth <= transactions; nth++) {
    const transaction = `T${nth}`;
    const rowCount = pickBelow(4) === 0 ? 2 : 1;
    for (let rowsLeft = rowCount; rowsLeft > 0; rowsLeft--) {
      const order = 1 + pickBelow(orders);
      const holder = lockedBy.get(order);
      const isBlocked = holder !== undefined && holder !== transaction;
      if (isBlocked) end(holder);

      lockedBy.set(order, transaction);
      bursts.push(`${transaction} ${order} ${pickBelow(2) === 0 ? "changed" : "paid"}`);
    }
    if (pickBelow(2) === 0) endAny();
  }

  while (lockedBy.size > 0) endAny();
  return bursts;
}
