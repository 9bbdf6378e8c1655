/** Questions with their known answers. */
import type { Samples, Summary } from "#given/samples.ts";
import type { Recommendation, Situation } from "#given/situations.ts";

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

/** Seeds of different sizes, with so many latencies that p99 isn't the highest. */
export const unevenSample: Samples = {
  latenciesMs: [[500, 5], Array<number>(97).fill(10), [100, 425]],
  concurrency: 3,
};

/** Their summary. */
export const unevenSummary: Summary = {
  medianMs: 10,
  p99Ms: 425,
  perSecond: 151.5,
  spreadMs: { lowest: 5, highest: 100 },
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

const lockable = {
  everybodyCanPrepare: true,
  short: true,
  undoable: true,
  mayWait: true,
  synchronous: true,
  acceptors: false,
};

/** Situations in which two facts point to different protocols, each with the correct recommendation. */
export const closeCalls: readonly { readonly situation: Situation; readonly answer: Recommendation }[] = [
  { situation: { ...lockable, text: "Two databases on a real-time bus. Both can wait." }, answer: twoPhase },
  {
    situation: {
      ...lockable,
      mayWait: false,
      undoable: false,
      text: "The same bus, but nobody can wait, and nothing can be taken back.",
    },
    answer: threePhase,
  },
  {
    situation: {
      ...lockable,
      mayWait: false,
      short: false,
      text: "The same bus, for a job that takes a day and can be undone. Nobody can wait.",
    },
    answer: saga,
  },
];
