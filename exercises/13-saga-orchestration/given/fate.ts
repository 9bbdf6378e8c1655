/** A saga's fate: which of its commands the services reject, and which ones keep failing with `stumbled`. */
import type { CommandName } from "./messages.ts";

/**
 * `well`: every command succeeds. `refused`: a service rejects this step. `poisoned`: a service replies `stumbled` to
 * every attempt at this command, so the saga can never finish on its own.
 */
export type Fate =
  | "well"
  | "reserve refused"
  | "charge refused"
  | "ship refused"
  | "reserve poisoned"
  | "charge poisoned"
  | "ship poisoned"
  | "refund poisoned"
  | "release poisoned"
  /**
   * Every command succeeds on its first attempt. A service replies `stumbled` to a retry of a completed step, but can
   * still compensate it.
   */
  | "well once";

/** The fates that always lead to the same outcome, whichever messages are lost. */
export const fates: readonly Fate[] = [
  "well",
  "reserve refused",
  "charge refused",
  "ship refused",
  "reserve poisoned",
  "charge poisoned",
  "refund poisoned",
  "release poisoned",
];

/** The name of the n-th saga, counted from 0. */
export function nameOfSaga(index: number): string {
  return `order-${index + 1}`;
}

/** The fates of several sagas: either a list that `order-1`, `order-2`, … cycle through, or a fate for each name. */
export type Deal = readonly Fate[] | Readonly<Record<string, Fate>>;

const isList = (deal: Deal): deal is readonly Fate[] => Array.isArray(deal);

/** The names of the sagas in a `Deal`. For a list, there are `count` of them. */
export function sagasOf(deal: Deal, count?: number): string[] {
  if (!isList(deal)) return Object.keys(deal);
  return Array.from({ length: count ?? deal.length }, (_, index) => nameOfSaga(index));
}

/** Looks up a saga's fate by name. */
export function fateOf(deal: Deal, saga: string): Fate {
  if (!isList(deal)) return deal[saga] ?? "well";

  const index = Number(saga.slice("order-".length)) - 1;
  return deal[index % deal.length]!;
}

/** The step that a service rejects. */
export function refusalOf(fate: Fate): string | undefined {
  // A saga gets to its poisoned compensation because the next step is rejected.
  if (fate === "refund poisoned") return "ship";
  if (fate === "release poisoned") return "charge";

  const [step, outcome] = fate.split(" ");
  if (outcome !== "refused") return undefined;
  return step === "reserve" ? "reserve book" : step;
}

/**
 * Whether a service replies `stumbled` to this command. If `reserve` or `charge` is poisoned, so is its compensation.
 */
export function isPoisoned(fate: Fate, command: CommandName, isKnownKey: boolean): boolean {
  if (fate === "well once") return isKnownKey && command !== "refund" && command !== "release";
  if (fate === "reserve poisoned") return command === "reserve" || command === "release";
  if (fate === "charge poisoned") return command === "charge" || command === "refund";
  return fate === `${command} poisoned`;
}
