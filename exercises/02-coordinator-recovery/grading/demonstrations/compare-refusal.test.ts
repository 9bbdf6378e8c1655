/** A run for docs/COMPARISON.md. The tools' comparison.test.ts checks how it ends. */
import { demonstration } from "@workbook/grading";
import { coordinatorRecovery } from "#given/cluster.ts";

demonstration("p2 votes No", "compare-refusal", async ({ play }) => {
  await play(coordinatorRecovery({ votes: ["yes", "no"] }), [{ do: "settle" }]);
});
