/** `Date`, the process's clocks and the formatting of dates, in virtual time. */
import type { Context } from "@workbook/harness";
import { overrideStatics } from "./stand-in.ts";

/** The time at which every run starts. */
export const epochMs = Date.UTC(2030, 0, 1);

/** A test may replace these with fakes later. */
const RealDate = Date;
const RealFormat = Intl.DateTimeFormat;
const realHrtime = process.hrtime;

/** Where a node's time comes from. */
export interface TimeSource {
  /** Milliseconds since 1970. */
  now(): number;
  /** Milliseconds since the node started. */
  uptime(): number;
  /** Subtracts one uptime from another. Only a search needs it, where times are proxies (`unknown-values.ts`). */
  subtract?(later: number, earlier: number): number;
  /** Returns a date if the time is such a proxy, and otherwise `undefined`. */
  toDate?(time: unknown): Date | undefined;
}

export function createVirtualTime(ctx: Context): TimeSource {
  const startedAt = ctx.now();
  return { now: () => epochMs + Math.floor(ctx.now()), uptime: () => ctx.now() - startedAt };
}

export function createDate({ now, toDate }: TimeSource): DateConstructor {
  const handler: ProxyHandler<DateConstructor> = {
    apply: () => new RealDate(now()).toString(),
    construct(target, given, newTarget) {
      const args = given.length === 0 ? [now()] : given;
      const unknownDate = args.length === 1 ? toDate?.(args[0]) : undefined;
      return unknownDate ?? Reflect.construct(target, args, newTarget);
    },
  };
  return overrideStatics(RealDate, { now }, handler);
}

/** An `Intl.DateTimeFormat` that uses virtual time. The real one reads the real clock if `format()` gets no date. */
export function createDateTimeFormat({ now }: TimeSource): unknown {
  const construct = (target: typeof RealFormat, args: unknown[], newTarget: CallableFunction = target) => {
    const instance: Intl.DateTimeFormat = Reflect.construct(target, args, newTarget);
    for (const name of ["format", "formatToParts"] as const) {
      const method = instance[name].bind(instance);
      Object.defineProperty(instance, name, { value: (date = now()) => method(date), configurable: true });
    }
    return instance;
  };
  return overrideStatics(RealFormat, {}, { construct, apply: (target, _, args) => construct(target, args) });
}

export function createProcessClocks({ uptime }: TimeSource) {
  const nanoseconds = () => Math.round(uptime() * 1e6);
  const hrtime = (start?: [number, number]) => {
    realHrtime(start); // Validates the argument.
    const [seconds, rest] = start ?? [0, 0];
    const elapsed = nanoseconds() - seconds * 1e9 - rest;
    return [Math.floor(elapsed / 1e9), elapsed % 1e9];
  };
  return { hrtime: Object.assign(hrtime, { bigint: () => BigInt(nanoseconds()) }), uptime: () => uptime() / 1000 };
}
