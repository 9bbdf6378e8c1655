/**
 * The requirements that you can read while you work. The hidden ones check the same properties with more faults.
 *
 * `order` runs your coordinator between a provided client and provided services. A plan lists the saga's steps
 * (`given/plan.ts`). Its pivot is the step after which nothing may be compensated, such as `ship` in "ship-decides".
 * `environments` pairs each plan with each step that a service may reject (`refuses`), and with "none".
 *
 * `explore` checks every schedule within a fault budget: `always` must hold in every state, `sometimes` in at least one
 * run, and `eventually` by the end of every run. A "multiset" network delivers each message once, in any order, unless
 * a fault interferes.
 *
 * Three invariants recur: steps run in order and are compensated in reverse (`guarantee`), and the client is told the
 * true outcome (`truthful`) under the right saga name (`named`). `end` is the outcome expected without faults, while
 * `ends` accepts either outcome. `checkOrders` explores with all five.
 */
import { requirement } from "@workbook/grading";
import { none } from "@workbook/harness";
import { expect } from "vitest";
import { order, twoOrders } from "#given/cluster.ts";
import { bothComplete, environments, guaranteeOf } from "./order-properties.ts";
import { checkEndlessBusy, checkEndlessLosses, checkOrders, coordinatorFaults, logLimit } from "./properties.ts";

const everyPlan = ["ship-decides", "charge-decides", "two-items"] as const;

/** Your coordinator crashes and restarts, and its timers fire early, while a message is still in flight. */
const faultsOf = ({ crashes = 0, earlyTimeouts = 0 }) => coordinatorFaults(crashes, earlyTimeouts);

requirement(
  "without failures, every step runs in sequence and the client learns that the saga completed",
  {
    id: "completes",
    points: 10,
    concept: "saga orchestrator",
    mutant: "asks-everybody-at-once",
    hint: "the-way-forward",
  },
  async ({ explore }) => {
    for (const environment of environments(everyPlan).filter(({ refuses }) => refuses === "none")) {
      const { guarantee, truthful, named, end, completes, isTold } = guaranteeOf(environment);
      const result = await explore(order(environment), {
        network: "multiset",
        faults: none,
        always: [guarantee, truthful, named],
        sometimes: [end],
        eventually: [completes, isTold("completed")],
      });
      expect(result).toHold();
    }
  },
);

requirement(
  "when a step is rejected, the earlier steps are compensated in reverse and the client learns that the saga was compensated",
  { id: "goes-back", points: 10, concept: "rollback", mutant: "compensates-forward", hint: "the-way-back" },
  async ({ explore }) => {
    for (const environment of environments(everyPlan).filter(({ refuses }) => refuses !== "none")) {
      const { guarantee, truthful, named, end, ends, isTold } = guaranteeOf(environment);
      const result = await explore(order(environment), {
        network: "multiset",
        faults: none,
        always: [guarantee, truthful, named],
        sometimes: [end],
        eventually: [ends, isTold("compensated")],
      });
      expect(result).toHold();
    }
  },
);

requirement(
  "a saga that has begun still finishes if its coordinator crashes and restarts",
  { id: "recovers", points: 10, concept: "failure recovery", mutant: "begins-before-it-logs", hint: "the-saga-log" },
  async ({ explore }) => {
    for (const environment of environments(everyPlan)) {
      const { guarantee, truthful, named, end, ends, wordOfEnd } = guaranteeOf(environment);
      const result = await explore(order(environment), {
        network: "multiset",
        faults: { ...none, crashes: { coordinator: 1 }, restarts: { coordinator: 1 } },
        always: [guarantee, truthful, named],
        sometimes: [end],
        eventually: [ends, wordOfEnd],
      });
      expect(result).toHold();
    }
  },
);

requirement(
  "after a timeout, the coordinator retries or compensates the step instead of assuming an outcome",
  { id: "indefinite", points: 15, concept: "timeout handling", mutant: "takes-silence-for-a-no", hint: "no-answer" },
  async (tools) => {
    const all = environments(["ship-decides", "charge-decides"]);
    await checkOrders(tools, all, faultsOf({ earlyTimeouts: 4 }));
    await checkOrders(tools, all, { ...none, drops: 1 });
    await checkOrders(tools, all, { ...faultsOf({ crashes: 1 }), drops: 1 });
    await checkEndlessLosses(tools);
  },
);

requirement(
  "each step has its own idempotency key, which stays the same after a restart",
  { id: "keys", points: 10, concept: "saga_id + step_id", mutant: "new-keys-after-a-restart", hint: "whose-key" },
  async (tools) => {
    // Both reservations go to the same service. If they share a key, it takes the second one for a duplicate.
    await checkOrders(tools, environments(["two-items"]), faultsOf({ crashes: 1, earlyTimeouts: 1 }));

    // The same happens to two orders if the key leaves out the saga's name.
    const plan = "ship-decides";
    const environment = { plan, refuses: "none", busy: 0 } as const;
    const options = { network: "multiset", faults: none, eventually: [bothComplete(plan)] } as const;
    expect(await tools.explore(twoOrders(environment), options)).toHold();
  },
);

requirement(
  "once the pivot succeeds, the saga completes all its steps",
  { id: "pivot", points: 10, concept: "saga orchestrator", mutant: "goes-back-after-the-pivot", hint: "the-pivot" },
  async (tools) => {
    for (const busy of [1, 2])
      await checkOrders(tools, environments(["charge-decides"], busy), faultsOf({ crashes: 2, earlyTimeouts: 1 }));

    // However often a service is busy, the coordinator retries, and its log stays within the limit.
    await checkEndlessBusy(tools, logLimit);

    // The retry that follows a `busy` can be lost like any other request, and so can its reply.
    await checkOrders(tools, environments(["ship-decides", "charge-decides"], 1), { ...none, drops: 1 });
  },
);

requirement(
  "the client learns the saga's outcome, which is true and stays true",
  { id: "told", points: 5, concept: "eventual consistency", mutant: "tells-too-early", hint: "the-end" },
  (tools) =>
    checkOrders(
      tools,
      environments(["ship-decides", "charge-decides"]),
      faultsOf({ crashes: 2, earlyTimeouts: 1 }),
      (environment) => {
        const clientLearnsOutcome = guaranteeOf(environment).wordOfEnd;
        return { eventually: [clientLearnsOutcome] };
      },
    ),
);
