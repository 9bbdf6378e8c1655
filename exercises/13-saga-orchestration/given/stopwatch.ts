/**
 * A stopwatch for the orchestrator: it emits the time at which each command or dead letter is sent, and changes nothing
 * else.
 */
import type { Context, Message, Plain } from "@workbook/harness";
import type { Ask, Command, DeadLetter, StatusReport } from "./messages.ts";

/** The same context with a stopwatch. */
export function timed<Sent extends Message, Stored extends Plain>(ctx: Context<Sent, Stored>): Context<Sent, Stored> {
  const stamp = (message: Message) => {
    const sent = message as Command | Ask | DeadLetter | StatusReport;
    if (sent.type === "status") return;

    const { type, saga } = sent.type === "ask" ? sent.command : sent;
    const observation = type === "deadLetter" ? { type } : { type: "attempt", command: type };
    ctx.emit({ ...observation, saga, atMs: ctx.now() });
  };

  return {
    ...ctx,
    send: (to, message) => {
      ctx.send(to, message);
      stamp(message);
    },
    call: (to, request, options) => {
      stamp(request);
      return ctx.call(to, request, options);
    },
  };
}
