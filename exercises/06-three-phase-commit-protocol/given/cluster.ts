/** The clusters: your coordinator with your participants, and one of your participants among scripted nodes. */
import { defineCluster, type Naming, type NodeFactory, type NodeId } from "@workbook/harness";
import { Coordinator } from "#submission/coordinator.ts";
import { Participant } from "#submission/participant.ts";
import type { State, Vote } from "./messages.ts";
import {
  HalfwayCoordinator,
  ScriptedCoordinator,
  ScriptedLeader,
  ScriptedParticipant,
  ScriptedVoter,
  SequentialCoordinator,
} from "./scripted.ts";

const participant =
  (vote: Vote["vote"], participants: readonly NodeId[]): NodeFactory =>
  (ctx) =>
    new Participant(ctx, vote, "coordinator", participants);

const namesOf = (list: readonly unknown[], name: Naming) => list.map((_, index) => name("p", index + 1));

/** Other names for the participants p1, p2, …, in election order. */
type Named = { names?: NodeId[] };

/**
 * One coordinator, and one participant for each vote: p1, p2, … In the election order, the coordinator is the lowest.
 */
export const threePhaseCommit = defineCluster(
  "three-phase-commit-protocol",
  ({ votes, names }: { votes: Vote["vote"][] } & Named, name) => {
    const participants = names ?? namesOf(votes, name);
    const voters = participants.map((id, index) => [id, participant(votes[index]!, participants)] as const);

    return {
      nodes: { coordinator: (ctx) => new Coordinator(ctx, participants), ...Object.fromEntries(voters) },
      inFlightCap: 8 * votes.length * votes.length,
    };
  },
);

/**
 * Your participant p1 among scripted nodes. p1 votes Yes, and may receive the pre-commit (`own`). Then the coordinator
 * goes silent. The other participants are in the states `others`.
 */
export const termination = defineCluster(
  "termination",
  ({ own, others, names }: { own: "uncertain" | "preCommitted"; others: State[] } & Named, name) => {
    const participants = names ?? namesOf([own, ...others], name);
    const scriptedPeers = participants.slice(1).map((id, index): readonly [NodeId, NodeFactory] => {
      return [id, (ctx) => new ScriptedParticipant(ctx, others[index]!)];
    });

    return {
      nodes: {
        coordinator: (ctx) => new ScriptedCoordinator(ctx, participants[0]!, own),
        [participants[0]!]: participant("yes", participants),
        ...Object.fromEntries(scriptedPeers),
      },
      inFlightCap: 64,
    };
  },
);

/** Your coordinator with two scripted participants, which vote Yes. */
export const scriptedVoters = defineCluster("scripted-voters", (_: Record<string, never>) => ({
  nodes: {
    coordinator: (ctx) => new Coordinator(ctx, ["p1", "p2"]),
    p1: (ctx) => new ScriptedVoter(ctx, "uncertain"),
    p2: (ctx) => new ScriptedVoter(ctx, "uncertain"),
  },
  inFlightCap: 64,
}));

/** Your participant p2 follows the scripted leader p1, because the coordinator goes silent once it has the vote. */
export const follower = defineCluster("follower", (_: Record<string, never>) => ({
  nodes: {
    coordinator: (ctx) => new ScriptedCoordinator(ctx, "p2", "uncertain"),
    p1: (ctx) => new ScriptedLeader(ctx, "p2"),
    p2: participant("yes", ["p1", "p2"]),
  },
  inFlightCap: 64,
}));

/** Your participants p1 and p2, which vote Yes. The scripted coordinator asks p2 first, and p1 once p2 has voted. */
export const oneAfterAnother = defineCluster("one-after-another", (_: Record<string, never>) => ({
  nodes: {
    coordinator: (ctx) => new SequentialCoordinator(ctx, ["p2", "p1"]),
    p1: participant("yes", ["p1", "p2"]),
    p2: participant("yes", ["p1", "p2"]),
  },
  inFlightCap: 64,
}));

/**
 * Your participants, which vote Yes. The scripted coordinator sends the pre-commit to p1 alone, and then goes silent,
 * so the participants see a crash.
 */
export const halfway = defineCluster("halfway", ({ participants, names }: { participants: number } & Named, name) => {
  const ids = names ?? namesOf(Array.from({ length: participants }), name);
  return {
    nodes: {
      coordinator: (ctx) => new HalfwayCoordinator(ctx, ids),
      ...Object.fromEntries(ids.map((id) => [id, participant("yes", ids)])),
    },
    inFlightCap: 64,
  };
});
