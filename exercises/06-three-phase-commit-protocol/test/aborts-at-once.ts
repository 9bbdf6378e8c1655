/** The coordinator aborts as soon as it has a No, without waiting for other votes or for its timer. */
import { type Always, always, type Monitor, type Observed } from "@workbook/harness";
import { is } from "@workbook/properties";

type NoVoteState =
  | "none"
  | "received"
  /** It has written a record for the No, and may have put off forcing it, as in group commit. */
  | "written"
  /** Another message has arrived since. It may abort when it forces the record, but not because of that message. */
  | "overtaken"
  | "kept waiting"
  | "carried out";

const noVotes: Monitor<NoVoteState> = {
  name: "a No at the coordinator",
  watches: ["deliver", "timer", "wake", "write", "stable", "decide"],
  initial: () => "none",
  observe: (state, event) => {
    if (event.node !== "coordinator" || state === "carried out") return state;
    if (state !== "none") return afterNo(state, event.kind);

    if (event.kind === "decide") return "carried out";
    return event.kind === "deliver" && is(event.message, { type: "vote", vote: "no" }) ? "received" : "none";
  },
};

function afterNo(state: NoVoteState, kind: Observed["kind"]): NoVoteState {
  if (state === "kept waiting") return state;

  switch (kind) {
    case "decide":
      return state === "overtaken" ? "kept waiting" : "carried out";
    case "write":
      return state === "received" ? "written" : state;
    case "stable":
      return state === "written" ? "received" : state;
    case "deliver":
      return state === "received" ? "kept waiting" : "overtaken";
    case "timer":
      return state === "received" ? "kept waiting" : "written";
    default:
      return state === "overtaken" ? "written" : state;
  }
}

/** The next thing that the coordinator does after it has received a No is to abort. */
export const abortsAtOnce: Always = always(
  "abort at once",
  noVotes,
  (state) =>
    state === "kept waiting" && {
      code: "abort-delayed",
      sentence: "the coordinator received a No vote but didn't abort immediately",
      subjects: ["coordinator"],
    },
);
