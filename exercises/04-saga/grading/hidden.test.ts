/** The saga guarantee for every pattern of failures, and for long trips whose steps report their ends in any manner. */
import { requirement } from "@workbook/grading";
import { uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { trip } from "#given/cluster.ts";
import { patternsUpTo } from "#given/patterns.ts";
import { manners } from "#given/travel-agency.ts";
import { askOf, failing, goesBack, outcomeFor, patiently, showsItself } from "../test/demands.ts";
import { guaranteeOf, nothingFrom, undoesItsOwnResult } from "../test/trip-properties.ts";

requirement(
  "the step that fails is not compensated, and no later step starts",
  {
    id: "failed-step",
    points: 10,
    concept: "rollback",
    mistake: "compensates-the-failed-step",
    hint: "what-has-happened",
  },
  (tools) =>
    askOf(tools, failing(patternsUpTo(3)), "says", (pattern) => ({
      always: [nothingFrom(pattern.full, pattern), guaranteeOf(pattern).guarantee],
    })),
);

requirement(
  "each compensation gets the result of its own step",
  { id: "results", points: 10, concept: "compensation", mistake: "mixes-up-results", hint: "what-has-happened" },
  async (tools) => {
    for (const manner of ["says", "returns-a-list"] as const)
      await askOf(tools, failing(patternsUpTo(3)), manner, () => ({ always: [undoesItsOwnResult] }));
    const result = await tools.storm({
      clusters: 40,
      ...patiently,
      latency: uniform(0, 1_000),
      draw: (dice) => {
        const services = dice.list(dice.size(12, 34), (nth) => `ferry-${((5 * nth + 7) % 37) + nth - (nth % 37)}`);
        const full = services.at(dice.isCrowd ? -1 : dice.below(services.length + 1)) ?? "none";
        const pattern = { services, full, stumbles: services.map(() => dice.below(dice.isCrowd ? 2 : 10)) };
        const manner = dice.oneOf(manners);
        const asked = [goesBack, showsItself, outcomeFor(manner)].map((ask) => ask(pattern));
        // Only its name tells a step from the others if all results are the same.
        const keepsBookings = !["returns-null", "returns-the-same", "returns-zero"].includes(manner);
        return {
          cluster: trip({ ...pattern, manner }),
          always: [...asked.flatMap(({ always }) => always), ...(keepsBookings ? [undoesItsOwnResult] : [])],
          eventually: asked.flatMap((one) => one.eventually ?? []),
        };
      },
    });
    expect(result).toHold();
  },
);

requirement(
  "the outcome names the step that failed, and its reason",
  { id: "outcome", points: 10, concept: "saga pattern", mistake: "swallows-the-error", hint: "the-outcome" },
  async (tools) => {
    await askOf(tools, patternsUpTo(3), "says", outcomeFor("says"));
    for (const manner of ["returns-null", "returns-a-list", "returns-zero", "throws-a-type-error"] as const)
      await askOf(tools, patternsUpTo(2), manner, outcomeFor(manner));
  },
);
