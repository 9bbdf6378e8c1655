/**
 * The protocols' costs without faults, against the formulas of the literature. [BHG87 ch. 7, MLO86]
 *
 * @module-tag thorough
 */
import { explore } from "@workbook/explorer";
import { inProcessExecutor, macrotaskEnvironment, none, sometimes, sourceOf } from "@workbook/harness";
import { agreement, allYes, costMonitor, costsAtMost, everybody } from "@workbook/properties";
import { describe, expect, it } from "vitest";
import {
  type Protocol,
  presumedAbortTwoPhaseCommit,
  threePhaseCommit,
  twoPhaseCommit,
  type Vote,
} from "../src/index.ts";

/**
 * Tells whether a protocol takes at most this number of messages in every order of arrival, and exactly this number in
 * some.
 */
async function costs(protocol: Protocol, votes: Vote[], messages: number): Promise<boolean> {
  const cluster = protocol({ votes });
  const executor = inProcessExecutor(sourceOf(cluster), macrotaskEnvironment(setImmediate));
  const spent = sometimes("all of it", costMonitor(), ({ cost }) => cost.messages === messages);
  const { outcome, unreached } = await explore(cluster, {
    network: "multiset",
    faults: none,
    executor,
    always: [agreement, costsAtMost({ messages })],
    sometimes: [spent, everybody(sometimes, votes.includes("no") ? "abort" : "commit")],
  });
  return outcome === "exhausted" && unreached.length === 0;
}

describe("a protocol's message count, including replies,", () => {
  for (const n of [1, 2, 3]) {
    it(`is 4N or 6N for a commit, with N = ${n}`, async () => {
      expect(await costs(twoPhaseCommit, allYes(n), 4 * n)).toBe(true);
      expect(await costs(threePhaseCommit, allYes(n), 6 * n)).toBe(true);
      expect(await costs(twoPhaseCommit, allYes(n), 4 * n - 1)).toBe(false);
    });
  }

  it("is 4N for an abort that is sent to all, and 3N − 1 with presumed abort", async () => {
    expect(await costs(twoPhaseCommit, ["no", "yes", "yes"], 12)).toBe(true);
    expect(await costs(presumedAbortTwoPhaseCommit, ["no", "yes", "yes"], 8)).toBe(true);
  });
});
