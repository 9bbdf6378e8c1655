/** A node asks the others for their states only until it knows the outcome. [BHG87 ch. 7] */
import { type Always, always, type Monitor, type NodeId, type Observed } from "@workbook/harness";
import { is } from "@workbook/properties";

/**
 * Questions of a node since it decided. `asking`: the first ones, all in one handler. A timer that the node set before
 * its decision may cause them, and they do no harm.
 */
type Questions = "none" | "asking" | "asked" | "asked again";

const questions: Monitor<Readonly<Record<NodeId, Questions>>> = {
  name: "questions after the decision",
  watches: ["decide", "crash", "timer", "deliver", "send"],
  initial: () => ({}),
  observe: (state, event) => {
    const { node } = event;
    const before = state[node];
    const now = nextState(event, before);
    if (now === before) return state;
    const others = Object.entries(state).filter(([id]) => id !== node);
    const all = now === undefined ? others : [...others, [node, now] as const];
    return Object.fromEntries(all.sort(([one], [other]) => (one < other ? -1 : 1)));
  },
};

/** A node that has not decided since its last start has no entry. */
function nextState(event: Observed, before: Questions | undefined): Questions | undefined {
  if (event.kind === "crash") return undefined;
  if (event.kind === "decide") return before ?? "none";
  if (event.kind !== "send") return before === "asking" ? "asked" : before;
  if (before === undefined || !is(event.message, { type: "stateRequest" })) return before;
  return before === "none" || before === "asking" ? "asking" : "asked again";
}

/** A node that has decided stops asking. */
export const asksNoMore: Always = always("an end of the questions", questions, (state) => {
  const [node] = Object.entries(state).find(([, asked]) => asked === "asked again") ?? [];
  if (!node) return undefined;

  return {
    code: "asks-after-deciding",
    sentence: `${node} has decided, but keeps asking the other nodes for their states`,
    subjects: [node],
  };
});
