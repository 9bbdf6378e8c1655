/** A run for docs/COMPARISON.md. The tools' comparison.test.ts checks how it ends. */
import { demonstration } from "@workbook/grading";
import { threePhaseCommit } from "#given/cluster.ts";

demonstration("p2 votes No", "compare-refusal", async ({ play }) => {
  await play(threePhaseCommit({ votes: ["yes", "no"] }), [{ do: "settle" }]);
});
