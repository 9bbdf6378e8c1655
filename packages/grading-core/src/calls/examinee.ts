/**
 * Calls a learner's function through a provided node that wraps it, the examinee. The node receives the function's
 * input (a question) as a message, and emits the result (the answer).
 */
import {
  type Cluster,
  type Executor,
  isSame,
  type Message,
  type Plain,
  Refusal,
  type StepRequest,
  type StepResult,
} from "@workbook/harness";

/** A question, and what came of it. */
export interface Call {
  readonly question: Message;
  readonly result: StepResult;
  /** `null` if the node emitted nothing. */
  readonly answer: Plain;
}

export class Examinee {
  readonly cluster: Cluster;
  readonly node: string;
  private readonly executor: Executor;

  constructor(cluster: Cluster, executor: Executor) {
    this.cluster = cluster;
    this.node = Object.keys(cluster.nodes)[0] ?? "";
    this.executor = executor;
  }

  /** Asks with freshly loaded modules, as a replay does. */
  async ask(question: Message): Promise<Call> {
    const [result] = await this.executor.execute([{ ...this.createRequest(question), fresh: true }]);
    return toCall(question, result);
  }

  /**
   * Asks each question twice, the second time with freshly loaded modules. It stops after a call that breaks a rule.
   *
   * @throws Refusal when an answer depends on earlier questions
   */
  async askAll(questions: readonly Message[]): Promise<Call[]> {
    const calls: Call[] = [];
    for (const question of questions) {
      const request = this.createRequest(question);
      const [first, second] = await this.executor.execute([request, { ...request, fresh: true }]);
      const call = toCall(question, first);
      const { result: fresh } = toCall(question, second);

      calls.push(call);
      if (call.result.failure && fresh.failure) break;

      if (call.result.failure || !isSame(call.result.effects as readonly Plain[], fresh.effects as readonly Plain[]))
        throw new Refusal(
          "nondeterminism",
          "your code returned different results for the same input; don't keep state between calls",
        );
    }
    return calls;
  }

  private createRequest(message: Message): StepRequest {
    const start = { kind: "start", incarnation: 0, log: [] } as const;
    return { node: this.node, history: [start], input: { kind: "deliver", from: "examiner", message } };
  }
}

function toCall(question: Message, result: StepResult | undefined): Call {
  if (!result) throw new Error("the executor did not answer");

  const [answer = null] = result.effects.flatMap((effect) => (effect.kind === "emit" ? [effect.observation] : []));
  return { question, result, answer };
}
