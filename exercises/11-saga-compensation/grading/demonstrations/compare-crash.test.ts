/** A run for docs/COMPARISON.md. The tools' comparison.test.ts checks how it ends. */
import { demonstration } from "@workbook/grading";
import { order } from "#given/cluster.ts";

demonstration("the coordinator crashes between the two steps", "compare-crash", async ({ play }) => {
  await play(order({ plan: { reserves: ["book"], ships: [] }, refuses: "none", busy: 0 }), [
    { do: "deliver", from: "client", to: "coordinator" },
    { do: "deliver", from: "coordinator", to: "inventory" },
    { do: "crash", node: "coordinator" },
    { do: "settle" },
  ]);
});
