/** The payment with an idempotency key, against rules 1 and 3 of exercise 14. */
import type { Rng } from "@workbook/simulator";
import { readSnippet } from "./pages.ts";
import { type Recipe, requireRule, type Scenario } from "./recipe.ts";
import { execute, retry, type Script, SqlFailure } from "./script.ts";

export const paymentRules = {
  sameResponse: "the same request always gets the same response",
  oneRequest: "a key belongs to one request, and any other gets a mismatch",
  chargedOnce: "an account is charged once for each payment that was reported as paid, and for no other",
  justifiedRefusal: "a payment is refused only if the money may be missing",
};

type Request = { key: string; account: number; amount: number };
type Exchange = Request & { response: string };

const openAccount = 101;
/** Opened at some point during the run. */
const newAccount = 102;
const openingBalance = 50;
const deposit = 100;
/** The page recommends more than one level. */
const levels = ["READ COMMITTED", "READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"];

export const payment: Recipe = { sql: readSnippet("docs/APPLICATION-TRANSACTIONS.md", "payments"), createScenario };

function createScenario([statements = []]: readonly string[][], rng: Rng): Scenario {
  const begin = `BEGIN ISOLATION LEVEL ${rng.oneOf(levels)}`;
  const transaction = statements.map((statement) => (statement === "BEGIN" ? begin : statement));
  const generateRequest = (key: string) => ({
    key,
    account: rng.happens(0.85) ? openAccount : newAccount,
    amount: rng.oneOf([20, 50, 70]),
  });
  const first = generateRequest("a");
  const second = generateRequest(rng.oneOf(["a", "b", "b"]));
  const exchanges: Exchange[] = [];

  function* send(request: Request): Script {
    exchanges.push({ ...request, response: yield* pay(transaction, request) });
  }

  function* judge(): Script {
    // A duplicate can arrive at any time.
    yield* send(rng.oneOf([first, second]));
    checkResponses(exchanges);

    const { rows } = yield "SELECT id, balance FROM accounts";
    checkMoney(new Map(rows.map(({ id, balance }) => [id, balance])), exchanges);
  }

  return {
    data: `INSERT INTO accounts VALUES (${openAccount}, ${openingBalance})`,
    clients: { first: send(first), duplicate: send(first), second: send(second), bank: addMoney() },
    judge: judge(),
  };
}

/** What the page tells the application to do. An error that calls for no retry tells the customer No. */
function* pay(transaction: readonly string[], request: Request): Script<string> {
  try {
    const { rows } = yield* retry(() => execute(transaction, request));
    const stored = rows.at(-1);
    return stored?.account === request.account && stored.amount === request.amount ? stored.result : "mismatch";
  } catch (error) {
    if (error instanceof SqlFailure) return "refused";
    throw error;
  }
}

/**
 * The unrelated writes: it opens one account, and pays into the other. The new account shows a retry that both are
 * done.
 */
function* addMoney(): Script {
  const depositOnce = `WITH opened AS (INSERT INTO accounts VALUES (${newAccount}, ${deposit}) ON CONFLICT DO NOTHING RETURNING 1)
    UPDATE accounts SET balance = balance + ${deposit} FROM opened WHERE id = ${openAccount}`;
  yield* retry(() => execute([depositOnce]));
}

function isSameRequest(left: Request, right: Request): boolean {
  return left.key === right.key && left.account === right.account && left.amount === right.amount;
}

function checkResponses(exchanges: readonly Exchange[]): void {
  for (const exchange of exchanges) {
    const duplicates = exchanges.filter((other) => isSameRequest(other, exchange));
    const isRepeated = duplicates.every(({ response }) => response === exchange.response);
    requireRule(paymentRules.sameResponse, isRepeated, duplicates);
  }

  for (const { key } of exchanges) {
    const [owner, ...others] = exchanges.filter((other) => other.key === key && other.response !== "mismatch");
    const hasOneOwner = owner !== undefined && others.every((other) => isSameRequest(other, owner));
    requireRule(paymentRules.oneRequest, hasOneOwner, exchanges);
  }
}

function checkMoney(balances: ReadonlyMap<number, number>, exchanges: readonly Exchange[]): void {
  const sumPaid = (account: number) => {
    const paid = exchanges.filter((exchange) => exchange.account === account && exchange.response === "paid");
    const amounts = new Map(paid.map(({ key, amount }) => [key, amount]));
    return [...amounts.values()].reduce((sum, amount) => sum + amount, 0);
  };
  const evidence = { balances: Object.fromEntries(balances), exchanges };

  const lowestBalance = openingBalance - sumPaid(openAccount);
  requireRule(paymentRules.chargedOnce, balances.get(openAccount) === lowestBalance + deposit, evidence);
  requireRule(paymentRules.chargedOnce, balances.get(newAccount) === deposit - sumPaid(newAccount), evidence);

  for (const { account, amount, response } of exchanges) {
    const wasAlwaysCovered = account === openAccount && amount <= lowestBalance;
    requireRule(paymentRules.justifiedRefusal, !(wasAlwaysCovered && response === "refused"), evidence);
  }
}
