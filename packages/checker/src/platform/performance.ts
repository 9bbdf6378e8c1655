/** A node's `performance`. The real one validates the arguments, with zero in place of each time. */
import { type PerformanceEntry, PerformanceMark, performance as realPerformance } from "node:perf_hooks";
import type { Sandbox } from "@workbook/harness";
import type { TimeSource } from "./clock.ts";
import { createStandIn } from "./stand-in.ts";
import { factsOf } from "./unknown-values.ts";

/** A time, or the name of a mark. */
type Moment = string | number;
type MeasureOptions = { start?: Moment; end?: Moment; duration?: number; detail?: unknown };

/** A test may replace these with fakes later. */
const { now: realNow, measure: realMeasure, clearMeasures } = realPerformance;

// The real `performance` knows neither the checker's unknown values nor the node's marks, so it gets 0 for both.
const hideUnknown = (time: unknown) => (factsOf(time) ? 0 : time);
const hideMoment = (moment: unknown) => (typeof moment === "string" ? 0 : hideUnknown(moment));

export function createPerformance(time: TimeSource, sandbox: Sandbox): object {
  const { uptime, subtract = (later, earlier) => later - earlier } = time;
  const marks = new Map<string, number>();
  const resolveTime = (moment: Moment) => {
    const found = typeof moment === "string" ? marks.get(moment) : moment;
    if (found === undefined) throw new DOMException(`The "${moment}" performance mark has not been set`, "SyntaxError");
    return found;
  };

  const performance = {
    timeOrigin: time.now(),
    nodeTiming: createStandIn("performance.nodeTiming", realPerformance.nodeTiming, {}, sandbox, {
      hasConstants: false,
    }),
    now(this: unknown) {
      if (this !== performance) realNow.call(this); // Node.js rejects a method that was taken off its object.
      return uptime();
    },
    mark(...args: [name?: string, options?: { startTime?: number; detail?: unknown }]) {
      const { startTime = uptime(), detail = null } = args[1] ?? {};
      // Node.js tells a missing name from one that is `undefined`.
      const realArgs = args.length === 0 ? [] : [args[0], { startTime: hideUnknown(startTime) }];
      const real = Reflect.construct(PerformanceMark, realArgs);

      marks.set(real.name, startTime);
      return createEntry(real, { startTime, duration: 0, detail }, sandbox);
    },
    measure(name: string, from?: string | MeasureOptions, endMark?: string) {
      const real = validateMeasure(name, from, endMark);

      const options: MeasureOptions = typeof from === "string" ? { start: from } : { ...from };
      const { start, end = endMark, duration, detail = null } = options;
      const endTime = end === undefined ? uptime() : resolveTime(end);
      const startWithoutMark = duration === undefined ? 0 : subtract(endTime, duration);
      const startTime = start === undefined ? startWithoutMark : resolveTime(start);
      return createEntry(real, { startTime, duration: duration ?? subtract(endTime, startTime), detail }, sandbox);
    },
  };
  return createStandIn("performance", realPerformance, performance, sandbox);
}

function validateMeasure(name: string, from: unknown, endMark: unknown): PerformanceEntry {
  const { start, end, duration } = Object(from);
  const options = { start: hideMoment(start), end: hideMoment(end), duration: hideUnknown(duration) };
  const entry = Reflect.apply(realMeasure, realPerformance, [name, options, hideMoment(endMark)]);

  clearMeasures.call(realPerformance, name);
  return entry;
}

function createEntry(real: PerformanceEntry, times: object, sandbox: Sandbox): object {
  const fields = { name: real.name, entryType: real.entryType, ...times };
  const entry = Object.defineProperty({ ...fields }, "toJSON", { value: () => ({ ...fields }) });
  return createStandIn("performance.entry", real, entry, sandbox, { hasConstants: false });
}
