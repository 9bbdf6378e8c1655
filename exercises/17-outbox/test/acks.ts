/** An ack hands a row over: the consumer has stored the row before it, and the relay keeps the row until it. */
import { type Always, always, type Monitor, type Observed } from "@workbook/harness";
import type { Removal } from "#given/database.ts";
import type { Ack, Applied, Publish, Statement } from "#given/messages.ts";

interface Acks {
  /** The rows whose `applied` record is on stable storage. */
  readonly applied: readonly number[];
  /** A row that was acknowledged before that. */
  readonly early?: number;
}

function withIds(known: readonly number[], ids: readonly number[]): number[] {
  return [...new Set([...known, ...ids])].sort((left, right) => left - right);
}

function appliedBy(event: Observed): number[] {
  if (event.kind !== "stable" && event.kind !== "compact") return [];

  const records = (event.kind === "stable" ? [event.record] : event.records) as readonly (Applied | null)[];
  return records.flatMap((record) => (record?.type === "applied" ? [record.id] : []));
}

const acks: Monitor<Acks> = {
  name: "acks",
  watches: ["stable", "compact", "send"],
  initial: () => ({ applied: [] }),
  observe: (before, event) => {
    if (event.node !== "consumer") return before;
    if (event.kind !== "send") return { ...before, applied: withIds(before.applied, appliedBy(event)) };

    const { type, id } = event.message as Ack;
    return type === "ack" && !before.applied.includes(id) ? { ...before, early: id } : before;
  },
};

/** The consumer acknowledges a row only once its effect is on stable storage. */
export const acksFollowEffects: Always = always("the effect before the ack", acks, ({ early }) => {
  if (early === undefined) return undefined;

  return {
    code: "ack-before-effect",
    sentence: `the consumer acknowledged row ${early} before it had forced the row to its log`,
    subjects: ["consumer"],
  };
});

interface Deletions {
  readonly acknowledged: readonly number[];
  readonly readsTable: boolean;
  /** The relay has a log or reads the replication slot, so the table may not hold the only copy of a row. */
  readonly hasOtherCopy: boolean;
  /** A row whose only copy was deleted before its ack. */
  readonly early?: number;
}

function afterRelayEvent(before: Deletions, event: Observed): Deletions {
  if (event.kind === "stable" || event.kind === "compact") return { ...before, hasOtherCopy: true };
  if (event.kind !== "send" && event.kind !== "deliver") return before;

  const message = event.message as Statement | Publish | Ack;
  if (message.type === "select") return { ...before, readsTable: true };
  if (message.type === "peek") return { ...before, hasOtherCopy: true };
  return message.type === "ack" ? { ...before, acknowledged: withIds(before.acknowledged, [message.id]) } : before;
}

const deletions: Monitor<Deletions> = {
  name: "deletions",
  watches: ["stable", "compact", "send", "deliver", "emit"],
  initial: () => ({ acknowledged: [], readsTable: false, hasOtherCopy: false }),
  observe: (before, event) => {
    if (event.node === "relay") return afterRelayEvent(before, event);

    const needsTable = before.readsTable && !before.hasOtherCopy;
    if (event.node !== "database" || event.kind !== "emit" || !needsTable) return before;

    const { type, ids } = event.observation as Removal;
    const early = type === "deleted" ? ids.find((id) => !before.acknowledged.includes(id)) : undefined;
    return early === undefined ? before : { ...before, early };
  },
};

/** The relay deletes the only durable copy of a row only after its ack. */
export const deletesOnlyAcknowledged: Always = always("the ack before the delete", deletions, ({ early }) => {
  if (early === undefined) return undefined;

  return {
    code: "delete-before-ack",
    sentence: `the relay deleted row ${early} before its ack had arrived, so a lost message or a crash could lose the row`,
    subjects: ["relay"],
  };
});
