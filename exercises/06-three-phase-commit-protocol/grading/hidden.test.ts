/** Any node crashes, several times in one run, at any effect, and may restart. */
import { requirement } from "@workbook/grading";
import { eventually, none } from "@workbook/harness";
import { allYes, assignments, drawVoters, everybodyUpDecidesButForTotalFailure } from "@workbook/properties";
import { calm, constant, uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { halfway, termination, threePhaseCommit } from "#given/cluster.ts";
import { bound, everyRule, network, promises, situations, terminationRules, whoeverIsLeft } from "../test/demands.ts";
import { electionWithoutCoordinator } from "../test/election.ts";

requirement(
  "after several crashes, of leaders and of restarted nodes too, all decisions agree",
  { id: "cascade", points: 20, concept: "non-blocking commit", mistake: "skips-the-uncertain", hint: "who-leads" },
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
  "in a random sample of runs, many participants all decide, and decide alike",
  { id: "sample", points: 5, concept: "recovery procedures", mistake: "asks-once-after-a-restart", hint: "recovery" },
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
        const kind = dice.inTurn(["none", "scripted", "halfway", "none", "coordinator", "any"] as const);
        const { votes, names } = drawVoters(
          dice,
          kind === "any" ? 6 : 10,
          kind === "none" || kind === "scripted" ? 70 : 12,
        );
        if (kind === "scripted") {
          // The second of the other participants keeps its state, at any place. All the rest are like the first.
          const { own, others: pair, outcome } = dice.oneOf(situations);
          const odd = dice.oneOf([names.length - 1, dice.below(names.length)]);
          const others = names.map((_, index) => pair[index === odd ? 1 : 0]!);
          const all = ["first", ...names];
          return {
            cluster: termination({ own, others, names: all }),
            faults: steady,
            ...terminationRules({ own, others, outcome }, all),
          };
        }
        const outage = dice.oneOf([faults.outage, faults.outage, constant(Infinity)]);
        if (kind === "halfway") {
          // The coordinator has told the first participant alone, and is gone. Any number of participants follow it.
          const crash = Object.fromEntries(names.map((id) => [id, dice.oneOf([0.02, 0.02, 0.3])]));
          return {
            cluster: halfway({ participants: names.length, names }),
            faults: { ...steady, crash, outage, sparesStarts: true },
            always: [...promises(allYes(names.length)).always, electionWithoutCoordinator],
            eventually: [everybodyUpDecidesButForTotalFailure(eventually, names)],
          };
        }
        const crash = { none: 0, coordinator: { coordinator: 2 / names.length }, any: dice.oneOf([0.05, 0.2]) }[kind];
        return {
          cluster: threePhaseCommit({ votes, names }),
          faults: { ...faults, crash, outage },
          ...everyRule({ votes, names }, kind),
        };
      },
    });
    expect(result).toHold();
  },
);
