/** A run for docs/COMPARISON.md. The tools' comparison.test.ts checks how it ends. */
import { demonstration } from "@workbook/grading";
import { paxosCommit } from "#given/cluster.ts";

demonstration("rm2 is cut off after its vote has arrived", "compare-partition", async ({ play }) => {
  await play(paxosCommit({ votes: ["prepared", "prepared"], f: 1, ballots: ["l0", "l1"], active: 2 }), [
    { do: "deliver", from: "rm1", to: "a1" },
    { do: "deliver", from: "rm1", to: "a2" },
    { do: "deliver", from: "rm1", to: "l0" },
    { do: "deliver", from: "l0", to: "rm2" },
    { do: "deliver", from: "rm2", to: "a1" },
    { do: "deliver", from: "rm2", to: "a2" },
    { do: "deliver", from: "a1", to: "l0" },
    { do: "deliver", from: "a2", to: "l0" },
    { do: "partition", side: ["rm2"] },
    { do: "settle" },
    { do: "timeout", node: "rm2" },
    { do: "settle" },
  ]);
});
