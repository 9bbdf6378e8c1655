/**
 * A service: inventory, payment or shipping. It does not know that it takes part in a saga. Its ledger is its log. A forced
 * record is the effect itself, so the service does the work and remembers the key in one step. [Helland07, IETF-idem]
 */
import type { Context, NodeId, SingleHandlerNode } from "@workbook/harness";
import type { Action, Compensation, IdempotencyKey, ServiceReply } from "./messages.ts";

/** An entry of the ledger. For each key, the last entry counts. */
export type Entry =
  /** The action is done. */
  | Action
  /** The action is refused, and stays refused. */
  | { readonly type: "refused"; readonly key: IdempotencyKey; readonly reason: string }
  /** The action was done, and is undone. */
  | (Compensation & { readonly item?: string | undefined; readonly order?: number | undefined })
  /** The compensation came before the action. If the action arrives later, the service refuses it. */
  | { readonly type: "tombstone"; readonly key: IdempotencyKey };

/** A service's behaviour in a run. */
export interface Weather {
  /** The names of the steps that it refuses. */
  readonly refuses: readonly string[];
  /** The number of `busy` answers, where allowed; a negative number has no end. */
  readonly busy: number;
  /** True if it may answer `busy` to its action. To a compensation it always may. */
  readonly retriable: boolean;
}

/** Does a request at most once for each key, and repeats its first answer when the request comes again. */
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
    const known = this.ctx.log.records.findLast(({ key }) => key === request.key);
    return isAction(request) ? this.act(request, known) : this.undo(request, known);
  }

  private act(action: Action, known: Entry | undefined): ServiceReply {
    if (known?.type === "refused") return { type: "refused", reason: known.reason };
    if (known && isAction(known)) return { type: "done" };
    if (known) return { type: "refused", reason: "it was undone" };
    if (this.retriable && this.putsOff()) return { type: "busy" };
    if (this.refuses.includes(nameOf(action))) {
      const reason = `${nameOf(action)} is impossible`;
      this.ctx.log.force({ type: "refused", key: action.key, reason });
      return { type: "refused", reason };
    }
    this.ctx.log.force(action);
    return { type: "done" };
  }

  private undo(compensation: Compensation, known: Entry | undefined): ServiceReply {
    if (known && !isAction(known)) return { type: "done" };
    if (this.putsOff()) return { type: "busy" };
    if (!known) this.ctx.log.force({ type: "tombstone", key: compensation.key });
    else this.ctx.log.force({ ...compensation, item: "item" in known ? known.item : undefined, order: known.order });
    return { type: "done" };
  }

  private putsOff(): boolean {
    return this.busy < 0 || (this.busy > 0 && this.busy-- > 0);
  }
}

/** Payment for a plan with a deposit. Its two charges differ only in their keys, so it books the first of each order as the deposit. */
export class DepositService extends Service {
  override onMessage(from: NodeId, request: Action | Compensation): ServiceReply {
    if (!isAction(request)) return super.onMessage(from, request);
    const hasDeposit = this.ctx.log.records.some((it) => isAction(it) && it.order === request.order);
    const deposit = { ...request, item: "deposit" };
    return super.onMessage(from, hasDeposit ? request : deposit);
  }
}

/** The step that an action carries out, as plans name it: `reserve book`. */
export function nameOf(action: Action): string {
  return "item" in action ? `${action.type} ${action.item}` : action.type;
}

/** True if a request or an entry is an action that takes, or has taken, effect. */
export function isAction(it: { readonly type: string }): it is Action {
  return it.type === "reserve" || it.type === "charge" || it.type === "ship";
}
