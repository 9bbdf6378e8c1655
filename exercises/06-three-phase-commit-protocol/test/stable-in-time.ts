/** What a node must force to its log before it votes Yes, decides, or announces a commit. */
import { type Always, always, type Diagnosis, type Monitor, type NodeId, type Observed } from "@workbook/harness";
import { is } from "@workbook/properties";

/**
 * The record that a node needs before its next message. `free`: its Yes needs a record, its abort needs none.
 * `promise kept`: it may vote Yes. `bound`: its decision needs a record. `decision kept`: it may decide. `remembered`:
 * it crashed after it had forced something, so the decision may be in its log.
 */
type RequiredRecord = "free" | "promise kept" | "bound" | "decision kept" | "remembered" | "decided";

interface Durability {
  readonly needs: Readonly<Record<NodeId, RequiredRecord>>;
  readonly hasty?: Diagnosis;
}

const durability: Monitor<Durability> = {
  name: "known after a crash",
  watches: ["deliver", "timer", "crash", "stable", "compact", "decide", "send"],
  // Only a participant may abort without a record, and only before its Yes.
  initial: (nodes) => ({ needs: Object.fromEntries(nodes.map((id) => [id, id === "coordinator" ? "bound" : "free"])) }),
  observe: (state, event) => {
    const { node } = event;
    const need = state.needs[node]!;
    const hasty = tooEarly(event, need);
    if (hasty)
      return {
        ...state,
        hasty: { code: "not-forced", sentence: `${node} ${hasty}, so a crash would make it forget`, subjects: [node] },
      };
    const next = nextState(event, need);
    return next === need ? state : { ...state, needs: { ...state.needs, [node]: next } };
  },
};

function tooEarly(event: Observed, need: RequiredRecord): string | undefined {
  if (event.kind === "decide" && need === "bound") return "decides before its decision is on stable storage";
  if (event.kind !== "send") return undefined;
  if (need === "free" && is(event.message, { type: "vote", vote: "yes" }))
    return "votes Yes before this Yes is on stable storage";
  return need === "bound" && is(event.message, { type: "doCommit" })
    ? "sends doCommit before its commit is on stable storage"
    : undefined;
}

function nextState(event: Observed, need: RequiredRecord): RequiredRecord {
  if (need === "decided" || event.kind === "decide") return "decided";
  const kept = need === "decision kept";
  switch (event.kind) {
    case "stable":
    case "compact":
      if (need === "free") return "promise kept";
      return need === "bound" ? "decision kept" : need;
    case "crash":
      return kept ? "remembered" : need;
    case "send":
      return is(event.message, { type: "vote", vote: "yes" }) ? "bound" : need;
    default:
      // A record of an earlier handler is not the decision, which a node carries out in the handler that forces it.
      return kept ? "bound" : need;
  }
}

/** After a crash, a node still knows its Yes, its decision, and each commit that it has announced. */
export const stableInTime: Always = always("stable in time", durability, ({ hasty }) => hasty);
