/**
 * The scenarios that fuzzing tests. In each run, the agency also picks new results, errors and reasons for the steps.
 */
import { confusableId } from "@workbook/properties";
import type { Rng } from "@workbook/simulator";
import { oddTrip } from "#given/cluster.ts";
import { goesBack, statusProperties } from "../test/properties.ts";
import { outcomeIs, undoesItsOwnResult } from "../test/trip-properties.ts";

export const scenarios = {
  "the last step of a long trip fails": (rng: Rng) => trip(rng, longTrip(rng), "last"),
  "each compensation fails many times": (rng: Rng) => trip(rng, stubbornTrip(rng), "last"),
  "every step of a long trip succeeds": (rng: Rng) => trip(rng, longTrip(rng), "none"),
  "any step of a long trip fails": (rng: Rng) => trip(rng, longTrip(rng), "any"),
};

/** Up to 12 steps, or 24 in a large cluster. Returns how often each step's compensation fails: 0 to 3 times. */
function longTrip(rng: Rng): number[] {
  return rng.list(rng.size(12, 24), () => rng.below(4));
}

/** Three steps. Returns how often each step's compensation fails: up to 12 times, or 34 in a large cluster. */
function stubbornTrip(rng: Rng): number[] {
  return rng.list(3, () => rng.size(12, 34));
}

/** @param stumbles for each step, how often its compensation fails */
function trip(rng: Rng, stumbles: number[], failingStep: "last" | "any" | "none") {
  const services = stumbles.map((_, index) => `ferry-${index + 1}`);
  const full = { last: services.at(-1)!, any: rng.oneOf(services), none: "none" }[failingStep];
  const pattern = { services, full, stumbles, names: services.map((_, index) => confusableId("step", index)) };

  const guarantee = goesBack(pattern);
  const status = statusProperties(pattern);
  const outcome = outcomeIs();
  return {
    cluster: oddTrip(pattern),
    always: [...guarantee.always, ...status.always, outcome.always, undoesItsOwnResult],
    eventually: [...guarantee.eventually!, ...status.eventually!, outcome.eventually],
  };
}
