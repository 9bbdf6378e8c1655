/** A service rejects a request only for lack of stock or money, and never changes its reply. */
import {
  type Always,
  always,
  type Diagnosis,
  eventually,
  type Goal,
  type Monitor,
  type NodeId,
} from "@workbook/harness";
import {
  type Amounts,
  fieldOf,
  fieldsOf,
  type HadEffects,
  noFields,
  type PersistentRecord,
  withField,
} from "@workbook/properties";
import type { Charge, Command, Reply, Reserve } from "#given/messages.ts";
import type { Shop } from "#given/shop.ts";
import { moneyOf, stockOf } from "./ledgers.ts";

/** The stock or the account that a request draws on, and how much it takes. */
type Need = { readonly place: string; readonly amount: number };

/** The amounts, and the commands that have taken effect. */
type Ledger = Amounts & Pick<HadEffects, "had">;

interface Needs {
  readonly stock: Ledger;
  readonly money: Ledger;
  /** The requests that have arrived, by command and order. */
  readonly arrived: PersistentRecord<true>;
  /** The unanswered requests that must not be rejected: the stock or money has sufficed ever since they arrived. */
  readonly open: PersistentRecord<Need>;
  readonly unearned?: Diagnosis;
}

/** A service doesn't reject a request that it has executed, or for which there has been enough since it arrived. */
export function refusalsAreEarned(shop: Shop): Always {
  const stock: Monitor<Ledger> = stockOf(shop);
  const money: Monitor<Ledger> = moneyOf(shop);
  const needs: Monitor<Needs> = {
    name: "unmet needs",
    watches: ["deliver", "stable", "compact", "send"],
    initial: (nodes) => ({
      stock: stock.initial(nodes),
      money: money.initial(nodes),
      arrived: noFields,
      open: noFields,
    }),
    observe: (before, event) => {
      if (event.kind === "send") return withReply(before, event.node, event.message as unknown as Reply);
      // Only a new request or a changed ledger can justify a rejection.
      const now =
        event.kind === "deliver"
          ? withRequest(before, event.message as unknown as Reserve | Charge)
          : { ...before, stock: stock.observe(before.stock, event), money: money.observe(before.money, event) };
      return fieldsOf(now.open).reduce(dropIfUnmet, now);
    },
  };

  return always("earned refusals", needs, ({ unearned }) => unearned);
}

function withRequest(before: Needs, request: Reserve | Charge): Needs {
  if (request.type !== "reserve" && request.type !== "charge") return before;

  const name = `${request.type} ${request.order}`;
  if (fieldOf(before.arrived, name)) return before;

  const need =
    request.type === "reserve"
      ? { place: `the stock of ${request.item}`, amount: 1 }
      : { place: `the account of ${request.account}`, amount: request.cents };
  return { ...before, arrived: withField(before.arrived, name, true), open: withField(before.open, name, need) };
}

/** Stops tracking a request once there isn't enough for it, because a rejection is then justified. */
function dropIfUnmet(now: Needs, [name, need]: [string, Need]): Needs {
  const held = fieldOf(now.stock.held, need.place) ?? fieldOf(now.money.held, need.place) ?? 0;
  return held < need.amount ? { ...now, open: withField(now.open, name, undefined) } : now;
}

function withReply(before: Needs, service: NodeId, { type, command, order }: Reply): Needs {
  if (type !== "done" && type !== "refused") return before;
  const name = `${command} ${order}`;
  if (type === "refused" && fieldOf(before.stock.had, name)) {
    const sentence = `${service} rejected the ${command} of order ${order}, although it had already executed it`;
    return { ...before, unearned: { code: "rejected-after-effect", sentence, subjects: [service] } };
  }

  const need = fieldOf(before.open, name);
  if (need === undefined) return before;
  if (type === "done") return { ...before, open: withField(before.open, name, undefined) };

  const sentence = `the ${command} of order ${order} was rejected, although ${need.place} had enough for it`;
  return { ...before, unearned: { code: "needless-rejection", sentence, subjects: [service] } };
}

interface Answers {
  readonly all: PersistentRecord<Reply["type"]>;
  readonly changed?: string;
}

const answers: Monitor<Answers> = {
  name: "answers",
  watches: ["send"],
  initial: () => ({ all: noFields }),
  observe: (before, event) => {
    const { type, command, order } = (event.kind === "send" ? event.message : {}) as Partial<Reply>;
    if ((type !== "done" && type !== "refused") || before.changed !== undefined) return before;

    const name = `the ${command} of order ${order}`;
    const first = fieldOf(before.all, name);
    if (first === undefined) return { all: withField(before.all, name, type) };
    return first === type ? before : { ...before, changed: `${name} was answered "${first}", and then "${type}"` };
  },
};

/** A service gives the same reply every time it's asked. */
export const answersStand: Always = always(
  "the first answer stands",
  answers,
  ({ changed }) => changed && { code: "response-changed", sentence: changed, subjects: [] },
);

const rejectedCompensation: Monitor<Diagnosis | null> = {
  name: "rejected compensations",
  watches: ["send"],
  initial: () => null,
  observe: (found, event) => {
    const { type, command, order } = (event.kind === "send" ? event.message : {}) as Partial<Reply>;
    const isCompensation = command === "release" || command === "refund";
    if (type !== "refused" || !isCompensation) return found;

    const sentence = `${event.node} rejected the ${command} of order ${order}`;
    return { code: "compensation-rejected", sentence, subjects: [event.node] };
  },
};

/** A service never rejects a `release` or a `refund`. */
export const compensationsAreAccepted: Always = always(
  "accepted compensations",
  rejectedCompensation,
  (found) => found ?? undefined,
);

/** The request that the scripted orchestrator sent last, and whether its script has ended. */
const script: Monitor<{ readonly service?: string; readonly request?: string; readonly isOver?: true }> = {
  name: "the end of the script",
  watches: ["send", "emit"],
  initial: () => ({}),
  observe: (before, event) => {
    if (event.node !== "orchestrator") return before;
    if (event.kind !== "send") return { isOver: true };
    const { type, order } = event.message as unknown as Command;
    return { service: event.to, request: `the ${type} of order ${order}` };
  },
};

/** A service answers every request of a scripted orchestrator. */
export const everyRequestIsAnswered: Goal = eventually(
  "an answer to every request",
  script,
  ({ isOver }) => isOver === true,
  ({ service, request }) => ({
    code: "request-unanswered",
    sentence: `${service} never answers ${request}`,
    nodes: service ? [service] : [],
  }),
);
