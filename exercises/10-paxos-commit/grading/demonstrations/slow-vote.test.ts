/** l1 takes over while the vote `aborted` is in flight. "What if?" plays this on `free-leader-proposes-prepared`. */
import { demonstration } from "@workbook/grading";
import { agreement } from "@workbook/properties";
import { expect } from "vitest";
import { paxosCommit } from "#given/cluster.ts";

const script = [
  { do: "timeout", node: "l1" },
  { do: "deliver", from: "l1", to: "a1" },
  { do: "deliver", from: "l1", to: "a2" },
  { do: "deliver", from: "a1", to: "l1" },
  { do: "deliver", from: "a2", to: "l1" },
  { do: "deliver", from: "l1", to: "a1" },
  { do: "deliver", from: "l1", to: "a2" },
  { do: "deliver", from: "a1", to: "l1" },
  { do: "deliver", from: "a2", to: "l1" },
] as const;

demonstration("a leader that finds no vote agrees with the voter", "slow-vote", async ({ play }) => {
  const cluster = paxosCommit({ votes: ["aborted"], f: 1, ballots: ["l0", "l1"], active: 2 });
  expect(await play(cluster, script, { always: [agreement] })).toHold();
});
