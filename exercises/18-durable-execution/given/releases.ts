/** The releases of a shop's checkout. Each is an ordinary `async` function that knows nothing about crashes. */
import type { Answer, Flow, StepName } from "./contract.ts";

type Release = (flow: Flow, items: readonly string[]) => Promise<Answer>;

async function reserve(flow: Flow, items: readonly string[]): Promise<void> {
  for (const item of items) await flow.step("reserve", item);
}

async function cancel(flow: Flow, items: readonly string[]): Promise<Answer> {
  for (const item of items) await flow.step("unreserve", item);
  return "cancelled";
}

async function chargeAndShip(flow: Flow): Promise<Answer> {
  const receipt = await flow.step("charge", 42);
  return await flow.step("ship", String(receipt));
}

/** The releases by name. All the others are variations on `first`. */
export const releases: Readonly<Record<ReleaseName, Release>> = {
  /** Reserves the items one by one, charges a price of 42, and ships. */
  async first(flow, items) {
    await reserve(flow, items);
    return await chargeAndShip(flow);
  },

  async "fraud-check"(flow, items) {
    await reserve(flow, items);
    if (await flow.step("check-fraud", 42)) return await cancel(flow, items);
    return await chargeAndShip(flow);
  },

  async "new-price"(flow, items) {
    await reserve(flow, items);
    const receipt = await flow.step("charge", 45);
    return await flow.step("ship", String(receipt));
  },

  /** Has a fraud check, and cancels the order after any error. */
  async "cleans-up"(flow, items) {
    try {
      return await releases["fraud-check"](flow, items);
    } catch {
      return await cancel(flow, items);
    }
  },

  /** Reserves all items concurrently, and then charges. */
  async "at-once"(flow, items) {
    await Promise.all(items.map((item) => flow.step("reserve", item)));
    return await flow.step("charge", 42);
  },

  /** Starts a fraud check together with the reservations. */
  async "check-at-once"(flow, items) {
    const check = flow.step("check-fraud", 42);
    const [isFraud] = await Promise.all([check, ...items.map((item) => flow.step("reserve", item))]);
    return isFraud ? await cancel(flow, items) : await flow.step("charge", 42);
  },

  async "no-shipping"(flow, items) {
    await reserve(flow, items);
    return await flow.step("charge", 42);
  },

  /** Adds a step after the last one of `first`. */
  async survey(flow, items) {
    await releases.first(flow, items);
    return await flow.step("mail", "survey");
  },

  /** Like `fraud-check`, but guards the new step with `patched`. */
  async "patched-check"(flow, items) {
    await reserve(flow, items);
    if (flow.patched("fraud") && (await flow.step("check-fraud", 42))) return await cancel(flow, items);
    return await chargeAndShip(flow);
  },

  /** Adds a second change before the one in `patched-check`. */
  async "two-patches"(flow, items) {
    await reserve(flow, items);
    if (flow.patched("insurance")) await flow.step("insure", 42);
    if (flow.patched("fraud") && (await flow.step("check-fraud", 42))) return await cancel(flow, items);
    return await chargeAndShip(flow);
  },

  async "patched-survey"(flow, items) {
    const parcel = await releases.first(flow, items);
    if (flow.patched("survey")) await flow.step("mail", "survey");
    return parcel;
  },

  /** Has a fraud check, and apologizes after any error. */
  async apologises(flow, items) {
    try {
      return await releases["fraud-check"](flow, items);
    } catch {
      return flow.patched("apology") ? await flow.step("mail", "sorry") : "cancelled";
    }
  },

  /** Moves the charge after shipping, so it asks about the same change twice. */
  async "pay-later"(flow, items) {
    await reserve(flow, items);
    const receipt = flow.patched("pay-later") ? "invoice" : await flow.step("charge", 42);
    const parcel = await flow.step("ship", String(receipt));
    if (flow.patched("pay-later")) await flow.step("charge", 42);
    return parcel;
  },
};

/** The name of a release. */
export type ReleaseName =
  | "first"
  | "fraud-check"
  | "new-price"
  | "cleans-up"
  | "at-once"
  | "check-at-once"
  | "no-shipping"
  | "survey"
  | "patched-check"
  | "two-patches"
  | "patched-survey"
  | "apologises"
  | "pay-later";

/**
 * A release written as one line, such as `[reserve:book+check-fraud:42 gift?mail:card charge:42]`. Its terms are
 * separated by spaces, and run from left to right.
 *
 * | term | what the workflow does |
 * | --- | --- |
 * | `charge:42` | runs the step `charge` with the input 42 |
 * | `reserve:book+charge:42` | starts both steps concurrently, and waits for both |
 * | `gift?mail:card` | runs the steps after the `?` only if `patched("gift")` is true |
 * | `gift?` | only calls `patched("gift")` |
 */
export type Written = `[${string}]`;

/** The code of a release. */
export function codeOf(release: ReleaseName | Written): Release {
  if (release in releases) return releases[release as ReleaseName];

  return async (flow) => {
    let answers: readonly Answer[] = [];
    for (const term of release.slice(1, -1).split(" ")) {
      // The prefix `change?` is optional, so the parts are taken from the right.
      const [steps = "", change] = term.split("?").reverse();
      if (change !== undefined && !flow.patched(change)) continue;

      const calls = steps === "" ? [] : steps.split("+").map((step) => step.split(":") as [StepName, string]);
      answers = await Promise.all(calls.map(([name, input]) => flow.step(name, Number(input) || input)));
    }
    return answers.at(-1) ?? null;
  };
}
