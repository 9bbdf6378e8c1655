/** A run for docs/COMPARISON.md. The tools' comparison.test.ts checks how it ends. */
import { demonstration } from "@workbook/grading";
import { order } from "#given/cluster.ts";

demonstration("payment is cut off before its reply arrives", "compare-partition", async ({ play }) => {
  await play(order({ plan: { reserves: ["book"], ships: [] }, refuses: "none", busy: 0 }), [
    { do: "deliver", from: "client", to: "coordinator" },
    { do: "deliver", from: "coordinator", to: "inventory" },
    { do: "deliver", from: "inventory", to: "coordinator" },
    { do: "deliver", from: "coordinator", to: "payment" },
    { do: "partition", side: ["payment"] },
    { do: "timeout", node: "coordinator" },
    { do: "settle" },
  ]);
});
