/**
 * The replies that nodes owe. A node may hold a reply back, as with group commit or an outbox, so a message that it
 * sends when a timer fires isn't always sent on its own initiative.
 */
import type { NodeId } from "@workbook/harness";

/** A reply, by its sender, its receiver and its message type. */
export interface Reply {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: string;
}

/** A sorted multiset of replies, so that equal states merge. */
export type OwedReplies = readonly string[];

/** A count that gets this high means "any number" until the node crashes, which keeps the state space finite. */
const many = 2;

/** The separator is a newline, because names may contain spaces. */
const keyOf = ({ from, to, type }: Reply) => `${from}\n${to}\n${type}`;

const countOf = (owed: OwedReplies, key: string) => owed.filter((other) => other === key).length;

/** Whether some request is still waiting for this reply. */
export function isOwed(owed: OwedReplies, reply: Reply): boolean {
  return owed.includes(keyOf(reply));
}

/** Notes the arrival of a request that calls for this reply. */
export function addOwed(owed: OwedReplies, reply: Reply): OwedReplies {
  const key = keyOf(reply);
  return countOf(owed, key) === many ? owed : [...owed, key].sort();
}

/** Notes that this reply has been sent. */
export function settleOwed(owed: OwedReplies, reply: Reply): OwedReplies {
  const key = keyOf(reply);
  const count = countOf(owed, key);
  return count === 0 || count === many ? owed : owed.toSpliced(owed.indexOf(key), 1);
}

/** Drops the replies that a node has lost in a crash. */
export function dropOwedBy(owed: OwedReplies, node: NodeId): OwedReplies {
  return owed.filter((key) => !key.startsWith(`${node}\n`));
}
