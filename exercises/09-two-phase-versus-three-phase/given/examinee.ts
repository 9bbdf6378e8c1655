/** The node that calls your functions and emits their results. */

import type { Context, Node, NodeId } from "@workbook/harness";
import { blockingWindow } from "#submission/blocking-window.ts";
import { measure } from "#submission/measure.ts";
import { recommend } from "#submission/recommend.ts";
import { summarise } from "#submission/summarise.ts";
import type { Compare, Measure, Question, Recommend, Window } from "./questions.ts";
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
    if (question.type === "measure") this.onMeasure("examiner", question);
    if (question.type === "window") this.onWindow("examiner", question);
    if (question.type === "compare") this.onCompare("examiner", question);
    if (question.type === "recommend") this.onRecommend("examiner", question);
  }

  onMeasure(_from: NodeId, { recording }: Measure): void {
    this.ctx.emit(toPlain(measure(recording)));
  }

  onWindow(_from: NodeId, { states }: Window): void {
    this.ctx.emit(toPlain(blockingWindow(states)));
  }

  onCompare(_from: NodeId, { samples }: Compare): void {
    this.ctx.emit(toPlain(summarise(samples)));
  }

  onRecommend(_from: NodeId, { situation }: Recommend): void {
    this.ctx.emit(toPlain(recommend(situation)));
  }
}
