/** What a node tells the others about the outcome, compared with its own decision. */
import { type Always, always, type Decision, type Monitor, type NodeId, type Plain } from "@workbook/harness";
import { is, withMember } from "./monitor-parts.ts";

/** The messages of two-phase and three-phase commit that announce each outcome. */
const announcements = {
  commit: [{ type: "doCommit" }, { type: "decision", decision: "commit" }, { type: "stateReply", state: "committed" }],
  abort: [{ type: "abort" }, { type: "decision", decision: "abort" }, { type: "stateReply", state: "aborted" }],
} as const;

const opposite = { commit: "abort", abort: "commit" } as const;

/** The nodes that have decided each outcome, and the first to announce the other one. */
type Deciders = Readonly<Record<Decision, readonly NodeId[]>> & {
  readonly wrong?: { readonly node: NodeId; readonly to: NodeId; readonly decided: Decision };
};

function contradicts(message: Plain | undefined, decided: Decision): boolean {
  return announcements[opposite[decided]].some((fields) => is(message ?? null, fields));
}

/**
 * A node that has decided never announces the other outcome. Agreement misses that if the receivers have decided too.
 *
 * @param except the nodes that may forget their decision, and then reply with a presumed one
 * @example In a requirement of exercise 03
 * ```ts
 * const result = await explore(threePhaseCommit({ votes: allYes(2) }), {
 *   always: [announcesOwnDecision()],
 * });
 * expect(result).toHold();
 * ```
 */
export function announcesOwnDecision(except: readonly NodeId[] = []): Always {
  const monitor: Monitor<Deciders> = {
    name: "deciders",
    watches: ["decide", "send"],
    initial: () => ({ commit: [], abort: [] }),
    observe: (state, event) => {
      const { node } = event;
      if (except.includes(node)) return state;

      const decided = (["commit", "abort"] as const).find((decision) => state[decision].includes(node));
      if (event.kind === "decide" && !decided)
        return { ...state, [event.decision]: withMember(state[event.decision], node) };

      const isWrong = event.kind === "send" && decided && contradicts(event.message, decided);
      return isWrong ? { wrong: { node, to: event.to, decided }, ...state } : state;
    },
  };

  return always("announces its own decision", monitor, ({ wrong }) => {
    if (!wrong) return undefined;

    const { node, to, decided } = wrong;
    const sentence = `${node} decided ${decided}, and then told ${to} that the outcome is ${opposite[decided]}`;
    return { code: "announces-other-outcome", sentence, nodes: [node] };
  });
}
