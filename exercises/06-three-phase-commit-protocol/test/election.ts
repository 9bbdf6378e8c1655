/**
 * Rules for which node may finish the transaction as its leader, and when. [BHG87 ch. 7] Nodes are ranked from low to
 * high: the coordinator, p1, p2, … After a crash, a node is recovering, and no longer counts as active.
 *
 * We check these rules directly, because breaking one may take more nodes to cause a disagreement than a search has.
 */
import { type Always, always, type Diagnosis, type Monitor, type NodeId, type Observed } from "@workbook/harness";
import { is } from "@workbook/properties";

/**
 * A node's progress. `crashed`: it has crashed and is out of the protocol until it learns the outcome.
 * `returned`: it has crashed, and a pre-commit has brought it up to date.
 */
type Progress = "initial" | "uncertain" | "preCommitted" | "crashed" | "returned";

interface Election {
  /** The nodes that have not decided, from the lowest to the highest. */
  readonly nodes: readonly (readonly [id: NodeId, progress: Progress])[];
  /** True if a node has decided, or has sent a decision. From then on, all others adopt it. */
  readonly over: boolean;
  readonly broken?: Diagnosis;
}

/** @param ignoredCode the code of a violation that doesn't count */
const followElection = (ignoredCode?: string): Monitor<Election> => ({
  name: "election",
  watches: ["crash", "deliver", "send", "decide"],
  initial: (nodes) => ({ nodes: nodes.map((id) => [id, id === "coordinator" ? "uncertain" : "initial"]), over: false }),
  observe: (state, event) => {
    const progress = state.nodes.find(([id]) => id === event.node)?.[1];
    if (progress === undefined) return state;

    const broken = describeViolation(state, event, progress);
    if (broken && broken.code !== ignoredCode) return { ...state, broken };

    const over = state.over || findOutcome(event) !== undefined;
    const next = event.kind === "decide" ? undefined : nextProgress(event, progress);
    if (next === progress && over === state.over) return state;

    const nodes = state.nodes.flatMap(([id, before]): (readonly [NodeId, Progress])[] => {
      const now = id === event.node ? next : before;
      if (now === undefined) return [];

      // Once there is a decision, it only matters which nodes are recovering.
      return [[id, over && now !== "crashed" ? "uncertain" : now]];
    });
    return { nodes, over };
  },
});

const election = followElection();

/** The outcome that an event makes known, if any. */
function findOutcome(event: Observed): "commit" | "abort" | undefined {
  if (event.kind === "decide") return event.decision;
  if (event.kind !== "send") return undefined;
  if (is(event.message, { type: "doCommit" }) || is(event.message, { type: "stateReply", state: "committed" }))
    return "commit";
  const aborts = is(event.message, { type: "abort" }) || is(event.message, { type: "stateReply", state: "aborted" });
  return aborts ? "abort" : undefined;
}

function nextProgress(event: Observed, progress: Progress): Progress {
  if (event.kind === "crash") return "crashed";
  if (event.kind === "send") {
    if (progress === "initial" && is(event.message, { type: "vote", vote: "yes" })) return "uncertain";
    return progress === "crashed" && is(event.message, { type: "ack" }) ? "returned" : progress;
  }

  // A peer's reply `preCommitted` counts as a pre-commit, because it too proves that every participant has voted Yes.
  const learnsOfPreCommit =
    event.kind === "deliver" && (is(event.message, { type: "preCommit" }) || isPreCommittedReply(event.message));
  return learnsOfPreCommit && progress === "uncertain" ? "preCommitted" : progress;
}

function isPreCommittedReply(message: Parameters<typeof is>[0]): boolean {
  return is(message, { type: "stateReply", state: "preCommitted" });
}

function describeViolation({ nodes, over }: Election, event: Observed, progress: Progress): Diagnosis | undefined {
  const { node } = event;
  if (progress === "crashed") {
    const repliesUndecided = event.kind === "send" && is(event.message, { type: "stateReply" }) && !findOutcome(event);
    if (!repliesUndecided) return undefined;

    const sentence = `${node} replies to a stateRequest while it is recovering`;
    return { code: "replies-while-recovering", sentence, nodes: [node] };
  }

  const outcome = findOutcome(event);
  const leads = outcome !== undefined || (event.kind === "send" && is(event.message, { type: "preCommit" }));
  if (over || !leads || progress === "initial") return undefined;

  const rank = nodes.findIndex(([id]) => id === node);
  const lowerActive = nodes.slice(0, rank).find(([, state]) => state !== "crashed" && state !== "returned");
  if (lowerActive) {
    const [rightfulLeader] = lowerActive;
    const sentence = `${node} leads, although ${rightfulLeader} is lower and has never crashed`;
    return { code: "leads-out-of-turn", sentence, nodes: [node] };
  }

  const behind = nodes.find(([id, state]) => id !== "coordinator" && (state === "initial" || state === "uncertain"));
  if (outcome !== "commit" || !behind) return undefined;

  const [uncertainNode] = behind;
  const code = node === "coordinator" ? "coordinator-commits-early" : "participant-commits-early";
  return { code, sentence: `${node} commits, although ${uncertainNode} is active and uncertain`, nodes: [node] };
}

/**
 * Only the lowest active node leads. It commits only when no active node is uncertain. A recovering node never replies.
 */
export const electionRules: Always = always("election", election, ({ broken }) => broken);

/** The same rules before step 4, so a leader may still commit without a round of pre-commits. */
export const lowestNodeLeads: Always = always(
  "election",
  followElection("participant-commits-early"),
  ({ broken }) => broken,
);

/** The same rules with a coordinator that goes silent without crashing. */
export const electionWithoutCoordinator: Always = always<Election>(
  "election",
  {
    ...election,
    initial: (nodes) => election.observe(election.initial(nodes), { kind: "crash", node: "coordinator" }),
  },
  ({ broken }) => broken,
);

interface Leading {
  /** The nodes that have replied that they are uncertain, and have neither received a pre-commit nor crashed. */
  readonly behind: readonly NodeId[];
  /** The nodes to which a pre-commit was sent, or that have crashed. */
  readonly excused: readonly NodeId[];
  /** The violation: a node that has committed while another was still `behind`. */
  readonly hasty?: NodeId;
}

const leading: Monitor<Leading> = {
  name: "uncertain answers",
  watches: ["deliver", "timer", "wake", "send", "decide", "crash"],
  initial: () => ({ behind: [], excused: [] }),
  observe: (state, event) => {
    const { kind, node } = event;
    const { behind, excused } = state;

    // Messages are faster than timers, so once a timer fires, we count every pre-commit that was sent as received. We
    // can't rely on seeing its delivery, because shrinking a failing run may remove that step.
    if (kind === "timer" || kind === "wake") return { excused, behind: behind.filter((id) => !excused.includes(id)) };
    if (kind === "crash" || (kind === "deliver" && is(event.message, { type: "preCommit" })))
      return { behind: behind.filter((id) => id !== node), excused: [...excused, node] };
    if (kind === "deliver" && is(event.message, { type: "stateReply", state: "uncertain" }))
      return excused.includes(event.from) ? state : { excused, behind: [...behind, event.from] };
    if (kind === "send" && is(event.message, { type: "preCommit" })) return { behind, excused: [...excused, event.to] };

    return behind.length > 0 && findOutcome(event) === "commit" ? { ...state, hasty: node } : state;
  },
};

/** Termination rule TR4 (pre-commit first), for a leader among scripted nodes, which never ask and never restart. */
export const uncertainArePreCommitted: Always = always(
  "TR4 pre-commits first",
  leading,
  ({ behind, hasty }) =>
    hasty && {
      code: "commit-while-uncertain",
      sentence: `${hasty} commits, although ${behind[0]} replied uncertain and hasn't received a pre-commit`,
      subjects: [hasty],
    },
);
