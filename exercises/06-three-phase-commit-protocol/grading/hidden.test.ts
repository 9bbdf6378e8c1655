/** Any node crashes, several times in one run, at any effect, and may restart. */
import { requirement } from "@workbook/grading";
import { none } from "@workbook/harness";
import { allYes, assignments } from "@workbook/properties";
import { uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { halfway, threePhaseCommit } from "#given/cluster.ts";
import { bound, commitProperties, network, whoeverIsLeft } from "../test/properties.ts";
import { crashRecovery, scenarios } from "./scenarios.ts";

/** Three crashes of any nodes. With three participants, late messages would multiply the states. */
const cascades = {
  "two participants with any votes": { voteLists: assignments(2), restarts: 2, deliverAfterRestart: true },
  "three participants that vote Yes": { voteLists: [allYes(3)], restarts: 1, deliverAfterRestart: false },
};

/**
 * The crashes after the coordinator has pre-committed only p1 and disappeared. A restarted participant can then be the
 * only node that is up, and what it has heard may be out of date.
 */
const crashesWithoutCoordinator = {
  "two participants restart twice each": { p1: 2, p2: 2 },
  "three participants restart once each": { p1: 1, p2: 1, p3: 1 },
};

requirement(
  "all decisions agree after several crashes, including crashes of leaders and restarted nodes",
  { id: "cascade", points: 20, concept: "non-blocking commit", mutant: "skips-the-uncertain", hint: "who-leads" },
  async ({ explore }) => {
    for (const { voteLists, restarts, deliverAfterRestart } of Object.values(cascades)) {
      const conditions = { network, faults: { ...none, crashes: 3, restarts }, deliverAfterRestart, bound } as const;
      for (const votes of voteLists)
        expect(await explore(threePhaseCommit({ votes }), { ...conditions, ...commitProperties(votes) })).toHold();
    }

    for (const crashes of Object.values(crashesWithoutCoordinator)) {
      const participants = Object.keys(crashes).length;
      const result = await explore(halfway({ participants }), {
        network,
        faults: { ...none, crashes, restarts: crashes },
        bound,
        always: commitProperties(allYes(participants)).always,
        sometimes: [whoeverIsLeft("commit"), whoeverIsLeft("abort")],
      });
      expect(result).toHold();
    }
  },
);

requirement(
  "under fuzzing, all nodes of a large cluster reach the same decision",
  { id: "sample", points: 5, concept: "recovery procedures", mutant: "asks-once-after-a-restart", hint: "recovery" },
  async ({ fuzz }) => {
    const times = { latency: uniform(0, 1), faultsMs: 2_000, healingMs: 8_000 };
    const result = await fuzz({ clusters: 48, ...times, faults: crashRecovery, scenarios });
    expect(result).toHold();
  },
);
