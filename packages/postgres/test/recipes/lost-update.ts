/** The two cures for a lost update, against the rule of exercise 16 that no committed write is overwritten unseen. */
import type { Rng } from "@workbook/simulator";
import { readSnippet } from "./pages.ts";
import { type Recipe, requireRule, type Scenario } from "./recipe.ts";
import { attempt, execute, retry, type Script, writeOnce } from "./script.ts";

export const lostUpdateRules = {
  kept: "every update that was reported as done takes effect once",
  notOversold: "the stock never falls below zero",
  justifiedRefusal: "an order is refused only if the stock may be too low",
};

const page = "docs/APPLICATION-TRANSACTIONS.md";

export const oneStatement: Recipe = { sql: readSnippet(page, "stock"), createScenario: createOrders };
export const versionCheck: Recipe = { sql: readSnippet(page, "documents"), createScenario: createEdits };

/** As in the snippet's first row. */
const firstQuantity = 10;

/**
 * The statement isn't idempotent, so a client that loses its connection doesn't retry, and its change may or may not
 * have happened.
 */
function createOrders([take = []]: readonly string[][], rng: Rng): Scenario {
  const changes = { done: [] as number[], unknown: [] as number[], refused: [] as number[] };

  function* change(statements: readonly string[], difference: number): Script {
    const reply = yield* attempt(execute(statements, { id: 1, wanted: -difference }));
    if (reply === undefined) changes.unknown.push(difference);
    else changes[reply.rowCount > 0 ? "done" : "refused"].push(difference);
  }

  function* judge(): Script {
    const { quantity } = (yield "SELECT quantity FROM stock WHERE id = 1").rows[0];
    const evidence = { quantity, ...changes };
    requireRule(lostUpdateRules.notOversold, quantity >= 0, evidence);

    const possibleQuantities = changes.unknown.reduce(
      (quantities, difference) => quantities.flatMap((before) => [before, before + difference]),
      [firstQuantity + sum(changes.done)],
    );
    requireRule(lostUpdateRules.kept, possibleQuantities.includes(quantity), evidence);

    const lowestQuantity = firstQuantity + sum([...changes.done, ...changes.unknown].filter((taken) => taken < 0));
    const wereAllShort = changes.refused.every((difference) => lowestQuantity + difference < 0);
    requireRule(lostUpdateRules.justifiedRefusal, wereAllShort, evidence);
  }

  const buyers = rng.list(3, (index) => [`buyer ${index + 1}`, change(take, -rng.oneOf([2, 5, 8]))]);
  const supplier = change(["UPDATE stock SET quantity = quantity + 1 WHERE id = 1"], 1);
  return { clients: { ...Object.fromEntries(buyers), supplier }, judge: judge() };
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}

/** Each editor appends its letter. Its duplicate makes the same edit, and both stop once they find the letter there. */
function createEdits([read = [], write = []]: readonly string[][], rng: Rng): Scenario {
  const letters = ["a", "b", "c"].slice(0, rng.oneOf([2, 3]));

  function* edit(letter: string): Script {
    for (;;) {
      const [{ body, version }] = (yield* retry(() => execute(read, { id: 1 }))).rows;
      if (body.includes(letter)) return;

      const reply = yield* attempt(execute(write, { id: 1, body: body + letter, version }));
      if (reply !== undefined && reply.rowCount > 0) return;
    }
  }

  function* judge(): Script {
    const { body } = (yield "SELECT body FROM documents WHERE id = 1").rows[0];
    requireRule(lostUpdateRules.kept, [...body].sort().join() === letters.join(), { letters, body });
  }

  const editors = Object.fromEntries(letters.map((letter) => [`editor ${letter}`, edit(letter)]));
  const neighbor = writeOnce("INSERT INTO documents VALUES (2, 'z', 1)");
  return { clients: { ...editors, duplicate: edit("a"), neighbor }, judge: judge() };
}
