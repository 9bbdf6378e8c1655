/**
 * A provided travel agency books a trip with the learner's `runSaga`. Each step books one provided service (flight,
 * hotel, car), and its compensation cancels that booking. No node crashes and no message is lost.
 *
 * A "pattern" says what goes wrong on a trip: which service is `full`, so that its step fails, and how often each
 * cancellation fails before it succeeds. `checkTrips` checks every schedule of each pattern. The saga guarantee is that
 * either all steps succeed, or those that did are compensated in reverse order.
 */
import { requirement } from "@workbook/grading";
import { uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { patternsUpTo } from "#given/patterns.ts";
import { checkTrips, failing, outcomeFor, slowReplies } from "../test/properties.ts";
import { guaranteeOf, nothingFrom, undoesItsOwnResult } from "../test/trip-properties.ts";
import { scenarios } from "./scenarios.ts";

/** Every pattern of one to three steps, in which each cancellation fails up to twice. */
const allTrips = patternsUpTo(3);
const failedTrips = failing(allTrips);

/** A step reports its failure by returning `{ ok: false }`, not by throwing. */
const returnsFailure = "says";

// Catches a saga that also compensates the failed step. The full service and those after it must not book or cancel.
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
    checkTrips(tools, failedTrips, returnsFailure, (pattern) => ({
      always: [nothingFrom(pattern.full, pattern), guaranteeOf(pattern).guarantee],
    })),
);

// Catches a saga that mixes up the results, and so asks the flight to cancel the hotel's booking, for example.
requirement(
  "each compensation gets the result of its own step, whatever the steps return or throw",
  { id: "results", points: 10, concept: "compensation", mutant: "mixes-up-results", hint: "what-has-happened" },
  async (tools) => {
    await checkTrips(tools, failedTrips, returnsFailure, () => ({ always: [undoesItsOwnResult] }));

    // Long trips whose steps return and throw unusual values, such as `null` or a result that looks like a failure.
    // `slowReplies` turns off all faults and gives the saga unlimited time; here a message takes up to a second.
    expect(await tools.fuzz({ clusters: 30, ...slowReplies, latency: uniform(0, 1_000), scenarios })).toHold();
  },
);

// Catches a saga that compensates correctly but returns the wrong outcome, such as "completed" after a failure.
requirement(
  "the outcome names the step that failed, and its reason",
  { id: "outcome", points: 10, concept: "saga pattern", mutant: "swallows-the-error", hint: "the-outcome" },
  (tools) => checkTrips(tools, allTrips, returnsFailure, outcomeFor(returnsFailure)),
);
