/** A run for docs/COMPARISON.md. The tools' comparison.test.ts checks how it ends. */
import { demonstration } from "@workbook/grading";
import { order } from "#given/cluster.ts";

demonstration("nothing fails", "compare-no-fault", async ({ play }) => {
  await play(order({ plan: { reserves: ["book"], ships: [] }, refuses: "none", busy: 0 }), [{ do: "settle" }]);
});
