/**
 * Finds requests that a shard holds back until the move has progressed. The simulation slows down only the links that
 * the move uses, so such a request takes far longer than one that's served right away.
 */
import { always, type Diagnosis, type Monitor, type NodeId, type Observed } from "@workbook/harness";
import type { Envelope } from "#given/channel.ts";
import { rangeOf } from "#given/client.ts";
import type { Request } from "#given/messages.ts";
import { recordOf } from "./world.ts";

/** A normal link's latency. A slow one takes 20 times as long, so its round trip just beats the 300 ms retry timer. */
export const latencyMs = 7;

/** How long a shard may hold a request: five round trips to the directory, but only half of a slow link's latency. */
const maxWaitMs = 10 * latencyMs;

type Wait = Pick<Request, "id" | "key"> & {
  readonly shard: NodeId;
  readonly sinceMs: number;
  readonly isOver?: boolean;
};

/** The latest request of each client. */
export type Waits = Readonly<Record<NodeId, Wait>>;

/**
 * Whether the shard starts to work on the request, by executing or forwarding it. A design that writes to both shards
 * during a move may do either first, and may delay its reply until both have the write.
 */
function startsWork(event: Observed, { id, key }: Wait): boolean {
  if (event.kind !== "send") return recordOf(event)?.type === "executed";
  return new RegExp(`\\b(${id}|${key})\\b`).test(JSON.stringify(event.message));
}

/** Follows each request from its first delivery until the shard replies, or until it starts to work on it. */
export function observeWaits(waits: Waits, event: Observed, nowMs: number, until: "reply" | "start"): Waits {
  if (event.kind === "deliver") {
    const { type, id, key, askId } = event.message as Request & Envelope;
    const isFromClient = type === "request" && askId?.startsWith(`${event.from} `);
    if (!isFromClient || waits[event.from]?.id === id) return waits;

    return { ...waits, [event.from]: { id, key, shard: event.node, sinceMs: nowMs } };
  }

  for (const [client, wait] of Object.entries(waits)) {
    if (wait.isOver || wait.shard !== event.node) continue;

    const isReply = event.kind === "send" && event.to === client;
    const hasStarted = until === "start" && startsWork(event, wait);
    if (isReply || hasStarted) return { ...waits, [client]: { ...wait, isOver: true } };
  }
  return waits;
}

/** A request that has waited too long. */
export function findOverdue(waits: Waits, nowMs: number): Wait | undefined {
  return Object.values(waits).find(({ sinceMs, isOver }) => !isOver && nowMs - sinceMs > maxWaitMs);
}

type Replies = { readonly waits: Waits; readonly outage?: Diagnosis };

function observeReplies(state: Replies, event: Observed, { nowMs } = { nowMs: 0 }): Replies {
  if (state.outage) return state;

  const overdue = findOverdue(state.waits, nowMs);
  if (!overdue) return { waits: observeWaits(state.waits, event, nowMs, "reply") };

  const { shard, key } = overdue;
  const sentence = `${shard} holds a request for ${key} for more than ${maxWaitMs} ms, although the range ${rangeOf(key)} isn't moving`;
  return { ...state, outage: { code: "stops-another-range", sentence, subjects: [shard] } };
}

const replies: Monitor<Replies> = {
  name: "the requests that wait",
  watches: ["send", "deliver"],
  initial: () => ({ waits: {} }),
  observe: observeReplies,
  observeTimed: observeReplies,
};

/** No shard holds a request back. Use it for a slow move whose clients use only the ranges that aren't moving. */
export const repliesPromptly = always("other ranges stay available", replies, ({ outage }) => outage);
