/** The bank: moves money on request. It does not crash. */
import { type Context, lookalike, type Node, type NodeId } from "@workbook/harness";
import type { BankReply, Credit, Debit, IdempotencyKey } from "./messages.ts";

/** How the bank behaves. */
export interface BankManners {
  /** If true, the bank recognizes a key and repeats its first reply. If false, it executes every request. */
  readonly idempotent: boolean;
  /** The number of debits declined before the account has money. */
  readonly declines: number;
  /** If true, the bank also declines some later debits, each with a different reason. */
  readonly varied?: boolean;
}

/** A record in the bank's ledger: a movement of money or a declined debit. */
export type Movement = Debit | Credit | { readonly type: "declined"; readonly key: IdempotencyKey };

/** Forcing a record is what moves the money. */
export class Bank implements Node<Debit | Credit> {
  readonly ctx: Context<never, Movement>;
  readonly idempotent: boolean;
  readonly varied: boolean;
  declines: number;

  constructor(ctx: Context<never, Movement>, { idempotent, declines, varied = false }: BankManners) {
    this.ctx = ctx;
    this.idempotent = idempotent;
    this.varied = varied;
    this.declines = declines;
  }

  onDebit(_from: NodeId, debit: Debit): BankReply {
    const firstReply = this.findFirstReply(debit.key, "debit", "declined");
    if (firstReply) return firstReply;

    return this.record(this.approveDebit() ? debit : declined(debit));
  }

  onCredit(_from: NodeId, credit: Credit): BankReply {
    const firstReply = this.findFirstReply(credit.key, "credit");
    if (firstReply) return firstReply;

    return this.record(credit);
  }

  /** The reply to an earlier request with this key, if there was one and the bank is idempotent. */
  private findFirstReply(key: IdempotencyKey, ...types: Movement["type"][]): BankReply | undefined {
    const index = this.ctx.log.records.findIndex((movement) => movement.key === key && types.includes(movement.type));
    return this.idempotent && index >= 0 ? this.replyOf(index) : undefined;
  }

  private record(movement: Movement): BankReply {
    this.ctx.log.force(movement);
    return this.replyOf(this.ctx.log.records.length - 1);
  }

  /** The reply for the ledger record at this index. A receipt is the record's position, counted from 1. */
  private replyOf(index: number): BankReply {
    if (this.ctx.log.records[index]?.type !== "declined") return { type: "moved", receipt: index + 1 };

    const reason = this.varied ? `declined:\n${lookalike("reason", index)}` : "insufficient funds";
    return { type: "declined", reason };
  }

  /** Declines the first `declines` debits. After that, only a `varied` bank declines: one debit in four, at random. */
  private approveDebit(): boolean {
    if (this.declines === 0) return !this.varied || this.ctx.random() < 0.75;

    this.declines--;
    return false;
  }
}

function declined({ key }: Debit): Movement {
  return { type: "declined", key };
}
