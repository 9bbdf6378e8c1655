/** The properties and fault budgets that several requirements share. */

import { always, type Monitor, type NodeId, sometimes } from "@workbook/harness";
import {
  agreement,
  announcesOwnDecision,
  decidesWithoutTimeout,
  fallsSilent,
  finality,
  is,
  messagesAtMost,
  nobodyCommits,
  somebody,
  type YesOrNo,
} from "@workbook/properties";

/**
 * The assumptions of this exercise: no crash interrupts a handler, so a broadcast goes out completely or not at all.
 * The searches allow no losses or early timeouts either, so a node that stays silent must have crashed.
 */
export const synchronous = { network: "multiset", crashCuts: "handlers" } as const;

/**
 * Checked in every search: no two nodes decide differently, and the outcomes that the votes allow are reached.
 * Agreement alone doesn't require a pre-commit: under these assumptions, two-phase commit agrees as well.
 */
export function outcomes(votes: readonly YesOrNo[]) {
  const unanimous = !votes.includes("no");
  return {
    always: [agreement, finality, ...(unanimous ? [] : [nobodyCommits]), announcesOwnDecision()],
    sometimes: [somebody(sometimes, "abort"), ...(unanimous ? [somebody(sometimes, "commit")] : [])],
  };
}

export const names = (votes: readonly unknown[]) => votes.map((_, index) => `p${index + 1}`);

/** A round is one message to each participant, and at most one answer from each. */
const messagesOfThreeRounds = 3 * 2;

const preCommits: Monitor<{ readonly told: readonly NodeId[]; readonly twice?: NodeId }> = {
  name: "pre-commits",
  watches: ["send"],
  initial: () => ({ told: [] }),
  observe: (state, event) => {
    if (event.kind !== "send" || event.node !== "coordinator") return state;
    if (!is(event.message, { type: "preCommit" })) return state;
    return state.told.includes(event.to) ? { ...state, twice: event.to } : { told: [...state.told, event.to].sort() };
  },
};

/** A missing ack means a crash, so the coordinator does not ask for it again. */
export const onePreCommitEach = always("one pre-commit each", preCommits, ({ twice }) => {
  if (!twice) return undefined;

  return {
    code: "second-pre-commit",
    sentence: `coordinator sends ${twice} a second preCommit, but each participant gets only one message per round`,
    subjects: ["coordinator"],
  };
});

/** The number of aborts that the coordinator has sent to p1. */
const abortsToP1: Monitor<number> = {
  name: "aborts",
  watches: ["send"],
  initial: () => 0,
  observe: (count, event) => {
    const isAbortToP1 = event.kind === "send" && event.to === "p1" && is(event.message, { type: "abort" });
    return isAbortToP1 ? Math.min(count + 1, 3) : count;
  },
};

/**
 * The coordinator doesn't start the abort over for each No. We tolerate a second `abort`, such as a reply to a late
 * vote, because that doesn't make the number of messages grow with the square of the participants.
 */
export const abortsOnce = always("one round of aborts", abortsToP1, (count) => {
  if (count < 3) return undefined;

  return {
    code: "abort-repeated",
    sentence: "coordinator sends p1 a third abort, but each participant gets only one message per round",
    subjects: ["coordinator"],
  };
});

/** Checked in every run without a crash: no decision waits for a timer, and no message follows the third round. */
export function withoutFailure(votes: readonly unknown[]) {
  return [
    announcesOwnDecision(),
    decidesWithoutTimeout,
    fallsSilent(),
    messagesAtMost(messagesOfThreeRounds * votes.length),
  ];
}
