/**
 * The visible requirements. A provided travel agency books a trip with your `runSaga`: each step books one service, and
 * its compensation cancels the booking. No node crashes and no message is lost.
 *
 * A "pattern" says what goes wrong on a trip:
 * - `smooth(3)`: three steps, which all succeed. With `flights`, their names are numbers.
 * - `failsAt(2, 3)`: the second of three steps fails, because its service is `full`.
 * - `stubborn(9)`: the last of three steps fails, and then the first compensation fails nine times.
 * - `patternsUpTo(3)`: every pattern of up to three steps, in which each compensation fails up to twice.
 *
 * A "manner" says how a step reports back. With "says", it returns its failure instead of throwing it;
 * `given/travel-agency.ts` has the others. `checkTrips` checks every schedule of each pattern, and `goesBack` is the
 * saga guarantee: either all steps succeed, or those that did are compensated in reverse order.
 */
import { requirement } from "@workbook/grading";
import { none, sometimes } from "@workbook/harness";
import { effect } from "@workbook/properties";
import { expect } from "vitest";
import { observedTrip, trip } from "#given/cluster.ts";
import { failsAt, flights, type Pattern, patterns, patternsUpTo, smooth } from "#given/patterns.ts";
import {
  checkEndlessFailures,
  checkSlowReplies,
  checkTrips,
  failing,
  goesBack,
  outcomeFor,
  statusProperties,
  stubborn,
  type TripProperties,
} from "./properties.ts";
import { expectedOutcome, guaranteeOf, outcomeIs, turnsBackInPublic, undoesItsOwnResult } from "./trip-properties.ts";

requirement(
  "if every step succeeds, the saga returns the results in order",
  {
    id: "completes",
    points: 15,
    concept: "saga pattern",
    mutant: "runs-steps-in-parallel",
    hint: "one-after-another",
  },
  async ({ explore }) => {
    for (const pattern of [...[1, 2, 3, 4, 5].map((steps) => smooth(steps)), smooth(3, flights)]) {
      const { guarantee, announced, end } = guaranteeOf(pattern);
      const outcome = outcomeIs(expectedOutcome(pattern));
      const result = await explore(trip({ ...pattern, manner: "says" }), {
        network: "multiset",
        faults: none,
        always: [guarantee, outcome.always, announced],
        sometimes: [end],
        eventually: [outcome.eventually],
      });
      expect(result).toHold();
    }
  },
);

/** The saga shows `compensating`, passes each compensation its own step's result, and returns the right outcome. */
function goesBackAndReports(pattern: Pattern): TripProperties {
  const { guarantee, ends } = guaranteeOf(pattern);
  const outcome = outcomeIs(expectedOutcome(pattern));
  return {
    always: [guarantee, undoesItsOwnResult, turnsBackInPublic, outcome.always],
    eventually: [ends, outcome.eventually],
  };
}

requirement(
  "if step k fails, steps k−1 down to 1 are compensated in that order, once each",
  {
    id: "goes-back",
    points: 15,
    concept: "compensating transactions",
    mutant: "compensates-forward",
    hint: "the-way-back",
  },
  async (tools) => {
    const trips = [1, 2, 3, 4].flatMap((steps) =>
      Array.from({ length: steps }, (_, index) => failsAt(index + 1, steps)),
    );
    await checkTrips(tools, [...trips, failsAt(3, 3, flights)], "says", goesBackAndReports);
    await checkTrips(tools, [failsAt(2, 2)], "returns-null", goesBack);
  },
);

requirement(
  "a failed compensation is retried until it succeeds, before the next one starts",
  { id: "retries", points: 20, concept: "message retries", mutant: "gives-up", hint: "no-way-out" },
  async (tools) => {
    // Replies that take years catch a saga that gives up after a time limit. We check that first, because the
    // exhaustive searches below wouldn't finish on such code.
    await checkSlowReplies(tools, failsAt(2, 2), goesBack);
    await checkTrips(tools, [...patternsUpTo(5), stubborn(9)], "says", goesBack);
    await checkEndlessFailures(tools);

    // A retry needs the step's result just as the first attempt does.
    await checkTrips(tools, [stubborn(2)], "says", () => ({ always: [undoesItsOwnResult] }));
  },
);

requirement(
  "a step or compensation that throws counts as failed",
  { id: "throws", points: 10, concept: "saga pattern", mutant: "lets-it-throw", hint: "what-throws" },
  async (tools) => {
    for (const manner of ["throws", "throws-blank", "throws-at-once"] as const)
      await checkTrips(tools, patternsUpTo(3), manner, (pattern) => {
        const guarantee = goesBack(pattern);
        const outcome = outcomeFor(manner)(pattern);
        return {
          always: [...guarantee.always, ...outcome.always],
          eventually: [...(guarantee.eventually ?? []), ...(outcome.eventually ?? [])],
        };
      });
    await checkEndlessFailures(tools, "throws");
  },
);

requirement(
  "a saga keeps its status up to date, because others see its bookings before it ends",
  { id: "observable", points: 10, concept: "isolation", mutant: "says-too-early", hint: "where-it-stands" },
  async (tools) => {
    await checkTrips(tools, [...patternsUpTo(3), stubborn(9)], "says", statusProperties);
    for (const manner of ["throws", "throws-blank", "returns-null"] as const)
      await checkTrips(tools, patterns(2), manner, statusProperties);

    // An onlooker can see the flight's booking before the saga cancels it.
    for (const pattern of failing(patterns(2)).filter(({ full }) => full === "hotel")) {
      const { truthful, announced } = guaranteeOf(pattern);
      const result = await tools.explore(observedTrip(pattern), {
        network: "multiset",
        faults: none,
        always: [truthful, announced],
        sometimes: [effect(sometimes, "a place that only seems taken", "onlooker", { type: "saw", free: 0 })],
      });
      expect(result).toHold();
    }
  },
);
