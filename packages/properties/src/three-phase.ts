/**
 * The rules that three-phase commit adds to those of two-phase commit. [Skeen81, BHG87 ch. 7] These properties refer to
 * message types, so they apply only where an exercise fixes those types.
 */
import { type Always, always, type Monitor, type NodeId, type Plain } from "@workbook/harness";
import { is, withMember, withoutMember } from "./monitor-parts.ts";

interface Rounds {
  /** The distinct messages that each node has received, with their senders. */
  readonly received: Readonly<Record<NodeId, readonly string[]>>;
  /** The violation: a node that committed too early, and the message that it was `missing`. */
  readonly premature?: NodeId;
  readonly missing?: string;
}

/**
 * A commit takes three rounds: votes, pre-commit with acks, and commit. This holds only in failure-free runs, because a
 * crash may take the place of an ack or of the last message.
 *
 * @param coordinator the node that leads the rounds
 * @param participants the nodes that vote
 * @example In a requirement of exercise 03
 * ```ts
 * const result = await explore(threePhaseCommit({ votes: allYes(2) }), {
 *   always: [threeRounds("coordinator", ["p1", "p2"])],
 * });
 * expect(result).toHold();
 * ```
 */
export function threeRounds(coordinator: NodeId, participants: readonly NodeId[]): Always {
  const votes = participants.map((id) => `yes from ${id}`);
  const acks = participants.map((id) => `ack from ${id}`);
  const instructions = ["canCommit", "preCommit", "doCommit"].map((type) => `${type} from ${coordinator}`);
  const monitor: Monitor<Rounds> = {
    name: "rounds",
    watches: ["deliver", "decide"],
    initial: () => ({ received: {} }),
    observe: (state, event) => {
      const { node } = event;
      const received = state.received[node] ?? [];
      if (event.kind === "deliver") {
        const entry = `${summarizeMessage(event.message)} from ${event.from}`;
        if (received.includes(entry)) return state;
        return { received: { ...state.received, [node]: withMember(received, entry) } };
      }
      if (event.kind !== "decide" || event.decision !== "commit") return state;
      const required = node === coordinator ? [...votes, ...acks] : instructions;
      const missing = required.find((entry) => !received.includes(entry));
      return missing === undefined ? state : { ...state, premature: node, missing };
    },
  };
  return always("three rounds", monitor, ({ premature, missing }) => {
    if (premature === undefined) return undefined;

    return {
      code: "round-skipped",
      sentence: `${premature} committed before it had received ${missing}, although nothing has failed`,
      subjects: [premature],
    };
  });
}

function summarizeMessage(message: Plain): string {
  if (is(message, { type: "vote", vote: "yes" })) return "yes";
  return String((message as Record<string, Plain>)["type"]);
}

interface PreCommitState {
  /** True once a pre-commit has been sent. */
  readonly sent: boolean;
  readonly committed?: NodeId;
  readonly aborted?: NodeId;
}

const preCommitMonitor: Monitor<PreCommitState> = {
  name: "pre-committed",
  watches: ["send", "decide"],
  initial: () => ({ sent: false }),
  observe: (state, event) => {
    if (event.kind === "send") return is(event.message, { type: "preCommit" }) ? { ...state, sent: true } : state;
    if (event.kind !== "decide") return state;
    const key = event.decision === "commit" ? "committed" : "aborted";
    return state[key] === undefined ? { ...state, [key]: event.node } : state;
  },
};

/**
 * The pre-commit determines the outcome: no node aborts after it is sent, and none commits before. If transitions are
 * atomic and timeouts are perfect failure detectors, this rule alone tells a node how to decide after a timeout.
 * [Skeen81]
 */
export const preCommitSettles: Always = always(
  "pre-commit settles",
  preCommitMonitor,
  ({ sent, committed, aborted }) => {
    if (sent)
      return (
        aborted && {
          code: "abort-after-pre-commit",
          sentence: `${aborted} aborted, although the pre-commit had been sent`,
          subjects: [aborted],
        }
      );
    if (!committed) return undefined;

    return {
      code: "commit-without-pre-commit",
      sentence: `${committed} committed before any pre-commit was sent`,
      subjects: [committed],
    };
  },
);

/**
 * No node commits before each of these participants has received a pre-commit: a backup coordinator first sends one to
 * the uncertain participants. [BHG87 ch. 7, TR4]
 *
 * @param uncertain the participants that have voted Yes and know nothing more
 */
export function preCommitsFirst(uncertain: readonly NodeId[]): Always {
  // `behind` holds the participants that have no pre-commit yet, and `premature` a node that committed regardless.
  const monitor: Monitor<{ readonly behind: readonly NodeId[]; readonly premature?: NodeId }> = {
    name: "brought along",
    watches: ["deliver", "decide"],
    initial: () => ({ behind: uncertain }),
    observe: (state, event) => {
      if (event.kind === "deliver" && is(event.message, { type: "preCommit" }))
        return { ...state, behind: withoutMember(state.behind, event.node) };
      const isPremature = event.kind === "decide" && event.decision === "commit" && state.behind.length > 0;
      return isPremature ? { ...state, premature: event.node } : state;
    },
  };
  return always("TR4 pre-commits first", monitor, ({ behind, premature }) => {
    if (premature === undefined) return undefined;

    return {
      code: "commit-while-uncertain",
      sentence: `${premature} committed while ${behind.join(" and ")} had not received a pre-commit`,
      subjects: [premature],
    };
  });
}

// If a timeout means a crash, then no node may depend on its timer while every node is up. [Skeen81]

interface Timeouts {
  /** Nodes that know the outcome: they have decided, or voted No. */
  readonly knowing: readonly NodeId[];
  /** A node that does not know the outcome, and whose timer has just fired. */
  readonly woken?: NodeId;
  readonly decidedOnTimeout?: NodeId;
}

const timeouts: Monitor<Timeouts> = {
  name: "timeouts",
  watches: ["deliver", "timer", "wake", "send", "decide"],
  initial: () => ({ knowing: [] }),
  observe: (before, event) => {
    const { node } = event;
    const knowsOutcome = before.knowing.includes(node);
    if (event.kind === "decide" && before.woken === node) return { ...before, decidedOnTimeout: node };
    if (event.kind === "decide" || (event.kind === "send" && is(event.message, { type: "vote", vote: "no" })))
      return knowsOutcome ? before : { ...before, knowing: withMember(before.knowing, node) };
    if (event.kind === "send") return before;
    const { woken: _, ...state } = before;
    return event.kind === "deliver" || knowsOutcome ? state : { ...state, woken: node };
  },
};

/**
 * In a failure-free run, every node decides on a message, not on a timeout. Only a participant that voted No may wait
 * for its timer, because it knows the outcome and need not be told.
 */
export const decidesWithoutTimeout: Always = always(
  "no timeout without a failure",
  timeouts,
  ({ decidedOnTimeout }) => {
    if (decidedOnTimeout === undefined) return undefined;

    return {
      code: "decided-on-timeout",
      sentence: `${decidedOnTimeout} decided only when its timer fired, although every node is up`,
      subjects: [decidedOnTimeout],
    };
  },
);
