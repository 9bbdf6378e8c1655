/** A long failing run in which one node's state keeps changing. */
import type { Context, Trace, TraceViolation } from "@workbook/harness";
import { deliver, record } from "./record.ts";

class Counter {
  count = 0;
  private readonly ctx: Context;

  constructor(ctx: Context) {
    this.ctx = ctx;
  }

  onPing(): void {
    this.count++;
    this.ctx.send("echo", { type: "pong" });
  }
}

/** 30 events. In the odd ones the counter counts a ping, and in the even ones the echo sends the next. */
export function countingRun(overrides: Partial<TraceViolation> = {}): Promise<Trace> {
  const echo = (ctx: Context) => {
    const ping = () => ctx.send("counter", { type: "ping" });
    return { onStart: ping, onPong: ping };
  };
  const violation = { property: "an end", sentence: "counter never stops", step: 31, kind: "stuck" } as const;
  return record({ counter: (ctx) => new Counter(ctx), echo }, deliver(...Array(30).keys()), {
    violation: { ...violation, ...overrides },
  });
}
