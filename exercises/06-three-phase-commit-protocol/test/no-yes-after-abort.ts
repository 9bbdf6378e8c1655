/** A Yes is a promise to accept either outcome, which a participant that has aborted can't make. */
import { type Always, always, type Monitor, type NodeId } from "@workbook/harness";
import { is } from "@workbook/properties";

interface Aborts {
  readonly aborted: readonly NodeId[];
  /** The violation: one of them that has voted Yes afterward. */
  readonly voter?: NodeId;
}

const aborts: Monitor<Aborts> = {
  name: "votes after an abort",
  watches: ["send", "decide"],
  initial: () => ({ aborted: [] }),
  observe: (state, event) => {
    const { node } = event;
    if (state.aborted.includes(node)) {
      const votesYes = event.kind === "send" && is(event.message, { type: "vote", vote: "yes" });
      return votesYes ? { ...state, voter: node } : state;
    }

    const isAbort = event.kind === "decide" && event.decision === "abort";
    return isAbort ? { ...state, aborted: [...state.aborted, node].sort() } : state;
  },
};

/** A participant that has aborted doesn't vote Yes. */
export const noYesAfterAbort: Always = always(
  "no Yes after an abort",
  aborts,
  ({ voter }) =>
    voter && { code: "yes-after-abort", sentence: `${voter} votes Yes, although it has aborted`, subjects: [voter] },
);
