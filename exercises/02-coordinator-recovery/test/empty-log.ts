/** Presumed abort at a participant: an abort that it didn't log still binds it after a crash. [MLO86] */
import { type Always, always, type Monitor } from "@workbook/harness";
import { is } from "@workbook/properties";

/** What p1 has done so far. Once it has a record on stable storage, the rule no longer applies. */
type Stage = "undecided" | "has a record" | "aborted" | "aborted and restarted" | "voted Yes";

const stages: Monitor<Stage> = {
  name: "unlogged abort",
  watches: ["decide", "restart", "stable", "compact", "send"],
  initial: () => "undecided",
  observe: (stage, event) => {
    if (event.node !== "p1") return stage;
    if (stage === "aborted and restarted") {
      const votesYes = event.kind === "send" && is(event.message, { type: "vote", vote: "yes" });
      return votesYes ? "voted Yes" : stage;
    }

    if (stage === "voted Yes") return stage;
    if (event.kind === "stable" || event.kind === "compact") return "has a record";
    if (stage === "undecided" && event.kind === "decide" && event.decision === "abort") return "aborted";
    return stage === "aborted" && event.kind === "restart" ? "aborted and restarted" : stage;
  },
};

/** If p1 aborts, and then restarts with an empty log, it never votes Yes. */
export const unloggedAbortStands: Always = always(
  "an unlogged abort stands",
  stages,
  (stage) =>
    stage === "voted Yes" && {
      code: "yes-after-abort",
      sentence: "p1 aborted, restarted with an empty log, and then voted Yes",
      subjects: ["p1"],
    },
);
