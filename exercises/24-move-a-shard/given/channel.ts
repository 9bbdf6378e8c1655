/** Remote procedure calls with retransmission. Their state is in closures, which keeps it out of the diagrams. */
import type { Context, NodeId } from "@workbook/harness";
import { forceProvided, readProvided } from "./log.ts";
import type { AnyMessage } from "./messages.ts";

/**
 * A message on the network. A reply's `answersAsk` is its request's `askId`, which stays the same in a retransmission.
 */
export type Envelope = AnyMessage & { readonly askId?: string; readonly answersAsk?: string };

/** How long a node waits for a reply. */
export const retryMs = 300;

/** The timer of a node's retransmissions. */
export const retryTimer = "ask again";

/** The calling side. */
export interface Channel {
  /** Sends a message, and resolves with its first reply other than `busy`. */
  ask(to: NodeId, message: AnyMessage): Promise<never>;
  /** Call this with each reply that the node receives. */
  receive(reply: Envelope): void;
  /** Call this when `retryTimer` fires. */
  retransmit(): void;
}

type Pending = { readonly to: NodeId; readonly request: Envelope; readonly resolve: (reply: never) => void };

/**
 * Records a restart, if there was one, and returns the number recorded. A reply can outlast a crash, so each
 * incarnation of a node needs request ids of its own.
 */
function countIncarnation({ log, restarted }: Context): number {
  if (restarted) forceProvided(log, { type: "restarted" });
  return readProvided(log, "restarted").length;
}

/**
 * Creates a channel, whose retries resend the identical message. A loop around `ctx.call` would need a new call id for
 * each retry if handlers await, so a search would never run out of new states.
 */
export function createChannel(ctx: Context): Channel {
  const pending = new Map<string, Pending>();
  let incarnation: number | undefined;
  let requestCount = 0;

  return {
    ask: async (to, message) => {
      incarnation ??= countIncarnation(ctx);
      requestCount += 1;
      const request = { ...message, askId: `${incarnation}.${requestCount}` };
      ctx.send(to, request);
      if (pending.size === 0) ctx.setTimer(retryTimer, retryMs);

      return await new Promise<never>((resolve) => pending.set(request.askId, { to, request, resolve }));
    },
    receive: ({ answersAsk = "", ...reply }) => {
      const call = pending.get(answersAsk);
      if (!call || reply.type === "busy") return;

      pending.delete(answersAsk);
      if (pending.size === 0) ctx.cancelTimer(retryTimer);
      // `sendReply` wraps a value that isn't a message in one of type `returns`.
      call.resolve((reply.type === "returns" ? reply.value : reply) as never);
    },
    retransmit: () => {
      for (const { to, request } of pending.values()) ctx.send(to, request);
      ctx.setTimer(retryTimer, retryMs);
    },
  };
}

/**
 * Replies to an `ask` with what the handler returned, which needn't be a message. A request without an `askId` didn't
 * come from `ask`, so the value is returned instead, for the harness to send as the reply to a `ctx.call`.
 */
export function sendReply(ctx: Context<AnyMessage>, to: NodeId, askId: string | undefined, value: unknown): unknown {
  if (askId === undefined) return value ?? null;

  const isMessage = typeof (value as AnyMessage | undefined)?.type === "string";
  const reply = isMessage ? (value as AnyMessage) : { type: "returns", ...(value !== undefined && { value }) };
  ctx.send(to, { ...reply, answersAsk: askId });
  return undefined;
}
