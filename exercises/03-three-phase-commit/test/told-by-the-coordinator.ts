/** The coordinator must send its decision. A participant's timer is only for a coordinator that is down. */
import { eventually, type Goal, type Monitor, type NodeId } from "@workbook/harness";
import { is } from "@workbook/properties";

interface Notifications {
  readonly decided: boolean;
  /** The participants that still need the decision. Those that are down, or voted No, don't. */
  readonly untold: readonly NodeId[];
}

const coordinator = "coordinator";

const notifications: Monitor<Notifications> = {
  name: "telling",
  watches: ["send", "decide", "crash"],
  initial: (nodes) => ({ decided: false, untold: nodes.filter((id) => id !== coordinator) }),
  observe: (state, event) => {
    const without = (node: NodeId) => ({ ...state, untold: state.untold.filter((id) => id !== node) });
    if (event.kind === "decide") return event.node === coordinator ? { ...state, decided: true } : state;
    if (event.kind === "crash") return event.node === coordinator ? { ...state, untold: [] } : without(event.node);
    if (event.kind !== "send") return state;

    if (is(event.message, { type: "vote", vote: "no" })) return without(event.node);
    const isDecision = is(event.message, { type: "doCommit" }) || is(event.message, { type: "abort" });
    return isDecision && event.node === coordinator ? without(event.to) : state;
  },
};

/** Once the coordinator has decided, it notifies every participant that is up and didn't vote No. */
export const toldByTheCoordinator: Goal = eventually(
  "the coordinator's message about its decision",
  notifications,
  ({ decided, untold }) => !decided || untold.length === 0,
  ({ untold }) => ({
    code: "decision-not-sent",
    sentence: `the coordinator never sends its decision to ${untold.join(" or ")}`,
    nodes: ["coordinator"],
  }),
);
