/** What a node must force to its log before it votes Yes, decides, or announces a commit. */
import { type Always, always, type Diagnosis, type Monitor, type NodeId, type Observed } from "@workbook/harness";
import { is } from "@workbook/properties";

/**
 * What a node has forced to its log so far, and so what it may do next. You choose the format of your records, so the
 * monitor can't read them, and goes by when they reach stable storage.
 */
type RequiredRecord =
  /** A participant with an empty log. It may abort, but must force a record before it votes Yes. */
  | "free"
  /** It has a record, so it may vote Yes. */
  | "promise kept"
  /** It has just forced a second record before its Yes, as in group commit, so it may also decide. */
  | "both kept"
  /** The coordinator, or a participant that has voted Yes. It must force a record before it decides. */
  | "bound"
  /** It has just forced a record, so it may decide. */
  | "decision kept"
  /** It crashed after it had forced something, so the decision may be in its log. */
  | "remembered"
  | "decided";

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
    const action = describeUnloggedAction(event, need);
    if (action) {
      const sentence = `${node} ${action}, so a crash would make it forget`;
      return { ...state, hasty: { code: "not-forced", sentence, subjects: [node], data: { isPrecaution: true } } };
    }

    const next = nextState(event, need);
    return next === need ? state : { ...state, needs: { ...state.needs, [node]: next } };
  },
};

function describeUnloggedAction(event: Observed, need: RequiredRecord): string | undefined {
  if (event.kind === "decide" && need === "bound") return "decides before its decision is on stable storage";
  if (event.kind !== "send") return undefined;
  if (need === "free" && is(event.message, { type: "vote", vote: "yes" }))
    return "votes Yes before this Yes is on stable storage";
  if (need === "bound" && is(event.message, { type: "doCommit" }))
    return "sends doCommit before its commit is on stable storage";
  return undefined;
}

function nextState(event: Observed, need: RequiredRecord): RequiredRecord {
  if (need === "decided" || event.kind === "decide") return "decided";

  const hasJustForced = need === "decision kept";
  switch (event.kind) {
    case "stable":
    case "compact":
      if (need === "free") return "promise kept";
      if (need === "promise kept") return "both kept";
      return need === "bound" ? "decision kept" : need;
    case "crash":
      if (need === "both kept") return "promise kept";
      return hasJustForced ? "remembered" : need;
    case "send":
      if (!is(event.message, { type: "vote", vote: "yes" })) return need;
      return need === "both kept" ? "decision kept" : "bound";
    default:
      // A new handler starts. A node decides in the same handler that forces the decision, so the record that it forced
      // earlier must have been something else.
      if (need === "both kept") return "promise kept";
      return hasJustForced ? "bound" : need;
  }
}

/** After a crash, a node still knows its Yes, its decision, and each commit that it has announced. */
export const stableInTime: Always = always("stable in time", durability, ({ hasty }) => hasty);
