/** Test cases for one side of a partition: your participant, and the scripted ones that it can reach. [Skeen82] */
import type { NodeId } from "@workbook/harness";
import type { Rng } from "@workbook/simulator";
import type { State } from "#given/messages.ts";
import type { Quorums } from "#given/quorums.ts";

/** The state of your participant, the states of the others or that they are unreachable, and the correct outcome. */
interface Side extends Quorums {
  readonly own: "uncertain" | "preCommitted";
  readonly others: readonly (State | "unreachable")[];
  readonly outcome: "commit" | "abort" | "wait";
  /** The name of your participant; p1 if left out. */
  readonly yours?: NodeId;
  /** True if the coordinator is on this side, and has aborted. */
  readonly aborted?: boolean;
}

/** A side of five participants with these quorums. */
const sideWith =
  ({ commit, abort }: Quorums) =>
  (own: Side["own"], reached: readonly State[], outcome: Side["outcome"]): Side => {
    const unreachable = Array.from({ length: 4 - reached.length }, () => "unreachable" as const);
    return { own, others: [...reached, ...unreachable], outcome, commit, abort };
  };

const majorities = sideWith({ commit: 3, abort: 3 });
/** With these quorums, some sides could correctly reach either outcome. The table leaves those out. */
const uneven = sideWith({ commit: 4, abort: 2 });
/** Here one participant that is ready to commit is a quorum. */
const alone = sideWith({ commit: 1, abort: 5 });
/** Quorums that are larger than a majority. */
const strict = sideWith({ commit: 4, abort: 4 });

/** All sides to check: your participant's state, the states of those that it can reach, and the correct outcome. */
export const sides: readonly Side[] = [
  majorities("uncertain", ["uncertain", "uncertain"], "abort"),
  majorities("preCommitted", ["uncertain", "uncertain"], "commit"),
  majorities("uncertain", ["preCommitted", "uncertain"], "commit"),
  majorities("uncertain", ["preAborted", "preAborted"], "abort"),
  majorities("uncertain", ["preCommitted", "preCommitted"], "commit"),
  majorities("preCommitted", ["committed"], "commit"),
  majorities("uncertain", ["aborted"], "abort"),
  majorities("uncertain", ["uncertain"], "wait"),
  majorities("preCommitted", ["uncertain"], "wait"),
  // A majority that has to wait: only two could still commit, and only two could still abort.
  majorities("preCommitted", ["preAborted", "uncertain"], "wait"),
  majorities("uncertain", ["preCommitted", "preAborted"], "wait"),
  uneven("uncertain", ["uncertain"], "abort"),
  uneven("uncertain", ["preCommitted", "uncertain"], "abort"),
  uneven("preCommitted", ["preCommitted", "preCommitted", "uncertain"], "commit"),
  uneven("preCommitted", ["preCommitted", "preCommitted"], "wait"),
  alone("preCommitted", [], "commit"),
  alone("uncertain", [], "wait"),
  strict("uncertain", ["uncertain", "uncertain"], "wait"),
  strict("preCommitted", ["uncertain", "uncertain"], "wait"),
  strict("preCommitted", ["uncertain", "preCommitted", "uncertain"], "commit"),
  // p1 is unreachable and the scripted p2 never leads, so p3 can't leave the job to a lower-numbered participant.
  { own: "uncertain", others: ["unreachable", "uncertain"], yours: "p3", outcome: "abort", commit: 2, abort: 2 },
  // The coordinator alone knows the outcome, and its message to p1 was lost.
  { own: "uncertain", others: ["unreachable"], aborted: true, outcome: "abort", commit: 2, abort: 2 },
];

/** Sides of two or three participants. Each needs another part of the termination protocol. */
export const smallSides: readonly Side[] = [
  { own: "uncertain", others: ["uncertain", "unreachable"], commit: 2, abort: 2, outcome: "abort" },
  { own: "uncertain", others: ["preCommitted", "unreachable"], commit: 2, abort: 2, outcome: "commit" },
  { own: "preCommitted", others: ["uncertain", "unreachable"], commit: 2, abort: 2, outcome: "commit" },
  { own: "preCommitted", others: ["preAborted", "unreachable"], commit: 2, abort: 2, outcome: "wait" },
  // Your participant is a quorum by itself.
  { own: "uncertain", others: ["unreachable"], commit: 2, abort: 1, outcome: "abort" },
  { own: "preCommitted", others: ["unreachable"], commit: 1, abort: 2, outcome: "commit" },
];

/** The only other participant is pre-aborted. Yours may pre-abort too, and then get the delayed `preCommit`. */
export const besideAReadyOne = { own: "preCommitted", others: ["preAborted"], commit: 1, abort: 2 } as const;

/** Generates a side of these participants that has just enough of them for one outcome, or one too few for each. */
export function drawSide(
  rng: Rng,
  names: readonly NodeId[],
  wanted?: Side["outcome"],
): Side & { readonly yours: NodeId } {
  const outcome = names.length < 3 ? "commit" : (wanted ?? rng.oneOf(["commit", "abort", "wait"] as const));
  const reached = Math.max(1, names.length - 1 - rng.below(Math.ceil(names.length / 2)));
  const minOppositeQuorum = names.length + 1 - reached;

  // A side that has to wait does so whatever states the others are in.
  const states: readonly State[] = outcome === "wait" ? ["uncertain", "preAborted", "preCommitted"] : ["uncertain"];
  const others: Side["others"][number][] = [];
  for (let nth = 1; nth < names.length; nth++) {
    const state = nth < reached ? states[nth % states.length]! : "unreachable";
    others.splice(rng.below(nth), 0, state);
  }

  const yours = rng.oneOf(names);
  if (outcome === "abort")
    return { own: "uncertain", others, yours, outcome, commit: minOppositeQuorum, abort: reached };

  // Without your participant, which is pre-committed, the side is one too small for an abort.
  const commit = outcome === "commit" ? reached : reached + 1;
  return { own: "preCommitted", others, yours, outcome, commit, abort: Math.max(reached, minOppositeQuorum) };
}
