/**
 * A participant whose only state is its database, which holds both its vote and the outcome. [Gray78, BHG87 ch. 7]
 * Simplified: it sends inquiries only to the coordinator, which always restarts eventually.
 */
import type { Ack, Decided, Inquiry, ToParticipant, Vote } from "@workbook/02-coordinator-recovery/given/messages.ts";
import { labelOf } from "@workbook/diagram";
import type { Decision, Message, NodeId } from "@workbook/harness";
import type { Database, TransactionId } from "./database.ts";

/** The coordinator sent a message that no participant can carry out. */
export class ImpossibleRequest extends Error {}

/** Translates the coordinator's messages into operations on one database, for one transaction. */
export class DatabaseParticipant {
  readonly id: NodeId;
  readonly database: Database;
  private readonly transaction: TransactionId;
  private readonly change: number;

  /** @param change the amount by which the transaction changes the account */
  constructor(id: NodeId, database: Database, transaction: TransactionId, change: number) {
    this.id = id;
    this.database = database;
    this.transaction = transaction;
    this.change = change;
  }

  /**
   * Handles a message from the coordinator.
   * @returns the reply, if there is one
   * @throws ImpossibleRequest when the request can't be carried out
   */
  async receive(message: Message): Promise<Vote | Ack | Decided | undefined> {
    const request = message as ToParticipant;
    if (request.type === "prepare") return { type: "vote", vote: await this.vote() };
    if (request.type === "decision") return this.applyDecision(request.decision);
    if (request.type === "inquiry") return this.answerInquiry();
    throw new ImpossibleRequest(
      `It sent "${labelOf({ ...message })}" to ${this.id}, which no participant understands: see given/messages.ts.`,
    );
  }

  /** The inquiry to send if the participant is in doubt. */
  async inquiry(): Promise<Inquiry | undefined> {
    return (await this.isPrepared()) ? { type: "inquiry" } : undefined;
  }

  /** A participant never changes its vote, and never votes Yes after an abort. */
  private async vote(): Promise<Vote["vote"]> {
    const outcome = await this.database.outcomeOf(this.transaction);
    if (outcome) return outcome === "commit" ? "yes" : "no";
    if (await this.isPrepared()) return "yes";
    if (await this.database.prepare(this.transaction, this.change)) return "yes";
    await this.database.rememberAbort(this.transaction);
    return "no";
  }

  /** Applies a decision. The ack promises that it is durable, so it is sent only after the statement has returned. */
  private async applyDecision(decision: Decision): Promise<Ack> {
    const isPrepared = await this.isPrepared();
    if (decision === "commit" && isPrepared) await this.database.commitPrepared(this.transaction);
    if (decision === "abort" && isPrepared) await this.database.rollbackPrepared(this.transaction);
    // A late prepare may still be in flight.
    if (decision === "abort") await this.database.rememberAbort(this.transaction);
    const outcome = await this.database.outcomeOf(this.transaction);
    if (outcome === decision) return { type: "ack" };
    const state = outcome ? `had already carried out a different decision: ${outcome}` : "has prepared nothing";
    throw new ImpossibleRequest(
      `It told ${this.id} to ${decision}, which ${state}. A commit needs a Yes from every participant, and after a restart, only the log says what was decided.`,
    );
  }

  /**
   * Answers an inquiry. A participant that isn't prepared and has no outcome aborts, which settles the question. One in
   * doubt can't answer.
   */
  private async answerInquiry(): Promise<Decided | undefined> {
    if (await this.isPrepared()) return undefined;
    await this.database.rememberAbort(this.transaction);
    const decision = await this.database.outcomeOf(this.transaction);
    return decision && { type: "decision", decision };
  }

  private async isPrepared(): Promise<boolean> {
    return (await this.database.inDoubt()).includes(this.transaction);
  }
}
