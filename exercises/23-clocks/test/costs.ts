/** Measures what a design pays for fresh snapshots, and whether it also keeps payments in their real order. */
import type { RequirementTools } from "@workbook/grading";
import { none, type Observed, sometimes } from "@workbook/harness";
import { calm, constant } from "@workbook/simulator";
import { expect } from "vitest";
import { bank } from "#given/cluster.ts";
import { epsilonMs } from "#given/messages.ts";
import { sawOnlyTheLaterDeposit, sentBy } from "./properties.ts";
import { bound } from "./search.ts";

/** What {@link compareCosts} measures for the reference, and for the variant `uncertainty-restarts`. */
const knownDesigns = [
  { design: "commit wait", waitedMs: 21, restarts: 0, isConsistent: "yes" },
  { design: "uncertainty restarts", waitedMs: 0, restarts: 1, isConsistent: "no" },
];

/** A goal and not an invariant, because reaching it is no failure. */
const anomaly = sometimes("a later deposit without an earlier one", sawOnlyTheLaterDeposit, (hasSeen) => hasSeen);

/** Ann's clocks are fast and Bob's are slow. Carol's may be either. */
const fastClocks = [
  ["ann", "x"],
  ["ann", "x", "carol"],
];

async function judgeExternalConsistency({ explore }: RequirementTools): Promise<"yes" | "no" | "unknown"> {
  for (const fast of fastClocks) {
    const cluster = bank({ story: "deposits-in-order", fast });
    const result = await explore(cluster, { network: "multiset", faults: none, bound, sometimes: [anomaly] });

    const isReached = result.unreached.length === 0;
    if (result.outcome !== "exhausted" || result.tested) return "unknown";
    if (isReached) return "no";
  }
  return "yes";
}

/** Runs one payment and one audit, and sets their cost beside those of the known designs. */
export async function compareCosts(tools: RequirementTools) {
  let waitedMs = 0;
  const reads = new Set<number>();
  const observe = (event: Observed) => {
    const message = sentBy(event);
    if (message?.type === "waited") waitedMs += message.ms;
    if (message?.type === "now" && message.ticks) waitedMs += epsilonMs;
    if (message?.type === "read" && event.node === "bob") reads.add(message.op);
  };

  const cluster = bank({ story: "phone-call", fast: ["ann"] });
  const timing = { latency: constant(5), faultsMs: 0, healingMs: 60_000 };
  expect(await tools.simulate(cluster, { ...timing, seeds: 1, faults: calm, audits: false, observe })).toHold();

  const isConsistent = await judgeExternalConsistency(tools);
  const measured = { design: "yours", waitedMs, restarts: reads.size - 1, isConsistent };
  return {
    caption: `What step 4's run costs, and what that buys; see "Wait or restart" in the lesson.`,
    columns: ["design", "waiting (ms)", "restarts", "externally consistent"],
    rows: [measured, ...knownDesigns].map((cost) =>
      [cost.design, cost.waitedMs, cost.restarts, cost.isConsistent].map(String),
    ),
  };
}
