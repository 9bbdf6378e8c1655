/**
 * The virtual platform on which service code runs. It replaces the timers, clock, randomness and `process` of Node.js
 * with deterministic stand-ins. Each incarnation (a node's life from one start to the next crash) has its own.
 */
import type { Sandbox } from "@workbook/harness";
import type { BuiltInState } from "./built-in-state.ts";
import type { TimeSource } from "./clock.ts";
import type { ProcessEvents } from "./process-events.ts";
import type { RandomSource } from "./random.ts";
import type { Timers } from "./timers.ts";

/** What differs between incarnations, and between a search and a simulation. */
export interface Platform {
  readonly sandbox: Sandbox;
  readonly timers: Timers;
  readonly time: TimeSource;
  readonly random: RandomSource & { fraction(): number };
  readonly hostname: string;
  readonly pid: number;
  readonly events: ProcessEvents;
  readonly builtIns: BuiltInState;
  /** Members that replace those of pure globals. */
  readonly overrides?: { readonly Math: object; readonly JSON: object; structuredClone(value: unknown): unknown };
  /** Calls a method of the console whose output appears in diagrams. */
  print(method: string, ...values: unknown[]): void;
  /** Wraps a pure module whose functions would mistake an unknown value for an object. */
  guard<T extends object>(module: T, name: string): T;
  /** Registers what to do once the incarnation is discarded. */
  onClose(close: () => void): void;
}
