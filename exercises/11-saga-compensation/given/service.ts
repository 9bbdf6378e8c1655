/**
 * A service: inventory, payment or shipping. It doesn't know that it's part of a saga. Its log is its ledger, and
 * forcing a record is the effect itself, so the service does the work and remembers the key atomically.
 * [Helland07, IETF-idem]
 */
import type { Context, NodeId, SingleHandlerNode } from "@workbook/harness";
import type { Action, Compensation, IdempotencyKey, ServiceReply } from "./messages.ts";

/** A ledger entry. The latest entry for a key is the one that counts. */
export type Entry =
  /** The action has taken effect. */
  | Action
  /** The action was rejected, permanently. */
  | { readonly type: "refused"; readonly key: IdempotencyKey; readonly reason: string }
  /** The action took effect and was then compensated. */
  | (Compensation & { readonly item?: string | undefined; readonly order?: number | undefined })
  /** The compensation arrived before the action. If the action arrives later, the service rejects it. */
  | { readonly type: "tombstone"; readonly key: IdempotencyKey };

/** A service's behavior in a run. */
export interface Weather {
  /** The names of the steps that it rejects. */
  readonly refuses: readonly string[];
  /** How many times it replies `busy`, where that's allowed. A negative number means forever. */
  readonly busy: number;
  /** Whether it may reply `busy` to its action. It can always do so for a compensation. */
  readonly retriable: boolean;
}

/** Executes a request at most once per key, and answers a duplicate by repeating its first reply. */
export class Service implements SingleHandlerNode<Action | Compensation> {
  readonly ctx: Context<never, Entry>;
  readonly refuses: readonly string[];
  readonly retriable: boolean;
  busy: number;

  constructor(ctx: Context<never, Entry>, { refuses, busy, retriable }: Weather) {
    this.ctx = ctx;
    this.refuses = refuses;
    this.retriable = retriable;
    this.busy = busy;
  }

  onMessage(_from: NodeId, request: Action | Compensation): ServiceReply {
    const latest = this.ctx.log.records.findLast(({ key }) => key === request.key);
    return isAction(request) ? this.act(request, latest) : this.undo(request, latest);
  }

  private act(action: Action, latest: Entry | undefined): ServiceReply {
    if (latest?.type === "refused") return { type: "refused", reason: latest.reason };
    if (latest && isAction(latest)) return { type: "done" };
    if (latest) return { type: "refused", reason: "it was undone" };

    if (this.retriable && this.takeBusyReply()) return { type: "busy" };

    if (this.refuses.includes(nameOf(action))) {
      const reason = `${nameOf(action)} is impossible`;
      this.ctx.log.force({ type: "refused", key: action.key, reason });
      return { type: "refused", reason };
    }

    this.ctx.log.force(action);
    return { type: "done" };
  }

  private undo(compensation: Compensation, latest: Entry | undefined): ServiceReply {
    if (latest && !isAction(latest)) return { type: "done" };
    if (this.takeBusyReply()) return { type: "busy" };

    if (latest) {
      const item = "item" in latest ? latest.item : undefined;
      this.ctx.log.force({ ...compensation, item, order: latest.order });
    } else {
      this.ctx.log.force({ type: "tombstone", key: compensation.key });
    }
    return { type: "done" };
  }

  /** Uses up one `busy` reply. Returns false if none is left. */
  private takeBusyReply(): boolean {
    if (this.busy > 0) {
      this.busy--;
      return true;
    }

    const isBusyForever = this.busy < 0;
    return isBusyForever;
  }
}

/**
 * The payment service for a plan with a deposit. The two charges differ only in their keys, so it records each
 * order's first charge as the deposit.
 */
export class DepositService extends Service {
  override onMessage(from: NodeId, request: Action | Compensation): ServiceReply {
    if (!isAction(request)) return super.onMessage(from, request);

    const hasDeposit = this.ctx.log.records.some((entry) => isAction(entry) && entry.order === request.order);
    const deposit = { ...request, item: "deposit" };
    return super.onMessage(from, hasDeposit ? request : deposit);
  }
}

/** The name that plans use for an action's step, such as `reserve book`. */
export function nameOf(action: Action): string {
  return "item" in action ? `${action.type} ${action.item}` : action.type;
}

/** Whether a request or a ledger entry is an action. */
export function isAction(value: { readonly type: string }): value is Action {
  return value.type === "reserve" || value.type === "charge" || value.type === "ship";
}
