/**
 * The two cures for the doctors' write skew, against rule 7 of exercise 16: the result is that of some serial order.
 */
import type { Rng } from "@workbook/simulator";
import { readInlineSql } from "./pages.ts";
import { type Recipe, requireRule, type Scenario } from "./recipe.ts";
import { execute, retry, type Script, writeOnce } from "./script.ts";

export const writeSkewRules = { oneStays: "if all doctors ask to leave, exactly one stays on call" };

/** The pages give only the statements that matter, so the table is the test's. */
const table = `CREATE TABLE doctors (name text PRIMARY KEY, on_call bool, phone int);
  INSERT INTO doctors VALUES ('ann', true), ('bob', true)`;

const beginSerializable = readInlineSql("docs/APPLICATION-TRANSACTIONS.md", "BEGIN ISOLATION");
const selectForUpdate = readInlineSql("docs/INTERVIEW.md", "SELECT name FROM doctors");

export const serializable: Recipe = {
  sql: `${table}\n\n${beginSerializable}; SELECT name FROM doctors WHERE on_call`,
  createScenario,
};

export const lockedRows: Recipe = {
  sql: `${table}\n\nBEGIN ISOLATION LEVEL REPEATABLE READ; ${selectForUpdate}`,
  createScenario,
};

function createScenario([check = []]: readonly string[][], rng: Rng): Scenario {
  function* tryToLeave(name: string): Script<object> {
    const { rows } = yield* execute(check);
    const hasCover = rows.some((doctor) => doctor.name !== name);
    if (hasCover) yield `UPDATE doctors SET on_call = false WHERE name = '${name}'`;
    return yield "COMMIT";
  }

  function* leave(name: string): Script {
    yield* retry(() => tryToLeave(name));
  }

  function* judge(): Script {
    const { rows } = yield "SELECT name FROM doctors WHERE on_call";
    requireRule(writeSkewRules.oneStays, rows.length === 1, rows);
  }

  const office = writeOnce(`UPDATE doctors SET phone = 1 WHERE name = '${rng.oneOf(["ann", "bob"])}'`);
  return { clients: { ann: leave("ann"), bob: leave("bob"), duplicate: leave("ann"), office }, judge: judge() };
}
