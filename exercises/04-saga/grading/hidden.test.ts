/**
 * The saga guarantee for every failure pattern of up to three steps, and for long trips with unusual results and
 * errors. The network is reliable. With the manner `says`, a step returns its failure instead of throwing it.
 */
import { requirement } from "@workbook/grading";
import { uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { patternsUpTo } from "#given/patterns.ts";
import { checkTrips, failing, outcomeFor, slowReplies } from "../test/properties.ts";
import { guaranteeOf, nothingFrom, undoesItsOwnResult } from "../test/trip-properties.ts";
import { scenarios } from "./scenarios.ts";

requirement(
  "the step that fails is not compensated, and no later step starts",
  {
    id: "failed-step",
    points: 10,
    concept: "rollback",
    mutant: "compensates-the-failed-step",
    hint: "what-has-happened",
  },
  (tools) =>
    checkTrips(tools, failing(patternsUpTo(3)), "says", (pattern) => ({
      always: [nothingFrom(pattern.full, pattern), guaranteeOf(pattern).guarantee],
    })),
);

requirement(
  "each compensation gets the result of its own step, whatever the steps return or throw",
  { id: "results", points: 10, concept: "compensation", mutant: "mixes-up-results", hint: "what-has-happened" },
  async (tools) => {
    await checkTrips(tools, failing(patternsUpTo(3)), "says", () => ({ always: [undoesItsOwnResult] }));
    expect(await tools.fuzz({ clusters: 30, ...slowReplies, latency: uniform(0, 1_000), scenarios })).toHold();
  },
);

requirement(
  "the outcome names the step that failed, and its reason",
  { id: "outcome", points: 10, concept: "saga pattern", mutant: "swallows-the-error", hint: "the-outcome" },
  (tools) => checkTrips(tools, patternsUpTo(3), "says", outcomeFor("says")),
);
