/** How each kind of search looks for floods that timers drive, and which losses may go on while it does. */
import type { Conditions } from "@workbook/harness";
import { budgetOf } from "@workbook/harness/internal";
import type { SimulateOptions } from "@workbook/simulator";
import type { MayLose } from "./find-flood.ts";
import type { FloodSign } from "./rounds.ts";

export interface FloodPolicy {
  readonly sign: FloodSign;
  readonly mayLose: MayLose;
}

/** On a forgetless network, a timer notices a loss only by firing early. */
export function floodsOfExploration({ network, faults }: Pick<Conditions, "network" | "faults">): FloodPolicy {
  const drops = budgetOf(faults, "drops");
  const mayLose: MayLose = ({ from, to }) => {
    if (network === "forgetless") return faults.timeouts === Infinity;
    return (typeof drops === "number" ? drops : drops[`${from}->${to}`]) === Infinity;
  };
  return { sign: "growth", mayLose };
}

export function floodsOfSimulation({ faults }: Pick<SimulateOptions, "faults">): FloodPolicy {
  const { drop, atMost } = faults;
  const mayLose: MayLose = ({ from, to }) => {
    const chance = typeof drop === "number" ? drop : (drop[`${from}->${to}`] ?? 0);
    return chance > 0 && atMost?.drops === undefined;
  };
  return { sign: "copies", mayLose };
}
