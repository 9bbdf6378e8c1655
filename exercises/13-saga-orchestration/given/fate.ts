/** The fate of a saga: which commands its services refuse, and over which they stumble. */
import type { CommandName } from "./messages.ts";

/**
 * `well`: every command succeeds. `refused`: a service refuses this step. `poisoned`: a service stumbles over this command at every
 * attempt, so the saga can never end by itself.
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
  /** Every command succeeds at its first attempt. A service stumbles over a step that it has already done, but can still undo it. */
  | "well once";

/** The fates that always lead to the same end, whichever messages are lost. */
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

/** The fates of some sagas: a list whose fates `order-1`, `order-2`, … take in turn, or the fate of each name. */
export type Deal = readonly Fate[] | Readonly<Record<string, Fate>>;

const isList = (dealt: Deal): dealt is readonly Fate[] => Array.isArray(dealt);

/** The names of the sagas of a deal. A list has `count` of them. */
export function sagasOf(dealt: Deal, count?: number): string[] {
  return isList(dealt)
    ? Array.from({ length: count ?? dealt.length }, (_, index) => nameOfSaga(index))
    : Object.keys(dealt);
}

/** The fate of a saga, found by its name. */
export function fateOf(dealt: Deal, saga: string): Fate {
  return isList(dealt) ? dealt[(Number(saga.slice("order-".length)) - 1) % dealt.length]! : (dealt[saga] ?? "well");
}

/** The step that a service refuses. */
export function refusalOf(fate: Fate): string | undefined {
  if (fate === "refund poisoned") return "ship";
  if (fate === "release poisoned") return "charge";
  const [step, what] = fate.split(" ");
  return what === "refused" ? (step === "reserve" ? "reserve book" : step) : undefined;
}

/** True if a service stumbles over this command. A service that stumbles over an action also stumbles over its compensation. */
export function isPoisoned(fate: Fate, command: CommandName, knowsIt: boolean): boolean {
  if (fate === "well once") return knowsIt && command !== "refund" && command !== "release";
  if (fate === "reserve poisoned") return command === "reserve" || command === "release";
  if (fate === "charge poisoned") return command === "charge" || command === "refund";
  return fate === `${command} poisoned`;
}
