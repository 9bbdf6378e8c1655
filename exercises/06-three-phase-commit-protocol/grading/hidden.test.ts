/** Any node crashes, several times in one run, at any effect, and may restart. */
import { requirement } from "@workbook/grading";
import { eventually, none } from "@workbook/harness";
import { agreement, allYes, assignments, drawVotes, everybodyUpDecidesButForTotalFailure } from "@workbook/properties";
import { calm, uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { halfway, termination, threePhaseCommit } from "#given/cluster.ts";
import { bound, network, promises, whoeverIsLeft } from "../test/demands.ts";
import { electionRules, electionWithoutCoordinator, uncertainArePreCommitted } from "../test/election.ts";

requirement(
  "after several crashes, of leaders and of restarted nodes too, all decisions agree",
  {
    id: "cascade",
    points: 20,
    concept: "non-blocking commit",
    mistake: "skips-the-uncertain",
    hint: "who-leads",
  },
  async ({ explore }) => {
    for (const [votes, restarts] of [...assignments(2).map((two) => [two, 2] as const), [allYes(3), 1] as const]) {
      const faults = { ...none, crashes: 3, restarts };
      expect(await explore(threePhaseCommit({ votes }), { network, faults, bound, ...promises(votes) })).toHold();
    }
    // The coordinator is gone, too. So a restarted participant can be the only node that is up, and what it has heard may be out of date.
    for (const crashes of [
      { p1: 2, p2: 2 },
      { p1: 1, p2: 1, p3: 1 },
    ]) {
      const participants = Object.keys(crashes).length;
      const alone = await explore(halfway({ participants }), {
        network,
        faults: { ...none, crashes, restarts: crashes },
        bound,
        always: promises(allYes(participants)).always,
        sometimes: [whoeverIsLeft("commit"), whoeverIsLeft("abort")],
      });
      expect(alone).toHold();
    }
  },
);

requirement(
  "in a random sample of runs, up to six participants all decide, and decide alike",
  {
    id: "sample",
    points: 5,
    concept: "recovery procedures",
    mistake: "asks-once-after-a-restart",
    hint: "recovery",
  },
  async ({ storm }) => {
    const steady = { ...calm, sleepMs: 0 };
    const faults = { ...steady, crash: 0.2, outage: uniform(1, 1_000), atMost: { crashes: 5 } };
    const result = await storm({
      clusters: 60,
      latency: uniform(0, 1),
      faults,
      stormMs: 2_000,
      healingMs: 8_000,
      draw: (dice) => {
        const votes = drawVotes(dice, 6, 12);
        const always = [...promises(votes).always, electionRules];
        const decides = everybodyUpDecidesButForTotalFailure(eventually);
        if (!dice.isCrowd) return { cluster: threePhaseCommit({ votes }), always, eventually: [decides] };
        // The coordinator of a crowd has told p1 alone, and is gone. The others never ask, or any number of them follow it.
        const ids = votes.map((_, index) => `p${index + 1}`);
        const alone = termination({ own: "preCommitted", others: ids.slice(1).map(() => "uncertain") });
        if (dice.inTurn([true, false, false, false]))
          return { cluster: alone, always: [uncertainArePreCommitted], faults: steady };
        const crowd = halfway({ participants: ids.length });
        const crash = Object.fromEntries(ids.map((id) => [id, id === "p1" ? 0.02 : 0.3]));
        return { cluster: crowd, always: [agreement, electionWithoutCoordinator], faults: { ...steady, crash } };
      },
    });
    expect(result).toHold();
  },
);
