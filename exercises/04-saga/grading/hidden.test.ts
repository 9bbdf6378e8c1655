/** The saga guarantee for every pattern of failures, and for long trips whose steps report their ends in any manner. */
import { requirement } from "@workbook/grading";
import { lookalike } from "@workbook/harness";
import { uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { oddTrip } from "#given/cluster.ts";
import { patternsUpTo } from "#given/patterns.ts";
import { askOf, failing, goesBack, outcomeFor, patiently, showsItself } from "../test/demands.ts";
import { guaranteeOf, nothingFrom, outcomeIs, undoesItsOwnResult } from "../test/trip-properties.ts";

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
  "each compensation gets the result of its own step, whatever the steps return or throw",
  { id: "results", points: 10, concept: "compensation", mistake: "mixes-up-results", hint: "what-has-happened" },
  async (tools) => {
    await askOf(tools, failing(patternsUpTo(3)), "says", () => ({ always: [undoesItsOwnResult] }));
    const result = await tools.storm({
      clusters: 30,
      ...patiently,
      latency: uniform(0, 1_000),
      draw: (dice) => {
        const isLong = dice.inTurn([true, false, true]);
        const services = dice.list(isLong ? dice.size(12, 34) : 3, (nth) => `ferry-${nth + 1}`);
        const stumbles = services.map(() => (isLong ? dice.below(4) : dice.size(12, 34)));
        const full = dice.inTurn([services.at(-1)!, services.at(-1)!, "none", dice.oneOf(services)]);
        const first = dice.below(10);
        const pattern = { services, full, stumbles, names: services.map((_, nth) => lookalike("step", first + nth)) };
        const [back, shows, outcome] = [goesBack(pattern), showsItself(pattern), outcomeIs()];
        return {
          cluster: oddTrip(pattern),
          always: [...back.always, ...shows.always, outcome.always, undoesItsOwnResult],
          eventually: [...back.eventually!, ...shows.eventually!, outcome.eventually],
        };
      },
    });
    expect(result).toHold();
  },
);

requirement(
  "the outcome names the step that failed, and its reason",
  { id: "outcome", points: 10, concept: "saga pattern", mistake: "swallows-the-error", hint: "the-outcome" },
  (tools) => askOf(tools, patternsUpTo(3), "says", outcomeFor("says")),
);
