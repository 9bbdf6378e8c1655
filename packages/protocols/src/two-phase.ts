/**
 * Two-phase commit as real systems build it, with a log: basic, with cooperative termination, with presumed abort, and
 * decentralised. [Gray78, BHG87 ch. 7, MLO86, Skeen81]
 */
import { type Context, type Decision, defineCluster, type Node, type NodeId } from "@workbook/harness";
import { Coordinator } from "@workbook/solution-02-coordinator-recovery/src/coordinator.ts";
import { Participant } from "@workbook/solution-02-coordinator-recovery/src/participant.ts";
import { createParticipants, type Protocol, participantIds, type Vote } from "./protocol.ts";

function createCluster(
  votes: readonly Vote[],
  inquiryTargets: (others: readonly NodeId[]) => readonly NodeId[],
  Leader: typeof Coordinator = Coordinator,
  Voter: typeof Participant = Participant,
) {
  const voters = createParticipants(votes, (vote, others) => (ctx) => {
    return new Voter(ctx, vote, "coordinator", inquiryTargets(others));
  });
  return {
    nodes: {
      coordinator: (ctx: ConstructorParameters<typeof Coordinator>[0]) => new Leader(ctx, participantIds(votes)),
      ...voters,
    },
    inFlightCap: 8 * votes.length * votes.length,
    interchangeable: [participantIds(votes)],
  };
}

/** Two-phase commit. A participant in doubt asks only the coordinator. */
export const twoPhaseCommit: Protocol = defineCluster("two-phase-commit", ({ votes }) =>
  createCluster(votes, () => []),
);

/** Two-phase commit with cooperative termination: a participant in doubt asks all other nodes. */
export const cooperativeTwoPhaseCommit: Protocol = defineCluster("cooperative-two-phase-commit", ({ votes }) =>
  createCluster(votes, (others) => others),
);

/**
 * A coordinator that sends an abort only once, to participants that may have voted Yes. One that misses the message
 * will ask, and be told the presumed abort.
 */
class PresumingCoordinator extends Coordinator {
  override onVote(from: NodeId, message: Parameters<Coordinator["onVote"]>[1]): void {
    if (message.vote === "no") this.uninformed.delete(from);
    super.onVote(from, message);
  }

  override announce(decision: Decision): void {
    super.announce(decision);
    if (decision === "commit") return;
    this.ctx.cancelTimer("retransmission");
    this.uninformed.clear();
  }
}

/**
 * A participant that neither forces nor acknowledges an abort. If it forgets one, the coordinator presumes it again.
 */
class PresumingParticipant extends Participant {
  override onDecision(from: NodeId, message: Parameters<Participant["onDecision"]>[1]): void {
    if (message.decision === "commit") super.onDecision(from, message);
    else this.decide("abort");
  }

  override decide(decision: Decision): void {
    if (decision === "commit" || this.decision) return super.decide(decision);
    if (this.prepared) this.ctx.log.write({ type: "decided", decision });
    this.carryOut(decision);
  }
}

/**
 * Two-phase commit with presumed abort in full. Only participants that may have voted Yes are told of an abort, and
 * none of them forces a record or acknowledges. [MLO86]
 */
export const presumedAbortTwoPhaseCommit: Protocol = defineCluster("presumed-abort-two-phase-commit", ({ votes }) =>
  createCluster(votes, () => [], PresumingCoordinator, PresumingParticipant),
);

// Decentralised: each participant broadcasts its vote, and there is no coordinator. [Skeen81]
// Simplified: one transaction, which everyone knows about from the start, and no restarts.

interface VoteMessage {
  readonly type: "vote";
  readonly vote: "yes" | "no";
}

class Peer implements Node<VoteMessage> {
  state: "uncertain" | "committed" | "aborted" = "uncertain";
  readonly ctx: Context<VoteMessage>;
  readonly vote: "yes" | "no";
  readonly others: readonly NodeId[];
  /** The participants whose Yes is missing. */
  readonly missing: Set<NodeId>;

  constructor(ctx: Context<VoteMessage>, vote: "yes" | "no", others: readonly NodeId[]) {
    this.ctx = ctx;
    this.vote = vote;
    this.others = others;
    this.missing = new Set(others);
  }

  onStart(): void {
    for (const id of this.others) this.ctx.send(id, { type: "vote", vote: this.vote });
    if (this.vote === "no") this.decide("abort");
    else this.settle();
  }

  onVote(from: NodeId, { vote }: VoteMessage): void {
    if (vote === "no") return this.decide("abort");
    this.missing.delete(from);
    this.settle();
  }

  settle(): void {
    if (this.missing.size === 0) this.decide("commit");
  }

  decide(decision: "commit" | "abort"): void {
    if (this.state !== "uncertain") return;
    this.state = decision === "commit" ? "committed" : "aborted";
    this.ctx.decide(decision);
  }
}

/** Decentralised two-phase commit: there is no coordinator. */
export const decentralisedTwoPhaseCommit: Protocol = defineCluster("decentralised-two-phase-commit", ({ votes }) => ({
  nodes: createParticipants(votes, (vote, others) => (ctx) => new Peer(ctx, vote, others)),
  inFlightCap: 2 * votes.length * votes.length,
  interchangeable: [participantIds(votes)],
}));
