/**
 * The clusters: your protocol, a node that calls your functions, and the protocols that your scripts run on.
 */
import { defineCluster, type Naming, type NodeFactory, type NodeId } from "@workbook/harness";
import { Coordinator } from "#submission/coordinator.ts";
import { Participant } from "#submission/participant.ts";
import { Examinee } from "./examinee.ts";
import type { State, Vote } from "./messages.ts";
import type { Quorums } from "./quorums.ts";
import { AbortingParticipant, ScriptedCoordinator, ScriptedParticipant, Shown, Unreachable } from "./scripted.ts";

export { cautiousThreePhaseCommit, textbookThreePhaseCommit } from "@workbook/protocols";

const namesOf = (list: readonly unknown[], name: Naming) => list.map((_, index) => name("p", index + 1));

/** Other names for the participants p1, p2, … */
type Named = { names?: NodeId[] };

/** A node that answers questions with your functions. */
export const analysis = defineCluster("analysis", (_: Record<string, never>) => ({
  nodes: { you: (ctx) => new Examinee(ctx) },
  inFlightCap: 1,
}));

/** Your coordinator, and one participant of yours for each vote: p1, p2, … */
export const quorumCommit = defineCluster(
  "quorum-three-phase-commit",
  ({ votes, names, ...quorums }: { votes: Vote["vote"][] } & Quorums & Named, name) => {
    const participants = names ?? namesOf(votes, name);
    const voters = participants.map((id, index): readonly [NodeId, NodeFactory] => [
      id,
      (ctx) => new Participant(ctx, votes[index]!, "coordinator", participants, quorums),
    ]);

    return {
      nodes: { coordinator: (ctx) => new Coordinator(ctx, participants, quorums), ...Object.fromEntries(voters) },
      inFlightCap: 8 * (votes.length + 1) ** 2,
      // Participants with the same vote differ only in their names.
      interchangeable: (["yes", "no"] as const).map((vote) => participants.filter((_, index) => votes[index] === vote)),
    };
  },
);

/** One side of a partition, as your participant sees it. */
type Side = {
  readonly own: "uncertain" | "preCommitted";
  readonly others: readonly (State | "unreachable")[];
  /** The name of your participant; p1 if left out. */
  readonly yours?: NodeId;
  /** True if the coordinator is on this side, and has aborted. */
  readonly aborted?: boolean;
};

/**
 * Your participant among scripted nodes. It votes Yes, and may receive the pre-commit (`own`). Then the coordinator
 * goes silent, unless it has `aborted`. The other participants are in the states `others`, or unreachable on the other
 * side of a partition.
 */
export const side = defineCluster(
  "side",
  ({ own, others, yours = "p1", aborted, names, ...quorums }: Side & Quorums & Named, name) => {
    const participants = names ?? namesOf([own, ...others], name);
    // Without `names`, `yours` is one of p1, p2, …, and has to be renamed like the others.
    const position = Number(yours.slice("p".length));
    const yourId = names ? yours : name("p", position);

    const scriptedPeers = participants
      .filter((id) => id !== yourId)
      .map((id, index): readonly [NodeId, NodeFactory] => {
        const state = others[index]!;
        return [id, (ctx) => (state === "unreachable" ? new Unreachable() : new ScriptedParticipant(ctx, state))];
      });

    return {
      nodes: {
        coordinator: (ctx) => new ScriptedCoordinator(ctx, yourId, own, aborted),
        [yourId]: (ctx) => new Participant(ctx, "yes", "coordinator", participants, quorums),
        ...Object.fromEntries(scriptedPeers),
      },
      inFlightCap: 8 * (participants.length + 1) ** 2,
    };
  },
);

/** The scripted coordinator asks your p1 to back a commit, and the scripted p2 asks it to back an abort. */
export const contested = defineCluster("contested", (quorums: { commit: number; abort: number }) => {
  // A design that only broadcasts states needs no handler for `preAbort`.
  const handlesPreAbort = "onPreAbort" in Participant.prototype || "onMessage" in Participant.prototype;
  const request = handlesPreAbort
    ? ({ type: "preAbort" } as const)
    : ({ type: "stateReply", state: "preAborted" } as const);

  const nodes: Record<NodeId, NodeFactory> = {
    coordinator: (ctx) => new ScriptedCoordinator(ctx, "p1", "preCommitted"),
    p1: (ctx) => new Participant(ctx, "yes", "coordinator", ["p1", "p2", "p3"], quorums),
    p2: (ctx) => new AbortingParticipant(ctx, "p1", request),
    p3: () => new Unreachable(),
  };
  return { nodes, inFlightCap: 64 };
});

/** Participants that only show their states. */
export const states = defineCluster("states", ({ states: shown }: { states: State[] }, name) => ({
  nodes: Object.fromEntries(
    namesOf(shown, name).map((id, index): readonly [NodeId, NodeFactory] => [
      id,
      (ctx) => new Shown(ctx, shown[index]!),
    ]),
  ),
  inFlightCap: 1,
}));
