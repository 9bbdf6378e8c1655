/** The node that calls your functions and emits their results. */

import type { Context, Node, NodeId } from "@workbook/harness";
import { blockingPoints } from "#submission/blocking-points.ts";
import { concurrencySet, isNonBlocking } from "#submission/concurrency.ts";
import { witness } from "#submission/witness.ts";
import type { BlockingPoints, ConcurrencySet, IsNonBlocking, Question, Witness } from "./questions.ts";
import { Recorder } from "./script.ts";
import { toPlain } from "./to-plain.ts";

/** Answers each question with one observation. */
export class Examinee implements Node<Question> {
  readonly ctx: Context;
  /** In a replay, the question to answer at startup, as JSON. */
  readonly repeatedQuestion: string | undefined;

  constructor(ctx: Context, repeatedQuestion?: string) {
    this.ctx = ctx;
    this.repeatedQuestion = repeatedQuestion;
  }

  onStart(): void {
    if (this.repeatedQuestion === undefined) return;

    const question: Question = JSON.parse(this.repeatedQuestion);
    if (question.type === "witness") this.onWitness("examiner", question);
    if (question.type === "blockingPoints") this.onBlockingPoints("examiner", question);
    if (question.type === "concurrencySet") this.onConcurrencySet("examiner", question);
    if (question.type === "isNonBlocking") this.onIsNonBlocking("examiner", question);
  }

  onWitness(_from: NodeId, { participants }: Witness): void {
    const recorder = new Recorder(participants);
    witness(recorder);
    this.ctx.emit([...recorder.commands]);
  }

  onBlockingPoints(_from: NodeId, { graph }: BlockingPoints): void {
    this.ctx.emit(toPlain(blockingPoints(graph)));
  }

  onConcurrencySet(_from: NodeId, { graph, state }: ConcurrencySet): void {
    this.ctx.emit(toPlain(concurrencySet(graph, state)));
  }

  onIsNonBlocking(_from: NodeId, { graph }: IsNonBlocking): void {
    this.ctx.emit(toPlain(isNonBlocking(graph)));
  }
}
