/** Who pays, audits and phones in each of the checker's clusters. */
import type { NodeId } from "@workbook/harness";
import type { Job } from "./client.ts";

/** Each person's jobs. People work concurrently, unless a job waits for a call. */
export type Plan = Readonly<Record<NodeId, readonly Job[]>>;

type Timing = Omit<Job, "shards" | "payment">;

/**
 * Payment T1 moves $1, T2 moves $2, T3 moves $4, and so on, so a balance tells which payments it includes. The money
 * goes to the last shard. With two, it comes from the first, and otherwise it's a deposit into each.
 */
function pay(number: number, shards: readonly NodeId[], timing?: Timing): Job {
  const amount = 2 ** (number - 1);
  const source = shards.length === 2 ? shards[0] : undefined;
  const changes = shards.toSorted().map((shard) => ({ shard, amount: shard === source ? -amount : amount }));
  return { shards, payment: { tx: `T${number}`, changes }, ...timing };
}

function audit(shards: readonly NodeId[], timing?: Timing): Job {
  return { shards, ...timing };
}

const x = ["x"];
const y = ["y"];
const both = ["x", "y"];
const three = ["x", "y", "z"];

/** The small plans, which are searched exhaustively. */
export const stories = {
  "two-deposits": {
    ann: [pay(1, y, { phones: "bob" })],
    bob: [pay(2, y), audit(y, { after: "ann", isLate: true })],
  },
  "two-transfers": {
    ann: [pay(1, both, { phones: "bob" })],
    bob: [pay(2, ["y", "x"]), audit(both, { after: "ann", isLate: true })],
  },
  // Ann's deposit leaves y with a newer version than x and z, so Bob gets different prepare timestamps.
  "one-shard-ahead": {
    ann: [pay(1, y, { phones: "bob" })],
    bob: [pay(2, three, { after: "ann" }), audit(three, { awaitsQuiet: true }), audit(three, { isLate: true })],
  },
  "audit-after-a-transfer": {
    ann: [pay(1, both, { phones: "bob" })],
    bob: [audit(both, { after: "ann", awaitsQuiet: true })],
  },
  "quiet-audit": {
    ann: [pay(1, both), pay(2, y, { phones: "bob" })],
    bob: [audit(both, { after: "ann", isLate: true }), audit(["y", "x"])],
  },
  "audit-during-commit": {
    ann: [pay(1, both, { phones: "bob", phonesEarly: true })],
    bob: [audit(both, { after: "ann" })],
  },
  race: { ann: [pay(1, both)], bob: [audit(both)] },
  "race-in-reverse": { ann: [pay(1, both)], bob: [audit(["y", "x"])] },
  "race-with-two-audits": {
    ann: [audit(x), pay(1, both)],
    bob: [audit(both)],
  },
  "race-after-a-deposit": { ann: [pay(1, both)], bob: [pay(2, x), audit(both)] },
  "race-after-a-wait": { ann: [pay(1, x), pay(2, both)], bob: [audit(both)] },
  "race-with-a-late-audit": { ann: [pay(1, both)], bob: [pay(2, x), audit(both, { isLate: true })] },
  // Ann's audit pushes her deposit above every clock. An audit that moves up to that timestamp then races a payment.
  "race-after-a-push": {
    ann: [audit(["z"]), pay(1, ["z"], { phones: "bob" }), pay(2, both)],
    bob: [audit(["z", "x", "y"], { after: "ann" })],
  },
  "phone-call": { ann: [pay(1, y, { phones: "bob" })], bob: [audit(y, { after: "ann" })] },
  "call-before-payment": {
    ann: [audit(y, { phones: "bob" })],
    bob: [pay(1, both, { after: "ann" }), audit(x)],
  },
  "own-payment": { ann: [pay(1, y), audit(y)] },
  "pay-and-check": { ann: [pay(1, y), audit(y)], bob: [pay(2, y), audit(y)] },
  gossip: {
    ann: [pay(1, y)],
    bob: [audit(y, { phones: "carol" })],
    carol: [audit(y, { after: "bob" })],
  },
  "gossip-across-shards": {
    ann: [pay(1, both)],
    bob: [audit(x, { phones: "carol" })],
    carol: [audit(y, { after: "bob" })],
  },
  // Bob hears of Ann's deposit before he makes his own, and Carol's audit overlaps both.
  "deposits-in-order": {
    ann: [pay(1, x, { phones: "bob" })],
    bob: [pay(2, y, { after: "ann" })],
    carol: [audit(both)],
  },
  "race-with-a-deposit": { ann: [pay(1, y), pay(2, both)], bob: [audit(both)] },
  "race-with-a-second-audit": { ann: [pay(1, both)], bob: [audit(y), audit(both)] },
  "race-on-three-shards": { ann: [pay(1, three)], bob: [audit(["y", "x", "z"])] },
  "transfer-during-a-wide-audit": { ann: [pay(1, ["x", "z"])], bob: [audit(three)] },
  "payments-on-three-shards": { ann: [pay(1, three)], bob: [pay(2, ["y", "z"])] },
  "quiet-audit-of-three": {
    ann: [pay(1, three, { phones: "bob" })],
    bob: [audit(three, { after: "ann", isLate: true }), audit(x)],
  },
  "quiet-audit-by-the-payer": { ann: [pay(1, both), audit(both, { isLate: true }), audit(y)] },
  "call-after-three-payments": {
    ann: [pay(1, x), pay(2, both), pay(3, ["y", "z"], { phones: "bob" })],
    bob: [audit(three, { after: "ann" })],
  },
  "call-between-audits": { ann: [pay(1, y, { phones: "bob" })], bob: [audit(y), audit(y, { after: "ann" })] },
} satisfies Record<string, Plan>;

/** The name of a small plan. */
export type Story = keyof typeof stories;

/** Amounts double with each payment, so with more of them, a balance would lose its floating-point precision. */
const maxPayments = 48;

/** The lists of shards that a random job can use. */
const shardChoices = [both, ["y", "x"], ["y", "z"], ["z", "x"], ["x", "y", "z"], ["z", "y", "x"], x, y];

/** A large plan, in which the people c1, c2 and so on each have `jobs` jobs on the shards x, y and z. */
export type Rush = { readonly people: number; readonly jobs: number; readonly seed: number };

/** Picks the jobs with the Park-Miller generator. A third of them are payments. */
export function planRush({ people, jobs, seed }: Rush): Plan {
  let state = seed + 1;
  const pickBelow = (limit: number) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % limit;
  };

  let payments = 0;
  const pickJob = () => {
    const shards = shardChoices[pickBelow(shardChoices.length)] ?? both;
    const isAudit = pickBelow(3) > 0;
    if (isAudit || payments === maxPayments) return audit(shards);

    payments += 1;
    return pay(payments, shards);
  };

  const names = Array.from({ length: people }, (_, index) => `c${index + 1}`);
  return Object.fromEntries(names.map((name) => [name, Array.from({ length: jobs }, pickJob)]));
}

/** Ann deposits $1 into both x and y, again and again, while Bob keeps auditing them. */
export function planLongHistory(payments: number): Plan {
  const changes = both.map((shard) => ({ shard, amount: 1 }));
  const deposit = (index: number): Job => ({ shards: both, payment: { tx: `T${index + 1}`, changes } });
  return {
    ann: [...Array.from({ length: payments }, (_, index) => deposit(index)), audit(both)],
    bob: Array.from({ length: payments }, () => audit(both)),
  };
}
