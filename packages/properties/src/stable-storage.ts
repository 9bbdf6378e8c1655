/**
 * Records that must be on stable storage before a node speaks of them, and the most that a node may force or keep. [Gray78, BHG87 ch. 7]
 * These properties speak of messages, so they hold only where an exercise fixes the messages that they name. They do not depend on the
 * content of a log's records.
 */
import { type Always, always, type Monitor, type NodeId, type Observed } from "@workbook/harness";
import { is } from "./monitor-parts.ts";

interface CommitPoint {
  readonly yes: readonly NodeId[];
  /** True if a record became stable after the last Yes had arrived. */
  readonly remembered: boolean;
  /** The participant that was told too early. */
  readonly told?: NodeId;
}

/**
 * The commit point: the coordinator forces its log between the last Yes and the first message that says commit. Without
 * it, a crashed coordinator would not know a decision that a participant may already have carried out.
 *
 * @param coordinator the node that decides
 * @param participants the nodes whose votes it needs
 */
export function commitPoint(coordinator: NodeId, participants: readonly NodeId[]): Always {
  const monitor: Monitor<CommitPoint> = {
    name: "commit point",
    watches: ["deliver", "stable", "compact", "send"],
    initial: () => ({ yes: [], remembered: false }),
    observe: (state, event) => {
      if (event.node !== coordinator) return state;
      if (event.kind === "deliver" && is(event.message, { type: "vote", vote: "yes" }))
        return state.yes.includes(event.from) ? state : { ...state, yes: [...state.yes, event.from].sort() };
      if (remembers(event)) return state.yes.length < participants.length ? state : { ...state, remembered: true };
      const tells = event.kind === "send" && is(event.message, { type: "decision", decision: "commit" });
      return tells && !state.remembered ? { ...state, told: event.to } : state;
    },
  };
  return always("commit point", monitor, ({ told }) =>
    told === undefined
      ? undefined
      : `${coordinator} told ${told} to commit before it had forced this decision to its log: a crash would make it forget`,
  );
}

interface Promises {
  /** Nodes that have a record on stable storage. */
  readonly kept: readonly NodeId[];
  readonly hasty?: NodeId;
}

const promises: Monitor<Promises> = {
  name: "promises",
  watches: ["stable", "compact", "send"],
  initial: () => ({ kept: [] }),
  observe: (state, event) => {
    const kept = state.kept.includes(event.node);
    if (remembers(event)) return kept ? state : { ...state, kept: [...state.kept, event.node].sort() };
    if (event.kind !== "send" || !is(event.message, { type: "vote", vote: "yes" })) return state;
    return kept ? state : { ...state, hasty: event.node };
  },
};

/** No participant votes Yes before it has a record on stable storage: a crash would make it forget its promise. */
export const promisesAreStable: Always = always("stable promise", promises, ({ hasty }) =>
  hasty === undefined
    ? undefined
    : `${hasty} voted Yes before it had forced this vote to its log: a crash would make it forget`,
);

function times(count: number): string {
  return count === 1 ? "once" : `${count} times`;
}

/** Tells whether an event leaves a record on stable storage. */
function remembers(event: Observed): boolean {
  return event.kind === "stable" || (event.kind === "compact" && event.records.length > 0);
}

interface ForcedWrites {
  readonly voted: boolean;
  /** Nodes that have acknowledged. Their forced writes after that are not on the commit path. */
  readonly acknowledged: readonly NodeId[];
  readonly counts: Readonly<Record<NodeId, number>>;
}

/**
 * No node forces its log more often on the commit path than it must. A coordinator's path begins with the first vote, so that a begin
 * record is not counted, and ends with the last ack; a participant's ends when it acknowledges.
 *
 * @param coordinator the node that coordinates
 * @param most forced writes of the coordinator, and of each participant
 */
export function forcedWritesAtMost(
  coordinator: NodeId,
  most: { readonly coordinator: number; readonly participant: number },
): Always {
  const allowed = (id: NodeId) => (id === coordinator ? most.coordinator : most.participant);
  const monitor: Monitor<ForcedWrites> = {
    name: "forced writes",
    watches: ["force", "send", "deliver"],
    initial: (nodes) => ({ voted: false, acknowledged: [], counts: Object.fromEntries(nodes.map((id) => [id, 0])) }),
    observe: (state, event) => {
      const { acknowledged, counts, voted } = state;
      if (event.kind === "deliver") return voted || event.node !== coordinator ? state : { ...state, voted: true };
      if (event.kind === "send")
        return is(event.message, { type: "ack" }) && !acknowledged.includes(event.node)
          ? { ...state, acknowledged: [...acknowledged, event.node].sort() }
          : state;
      const { node } = event;
      const all = acknowledged.length === Object.keys(counts).length - 1;
      const over = node === coordinator ? all || !voted : acknowledged.includes(node);
      // Counts only to one too many: more would make new states.
      return over ? state : { ...state, counts: { ...counts, [node]: Math.min(counts[node]! + 1, allowed(node) + 1) } };
    },
  };
  return always("forced writes", monitor, ({ counts }) => {
    const id = Object.keys(counts).find((node) => counts[node]! > allowed(node));
    return (
      id && `${id} forced its log ${times(counts[id]!)} on the commit path, but ${times(allowed(id))} must be enough`
    );
  });
}

/**
 * A node's log never holds more stable records than the protocol needs. Compaction makes it shorter.
 *
 * @param most the most records that the protocol needs
 */
export function logHoldsAtMost(node: NodeId, most: number): Always {
  const size: Monitor<number> = {
    name: `log of ${node}`,
    watches: ["stable", "compact"],
    initial: () => 0,
    observe: (records, event) => {
      if (event.node !== node) return records;
      if (event.kind === "compact") return event.records.length;
      return event.kind === "stable" ? records + 1 : records;
    },
  };
  return always("log size", size, (records) => {
    return records > most && `the log of ${node} holds ${records} records, but needs no more than ${most}: compact it`;
  });
}
