/**
 * The clusters for this exercise: your coordinator and participants together, or one of them with a node that asks or
 * replies late, or not at all.
 */
import { defineCluster, type NodeFactory, type NodeId } from "@workbook/harness";
import { Coordinator } from "#submission/coordinator.ts";
import { Participant } from "#submission/participant.ts";
import { LateAnswerer, LateInquirer } from "./late-inquirer.ts";
import type { Vote } from "./messages.ts";
import { QuietVoter } from "./quiet-voter.ts";

const coordinator =
  (participants: readonly NodeId[]): NodeFactory =>
  (ctx) =>
    new Coordinator(ctx, participants);

const participant =
  (vote: Vote["vote"], others: readonly NodeId[]): NodeFactory =>
  (ctx) =>
    new Participant(ctx, vote, "coordinator", others);

/**
 * Your coordinator, with one of your participants for each vote. They all know each other.
 * `names` defaults to p1, p2, …
 */
export const coordinatorRecovery = defineCluster(
  "coordinator-recovery",
  ({ votes, names }: { votes: Vote["vote"][]; names?: NodeId[] }, name) => {
    const participants = names ?? votes.map((_, index) => name("p", index + 1));
    const voters = participants.map((id, index) => {
      const others = participants.filter((other) => other !== id);
      return [id, participant(votes[index]!, others)] as const;
    });

    return {
      nodes: { coordinator: coordinator(participants), ...Object.fromEntries(voters) },
      inFlightCap: 8 * votes.length * votes.length,
      interchangeable: [participants],
    };
  },
);

/** Your coordinator. p1 votes Yes once, or never votes. */
export const quietParticipant = defineCluster("quiet-participant", ({ votes }: { votes: "once" | "never" }) => ({
  nodes: { coordinator: coordinator(["p1"]), p1: (ctx) => new QuietVoter(ctx, votes === "once") },
  inFlightCap: 24,
}));

/** Your coordinator. p1 votes Yes, acknowledges the decision, and later asks for it anyway. */
export const lateInquiry = defineCluster("late-inquiry", (_: Record<string, never>) => ({
  nodes: {
    coordinator: coordinator(["p1"]),
    p1: (ctx) => new LateInquirer(ctx, "coordinator"),
  },
  inFlightCap: 24,
}));

/** Your participant votes Yes, and is told to commit. After its ack, it is told to abort. */
export const lateAnswer = defineCluster("late-answer", (_: Record<string, never>) => ({
  nodes: { coordinator: (ctx) => new LateAnswerer(ctx, "p1"), p1: participant("yes", []) },
  inFlightCap: 24,
}));
