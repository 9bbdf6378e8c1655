/** The coordinator crashes while a No is in flight. "What if?" plays this on `presumes-commit-without-a-record`. */
import { demonstration } from "@workbook/grading";
import { agreement } from "@workbook/properties";
import { expect } from "vitest";
import { coordinatorRecovery } from "#given/cluster.ts";

const script = [
  { do: "deliver", from: "coordinator", to: "p1" },
  { do: "crash", node: "coordinator" },
  { do: "restart", node: "coordinator" },
] as const;

demonstration("a restarted coordinator agrees with a No voter", "missed-no", async ({ play }) => {
  const cluster = coordinatorRecovery({ votes: ["no"] });
  expect(await play(cluster, script, { always: [agreement] })).toHold();
});
