/**
 * Three-phase commit: the version of exercise 06, with a termination protocol and recovery from a crash at any effect,
 * and simpler variants. [Skeen81, BHG87 ch. 7]
 */
import { type Context, defineCluster, type Node, type NodeFactory, type NodeId } from "@workbook/harness";
import { Coordinator } from "@workbook/solution-03-three-phase-commit/src/coordinator.ts";
import { Participant } from "@workbook/solution-03-three-phase-commit/src/participant.ts";
import { Coordinator as RecoveringCoordinator } from "@workbook/solution-06-three-phase-commit-protocol/src/coordinator.ts";
import { Participant as RecoveringParticipant } from "@workbook/solution-06-three-phase-commit-protocol/src/participant.ts";
import { createParticipants, type Protocol, participantIds, type Vote } from "./protocol.ts";

/** Three-phase commit. After a timeout, a node collects the others' states and runs the termination protocol. */
export const threePhaseCommit: Protocol = defineCluster("three-phase-commit", ({ votes }) => ({
  nodes: {
    coordinator: (ctx) => new RecoveringCoordinator(ctx, participantIds(votes)),
    ...createParticipants(
      votes,
      (vote) => (ctx) => new RecoveringParticipant(ctx, vote, "coordinator", participantIds(votes)),
    ),
  },
  inFlightCap: 8 * votes.length * votes.length,
}));

// The textbook version with timeout transitions only, and two protocols that resemble it.

type CoordinatorContext = ConstructorParameters<typeof Coordinator>[0];

function createCluster(votes: readonly Vote[], coordinator: NodeFactory, participants: Record<NodeId, NodeFactory>) {
  return {
    nodes: { coordinator, ...participants },
    inFlightCap: 8 * votes.length,
    interchangeable: [participantIds(votes)],
  };
}

function createSimpleParticipants(votes: readonly Vote[]): Record<NodeId, NodeFactory> {
  return createParticipants(votes, (vote) => (ctx) => new Participant(ctx, vote, "coordinator"));
}

/**
 * Three-phase commit in which a node that times out decides from its own state. It is correct as long as a timeout
 * means a crash, and transitions are atomic.
 */
export const textbookThreePhaseCommit: Protocol = defineCluster("textbook-three-phase-commit", ({ votes }) =>
  createCluster(votes, (ctx) => new Coordinator(ctx, participantIds(votes)), createSimpleParticipants(votes)),
);

class Hasty extends Coordinator {
  override preCommit(): void {
    this.ctx.cancelTimer("votes");
    this.commit();
  }
}

/**
 * Three-phase commit that commits right after the votes, which makes it two-phase commit with different message names.
 */
export const hastyThreePhaseCommit: Protocol = defineCluster("hasty-three-phase-commit", ({ votes }) =>
  createCluster(votes, (ctx) => new Hasty(ctx, participantIds(votes)), createSimpleParticipants(votes)),
);

/** A participant's No to a pre-commit, after its Yes. */
interface Refusal {
  readonly type: "refusal";
}

/** A coordinator that aborts when a participant rejects the pre-commit, so the pre-commit settles nothing. */
class Lenient extends Coordinator {
  onRefusal(): void {
    if (this.state !== "prepared") return;
    this.ctx.cancelTimer("acks");
    this.abort();
  }
}

class Fickle extends Participant implements Node<{ readonly type: "preCommit" }> {
  override onPreCommit(): void {
    const { ctx } = this as unknown as { ctx: Context<Refusal> };
    ctx.send(this.coordinator, { type: "refusal" });
  }
}

/** Three-phase commit whose coordinator may abort after the pre-commit, as long as an ack is missing. */
export const fickleThreePhaseCommit: Protocol = defineCluster("fickle-three-phase-commit", ({ votes }) => {
  const fickleIds = participantIds(votes).filter((_, index) => votes[index] === "fickle");
  const fickleNodes = fickleIds.map((id): readonly [NodeId, NodeFactory] => [
    id,
    (ctx) => new Fickle(ctx, "yes", "coordinator"),
  ]);
  const coordinator = (ctx: CoordinatorContext) => new Lenient(ctx, participantIds(votes));
  return {
    ...createCluster(votes, coordinator, { ...createSimpleParticipants(votes), ...Object.fromEntries(fickleNodes) }),
    interchangeable: [],
  };
});

// A protocol that never decides on a timeout after voting.

/**
 * A coordinator that waits for missing replies: once it has asked, the others may continue without it, so a timeout
 * tells it nothing.
 */
class WaitingCoordinator extends Coordinator {
  override onTimer(): void {}
}

/** A participant that may abort before its vote. After a Yes, it waits for the decision. */
class WaitingParticipant extends Participant {
  override onTimer(): void {
    if (this.state === "initial") this.abort();
  }
}

/**
 * Three-phase commit that never guesses: it is correct under any message delay, and blocks where it can't know the
 * outcome.
 */
export const cautiousThreePhaseCommit: Protocol = defineCluster("cautious-three-phase-commit", ({ votes }) => ({
  nodes: {
    coordinator: ((ctx) => new WaitingCoordinator(ctx, participantIds(votes))) satisfies NodeFactory,
    ...createParticipants(votes, (vote) => (ctx) => new WaitingParticipant(ctx, vote, "coordinator" as NodeId)),
  },
  inFlightCap: 8 * votes.length,
}));
