/** The correct recommendations for any situation. */
import type { Recommendation, Situation } from "#given/situations.ts";
import { quorumOfParties } from "../test/known-answers.ts";

/** All combinations of facts. */
export function allSituations(): Situation[] {
  const facts = ["everybodyCanPrepare", "short", "undoable", "mayWait", "synchronous", "acceptors"] as const;
  return Array.from({ length: 1 << facts.length }, (_, bits) => {
    const values = Object.fromEntries(facts.map((fact, index) => [fact, ((bits >> index) & 1) === 1]));
    const text = facts.map((fact) => `${values[fact] ? "" : "not "}${fact}`).join(", ");
    return { text, ...(values as unknown as Omit<Situation, "text">) };
  });
}

/**
 * Checks first whether locks can be held, because all commit protocols need them. Then whether parties may wait, and
 * what silence proves.
 */
export function rightRecommendations(situation: Situation): readonly Recommendation[] {
  const canHoldLocks = situation.everybodyCanPrepare && situation.short;
  if (!canHoldLocks && situation.undoable)
    return [{ choice: "saga", because: "nothing can be held locked, and everything can be undone" }];
  if (!canHoldLocks)
    return [{ choice: "none", because: "nothing can be held locked, and not everything can be undone" }];

  if (situation.mayWait)
    return [{ choice: "two-phase commit", because: "waiting is acceptable, and nothing is cheaper" }];
  if (situation.synchronous) return [{ choice: "three-phase commit", because: "silence proves a crash" }];
  if (situation.acceptors) return [{ choice: "Paxos Commit", because: "a majority of acceptors remembers" }];
  return quorumOfParties;
}
