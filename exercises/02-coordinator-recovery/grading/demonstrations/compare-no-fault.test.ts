/** A run for docs/COMPARISON.md. The tools' comparison.test.ts checks how it ends. */
import { demonstration } from "@workbook/grading";
import { coordinatorRecovery } from "#given/cluster.ts";

demonstration("nothing fails", "compare-no-fault", async ({ play }) => {
  await play(coordinatorRecovery({ votes: ["yes", "yes"] }), [{ do: "settle" }]);
});
