/** A run for docs/COMPARISON.md. The tools' comparison.test.ts checks how it ends. */
import { demonstration } from "@workbook/grading";
import { shop } from "#given/cluster.ts";

demonstration("payment rejects the charge", "compare-refusal", async ({ play }) => {
  await play(shop({ fates: ["no money"], cancels: false }), [{ do: "settle" }]);
});
