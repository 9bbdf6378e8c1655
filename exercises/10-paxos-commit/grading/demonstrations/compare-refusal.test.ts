/** A run for docs/COMPARISON.md. The tools' comparison.test.ts checks how it ends. */
import { demonstration } from "@workbook/grading";
import { paxosCommit } from "#given/cluster.ts";

demonstration("rm2 votes to abort", "compare-refusal", async ({ play }) => {
  await play(paxosCommit({ votes: ["prepared", "aborted"], f: 1, ballots: ["l0", "l1"], active: 2 }), [
    { do: "settle" },
  ]);
});
