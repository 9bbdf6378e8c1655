/** A vote that arrives after the transaction is over has no effect. */
import { type Always, always, type Monitor } from "@workbook/harness";
import { is } from "@workbook/properties";

/** How far a coordinator with a single participant has come. */
type Stage = "open" | "acknowledged" | "handling a late vote" | "reopened";

const stages: Monitor<Stage> = {
  name: "late votes",
  watches: ["deliver", "timer", "wake", "send"],
  initial: () => "open",
  observe: (stage, event) => {
    if (event.node !== "coordinator" || stage === "reopened") return stage;
    if (event.kind === "send") return stage === "handling a late vote" ? "reopened" : stage;

    const receives = (type: string) => event.kind === "deliver" && is(event.message, { type });
    if (stage === "open") return receives("ack") ? "acknowledged" : stage;
    return receives("vote") ? "handling a late vote" : "acknowledged";
  },
};

/** Once its only participant has acknowledged the decision, the coordinator sends nothing in response to a vote. */
export const ignoresLateVotes: Always = always(
  "late votes are ignored",
  stages,
  (stage) =>
    stage === "reopened" && {
      code: "late-vote-handled",
      sentence: "the coordinator acts on a duplicate vote, although it has already decided and p1 knows the decision",
      subjects: ["coordinator"],
    },
);
