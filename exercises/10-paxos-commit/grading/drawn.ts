/** The clusters of the storm. */
import { eventually } from "@workbook/harness";
import { everybodyDecides, nobodyAborts, nobodyCommits } from "@workbook/properties";
import { calm, type Dice, uniform } from "@workbook/simulator";
import { gone, paxosCommit } from "#given/cluster.ts";
import { consistent, namesOf, outcomes } from "../test/demands.ts";
import { abortIsChosen, ballotsRise } from "../test/leaders.ts";

export const faults = { ...calm, crash: 0.1, drop: 0.6, duplicate: 0.2, partition: 0.02, slow: 0.3 };
const noFaults = { latency: uniform(0, 1), faults: { ...calm, sleepMs: 0 } };

/** Leaders `duel`, perhaps over `split` votes. One leader is `left`, perhaps with `restarts`. Or all is `calm`. A crowd has many of one role. */
const kinds = ["duel", "left", "split", "restarts", "split", "duel", "split", "calm"];
const crowds = ["left votes", "duel acceptors", "left leaders", "calm votes", "left acceptors", "duel votes"];

export function draw(dice: Dice) {
  const [kind, many] = dice.inTurn(dice.isCrowd ? crowds : kinds).split(" ");
  const size = (role: string, usual: number, crowd = 12) =>
    role === many ? Math.min(dice.size(0, crowd), 150) : usual;
  const refuses = kind === "split" || kind === "calm" ? 0 : dice.oneOf([0, 0.3]);
  const votes = dice.list(size("votes", dice.size(4), kind === "calm" ? 70 : 12), () =>
    dice.happens(refuses) ? "aborted" : "prepared",
  );
  const f = size("acceptors", kind === "split" ? 1 : dice.oneOf([0, 1, 1, 2, 3]));
  const [managers, acceptors] = [namesOf(votes), dice.list(2 * f + 1, (index) => `a${index + 1}`)];
  const leaders = dice.list(size("leaders", dice.size(4)), (index) => `l${index}`);
  const left = leaders.at(kind === "calm" ? 0 : -1)!;
  const later = dice.list(dice.size(24), () => dice.oneOf(leaders));
  // After a restart, a leader needs another ballot. Timers take 100 ms or more, so it cannot use up 150 while faults last.
  const spare = dice.list(kind === "restarts" ? 150 : 0, () => left);
  const ballots = [...leaders, ...dice.list(dice.oneOf([0, 6]), () => gone), ...later, ...spare];
  const wiring = { votes, f, ballots, active: f + 1 + dice.below(f + 1) };
  const validity = votes.includes("aborted") ? [nobodyCommits] : kind === "calm" ? [nobodyAborts] : [];
  const always = [...consistent(votes, 2 * f + 1), ballotsRise, ...validity, abortIsChosen(2 * f + 1)];
  if (kind === "duel") return { cluster: paxosCommit(wiring), always, sometimes: outcomes(votes, ballots) };
  if (kind === "split") {
    // Each vote reaches only one acceptor, so the ballots propose different values.
    const cut = managers.flatMap((id, nth) => acceptors.toSpliced(nth % 3, 1).map((to) => [`${id}->${to}`, 100]));
    const drop = Object.fromEntries([...cut, ...leaders.flatMap((id) => acceptors.map((to) => [`${id}->${to}`, 0.7]))]);
    return { cluster: paxosCommit(wiring), always, faults: { ...faults, drop, partition: 0 }, stormMs: 15_000 };
  }
  const lost = leaders.filter((id) => id !== left);
  const ends = { always, eventually: [everybodyDecides(eventually, managers)], healingMs: 100_000 * (9 + lost.length) };
  if (kind === "calm") return { cluster: paxosCommit({ ...wiring, lost }), ...ends, ...noFaults };
  const crashing = [...managers, ...acceptors, ...(kind === "restarts" ? [left] : [])];
  const own = { ...faults, crash: Object.fromEntries(crashing.map((id) => [id, faults.crash])) };
  const cluster = paxosCommit({ ...wiring, lost: [...lost, ...acceptors.toSpliced(dice.below(f + 1), f + 1)] });
  return { cluster, ...ends, faults: own, stormMs: kind === "restarts" ? 10_000 : 10_000 + 2_000 * leaders.length };
}
