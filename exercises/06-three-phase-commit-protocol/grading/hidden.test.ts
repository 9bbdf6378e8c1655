/**
 * Three-phase commit with recovery, between the learner's coordinator and the learner's participants p1, p2, …, one for
 * each entry of `votes`. When the coordinator crashes, the participants elect a leader that finishes the transaction.
 * Nodes crash, even in the middle of a handler, and may restart. The network is reliable, and no timer fires while a
 * message is in flight.
 *
 * `explore` checks every schedule with up to the given numbers of crashes and restarts. `commitProperties` requires
 * that all nodes decide the same way, that no decision changes, that nobody commits if a vote is No, and that a node
 * forces its Yes and its decision to the log before it acts on them.
 */
import { type RequirementTools, requirement } from "@workbook/grading";
import { none } from "@workbook/harness";
import { allYes, assignments } from "@workbook/properties";
import { uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { halfway, threePhaseCommit } from "#given/cluster.ts";
import { bound, commitProperties, network, whoeverIsLeft } from "../test/properties.ts";
import { crashRecovery, scenarios } from "./scenarios.ts";

/**
 * The searches with three crashes of any nodes. With `deliverAfterRestart`, a message to a crashed node may arrive
 * after its restart instead of being lost. That's off for three participants, where it would multiply the states.
 */
const cascades = {
  "two participants with any votes": { voteLists: assignments(2), restarts: 2, deliverAfterRestart: true },
  "three participants that vote Yes": { voteLists: [allYes(3)], restarts: 1, deliverAfterRestart: false },
};

/** How often each participant may crash and restart in `checkPartialPreCommit`. */
const crashesWithoutCoordinator = {
  "two participants restart twice each": { p1: 2, p2: 2 },
  "three participants restart once each": { p1: 1, p2: 1, p3: 1 },
};

/** Catches a leader that commits before it has pre-committed the others: if it then crashes, the next leader aborts. */
async function checkThreeCrashes({ explore }: RequirementTools): Promise<void> {
  for (const { voteLists, restarts, deliverAfterRestart } of Object.values(cascades)) {
    const conditions = { network, faults: { ...none, crashes: 3, restarts }, deliverAfterRestart, bound } as const;
    for (const votes of voteLists)
      expect(await explore(threePhaseCommit({ votes }), { ...conditions, ...commitProperties(votes) })).toHold();
  }
}

/**
 * In the `halfway` cluster, a provided coordinator sends the pre-commit to p1 only, and then goes silent. A restarted
 * participant may then be the only node that is up, and must not decide from a state that could be out of date.
 */
async function checkPartialPreCommit({ explore }: RequirementTools): Promise<void> {
  for (const crashes of Object.values(crashesWithoutCoordinator)) {
    const participants = Object.keys(crashes).length;
    const result = await explore(halfway({ participants }), {
      network,
      faults: { ...none, crashes, restarts: crashes },
      bound,
      always: commitProperties(allYes(participants)).always,
      // Both outcomes must be possible: in some run a node commits, and in another a node aborts.
      sometimes: [whoeverIsLeft("commit"), whoeverIsLeft("abort")],
    });
    expect(result).toHold();
  }
}

requirement(
  "all decisions agree after several crashes, including crashes of leaders and restarted nodes",
  { id: "cascade", points: 20, concept: "non-blocking commit", mutant: "skips-the-uncertain", hint: "who-leads" },
  async (tools) => {
    await checkThreeCrashes(tools);
    await checkPartialPreCommit(tools);
  },
);

// Random runs, in which the nodes that are up must also decide (see `scenarios.ts`). This catches, for example, a
// restarted participant that asks for the outcome only once.
requirement(
  "under fuzzing, all nodes of a large cluster reach the same decision",
  { id: "sample", points: 5, concept: "recovery procedures", mutant: "asks-once-after-a-restart", hint: "recovery" },
  async ({ fuzz }) => {
    // A message takes up to 1 ms. Nodes crash during the first `faultsMs`, and then have `healingMs` to decide.
    const times = { latency: uniform(0, 1), faultsMs: 2_000, healingMs: 8_000 };
    const result = await fuzz({ clusters: 48, ...times, faults: crashRecovery, scenarios });
    expect(result).toHold();
  },
);
