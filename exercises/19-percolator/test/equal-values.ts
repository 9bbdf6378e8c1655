/**
 * Concurrent writers whose values are equal. The isolation checker tells versions apart by their values, so it can't
 * judge these.
 */
import type { RequirementTools } from "@workbook/grading";
import { always, none } from "@workbook/harness";
import { fieldsOf } from "@workbook/properties";
import { expect } from "vitest";
import { store } from "#given/cluster.ts";
import { type Attempt, listForeignReads, seen } from "./history.ts";
import { allFinish } from "./properties.ts";

/**
 * In each pair, the two transactions write a common key. Each also reads a key that the other changes: if neither sees
 * the other's change, they were concurrent, and only one may commit.
 */
const pairs = [
  { T1: "r x, pause, w x 1", T2: "r x, pause, w z 2, w x 1" },
  // T1's write leaves Ann's opening balance of 100 as it is.
  { T1: "r ann, pause, w ann 100, w x 1", T2: "r x, pause, w ann 70" },
];

function missesWrite(reader: Attempt, writer: Attempt): boolean {
  const writes = writer.accesses.filter(({ type }) => type === "write");
  return listForeignReads(reader.accesses).some((read) =>
    writes.some(({ key, value }) => key === read.key && value !== read.value),
  );
}

const oneWriterWins = always("one writer wins", seen, ({ attempts }) => {
  const [first, second] = fieldsOf(attempts, ({ decision }) => decision === "commit").map(([, attempt]) => attempt);
  if (!first || !second || !missesWrite(first, second) || !missesWrite(second, first)) return undefined;

  const sentence = "T1 and T2 write the same key and both commit, although neither has seen the other's writes";
  return { code: "both-writers-commit", sentence, subjects: [] };
});

/** Checks that two writes conflict even if they're equal, or if one of them leaves the value as it was. */
export async function checkEqualValues({ explore }: RequirementTools): Promise<void> {
  for (const plans of pairs) {
    const result = await explore(store(plans), {
      network: "multiset",
      faults: none,
      bound: { states: 120_000, executions: 3_000 },
      always: [oneWriterWins],
      eventually: [allFinish(Object.keys(plans))],
    });
    expect(result).toHold();
  }
}
