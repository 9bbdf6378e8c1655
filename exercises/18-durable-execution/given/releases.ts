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

  async survey(flow, items) {
    await releases.first(flow, items);
    return await flow.step("mail", "survey");
  },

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
 * A release written as one line, such as `[reserve:book+check-fraud:42 gift?mail:card charge:42]`. Its terms run from
 * left to right. Steps joined by `+` start concurrently, and steps prefixed with `gift?` run only if `patched("gift")`
 * is true.
 */
export type Written = `[${string}]`;

/** The code of a release. */
export function codeOf(release: ReleaseName | Written): Release {
  if (release in releases) return releases[release as ReleaseName];

  return async (flow) => {
    let answers: readonly Answer[] = [];
    for (const term of release.slice(1, -1).split(" ")) {
      const [steps = "", change] = term.split("?").reverse();
      if (change !== undefined && !flow.patched(change)) continue;

      const calls = steps === "" ? [] : steps.split("+").map((step) => step.split(":") as [StepName, string]);
      answers = await Promise.all(calls.map(([name, input]) => flow.step(name, Number(input) || input)));
    }
    return answers.at(-1) ?? null;
  };
}
