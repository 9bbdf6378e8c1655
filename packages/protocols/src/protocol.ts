/** The common shape of all protocols in this package: clusters that take the participants' votes as a parameter. */
import type { ClusterDefinition, NodeFactory, NodeId } from "@workbook/harness";

/**
 * A participant's vote. A `fickle` one votes Yes and then rejects the pre-commit, which only `fickleThreePhaseCommit`
 * allows.
 */
export type Vote = "yes" | "no" | "fickle";

/**
 * A protocol: one cluster for each way to vote. Participants are p1, p2, …; the coordinator, if any, is `coordinator`.
 */
export type Protocol = ClusterDefinition<{
  /** How each participant votes, beginning with p1. There are as many participants as votes. */
  votes: Vote[];
}>;

export function participantIds(votes: readonly Vote[]): NodeId[] {
  return votes.map((_, index) => `p${index + 1}`);
}

/** A node for each participant, by name. */
export function createParticipants(
  votes: readonly Vote[],
  make: (vote: "yes" | "no", others: readonly NodeId[]) => NodeFactory,
): Record<NodeId, NodeFactory> {
  const names = participantIds(votes);
  return Object.fromEntries(
    names.map((id, index) => {
      const others = names.filter((other) => other !== id);
      return [id, make(votes[index] === "no" ? "no" : "yes", others)];
    }),
  );
}
