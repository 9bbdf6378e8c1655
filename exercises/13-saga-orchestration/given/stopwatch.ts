/** A stopwatch for the orchestrator: it emits the time at which each command or dead letter leaves, and changes nothing else. */
import type { Context, Message, NodeFactory } from "@workbook/harness";
import type { Ask, Command, DeadLetter, StatusReport } from "./messages.ts";

/** In a run that the checker has shortened, a timer may end early. The stopwatch then goes on to the time at which the timer was due. */
class Stopwatch {
  readonly ctx: Context;
  /** The time at which each timer is due. */
  readonly timers = new Map<string, number>();
  reachedMs = 0;

  constructor(ctx: Context) {
    this.ctx = ctx;
  }

  now(): number {
    return Math.max(this.reachedMs, this.ctx.now());
  }

  reach(dueMs = 0): void {
    this.reachedMs = Math.max(this.reachedMs, dueMs);
  }

  stamp(message: Message): void {
    const sent = message as Command | Ask | DeadLetter | StatusReport;
    if (sent.type === "status") return;
    const { type, saga } = sent.type === "ask" ? sent.command : sent;
    const what = type === "deadLetter" ? { type } : { type: "attempt", command: type };
    this.ctx.emit({ ...what, saga, atMs: this.now() });
  }
}

/** The context, with the stopwatch at all that sends or waits. */
function watched(ctx: Context, watch: Stopwatch): Context {
  return {
    id: ctx.id,
    restarted: ctx.restarted,
    log: ctx.log,
    send: (to, message) => {
      ctx.send(to, message);
      watch.stamp(message);
    },
    call: async (to, request, options) => {
      const dueMs = watch.now() + (options?.timeoutMs ?? 0);
      watch.stamp(request);
      const result = await ctx.call<never>(to, request, options);
      if (!result.ok) watch.reach(dueMs);
      return result;
    },
    sleep: async (ms) => {
      const dueMs = watch.now() + ms;
      await ctx.sleep(ms);
      watch.reach(dueMs);
    },
    setTimer: (name, ms) => {
      ctx.setTimer(name, ms);
      watch.timers.set(name, watch.now() + ms);
    },
    cancelTimer: (name) => ctx.cancelTimer(name),
    decide: (decision) => ctx.decide(decision),
    emit: (observation) => ctx.emit(observation),
    now: () => ctx.now(),
    random: () => ctx.random(),
  };
}

/** The same node with a stopwatch. */
export function timed(make: NodeFactory): NodeFactory {
  return (ctx) => {
    const watch = new Stopwatch(ctx);
    const node: { onTimer?(name: string): unknown } = make(watched(ctx, watch));
    const onTimer = node.onTimer?.bind(node);
    if (onTimer)
      node.onTimer = (name) => {
        watch.reach(watch.timers.get(name));
        return onTimer(name);
      };
    return node;
  };
}
