/**
 * The requirements that you can read while you work. The hidden ones add dead letters, and many concurrent sagas.
 *
 * `orders` runs your orchestrator with a provided client, services and operator. There is one saga per "fate": all goes
 * "well", a step is "refused", or a command is "poisoned", so that every attempt at it fails and the saga ends as a
 * dead letter to the operator. The client asks for the status `inquiries` times.
 *
 * `explore` checks every schedule within a fault budget: `always` must hold in every state, `sometimes` in at least one
 * run, and `eventually` by the end of every run. A "multiset" network delivers each message once, in any order, unless
 * a fault interferes. `crashes(n)` lets your orchestrator crash and restart n times, and `early(n)` lets n of its
 * timers fire while a message is still in flight.
 */
import { type RequirementTools, requirement } from "@workbook/grading";
import { eventually, type Goal, none, sometimes } from "@workbook/harness";
import { calm } from "@workbook/simulator";
import { expect } from "vitest";
import { orders, patience } from "#given/cluster.ts";
import type { Fate } from "#given/fate.ts";
import { maxAttempts } from "#given/retry.ts";
import { capped, triesAll } from "./chances.ts";
import { deadLetters, overIsOver, everyPoisonedSagaIsLeft as poisonedSagasReachOperator } from "./dead-letters.ts";
import { crashes, early, healingMs, poisoned } from "./faults.ts";
import { backsOff, pausesBeforeRetry } from "./pauses.ts";
import { resumesTogether } from "./resumption.ts";
import { safety } from "./safety.ts";
import { allEndAsFated, completes, endsAsFated, goesBack, sideBySide } from "./saga-effects.ts";
import { isSaid } from "./statuses.ts";

/** The outcome that some run must reach for this fate. `goesBack` takes the number of steps that get compensated. */
function endOf(fate: Fate): Goal[] {
  if (fate === "well") return [completes(sometimes)];
  if (fate === "charge refused") return [goesBack(sometimes, 1)];
  return fate === "ship refused" ? [goesBack(sometimes, 2)] : [];
}

requirement(
  "the orchestrator sends a saga's commands in sequence, each after the previous one is done",
  { id: "in-order", points: 10, concept: "central coordinator", mutant: "commands-all-at-once", hint: "the-table" },
  async ({ explore }) => {
    const result = await explore(orders({ fates: ["well"], inquiries: 0 }), {
      network: "multiset",
      faults: none,
      always: safety(["well"]),
      sometimes: [completes(sometimes)],
      eventually: [allEndAsFated(["well"])],
    });
    expect(result).toHold();

    // Each of two sagas keeps its own state, and a duplicate of inventory's reply doesn't count for another command.
    for (const { fates, faults } of [
      { fates: ["well", "well"], faults: none },
      { fates: ["well"], faults: { ...none, duplicates: { "inventory->orchestrator": 1 } } },
    ] as const) {
      const properties = { always: safety(fates), eventually: [allEndAsFated(fates)] };
      expect(await explore(orders({ fates, inquiries: 0 }), { network: "multiset", faults, ...properties })).toHold();
    }
  },
);

requirement(
  "when a service rejects a step, the completed steps are compensated in reverse",
  { id: "turns-back", points: 10, concept: "compensation", mutant: "compensates-forward", hint: "the-way-back" },
  async ({ explore }) => {
    for (const [completedSteps, fate] of (["reserve refused", "charge refused", "ship refused"] as const).entries()) {
      const result = await explore(orders({ fates: [fate], inquiries: 0 }), {
        network: "multiset",
        faults: none,
        always: safety([fate]),
        sometimes: completedSteps > 0 ? [goesBack(sometimes, completedSteps)] : [],
        eventually: [allEndAsFated([fate])],
      });
      expect(result).toHold();
    }
  },
);

requirement(
  "a saga that has begun still finishes if the orchestrator crashes between any two effects",
  { id: "durable", points: 15, concept: "failure recovery", mutant: "forgets-the-saga", hint: "the-log" },
  async ({ explore }) => {
    for (const fate of ["well", "reserve refused", "charge refused", "ship refused"] as const) {
      const result = await explore(orders({ fates: [fate], inquiries: 0 }), {
        network: "multiset",
        faults: crashes(2),
        always: safety([fate], crashes(2)),
        sometimes: endOf(fate),
        eventually: [endsAsFated([fate])],
      });
      expect(result).toHold();
    }

    const fates = ["well", "well"] as const;
    const both = await explore(orders({ fates, inquiries: 0 }), {
      network: "multiset",
      faults: crashes(1),
      deliverAfterRestart: false,
      always: safety(fates, crashes(1)),
      eventually: [endsAsFated(fates)],
    });
    expect(both).toHold();
  },
);

requirement(
  "a reply that's duplicated, late, or for a finished step changes nothing",
  { id: "replies", points: 20, concept: "message retries", mutant: "trusts-a-replys-order", hint: "whose-reply" },
  async ({ explore }) => {
    const faults = { ...crashes(1), ...early(2), duplicates: 2 };
    for (const fate of ["well", "reserve refused", "charge refused", "ship refused"] as const) {
      const result = await explore(orders({ fates: [fate], inquiries: 0 }), {
        network: "multiset",
        faults,
        always: safety([fate], faults),
        sometimes: endOf(fate),
        eventually: [endsAsFated([fate])],
      });
      expect(result).toHold();
    }
  },
);

/** A duplicate `begin` must return the saga's current status. Each status listed here must come back in some run. */
const repeatedBegins = [
  { fate: "charge refused", statuses: ["compensating", "compensated"] },
  { fate: "well", statuses: ["completed"] },
  { fate: "release poisoned", statuses: ["compensating"] },
] as const;

/** A duplicate `begin` returns the true status after a restart too, however the saga ends. */
async function checkBeginAfterRestart({ explore }: RequirementTools): Promise<void> {
  for (const fate of ["well", "reserve refused", "reserve poisoned"] as const) {
    const result = await explore(orders({ fates: [fate], inquiries: 2, by: "begin" }), {
      network: "multiset",
      faults: crashes(1),
      always: safety([fate], crashes(1)),
    });
    expect(result).toHold();
  }
}

requirement(
  "the status that a client receives is always true",
  { id: "status", points: 10, concept: "state machine", mutant: "stores-after-commanding", hint: "the-status" },
  async (tools) => {
    const { explore } = tools;

    // A crash loses the messages that are in flight to the orchestrator, so only a second inquiry can arrive right
    // after a restart.
    for (const { fate, inquiries, faults, statuses } of [
      {
        fate: "well",
        inquiries: 1,
        faults: { ...crashes(1), ...early(2), duplicates: 2 },
        statuses: ["unknown", "running", "completed"],
      },
      { fate: "well", inquiries: 2, faults: crashes(1), statuses: ["running", "completed"] },
      {
        fate: "charge refused",
        inquiries: 2,
        faults: { ...crashes(1), ...early(1), duplicates: 1 },
        statuses: ["running", "compensating", "compensated"],
      },
      { fate: "ship refused", inquiries: 1, faults: crashes(1), statuses: ["running", "compensating", "compensated"] },
      // This saga has nothing to undo, but a crash still mustn't take back its status.
      { fate: "reserve refused", inquiries: 2, faults: crashes(1), statuses: [] },
      // The orchestrator may compensate a step that took effect but was never answered.
      { fate: "well", inquiries: 1, faults: { ...none, ...early(maxAttempts) }, statuses: ["running", "completed"] },
      { fate: "reserve poisoned", inquiries: 2, faults: crashes(1), statuses: ["running", "dead"] },
    ] as const) {
      const result = await explore(orders({ fates: [fate], inquiries }), {
        network: "multiset",
        faults,
        always: safety([fate], faults),
        sometimes: statuses.map(isSaid),
      });
      expect(result).toHold();
    }

    for (const { fate, statuses } of repeatedBegins) {
      const result = await explore(orders({ fates: [fate], inquiries: 1, by: "begin" }), {
        network: "multiset",
        faults: none,
        always: safety([fate]),
        sometimes: statuses.map(isSaid),
      });
      expect(result).toHold();
    }

    // The inquiry may arrive before the first `begin`.
    const earlyInquiry = await explore(orders({ fates: ["well"], inquiries: 1 }), {
      network: "multiset",
      faults: none,
      always: safety(["well"]),
      sometimes: [isSaid("unknown")],
      eventually: [allEndAsFated(["well"])],
    });
    expect(earlyInquiry).toHold();

    await checkBeginAfterRestart(tools);
  },
);

requirement(
  "the pause after each attempt is long enough, and the required pause doubles each time",
  { id: "back-off", points: 5, concept: "message retries", mutant: "pauses-always-as-long", hint: "how-patient" },
  async ({ simulate }) => {
    // `explore` has no clock, so pauses are measured in simulations. `patience` starts two sagas `everyMs` apart. These
    // two runs come first because they give the shortest counterexamples: the sagas either don't overlap at all, or
    // overlap from the start.
    for (const everyMs of [10_000, 300]) {
      const options = { seeds: 1, latency: { kind: "constant", ms: 5 }, faults: calm, healingMs } as const;
      expect(
        await simulate(patience({ fate: "reserve poisoned", everyMs }), { ...options, always: [backsOff] }),
      ).toHold();
    }

    // Without faults, both poisoned sagas must end as dead letters. With lost replies they needn't: your orchestrator
    // may compensate an earlier, unanswered step and never get to the poisoned command.
    const lostReplies = { "inventory->orchestrator": 1, "payment->orchestrator": 1 };
    for (const { seeds, faults, ends } of [
      { seeds: 1, faults: calm, ends: [deadLetters(eventually, 2)] },
      { seeds: 10, faults: { ...calm, drop: lostReplies }, ends: [] },
    ])
      for (const fate of poisoned) {
        const result = await simulate(patience({ fate }), {
          seeds,
          // All messages take equally long, so commands arrive at the same intervals at which they were sent.
          latency: { kind: "constant", ms: 5 },
          faults,
          healingMs,
          always: [...safety([fate]), backsOff],
          sometimes: [triesAll],
          eventually: ends,
        });
        expect(result).toHold();
      }
  },
);

/** Every command is retried after a pause and then given up, and silence leads to a retry just as `stumbled` does. */
async function checkRetries({ explore }: RequirementTools): Promise<void> {
  for (const fate of [...poisoned, "ship poisoned"] as const) {
    const result = await explore(orders({ fates: [fate], inquiries: 0 }), {
      network: "multiset",
      faults: none,
      always: [...safety([fate]), pausesBeforeRetry],
      eventually: [allEndAsFated([fate]), poisonedSagasReachOperator([fate])],
    });
    expect(result).toHold();
  }

  const silent = await explore(orders({ fates: ["well"], inquiries: 0 }), {
    network: "multiset",
    faults: { ...none, drops: { "payment->orchestrator": 1 } },
    always: safety(["well"]),
    eventually: [allEndAsFated(["well"])],
  });
  expect(silent).toHold();

  // An attempt counts even if its reply is lost.
  const alwaysSilent = await explore(orders({ fates: ["well"], inquiries: 0 }), {
    network: "multiset",
    faults: { ...none, drops: { "inventory->orchestrator": maxAttempts } },
    always: [capped],
  });
  expect(alwaysSilent).toHold();
}

/** A crash loses the client's second `begin`, so its retry can find the saga dead. That mustn't start it again. */
async function checkBeginWhenDead({ explore }: RequirementTools): Promise<void> {
  const result = await explore(orders({ fates: ["reserve poisoned"], inquiries: 1, by: "begin" }), {
    network: "multiset",
    faults: crashes(1),
    always: [overIsOver],
  });
  expect(result).toHold();
}

/** A restarted orchestrator retries a compensation too, and its dead letter survives the crash. */
async function checkCompensationAfterRestart({ explore }: RequirementTools): Promise<void> {
  for (const fate of ["refund poisoned", "release poisoned"] as const) {
    const result = await explore(orders({ fates: [fate], inquiries: 0 }), {
      network: "multiset",
      faults: crashes(1),
      always: safety([fate], crashes(1)),
      eventually: [poisonedSagasReachOperator([fate])],
    });
    expect(result).toHold();
  }
}

requirement(
  "a stuck saga doesn't block any other saga",
  { id: "apart", points: 5, concept: "central coordinator", mutant: "one-saga-at-a-time", hint: "many-sagas" },
  async (tools) => {
    const { explore } = tools;
    for (const { other, faults, end } of [
      { other: "charge poisoned", faults: none, end: allEndAsFated },
      { other: "charge refused", faults: none, end: allEndAsFated },
      // A crash can lose a `begin`, and then this saga does not begin.
      { other: "charge poisoned", faults: crashes(1), end: endsAsFated },
    ] as const) {
      const fates = [other, "well"] as const;
      const result = await explore(orders({ fates, inquiries: 0 }), {
        network: "multiset",
        faults,
        // A late `begin` would start a saga after the restart, which `resumesTogether` can't tell from resuming it.
        deliverAfterRestart: false,
        always: safety(fates, faults),
        sometimes: [completes(sometimes), sideBySide, ...(faults === none ? [] : [resumesTogether])],
        eventually: [end(fates), poisonedSagasReachOperator(fates)],
      });
      expect(result).toHold();
    }

    // Above, the healthy saga always ends before the poisoned one runs out of attempts. It takes two poisoned sagas for
    // a restart to find one dead and the other still running.
    const bothStuck = ["reserve poisoned", "charge poisoned"] as const;
    const result = await explore(orders({ fates: bothStuck, inquiries: 0 }), {
      network: "multiset",
      faults: crashes(1),
      always: safety(bothStuck, crashes(1)),
      eventually: [poisonedSagasReachOperator(bothStuck)],
    });
    expect(result).toHold();

    await checkRetries(tools);
    await checkCompensationAfterRestart(tools);
    await checkBeginWhenDead(tools);
  },
);
