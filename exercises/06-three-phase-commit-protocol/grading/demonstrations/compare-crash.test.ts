/** A run for docs/COMPARISON.md. The tools' comparison.test.ts checks how it ends. */
import { demonstration } from "@workbook/grading";
import { threePhaseCommit } from "#given/cluster.ts";

demonstration("the coordinator crashes with the last vote in flight", "compare-crash", async ({ play }) => {
  await play(threePhaseCommit({ votes: ["yes", "yes"] }), [
    { do: "deliver", from: "coordinator", to: "p1" },
    { do: "deliver", from: "coordinator", to: "p2" },
    { do: "deliver", from: "p1", to: "coordinator" },
    { do: "crash", node: "coordinator" },
    { do: "timeout", node: "p1" },
    { do: "settle" },
    { do: "timeout", node: "p1" },
    { do: "settle" },
  ]);
});
