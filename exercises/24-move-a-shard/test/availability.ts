/**
 * Rule 4: only the cutover, when the range changes its owner, may stop clients. The bulk copy before it must not.
 *
 * The messages of a move may have any shape, so these monitors recognize the bulk copy by the cold row: a row that
 * nobody writes, and whose unusual balance they look for in each message.
 */
import {
  type Always,
  always,
  type Diagnosis,
  type Monitor,
  type NodeId,
  type Observed,
  sometimes,
} from "@workbook/harness";
import type { Envelope } from "#given/channel.ts";
import { listRequests } from "#given/client.ts";
import { coldRow, type Plan } from "#given/stories.ts";
import { recordOf } from "./world.ts";

/** The `askId` of the request that an event turns away. */
export function findRefusal(event: Observed, types = ["rejected", "busy"]): string | undefined {
  const message = event.kind === "send" ? (event.message as Envelope | undefined) : undefined;
  return message && types.includes(message.type) ? message.answersAsk : undefined;
}

/**
 * Whether the event's data counts as having reached the destination. A monitor can't see the reply to a `ctx.call`
 * arrive, so a message that could be such a reply counts as soon as it's sent.
 */
export function mayReachDestination(event: Observed, destination: NodeId = "b"): boolean {
  if (event.node === destination) return true;
  if (event.kind !== "send" || event.to !== destination) return false;

  const { askId, answersAsk } = (event.message ?? {}) as Partial<Envelope>;
  return askId === undefined && answersAsk === undefined;
}

interface BulkCopy {
  /** The source's messages with the cold row, which it may retransmit. */
  readonly sent: readonly string[];
  readonly hasArrived?: boolean;
  readonly hasWrittenSince?: boolean;
  readonly isOver?: boolean;
  readonly outage?: Diagnosis;
}

function observeCopy(state: BulkCopy, event: Observed, source: NodeId, destination: NodeId): BulkCopy {
  if (state.isOver) return state;
  if (recordOf(event)?.type === "routed") return { sent: [], isOver: true };

  const text = JSON.stringify(event);
  const hasColdRow = new RegExp(`\\b${coldRow.balance}\\b`).test(text);
  if (hasColdRow && !state.hasArrived && mayReachDestination(event, destination))
    return { ...state, hasArrived: true, sent: event.node === source ? [...state.sent, text] : state.sent };
  if (event.node !== source) return state;
  if (state.hasArrived && recordOf(event)?.type === "executed") return { ...state, hasWrittenSince: true };
  if (event.kind !== "send") return state;

  const fail = (code: string, sentence: string) => ({
    sent: [],
    isOver: true,
    outage: { code, sentence, subjects: [] },
  });
  if (!state.hasArrived && event.to === "ann" && findRefusal(event))
    return fail("freezes-early", `${source} turns ann away before the bulk copy has reached ${destination}`);
  if (!hasColdRow || state.sent.includes(text)) return state;
  if (state.hasArrived)
    return fail("copies-twice", `${source} sends ${coldRow.key} again, although it hasn't changed since the bulk copy`);
  return { ...state, sent: [...state.sent, text] };
}

const bulkCopy: Monitor<BulkCopy> = {
  name: "the bulk copy",
  watches: ["send", "deliver", "stable"],
  initial: () => ({ sent: [] }),
  observe: (state, event) => observeCopy(state, event, "a", "b"),
};

/**
 * The source serves Ann until the bulk copy has arrived, and doesn't copy the cold row a second time. Use it for a
 * story with one client and no faults, in which x moves from a to b.
 */
export const copiesOnline = always("the bulk copy stops nobody", bulkCopy, ({ outage }) => outage);

/** Catches a source that holds requests back instead of rejecting them. */
export const writesDuringCopy = sometimes(
  "a write on the source after the bulk copy",
  bulkCopy,
  ({ hasWrittenSince }) => hasWrittenSince === true,
);

type SecondCopy = BulkCopy & { readonly phase: "first move" | "b owns" | "b serves" };

function observeSecondCopy(state: SecondCopy, event: Observed): SecondCopy {
  const { phase } = state;
  if (phase === "first move") {
    const record = recordOf(event);
    return record?.type === "routed" && record.owner === "b" ? { ...state, phase: "b owns" } : state;
  }

  // Until b has served a request, a refusal may still be part of the first cutover.
  const repliesToAnn = event.kind === "send" && event.node === "b" && event.to === "ann";
  if (phase === "b owns" && repliesToAnn) return findRefusal(event) ? state : { ...state, phase: "b serves" };
  return { ...observeCopy(state, event, "b", "c"), phase };
}

const secondCopy: Monitor<SecondCopy> = {
  name: "the second bulk copy",
  watches: bulkCopy.watches,
  initial: () => ({ sent: [], phase: "first move" }),
  observe: observeSecondCopy,
};

/** Like {@link copiesOnline}, for a range that goes on from b to c. */
export const copiesOnlineAgain = always("the bulk copy stops nobody", secondCopy, ({ outage }) => outage);

type Bystanders = { readonly hasCrashed?: boolean; readonly outage?: Diagnosis };

/** Until a shard crashes, no request for a range that stays put is turned away, except by a transfer's lock. */
export function servesOtherRanges({ clients, movers, shards }: Plan): Always {
  const moving = Object.values(movers).map(({ range }) => range);
  const requests = Object.entries(clients)
    .flatMap(([client, jobs]) => jobs.flatMap((job, index) => listRequests(client, job, index)))
    .filter(({ range }) => !moving.includes(range));

  const refusals = requests.some(({ kind }) => kind === "prepare") ? ["rejected"] : ["rejected", "busy"];

  const observe = (state: Bystanders, event: Observed): Bystanders => {
    if (state.hasCrashed || state.outage) return state;
    if (event.kind === "crash" && shards.includes(event.node)) return { hasCrashed: true };

    const refusal = findRefusal(event, refusals);
    const request = refusal && requests.find(({ askId }) => askId === refusal);
    if (!request) return state;

    const sentence = `${event.node} turns away a request for ${request.key}, although the range ${request.range} isn't moving`;
    return { outage: { code: "stops-another-range", sentence, subjects: [] } };
  };

  const monitor: Monitor<Bystanders> = {
    name: "the other ranges",
    watches: ["send", "crash"],
    initial: () => ({}),
    observe,
  };
  return always("other ranges stay available", monitor, ({ outage }) => outage);
}
