/**
 * Finds requests that a shard holds back. In a slow move, waiting for any of its steps takes far longer than serving a
 * client does.
 */
import { always, type Diagnosis, type Monitor, type NodeId, type Observed } from "@workbook/harness";
import type { Envelope } from "#given/channel.ts";
import { rangeOf } from "#given/client.ts";
import type { Request } from "#given/messages.ts";
import { recordOf } from "./world.ts";

/** A slow link takes 20 times as long, so its round trip ends just before a retransmission. */
export const latencyMs = 7;

/** Enough for five lookups, but only half of what a slow link takes. */
const maxWaitMs = 10 * latencyMs;

type Wait = Pick<Request, "id" | "key"> & {
  readonly shard: NodeId;
  readonly sinceMs: number;
  readonly isOver?: boolean;
};

/** The latest request of each client. */
export type Waits = Readonly<Record<NodeId, Wait>>;

/** A source that writes to both shards may do so in either order, and may delay its reply until both have the write. */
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

/** For a slow move whose clients use only the ranges that stay put. */
export const repliesPromptly = always("other ranges stay available", replies, ({ outage }) => outage);
