/** A read keeps waiting for as long as the lock is there. */
import type { RequirementTools } from "@workbook/grading";
import { always, type Message, type Monitor, none, type Observed } from "@workbook/harness";
import { expect } from "vitest";
import { store } from "#given/cluster.ts";
import { type Seen, seen } from "./history.ts";
import { diagnoseTotal } from "./properties.ts";
import { audit, bound, transfer } from "./search.ts";

/** The auditor has begun to resolve a lock, or a shard has rolled one back. */
function endsLock(event: Observed): boolean {
  if (event.kind !== "send") return false;

  const { type } = event.message as unknown as Message;
  return type === "rolledBack" || (type === "rollback" && event.node === "auditor");
}

/** What the clients have seen, until somebody ends the transfer's lock. That isn't safe before step 5. */
const seenWhileWaiting: Monitor<Seen | null> = {
  name: "what the clients see while the auditor waits",
  watches: [...seen.watches, "send"],
  initial: seen.initial,
  observe: (state, event) => {
    if (state === null || endsLock(event)) return null;
    return event.kind === "send" ? state : seen.observe(state, event);
  },
};

/** Checks the auditor's total in every schedule in which it asks again before the commit has arrived. */
export async function checkSlowCommit({ explore }: RequirementTools): Promise<void> {
  const result = await explore(store({ transfer, auditor: audit }), {
    network: "multiset",
    faults: { ...none, timeouts: { auditor: 2 } },
    bound,
    always: [always("a right total", seenWhileWaiting, (state) => state !== null && diagnoseTotal(state))],
  });
  expect(result).toHold();
}
