/**
 * Which shards get the decision: those that voted Yes must, and those that voted `read` must not. For runs with a
 * single transaction.
 */
import { type Always, always, eventually, type Goal, type Monitor, type NodeId } from "@workbook/harness";
import { is } from "@workbook/properties";

/**
 * Rule 4: after its Yes, this shard learns the decision. The transaction must use two shards, which rules out one-phase
 * commit.
 */
export function learnsTheDecision(shard: NodeId): Goal {
  const doubt: Monitor<"not voted" | "in doubt" | "informed"> = {
    name: `doubt of ${shard}`,
    watches: ["send", "deliver"],
    initial: () => "not voted",
    observe: (state, event) => {
      if (event.node !== shard || state === "informed") return state;
      if (event.kind === "deliver" && is(event.message, { type: "decision" })) return "informed";
      return event.kind === "send" && is(event.message, { type: "vote", vote: "yes" }) ? "in doubt" : state;
    },
  };

  return eventually(
    "the decision at an in-doubt shard",
    doubt,
    (state) => state !== "in doubt",
    () => ({
      code: "stays-in-doubt",
      sentence: `${shard} voted Yes, but never learns the decision, so its keys stay locked`,
      nodes: [shard],
    }),
  );
}

/** Rule 8: once the manager has a `read` vote from this shard, it doesn't send it the decision. */
export function sparesTheReader(shard: NodeId): Always {
  const reader: Monitor<"involved" | "voted read" | "told anyway"> = {
    name: `read vote of ${shard}`,
    watches: ["send", "deliver"],
    initial: () => "involved",
    observe: (state, event) => {
      const isReadVote = event.kind === "deliver" && event.from === shard && is(event.message, { vote: "read" });
      if (state === "involved") return isReadVote ? "voted read" : state;

      const isDecision = event.kind === "send" && event.to === shard && is(event.message, { type: "decision" });
      return isDecision ? "told anyway" : state;
    },
  };

  return always(
    "no decision for a reader",
    reader,
    (state) =>
      state === "told anyway" && {
        code: "decision-sent-to-reader",
        sentence: `the manager sends the decision to ${shard}, although ${shard} voted read`,
        subjects: ["manager"],
      },
  );
}
