/** All that the grader sees of a design: requests and answers, sales, and which agencies have died. */
import type { Diagnosis, Monitor, NodeId, Observed, Plain } from "@workbook/harness";
import { type Market, planCustomers } from "#given/cluster.ts";
import type { Answer, Trip } from "#given/messages.ts";

/** What each provider sells. */
export const goods = { airline: "seat", hotel: "room" } as const;

/** The name of a node that can sell. */
export type Provider = keyof typeof goods;

/** What has happened to one trip. */
export type Entry = {
  readonly trip: Trip;
  readonly customer: NodeId;
  readonly agency: NodeId;
  /** Each provider's number of sales for it. */
  readonly airline: number;
  readonly hotel: number;
  /** The answers that have been sent to its customer, and whether one has arrived. */
  readonly booked: boolean;
  readonly refused: boolean;
  readonly isAnswered: boolean;
};

/** The monitor's state. */
export type Ledger = {
  /** Sorted by trip, so that the order of the requests makes no new state. */
  readonly entries: readonly Entry[];
  readonly deadAgencies: readonly NodeId[];
  /** A sale or an answer that belongs to no entry. */
  readonly stray?: Diagnosis;
};

/** Keeps the ledger. It ignores all messages between the learner's nodes, whatever they're called. */
export function createLedger(market: Market): Monitor<Ledger> {
  const customers = new Set(planCustomers(market).keys());
  return {
    name: "ledger",
    watches: ["send", "deliver", "stable", "compact", "crash"],
    initial: () => ({ entries: [], deadAgencies: [] }),
    observe(ledger, event) {
      if (isProvider(event.node) && event.kind === "stable") return addSale(ledger, event.node, event.record);
      if (isProvider(event.node) && event.kind === "compact") return addNewSales(ledger, event.node, event.records);
      if (!isProvider(event.node) && event.kind === "crash")
        return { ...ledger, deadAgencies: [...ledger.deadAgencies, event.node] };

      if (event.kind === "send" && customers.has(event.node)) return addRequest(ledger, event);
      if (event.kind === "send" && customers.has(event.to)) return addAnswer(ledger, event);
      if (event.kind === "deliver" && customers.has(event.node))
        return update(ledger, readFields(event.message).trip, { isAnswered: true });
      return ledger;
    },
  };
}

type Send = Extract<Observed, { kind: "send" }>;

function addRequest(ledger: Ledger, { node: customer, to: agency, message }: Send): Ledger {
  const { type, trip } = readFields(message);
  if (type !== "book" || findEntry(ledger, trip)) return ledger;

  const entry = { trip, customer, agency, airline: 0, hotel: 0, booked: false, refused: false, isAnswered: false };
  return { ...ledger, entries: [...ledger.entries, entry].sort((left, right) => (left.trip < right.trip ? -1 : 1)) };
}

function addAnswer(ledger: Ledger, { node, to, message }: Send): Ledger {
  const { type, trip } = readFields(message);
  if (isAnswer(type) && findEntry(ledger, trip)?.customer === to) return update(ledger, trip, { [type]: true });

  const sentence = `${to} is sent "${type}" ${describeTrip(trip)}, but expects "booked" or "refused" with a \`trip\` that ${to} has asked for`;
  return { ...ledger, stray: { code: "stray-answer", sentence, nodes: [node] } };
}

function addSale(ledger: Ledger, provider: Provider, record: Plain): Ledger {
  const { type, trip } = readFields(record);
  if (type !== "sale") return ledger;

  const entry = findEntry(ledger, trip);
  if (entry) return update(ledger, trip, { [provider]: entry[provider] + 1 });

  const sentence = `the ${provider} records a sale ${describeTrip(trip)}, but a sale needs a \`trip\` that a customer has asked for`;
  return { ...ledger, stray: { code: "stray-sale", sentence, nodes: [provider] } };
}

/** Compaction may keep or drop the record of an earlier sale. That neither repeats the sale nor undoes it. */
function addNewSales(ledger: Ledger, provider: Provider, records: readonly Plain[]): Ledger {
  return records
    .filter((record) => !findEntry(ledger, readFields(record).trip)?.[provider])
    .reduce<Ledger>((before, record) => addSale(before, provider, record), ledger);
}

function describeTrip(trip: Trip): string {
  return trip === "" ? "without a trip" : `for ${trip}`;
}

function update(ledger: Ledger, trip: Trip, change: Partial<Entry>): Ledger {
  return { ...ledger, entries: ledger.entries.map((entry) => (entry.trip === trip ? { ...entry, ...change } : entry)) };
}

function findEntry({ entries }: Ledger, trip: Trip): Entry | undefined {
  return entries.find((entry) => entry.trip === trip);
}

/** A learner's record or reply can be any plain value. */
function readFields(value: Plain): { readonly type: unknown; readonly trip: Trip } {
  const { type, trip } = Object(value);
  return { type, trip: typeof trip === "string" ? trip : "" };
}

function isProvider(node: NodeId): node is Provider {
  return Object.hasOwn(goods, node);
}

function isAnswer(type: unknown): type is Answer["type"] {
  return type === "booked" || type === "refused";
}
