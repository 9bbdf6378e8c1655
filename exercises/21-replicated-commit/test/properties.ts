/** The guarantees of two-phase commit over replicated groups. [BHG87 ch. 7, Spanner12] */
import {
  type Always,
  always,
  eventually,
  type Goal,
  lasting,
  type Monitor,
  type NodeId,
  sometimes,
} from "@workbook/harness";
import { fieldOf, noFields, type PersistentRecord, withField } from "@workbook/properties";
import type { Begin, FromReplica, Get, Tx } from "#given/messages.ts";
import { decisionOf, type Guarantee, history } from "./history.ts";
import { isReplica, messageOf } from "./traffic.ts";

const guarantees: readonly Guarantee[] = ["one decision", "unanimous commit", "exclusive locks", "fresh reads"];

/** The safety properties of every search. */
export const safety: readonly Always[] = guarantees.map((name) =>
  lasting(always(name, history, ({ violation }) => violation?.guarantee === name && violation)),
);

/** In some run, this transaction commits. */
export function canCommit(tx: Tx): Goal {
  return sometimes(`a commit of ${tx}`, history, (state) => decisionOf(state, tx) === "commit");
}

/** In some run, a transaction commits. */
export const someCommit: Goal = sometimes("a commit", history, ({ versions }) => versions !== noFields);

/** The first transaction that aborts before any replica's timer has fired. */
const aborts: Monitor<{ readonly aborted?: Tx; readonly hasTimedOut?: boolean }> = {
  name: "aborts",
  watches: ["send", "timer", "wake"],
  initial: () => ({}),
  observe(state, event) {
    if (state.aborted || state.hasTimedOut) return state;
    if (event.kind !== "send") return isReplica(event.node) ? { hasTimedOut: true } : state;

    const message = messageOf(event);
    return message?.type === "decision" && message.decision === "abort" ? { aborted: message.tx } : state;
  },
};

function forbidAborts(monitor: typeof aborts): Always {
  const reason = "nothing has failed and no other transaction holds its keys";
  return always(
    "no needless abort",
    monitor,
    ({ aborted }) =>
      aborted && { code: "needless-abort", sentence: `${aborted} aborts, although ${reason}`, subjects: [] },
  );
}

/** No transaction aborts, even after a timeout. Use it for a single transaction with a scripted coordinator. */
export const neverAborts: Always = forbidAborts({ ...aborts, watches: ["send"] });

/**
 * No transaction aborts unless a replica's timer has fired. Use it for scripts without conflicts. The exception is for
 * code that batches its appends on a timer: a search fires timers in any order, so a timeout can beat the batch.
 */
export const abortsOnlyIfSlow: Always = forbidAborts(aborts);

/** For each scripted node, what it has last asked for, or `done`. */
function followRequests(clients: readonly NodeId[]): Monitor<PersistentRecord<string>> {
  return {
    name: "requests",
    watches: ["send", "emit"],
    initial: () => noFields,
    observe(state, event) {
      if (!clients.includes(event.node)) return state;
      if (event.kind !== "send") return withField(state, event.node, "done");

      const request = describeRequest(event.message as unknown as FromReplica | Begin | Get);
      return request === undefined ? state : withField(state, event.node, request);
    },
  };
}

function describeRequest(message: FromReplica | Begin | Get): string | undefined {
  if (message.type === "get") return `the value of ${message.key}`;
  if (message.type === "prepare") return `a vote on ${message.tx}`;
  return message.type === "begin" || message.type === "inquire" ? `the decision on ${message.tx}` : undefined;
}

/** Each of these nodes gets to the end of its script. */
export function allFinish(clients: readonly NodeId[]): Goal {
  const findStuck = (state: PersistentRecord<string>) => clients.find((id) => fieldOf(state, id) !== "done");
  return eventually(
    "a response to every request",
    followRequests(clients),
    (state) => findStuck(state) === undefined,
    (state) => {
      const client = findStuck(state);
      if (client === undefined) return undefined;

      const sentence = `${client} never gets ${fieldOf(state, client) ?? "a response"}`;
      return { code: "request-unanswered", sentence, nodes: [client] };
    },
  );
}
