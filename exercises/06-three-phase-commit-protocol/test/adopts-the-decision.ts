/**
 * A participant that is sent the decision adopts it, even while it is recovering: the sender may be the last node that
 * knows it.
 */
import { eventually, type Goal, type Monitor, type NodeId } from "@workbook/harness";
import { is } from "@workbook/properties";

/** The participants that have never decided, each with the decision that it has received since its last start. */
type Undecided = readonly { readonly id: NodeId; readonly received?: "doCommit" | "abort" }[];

const undecided: Monitor<Undecided> = {
  name: "decisions received",
  watches: ["deliver", "decide", "crash"],
  initial: (nodes) => nodes.filter((id) => id !== "coordinator").map((id) => ({ id })),
  observe: (state, event) => {
    const { node } = event;
    if (event.kind === "decide") return state.filter(({ id }) => id !== node);
    if (event.kind !== "deliver") return state.map((entry) => (entry.id === node ? { id: node } : entry));

    const received = (["doCommit", "abort"] as const).find((type) => is(event.message, { type }));
    return received ? state.map((entry) => (entry.id === node ? { id: node, received } : entry)) : state;
  },
};

/** A participant that receives `doCommit` or `abort` decides, unless it crashes first. */
export const adoptsTheDecision: Goal = eventually(
  "a decision by every participant that is sent one",
  undecided,
  (state) => state.every(({ received }) => !received),
  (state) => {
    const stuck = state.find(({ received }) => received);
    if (!stuck) return undefined;

    return {
      code: "decision-ignored",
      sentence: `${stuck.id} receives ${stuck.received}, but never decides (it never calls ctx.decide)`,
      nodes: [stuck.id],
    };
  },
);
