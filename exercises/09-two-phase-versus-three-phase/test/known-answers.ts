/** Questions with their known answers. */
import type { Samples, Summary } from "#given/samples.ts";
import type { Recommendation } from "#given/situations.ts";

/** Twelve latencies, of three seeds. */
export const smallSample: Samples = {
  latenciesMs: [
    [10, 20, 30, 40],
    [12, 14, 50, 24],
    [224, 16, 18, 22],
  ],
  concurrency: 4,
};

/** Their summary. */
export const smallSummary: Summary = {
  medianMs: 20,
  p99Ms: 224,
  perSecond: 100,
  spreadMs: { lowest: 14, highest: 20 },
};

const twoPhase: Recommendation = {
  choice: "two-phase commit",
  because: "waiting is acceptable, and nothing is cheaper",
};
const threePhase: Recommendation = { choice: "three-phase commit", because: "silence proves a crash" };
const saga: Recommendation = {
  choice: "saga",
  because: "nothing can be held locked, and everything can be undone",
};
const noProtocol: Recommendation = {
  choice: "none",
  because: "nothing can be held locked, and not everything can be undone",
};

const paxos: Recommendation = { choice: "Paxos Commit", because: "a majority of acceptors remembers" };

/** The correct recommendations if the parties have only their own machines: acceptors can run on these, too. */
export const quorumOfParties: readonly Recommendation[] = [
  { choice: "quorum-based three-phase commit", because: "a quorum of the parties can go on" },
  { choice: "Paxos Commit", because: "a quorum of the parties can go on" },
  paxos,
];

/** The correct recommendations for the twelve situations, in their order. */
export const twelveAnswers: readonly (readonly Recommendation[])[] = [
  [twoPhase], // two databases
  [twoPhase], // the same, with idle machines
  [threePhase], // controllers
  [threePhase], // the same, with spares
  [paxos], // ledgers in three regions
  quorumOfParties, // warehouses
  [saga], // a trip
  [saga], // the same, in a hurry
  [saga], // an order that is packed by hand
  [noProtocol], // a launch
  [noProtocol], // a letter and an e-mail
  [twoPhase], // append-only ledgers
];
