/** A run for docs/COMPARISON.md. The tools' comparison.test.ts checks how it ends. */
import { demonstration } from "@workbook/grading";
import { threePhaseCommit } from "#given/cluster.ts";

demonstration("p2 is cut off after its vote has arrived", "compare-partition", async ({ play }) => {
  await play(threePhaseCommit({ votes: ["yes", "yes"] }), [
    { do: "deliver", from: "coordinator", to: "p1" },
    { do: "deliver", from: "coordinator", to: "p2" },
    { do: "deliver", from: "p1", to: "coordinator" },
    { do: "deliver", from: "p2", to: "coordinator" },
    { do: "partition", side: ["p2"] },
    { do: "settle" },
    { do: "timeout", node: "coordinator" },
    { do: "settle" },
    { do: "timeout", node: "p2" },
    { do: "settle" },
    { do: "timeout", node: "p2" },
    { do: "settle" },
  ]);
});
