/** Any node crashes, several times in one run, at any effect, and may restart. */
import { requirement } from "@workbook/grading";
import { eventually, none } from "@workbook/harness";
import { allYes, assignments, drawVoters, everybody, everybodyUpDecidesButForTotalFailure } from "@workbook/properties";
import { calm, constant, uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { halfway, termination, threePhaseCommit } from "#given/cluster.ts";
import { bound, everyRule, network, promises, situations, whoeverIsLeft } from "../test/demands.ts";
import { electionWithoutCoordinator, uncertainArePreCommitted } from "../test/election.ts";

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

const steady = { ...calm, sleepMs: 0 };

/** A situation with many others. The last one is in its second state. All the rest are in the first one, and some of them crash. */
function amongScripted(names: string[], { own, others: pair, outcome }: (typeof situations)[number]) {
  const others = names.map((_, index) => pair[index === names.length - 1 ? 1 : 0]!);
  const crash = Object.fromEntries(names.slice(1, -1).map((id) => [id, 0.3]));
  const told = others.includes("committed") || others.includes("aborted") ? [] : names.slice(-1);
  return {
    cluster: termination({ own, others, names: ["p0", ...names] }),
    faults: { ...steady, crash, outage: constant(Infinity) },
    always: [uncertainArePreCommitted],
    eventually: [everybody(eventually, outcome, ["p0", ...told])],
  };
}

requirement(
  "in a random sample of runs, many participants all decide, and decide alike",
  { id: "sample", points: 5, concept: "recovery procedures", mistake: "asks-once-after-a-restart", hint: "recovery" },
  async ({ storm }) => {
    const faults = { ...steady, crash: 0.2, outage: uniform(1, 1_000), atMost: { crashes: 5 } };
    const result = await storm({
      clusters: 48,
      latency: uniform(0, 1),
      faults,
      stormMs: 2_000,
      healingMs: 8_000,
      draw: (dice) => {
        const kind = dice.inTurn(["none", "scripted", "total", "halfway", "coordinator", "any"] as const);
        const crowd = kind === "none" || kind === "scripted" ? 70 : 12;
        const voters = drawVoters(dice, kind === "any" || kind === "total" ? 6 : 10, crowd);
        const { names } = voters;
        if (kind === "scripted") return amongScripted(names, dice.isCrowd ? situations[6]! : dice.oneOf(situations));
        const outage = dice.oneOf([faults.outage, faults.outage, constant(Infinity)]);
        if (kind === "halfway") {
          // The coordinator has told the first participant alone, and is gone. Any number of participants follow it.
          const crash = Object.fromEntries(names.map((id) => [id, id === names[0] ? 0.02 : 0.3]));
          return {
            cluster: halfway({ participants: names.length, names }),
            faults: { ...steady, crash, outage, sparesStarts: true },
            always: [...promises(allYes(names.length)).always, electionWithoutCoordinator],
            eventually: [everybodyUpDecidesButForTotalFailure(eventually, names)],
          };
        }
        const asked = { cluster: threePhaseCommit(voters), ...everyRule(voters, kind === "total" ? "any" : kind) };
        // In a total failure, every node crashes in its first round. They may all ask for ever, so the run ends soon.
        const all = { ...faults, crash: 100, sparesStarts: true, atMost: { crashes: names.length + 1 } };
        if (kind === "total") return { ...asked, faults: all, healingMs: 2_000, eventually: [] };
        const crash = { none: 0, coordinator: { coordinator: 2 / names.length }, any: dice.oneOf([0.05, 0.2]) }[kind];
        return { ...asked, faults: { ...faults, crash, outage } };
      },
    });
    expect(result).toHold();
  },
);
