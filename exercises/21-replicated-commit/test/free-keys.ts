/**
 * Monitors that find a No for a key that is certainly free. Reads alone would miss a leaked lock, since they may
 * ignore it.
 */
import { type Always, always, type Diagnosis, lasting, type Monitor, type NodeId } from "@workbook/harness";
import { fieldOf, noFields, type PersistentRecord, withField } from "@workbook/properties";
import type { Prepare, Tx } from "#given/messages.ts";
import { findTransactions, groupOfNode, isDeposed, isReplica, messageOf } from "./traffic.ts";

/** A script runs this transaction last: after it has decided all others, and paused. */
export const lastTx: Tx = "T99";

interface Keys {
  /** For `A T1`, the key that T1 writes in group A. */
  readonly keys: PersistentRecord<string>;
  /** For each key, the only transaction that has asked for it, or false if several have. */
  readonly soleWriters: PersistentRecord<Tx | false>;
  /** Has `A1 ann` if A1 has served a read of ann, and no late prepare of ann has reached it since. */
  readonly idle: PersistentRecord<true>;
  /** Valid reasons for a No: `T1` once T1 is decided, and `A1 T1` once A1 has sent an append that may time out. */
  readonly excused: PersistentRecord<true>;
  readonly elected: PersistentRecord<NodeId>;
  readonly violation?: Diagnosis;
}

const keys: Monitor<Keys> = {
  name: "keys",
  watches: ["send", "deliver"],
  initial: () => ({ keys: noFields, soleWriters: noFields, idle: noFields, excused: noFields, elected: noFields }),
  observe(state, event) {
    const { node } = event;
    const message = messageOf(event);
    if (event.kind !== "send") {
      const mayTakeLock = message?.type === "prepare" && message.tx !== lastTx;
      return mayTakeLock ? { ...state, idle: withField(state.idle, `${node} ${message.key}`, undefined) } : state;
    }

    switch (message?.type) {
      case "prepare":
        return notePrepare(state, event.to, message);
      case "value":
        return { ...state, idle: withField(state.idle, `${node} ${message.key}`, true) };
      case "decision":
        return excuse(state, message.tx);
      case "append":
        return findTransactions(message.record).reduce((next, tx) => excuse(next, `${node} ${tx}`), state);
      case "elected":
        return { ...state, elected: withField(state.elected, groupOfNode(node), event.to) };
      case "vote":
        return message.vote === "no" ? checkNo(state, node, message.tx) : state;
      default:
        return state;
    }
  },
};

function excuse(state: Keys, name: string): Keys {
  return { ...state, excused: withField(state.excused, name, true) };
}

function notePrepare(state: Keys, replica: NodeId, { tx, key }: Prepare): Keys {
  const isAlone = (fieldOf(state.soleWriters, key) ?? tx) === tx;
  const soleWriters = withField(state.soleWriters, key, isAlone && tx);
  return { ...state, soleWriters, keys: withField(state.keys, `${groupOfNode(replica)} ${tx}`, key) };
}

function checkNo(state: Keys, replica: NodeId, tx: Tx): Keys {
  const group = groupOfNode(replica);
  const key = fieldOf(state.keys, `${group} ${tx}`);
  const isExcused = fieldOf(state.excused, tx) || fieldOf(state.excused, `${replica} ${tx}`);
  if (key === undefined || isExcused || isDeposed(replica, fieldOf(state.elected, group))) return state;

  const hasNoRival = fieldOf(state.soleWriters, key) === tx;
  const haveRivalsFinished = tx === lastTx && fieldOf(state.idle, `${replica} ${key}`);
  if (!hasNoRival && !haveRivalsFinished) return state;

  const reason = hasNoRival ? `no other transaction has asked for ${key}` : `all other writers of ${key} have finished`;
  const sentence = `${replica} votes No for ${tx}, although ${reason}`;
  return { ...state, violation: { code: hasNoRival ? "no-rival" : "leaked-lock", sentence, nodes: [replica] } };
}

/** A replica that hasn't been deposed doesn't reject an undecided transaction whose key is free. */
export const grantsFreeKeys: Always = lasting(always("a Yes for a free key", keys, ({ violation }) => violation));

interface LastVote {
  readonly elected?: NodeId;
  readonly hasTimedOut?: true;
  readonly rejectedBy?: NodeId;
}

const lastVote: Monitor<LastVote> = {
  name: "the vote on the last transaction",
  watches: ["send", "timer", "wake"],
  initial: () => ({}),
  observe(state, event) {
    if (state.hasTimedOut || state.rejectedBy) return state;
    if (event.kind !== "send") return isReplica(event.node) ? { hasTimedOut: true } : state;

    const message = messageOf(event);
    if (message?.type === "elected") return { elected: event.to };

    const isRejection = message?.type === "vote" && message.tx === lastTx && message.vote === "no";
    return isRejection && !isDeposed(event.node, state.elected) ? { rejectedBy: event.node } : state;
  },
};

/**
 * Group A's leader votes Yes for the last transaction, unless a replica's timer has fired. Use it without faults, for a
 * script without a read: a reader's retries come with the decisions, which would release a leaked lock.
 */
export const grantsLastTx: Always = always("no needless abort", lastVote, ({ rejectedBy }) => {
  if (rejectedBy === undefined) return undefined;

  const sentence = `${rejectedBy} votes No for ${lastTx}, although all other writers of its key have finished`;
  return { code: "leaked-lock", sentence, nodes: [rejectedBy] };
});
