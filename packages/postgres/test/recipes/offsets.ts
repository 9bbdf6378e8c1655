/** The consumer that stores its offsets in the database, against rules 1, 3 and 4 of exercise 17. */
import type { Rng } from "@workbook/simulator";
import { readSnippet } from "./pages.ts";
import { type Recipe, requireRule, type Scenario } from "./recipe.ts";
import { attempt, execute, retry, type Script, writeOnce } from "./script.ts";

export const offsetRules = {
  applied: "every record is eventually applied",
  once: "each record takes effect once",
  inOrder: "the records of a partition take effect in order",
};

interface Partition {
  readonly name: string;
  /** A record's amount identifies it. */
  readonly records: readonly { readonly offset: number; readonly amount: number }[];
}

/**
 * A consumer starts over only after another has applied a record, or a connection is lost, so a correct one needs
 * fewer.
 */
const maxRestarts = 8;

export const offsets: Recipe = { sql: readSnippet("docs/EXACTLY-ONCE-IN-KAFKA.md", "offsets"), createScenario };

function createScenario(operations: readonly string[][], rng: Rng): Scenario {
  const contested = generatePartition("deposits-0", 3, 100, rng);
  const other = generatePartition("deposits-1", 1, 200, rng);

  function* judge(): Script {
    const { rows } = yield "SELECT amount FROM deposits ORDER BY age(xmin) DESC";
    for (const partition of [contested, other])
      checkDeposits(
        partition,
        rows.map(({ amount }) => amount),
      );
  }

  return {
    clients: {
      zombie: consume(operations, { ...contested, records: contested.records.slice(0, 1 + rng.below(3)) }),
      successor: consume(operations, contested),
      neighbor: consume(operations, other),
      teller: writeOnce("INSERT INTO deposits VALUES (1)"),
    },
    judge: judge(),
  };
}

/** Commit markers and compaction leave gaps between offsets. */
function generatePartition(name: string, length: number, firstAmount: number, rng: Rng): Partition {
  const records = rng.list(length, (index) => ({ offset: 2 * index + rng.below(2), amount: firstAmount + index }));
  return { name, records };
}

/** The last operation applies a record, and those before it run whenever the consumer has to find its position. */
function* consume(operations: readonly string[][], partition: Partition): Script {
  for (let restarts = 0; restarts <= maxRestarts; restarts++) {
    const { rows } = yield* retry(() => execute(operations.slice(0, -1).flat(), { partition: partition.name }));
    const position = Number(rows.at(-1)?.next ?? 0);

    const hasReachedEnd = yield* attempt(applyFrom(position, operations.at(-1) ?? [], partition));
    if (hasReachedEnd) return;
  }
}

function* applyFrom(position: number, apply: readonly string[], { name, records }: Partition): Script<boolean> {
  let expected = position;
  for (const { offset, amount } of records.filter((record) => record.offset >= position)) {
    const { rowCount } = yield* execute(apply, { partition: name, expected, next: offset + 1, amount });
    if (rowCount === 0) return false;
    expected = offset + 1;
  }
  return true;
}

function checkDeposits({ records }: Partition, deposits: readonly number[]): void {
  const expected = records.map(({ amount }) => amount);
  const applied = deposits.filter((amount) => expected.includes(amount));
  const evidence = { expected, applied };

  requireRule(offsetRules.applied, new Set(applied).size === expected.length, evidence);
  requireRule(offsetRules.once, applied.length === expected.length, evidence);
  requireRule(offsetRules.inOrder, applied.join() === expected.join(), evidence);
}
