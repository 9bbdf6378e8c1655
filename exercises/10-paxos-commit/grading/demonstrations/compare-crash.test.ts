/** A run for docs/COMPARISON.md. The tools' comparison.test.ts checks how it ends. */
import { demonstration } from "@workbook/grading";
import { paxosCommit } from "#given/cluster.ts";

demonstration("the leader crashes with the last report in flight", "compare-crash", async ({ play }) => {
  await play(paxosCommit({ votes: ["prepared", "prepared"], f: 1, ballots: ["l0", "l1"], active: 2 }), [
    { do: "deliver", from: "rm1", to: "a1" },
    { do: "deliver", from: "rm1", to: "a2" },
    { do: "deliver", from: "rm1", to: "l0" },
    { do: "deliver", from: "l0", to: "rm2" },
    { do: "deliver", from: "rm2", to: "a1" },
    { do: "deliver", from: "rm2", to: "a2" },
    { do: "deliver", from: "a1", to: "l0" },
    { do: "crash", node: "l0" },
    { do: "timeout", node: "l1" },
    { do: "settle" },
  ]);
});
