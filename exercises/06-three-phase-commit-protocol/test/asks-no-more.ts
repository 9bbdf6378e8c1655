/** A node asks the others for their states only until it knows the outcome. [BHG87 ch. 7] */
import { type Always, always, type Monitor, type NodeId, type Observed } from "@workbook/harness";
import { is } from "@workbook/properties";

/**
 * The state requests that a node has sent since it decided. One round is harmless, because a timer from before the
 * decision may cause it: the node is `asking` during that handler, and has `asked` afterwards.
 */
type RequestStatus = "none" | "asking" | "asked" | "asked again";

const requestsAfterDecision: Monitor<Readonly<Record<NodeId, RequestStatus>>> = {
  name: "questions after the decision",
  watches: ["decide", "crash", "timer", "deliver", "send"],
  initial: () => ({}),
  observe: (state, event) => {
    const { node } = event;
    const before = state[node];
    const next = nextState(event, before);
    if (next === before) return state;

    const others = Object.entries(state).filter(([id]) => id !== node);
    const all = next === undefined ? others : [...others, [node, next] as const];
    return Object.fromEntries(all.sort(([left], [right]) => (left < right ? -1 : 1)));
  },
};

/** A node that has not decided since its last start has no entry. */
function nextState(event: Observed, before: RequestStatus | undefined): RequestStatus | undefined {
  if (event.kind === "crash") return undefined;
  if (event.kind === "decide") return before ?? "none";
  if (event.kind !== "send") return before === "asking" ? "asked" : before;
  if (before === undefined || !is(event.message, { type: "stateRequest" })) return before;
  return before === "none" || before === "asking" ? "asking" : "asked again";
}

/** A node that has decided stops asking. */
export const asksNoMore: Always = always("an end of the questions", requestsAfterDecision, (state) => {
  const [node] = Object.entries(state).find(([, status]) => status === "asked again") ?? [];
  if (!node) return undefined;

  return {
    code: "asks-after-deciding",
    sentence: `${node} has decided, but keeps asking the other nodes for their states`,
    subjects: [node],
  };
});
