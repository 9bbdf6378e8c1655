/** What monitors need in order to read the messages of a run. */
import type { NodeId, Observed } from "@workbook/harness";
import type { Append, Begin, Elected, FromReplica, Get, Group, LogReply, Read, Tx } from "#given/messages.ts";

type AnyMessage = FromReplica | Begin | Get | Elected | Append<unknown> | Read | LogReply<unknown>;

/** The message that an event sends or delivers. */
export function messageOf(event: Observed): AnyMessage | undefined {
  return "message" in event ? (event.message as unknown as AnyMessage) : undefined;
}

/** Whether a node runs your code. Such a node has a name like A1. */
export function isReplica(node: NodeId): boolean {
  return /^[A-Z]\d+$/.test(node);
}

/** The group of a replica or a log. A scripted node is a group of its own. */
export function groupOfNode(node: NodeId): Group {
  return isReplica(node) ? node.charAt(0) : node.replace(/^log/, "");
}

/**
 * Whether a replica's term is over, given the one that its group has last elected. They lead in the order of their
 * numbers.
 */
export function isDeposed(replica: NodeId, elected: NodeId | undefined): boolean {
  return elected !== undefined && Number(replica.slice(1)) < Number(elected.slice(1));
}

/** The transaction ids in a record, whatever its format. */
export function findTransactions(record: unknown): Tx[] {
  return JSON.stringify(record ?? null).match(/T\d+/g) ?? [];
}
