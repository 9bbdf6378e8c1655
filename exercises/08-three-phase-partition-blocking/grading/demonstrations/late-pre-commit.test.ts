/**
 * p1 joins a quorum for abort, restarts, and gets a pre-commit. "What if?" plays this on `writes-that-it-would-abort`.
 */
import { demonstration } from "@workbook/grading";
import { agreement } from "@workbook/properties";
import { expect } from "vitest";
import { quorumCommit } from "#given/cluster.ts";

const script = [
  { do: "deliver", from: "coordinator", to: "p1" },
  { do: "deliver", from: "coordinator", to: "p2" },
  { do: "timeout", node: "p1" },
  { do: "deliver", from: "p1", to: "p2" },
  { do: "deliver", from: "p2", to: "p1" },
  { do: "deliver", from: "p1", to: "p2" },
  { do: "crash", node: "p1" },
  { do: "restart", node: "p1" },
  { do: "deliver", from: "p1", to: "coordinator" },
  { do: "deliver", from: "p2", to: "coordinator" },
  { do: "deliver", from: "coordinator", to: "p1" },
] as const;

demonstration("a restarted participant stays ready to abort", "late-pre-commit", async ({ play }) => {
  const cluster = quorumCommit({ votes: ["yes", "yes"], commit: 1, abort: 2 });
  expect(await play(cluster, script, { always: [agreement] })).toHold();
});
