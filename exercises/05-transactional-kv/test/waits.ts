/** Derives the wait-for graph from the clients' requests and responses, because a shard's locks aren't observable. */
import type { Observed } from "@workbook/harness";
import { followLockRequests, type LockRequestEvent } from "@workbook/properties";
import type { Shown } from "#given/client.ts";
import type { Done, Read, Refused, Write } from "#given/messages.ts";

/** The operations that clients wait for. For small clusters only, because it remembers every operation. */
export const wishes = followLockRequests(["send", "deliver", "emit"], toLockEvent);

function toLockEvent(event: Observed): LockRequestEvent | undefined {
  if (event.kind === "emit") return fromReport(event.observation as unknown as Shown);
  if (event.kind === "send") return fromRequest(event.message as unknown as Read | Write);
  return event.kind === "deliver" ? fromReply(event.message as unknown as Done | Refused) : undefined;
}

function fromReport(report: Shown): LockRequestEvent | undefined {
  return report.type === "ended" ? { kind: "ends", tx: report.tx } : undefined;
}

function fromRequest({ type: mode, tx, op, key }: Read | Write): LockRequestEvent | undefined {
  return mode === "read" || mode === "write" ? { kind: "asks", tx, op, key, mode } : undefined;
}

function fromReply(message: Done | Refused): LockRequestEvent | undefined {
  if (message.type === "done") return { kind: "gets", tx: message.tx, op: message.op };
  return message.type === "refused" ? { kind: "gives-up", tx: message.tx } : undefined;
}
