/** A run for docs/COMPARISON.md. The tools' comparison.test.ts checks how it ends. */
import { demonstration } from "@workbook/grading";
import { paxosCommit } from "#given/cluster.ts";

demonstration("nothing fails", "compare-no-fault", async ({ play }) => {
  await play(paxosCommit({ votes: ["prepared", "prepared"], f: 1, ballots: ["l0", "l1"], active: 2 }), [
    { do: "settle" },
  ]);
});
