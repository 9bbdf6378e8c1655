/** The rules that searches judge one by one, and a storm all at once. */
import { type Always, always, eventually, type Monitor, type NodeId } from "@workbook/harness";
import {
  agreement,
  commitNeedsEveryYes,
  everybodyDecides,
  finality,
  is,
  nobodyAborts,
  nobodyCommits,
  type Voters,
} from "@workbook/properties";
import type { Quorums } from "#given/quorums.ts";
import { quorumIsReady } from "./quorum-is-ready.ts";

interface Refusals {
  /** Nodes that have decided or crashed. */
  readonly excused: readonly NodeId[];
  /** A participant that has voted No, and is not among them. */
  readonly refusing?: NodeId;
  /** True if its step is over. */
  readonly waits?: boolean;
}

const refusals: Monitor<Refusals> = {
  name: "refusals",
  watches: ["deliver", "timer", "send", "decide", "crash"],
  initial: () => ({ excused: [] }),
  observe: (state, event) => {
    const { kind, node } = event;
    if (kind === "deliver" || kind === "timer") return state.refusing ? { ...state, waits: true } : state;
    if (state.excused.includes(node)) return state;
    if (kind === "send") return is(event.message, { type: "vote", vote: "no" }) ? { ...state, refusing: node } : state;
    const excused = [...state.excused, node].sort();
    return state.refusing === node ? { excused } : { ...state, excused };
  },
};

/** A participant aborts in the step in which it votes No, or before. */
export const abortsAtItsNo: Always = always(
  "abort at once",
  refusals,
  ({ refusing, waits }) => waits && `${refusing} has voted No, and still waits before it aborts`,
);

/** Demands of a run with these participants and quorums. */
export function everyRule({ votes, names }: Voters, quorums: Quorums, isFaultless: boolean) {
  const outcome = votes.includes("no") ? [nobodyCommits] : isFaultless ? [nobodyAborts] : [];
  // With larger quorums, all participants can be ready while neither quorum is complete.
  const canEnd = isFaultless || quorums.commit + quorums.abort === votes.length + 1;
  return {
    always: [
      agreement,
      finality,
      quorumIsReady(quorums),
      commitNeedsEveryYes("coordinator", names),
      ...outcome,
      abortsAtItsNo,
    ],
    eventually: canEnd ? [everybodyDecides(eventually)] : [],
  };
}
