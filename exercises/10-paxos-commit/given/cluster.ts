/** The cluster for this exercise: your resource managers, your acceptors and your leaders. */
import { defineCluster, type NodeFactory, type NodeId } from "@workbook/harness";
import { Acceptor } from "#submission/acceptor.ts";
import { Leader } from "#submission/leader.ts";
import { ResourceManager } from "#submission/resource-manager.ts";
import type { Members } from "./members.ts";
import type { Ballot, Phase1a, Phase2a, Value } from "./messages.ts";
import { LostNode, ScriptedAcceptor, ScriptedSender } from "./scripted.ts";

/** The parameters of a cluster. They are plain data, so that a replay token can hold them. */
type ClusterParams = {
  /** The vote of each resource manager. */
  readonly votes: readonly Value[];
  /** F: how many of the 2F+1 acceptors may fail. */
  readonly f: number;
  /** The leader of each ballot, starting with ballot 0. */
  readonly ballots: readonly NodeId[];
  /** The number of acceptors asked while nothing fails. Defaults to all of them. */
  readonly active?: number;
  /** The nodes that are down from the start. */
  readonly lost?: readonly NodeId[];
  /** The numbers in the names of the resource managers and the acceptors. Defaults to 1, 2, 3, and so on. */
  readonly numbers?: readonly number[];
};

/** A leader with this name is down from the beginning, and never starts its ballots. */
export const gone = "l-down";

/** Older replay tokens have another name for it. */
const isGone = (id: NodeId) => id === gone || id === "gone";

/** Resource managers rm1, rm2, …, where rm1 begins the commit; acceptors a1, a2, …; and the leaders of all ballots. */
export const paxosCommit = defineCluster("paxos-commit", (params: ClusterParams, name) => {
  const { votes, f, ballots, active = 2 * f + 1, lost = [] } = params;

  const nodeIds = (prefix: string, count: number) =>
    Array.from({ length: count }, (_, index) => name(prefix, index + 1));
  const acceptors = nodeIds("a", 2 * f + 1);
  const members: Members = {
    resourceManagers: nodeIds("rm", votes.length),
    acceptors,
    active: acceptors.slice(0, active),
    leaderOf: ballots,
  };

  const nodes: Record<NodeId, NodeFactory> = {};
  for (const [index, id] of members.resourceManagers.entries())
    nodes[id] = (ctx) => new ResourceManager(ctx, members, votes[index]!);
  for (const id of acceptors) nodes[id] = (ctx) => new Acceptor(ctx, members);
  for (const id of new Set(ballots)) nodes[id] = (ctx) => (isGone(id) ? new LostNode() : new Leader(ctx, members));
  for (const id of lost) nodes[id] = () => new LostNode();

  const nodeCount = Object.keys(nodes).length;
  return { nodes, inFlightCap: 6 * nodeCount * nodeCount };
});

/** What each acceptor last accepted: acceptor i holds `values[i]`, which it accepted in `ballots[i]`. */
type AcceptedValues = { readonly values: readonly Value[]; readonly ballots: readonly Ballot[] };

/** Your leaders l1 and l2 take over after several ballots of l0. l0 and the only resource manager, rm1, are down. */
export const takeover = defineCluster("takeover", ({ values, ballots }: AcceptedValues) => {
  const acceptors = values.map((_, index) => `a${index + 1}`);
  const earlierLeaders = Array.from({ length: Math.max(...ballots) + 1 }, () => "l0");
  const members: Members = {
    resourceManagers: ["rm1"],
    acceptors,
    active: acceptors,
    leaderOf: [...earlierLeaders, "l1", "l2"],
  };

  const scripted = acceptors.map((id, index): readonly [NodeId, NodeFactory] => {
    return [id, (ctx) => new ScriptedAcceptor(ctx, { ballot: ballots[index]!, value: values[index]! })];
  });

  return {
    nodes: {
      rm1: () => new LostNode(),
      ...Object.fromEntries(scripted),
      l0: () => new LostNode(),
      l1: (ctx) => new Leader(ctx, members),
      l2: (ctx) => new Leader(ctx, members),
    },
    inFlightCap: 64,
  };
});

/** The message that each scripted node sends to the acceptor in `oneAcceptor`. */
const fixedMessages = {
  rm1: { type: "phase2a", ballot: 0, values: { rm1: "prepared" } },
  l1: { type: "phase1a", ballot: 1 },
  l2: { type: "phase2a", ballot: 2, values: { rm1: "aborted" } },
  l3: { type: "phase1a", ballot: 3 },
} satisfies Record<NodeId, Phase1a | Phase2a>;

/** Your acceptor a1 gets one fixed message from each of the `senders`. All other nodes are down. */
export const oneAcceptor = defineCluster("one-acceptor", ({ senders }: { senders: (keyof typeof fixedMessages)[] }) => {
  const acceptors = ["a1", "a2", "a3"];
  const leaderOf = ["l0", "l1", "l2", "l3"];
  const members: Members = { resourceManagers: ["rm1"], acceptors, active: acceptors, leaderOf };

  const nodes: Record<NodeId, NodeFactory> = {};
  for (const id of ["rm1", "a1", ...leaderOf]) nodes[id] = () => new LostNode();
  for (const id of senders) nodes[id] = (ctx) => new ScriptedSender(ctx, "a1", fixedMessages[id]);
  nodes["a1"] = (ctx) => new Acceptor(ctx, members);

  return { nodes, inFlightCap: 64 };
});
