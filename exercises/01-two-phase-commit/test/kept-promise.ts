/** A Yes is a promise: its participant waits for the decision, and votes No later only if it has aborted. */
import { type Always, always, type Diagnosis, type Monitor, type NodeId, type Observed } from "@workbook/harness";
import { is } from "@workbook/properties";

/** A participant's status: it voted Yes and is waiting, it committed after its Yes, or no promise binds it. */
type Status = "in doubt" | "committed" | "free";

interface VoterStatuses {
  /** Nodes that have not voted and know no outcome are left out. */
  readonly standing: Readonly<Record<NodeId, Status>>;
  readonly broken?: Diagnosis;
}

const voterStatuses: Monitor<VoterStatuses> = {
  name: "promises",
  watches: ["send", "deliver", "decide"],
  initial: () => ({ standing: {} }),
  observe: (state, event) => {
    const status = state.standing[event.node];
    const broken = diagnoseViolation(event, status);
    if (broken) return { ...state, broken };

    const next = nextStatus(event, status);
    return next === status || !next ? state : { ...state, standing: { ...state.standing, [event.node]: next } };
  },
};

function diagnoseViolation(event: Observed, status: Status | undefined): Diagnosis | undefined {
  if (event.kind === "decide" && status === "in doubt")
    return {
      code: "decided-in-doubt",
      sentence: `${event.node} voted Yes, but decided before it learned the outcome`,
      subjects: [event.node],
    };

  const votesNo = event.kind === "send" && is(event.message, { type: "vote", vote: "no" });
  if (!votesNo || status === undefined || status === "free") return undefined;
  return {
    code: "no-after-yes",
    sentence: `${event.node} voted No after voting Yes, even though it hasn't aborted`,
    subjects: [event.node],
  };
}

function nextStatus(event: Observed, status: Status | undefined): Status | undefined {
  if (event.kind === "send") return is(event.message, { type: "vote", vote: "yes" }) ? (status ?? "in doubt") : status;
  if (event.kind === "decide") return status ?? "free";
  if (event.kind !== "deliver" || !is(event.message, { type: "decision" })) return status;

  if (status !== "in doubt") return status ?? "free";
  return is(event.message, { decision: "commit" }) ? "committed" : "free";
}

/** No participant breaks the promise of its Yes. */
export const keepsItsPromise: Always = always("kept promise", voterStatuses, ({ broken }) => broken);
