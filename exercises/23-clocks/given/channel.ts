/**
 * Retransmits a gateway's requests until they're served. Its state is in a closure, which keeps it out of the diagrams.
 */
import type { Context, NodeId } from "@workbook/harness";
import type { Busy, Reply, Request } from "./messages.ts";
import type { Numbered } from "./server.ts";

/** A gateway's connection to the shards. */
export interface Channel {
  /** Sends a request, and resolves with its first reply other than `busy`. */
  ask<R extends Request>(shard: NodeId, request: R): Promise<Reply<R>>;
  /** Call this with each reply that the node receives. */
  receive(reply: Numbered<Reply | Busy>): void;
  /** Call this when the node's timer fires. */
  retransmit(): void;
}

interface Pending {
  readonly shard: NodeId;
  readonly request: Numbered<Request>;
  readonly resolve: (reply: never) => void;
}

const retryMs = 300;

/**
 * Creates a channel, whose retries resend the identical message. A loop around `ctx.call` would need a new call id for
 * each retry if a shard's handlers await, so a search would never run out of new states.
 */
export function createChannel(ctx: Context): Channel {
  const pending = new Map<number, Pending>();
  let lastOp = 0;
  let isTimerSet = false;

  const send = (shard: NodeId, request: Numbered<Request>) => {
    ctx.send(shard, request);
    if (!isTimerSet) ctx.setTimer("retry", retryMs);
    isTimerSet = true;
  };

  return {
    ask: async (shard, unnumbered) => {
      lastOp += 1;
      const request = { ...unnumbered, op: lastOp };
      send(shard, request);

      // This `await` isn't redundant: the checker tracks it, which lets it follow a `Promise.all` of several requests.
      return await new Promise<never>((resolve) => pending.set(request.op, { shard, request, resolve }));
    },
    receive: (reply) => {
      if (reply.type === "busy") return;

      pending.get(reply.op)?.resolve(reply as never);
      pending.delete(reply.op);
    },
    retransmit: () => {
      isTimerSet = false;
      for (const { shard, request } of pending.values()) send(shard, request);
    },
  };
}
