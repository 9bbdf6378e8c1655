/** Any nodes crash and stay down. All decisions must agree, and every node that is still up must decide. */

import { requirement } from "@workbook/grading";
import { eventually, none } from "@workbook/harness";
import { assignmentsUpTo, everybodyUpDecides, fallsSilent, mixtures, type YesOrNo } from "@workbook/properties";
import { uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { threePhaseCommit } from "#given/cluster.ts";
import { outcomes, synchronous } from "../test/properties.ts";
import { toldByTheCoordinator } from "../test/told-by-the-coordinator.ts";
import { crashStop, scenarios } from "./scenarios.ts";

/** Every node may crash, including the coordinator. With four participants, only one node may. */
const withCrashes = (votes: YesOrNo[]) => ({ votes, crashes: votes.length < 4 ? votes.length + 1 : 1 });

requirement(
  "no two nodes decide differently, no matter which nodes crash",
  {
    id: "agreement",
    points: 15,
    concept: "safety vs liveness",
    mutant: "uncertain-commits-on-a-timeout",
    hint: "what-silence-means",
  },
  async ({ explore, fuzz }) => {
    // Every order of the votes, because a coordinator may treat its first participant differently from the rest.
    for (const { votes, crashes } of [...assignmentsUpTo(3), ...mixtures(4)].map(withCrashes)) {
      const options = { ...synchronous, faults: { ...none, crashes }, ...outcomes(votes) };
      expect(await explore(threePhaseCommit({ votes }), options)).toHold();
    }

    // Messages are faster than any timer.
    const network = { latency: uniform(0, 0.01), crashCuts: "handlers" } as const;
    const result = await fuzz({ clusters: 60, ...network, faults: crashStop, scenarios });
    expect(result).toHold();
  },
);

requirement(
  "every running node decides, no matter which nodes are down",
  {
    id: "non-blocking",
    points: 15,
    concept: "non-blocking commit",
    mutant: "waits-to-be-asked",
    hint: "from-the-start",
  },
  async ({ explore }) => {
    for (const { votes, crashes } of [1, 2, 3, 4].flatMap(mixtures).map(withCrashes)) {
      const { always, sometimes: reachable } = outcomes(votes);
      const result = await explore(threePhaseCommit({ votes }), {
        ...synchronous,
        faults: { ...none, crashes },
        always: [...always, fallsSilent()],
        sometimes: reachable,
        nonBlocking: "all",
        eventually: [everybodyUpDecides(eventually), toldByTheCoordinator],
      });
      expect(result).toHold();
    }
  },
);
