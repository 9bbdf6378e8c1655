/** The properties that hold in every run of Paxos Commit, and the votes and outcomes of several requirements. */
import { sometimes } from "@workbook/harness";
import { agreement, commitIsChosen, everybody, finality, oneAnnouncement, oneValueChosen } from "@workbook/properties";
import type { Value } from "#given/messages.ts";
import { ballotsAreRight } from "./ballots.ts";

/** The resource managers that have these votes. */
export const namesOf = (votes: readonly Value[]) => votes.map((_, index) => `rm${index + 1}`);

/** The safety properties of a cluster with these votes and this many acceptors. */
export function consistent(votes: readonly Value[], acceptors = 3, managers = namesOf(votes)) {
  return [
    agreement,
    finality,
    oneAnnouncement,
    oneValueChosen(acceptors),
    commitIsChosen(managers, acceptors),
    ballotsAreRight(acceptors),
  ];
}

/** The votes of two resource managers that are both prepared. */
export const both = ["prepared", "prepared"] as const;

/** l0 leads ballot 0, and l1 can take over with ballot 1. */
export const twoLeaders = ["l0", "l1"];

/**
 * The outcomes that some run must reach. After an `aborted` vote, that's an abort. Otherwise it's a commit, and also an
 * abort if there is a second ballot, whose leader may take over before the votes arrive. With one ballot, correct code
 * may never abort: a resource manager that gets no `prepare` may wait instead of voting `aborted`.
 */
export function outcomes(votes: readonly Value[], ballots: readonly string[] = twoLeaders, managers = namesOf(votes)) {
  const commit = everybody(sometimes, "commit", managers);
  const abort = everybody(sometimes, "abort", managers);
  if (votes.includes("aborted")) return [abort];
  return ballots.length > 1 ? [commit, abort] : [commit];
}
