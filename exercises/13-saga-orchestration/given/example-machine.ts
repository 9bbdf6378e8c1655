/**
 * A worked example: the state machine for an order that is reserved and charged, but never shipped. Yours has one more
 * step.
 */
import type { CommandName } from "./messages.ts";

/** The next state, and the commands to send on entering it. */
export type ExampleTransition = readonly [state: string, ...commands: CommandName[]];

/** (state, event) → (state, commands). A state ignores any event that it has no entry for. @public */
export const exampleMachine: Readonly<Record<string, Readonly<Record<string, ExampleTransition>>>> = {
  unbegun: { begin: ["reserving", "reserve"] },
  reserving: { "reserve done": ["charging", "charge"], "reserve refused": ["compensated"] },
  charging: { "charge done": ["completed"], "charge refused": ["releasing", "release"] },
  releasing: { "release done": ["compensated"] },
  completed: {},
  compensated: {},
};
