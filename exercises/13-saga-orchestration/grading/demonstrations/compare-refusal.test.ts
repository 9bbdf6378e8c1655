/** A run for docs/COMPARISON.md. The tools' comparison.test.ts checks how it ends. */
import { demonstration } from "@workbook/grading";
import { orders } from "#given/cluster.ts";

demonstration("payment rejects the charge", "compare-refusal", async ({ play }) => {
  await play(orders({ fates: ["charge refused"], inquiries: 0 }), [{ do: "settle" }]);
});
