/**
 * The clusters for this exercise: your participants with your coordinator, or with a coordinator that sends nothing.
 */
import { defineCluster, type Naming, type NodeFactory, type NodeId } from "@workbook/harness";
import { Coordinator } from "#submission/coordinator.ts";
import { Participant } from "#submission/participant.ts";
import type { Vote } from "./messages.ts";
import { SilentCoordinator } from "./silent-coordinator.ts";

const participant =
  (vote: Vote["vote"]): NodeFactory =>
  (ctx) =>
    new Participant(ctx, vote, "coordinator");

/** The participants' votes and names. The names default to p1, p2, … */
type Voters = { votes: Vote["vote"][]; names?: NodeId[] };

function buildCluster(
  coordinator: (participants: readonly NodeId[]) => NodeFactory,
  { votes, names }: Voters,
  name: Naming,
) {
  const participants = names ?? votes.map((_, index) => name("p", index + 1));
  const voters = participants.map((id, index) => [id, participant(votes[index]!)] as const);

  return {
    nodes: { coordinator: coordinator(participants), ...Object.fromEntries(voters) },
    inFlightCap: 8 * votes.length,
    interchangeable: [participants],
  };
}

/** Your coordinator, with one of your participants for each vote. */
export const threePhaseCommit = defineCluster("three-phase-commit", (voters: Voters, name) =>
  buildCluster((participants) => (ctx) => new Coordinator(ctx, participants), voters, name),
);

/** Your participants, and a coordinator that never asks them for a vote. */
export const silentCoordinator = defineCluster("silent-coordinator", (voters: Voters, name) =>
  buildCluster(() => () => new SilentCoordinator(), voters, name),
);
