/** The hidden requirements: the saga guarantee with the most faults, and the rules that recovery depends on. */
import { requirement } from "@workbook/grading";
import { lookalike } from "@workbook/harness";
import { logHoldsAtMost } from "@workbook/properties";
import { calm, type Dice, uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { purchasesOf } from "#given/client.ts";
import { type Environment, market } from "#given/cluster.ts";
import { stepsOf } from "#given/plan.ts";
import { askOf, askTheBusy, askThroughLosses, coordinatorFaults } from "../test/demands.ts";
import { environments, guaranteeOf } from "../test/order-properties.ts";

const isShort = (environment: Environment) => [logHoldsAtMost("coordinator", recordsOf(environment))];

/** Orders with a long way to the pivot, with a long way after it, or many orders at once. */
function draw(dice: Dice) {
  const many = dice.inTurn(["book", "order", "parcel"]);
  const names = (stem: string, least: number, first = dice.below(10)) => {
    const count = stem === many ? dice.size(8, 20) : least + dice.below(2);
    const rising = dice.list(count, (nth) => lookalike(stem, first + nth));
    return dice.oneOf([rising, rising.toReversed()]);
  };
  const basket = { reserves: names("book", 0), ships: names("parcel", 0), deposit: dice.inTurn([false, true]) };
  const all = environments([many === "order" && dice.happens(0.5) ? "ship-decides" : basket], dice.below(20));
  const environment = dice.oneOf(many === "parcel" ? [all[0]!] : [all.at(-1)!, dice.oneOf(all)]);
  // These two names need a separator before the number of a step.
  const purchases = purchasesOf(many === "book" ? ["order-1", "order-11"] : names("order", 1), names("client", 1));
  const { guarantee, truthful, named, ends, wordOfEnd } = guaranteeOf(environment, purchases);
  // After a fault, a saga may turn back although no step is refused.
  const most = recordsOf(environment.refuses === "none" ? all.at(-1)! : environment);
  const crash = Object.fromEntries(purchases.map(({ coordinator }) => [coordinator, 0.1]));
  const drop = dice.oneOf([0, 0.3]);
  return {
    cluster: market({ ...environment, purchases }),
    faults: { ...calm, crash, drop, slow: 0.3, outage: uniform(1, 1_000) },
    always: [guarantee, truthful, named, ...purchases.map(({ coordinator }) => logHoldsAtMost(coordinator, most))],
    eventually: drop === 0 ? [ends, wordOfEnd] : [ends],
  };
}

requirement(
  "every saga ends as T1 … Tn or T1 … Tj Cj … C1, despite a refusal, two crashes and two calls without an answer",
  {
    id: "guarantee",
    points: 20,
    concept: "saga orchestrator",
    mistake: "logs-completion-before-the-reply",
    hint: "before-or-after",
  },
  async (tools) => {
    await askOf(tools, environments(["ship-decides"], 1), coordinatorFaults(2, 2));
    // The pause between two attempts may double each time.
    expect(await tools.storm({ clusters: 24, healingMs: 31_536_000_000, draw })).toHold();
  },
);

requirement(
  "the coordinator repeats a compensation until it is done, also after a crash",
  { id: "persists", points: 5, concept: "compensation", mistake: "gives-up-going-back", hint: "the-way-back" },
  async (tools) => {
    await askOf(tools, environments(["ship-decides", "two-items"], 2), coordinatorFaults(1, 1));
    await askTheBusy(tools);
  },
);

requirement(
  "the log holds only what a restart needs: a repeated request adds no record",
  { id: "log", points: 5, concept: "write-ahead log", mistake: "logs-every-attempt", hint: "the-saga-log" },
  async (tools) => {
    await askTheBusy(tools, isShort);
    await askThroughLosses(tools, isShort);
  },
);

/** The most records: begin and end of the saga, of each step, and of each compensation; and one for turning back. [GMS87] */
function recordsOf({ plan, refuses }: Environment): number {
  const steps = stepsOf(plan);
  const compensations = steps.findIndex(({ name }) => name === refuses);
  return 2 + 2 * steps.length + (compensations < 0 ? 0 : 2 * compensations + 1);
}
