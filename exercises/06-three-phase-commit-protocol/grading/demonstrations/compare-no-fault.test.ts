/** A run for docs/COMPARISON.md. The tools' comparison.test.ts checks how it ends. */
import { demonstration } from "@workbook/grading";
import { threePhaseCommit } from "#given/cluster.ts";

demonstration("nothing fails", "compare-no-fault", async ({ play }) => {
  await play(threePhaseCommit({ votes: ["yes", "yes"] }), [{ do: "settle" }]);
});
