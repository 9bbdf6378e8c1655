/**
 * The services. Each executes a step once per idempotency key, and returns the same response to a retry. [Helland07]
 */
import type { Context, NodeId, RequestFor, SingleHandlerNode } from "@workbook/harness";
import type { Answer, Input, StepName } from "./contract.ts";

/** A request to perform a step. */
export interface Request extends RequestFor<{ readonly type: "done"; readonly answer: Answer }> {
  readonly type: StepName;
  readonly input: Input;
  readonly key: string;
}

/** An entry in a service's ledger. The step takes effect when its entry is forced. */
export interface Done {
  readonly type: StepName;
  readonly key: string;
  readonly answer: Answer;
}

/** The service that handles each step, and its response the nth time it executes that step. */
export const steps: Readonly<Record<StepName, { readonly service: NodeId; answer(nth: number): Answer }>> = {
  reserve: { service: "warehouse", answer: (nth) => `shelf-${nth}` },
  unreserve: { service: "warehouse", answer: () => null },
  ship: { service: "warehouse", answer: (nth) => `parcel-${nth}` },
  mail: { service: "warehouse", answer: () => null },
  charge: { service: "payment", answer: (nth) => `receipt-${nth}` },
  "check-fraud": { service: "risk", answer: () => false }, // Our customers are honest.
  insure: { service: "risk", answer: (nth) => `policy-${nth}` },
};

/** A service that responds immediately and never rejects a request. */
export class Service implements SingleHandlerNode<Request> {
  readonly ctx: Context<never, Done>;

  constructor(ctx: Context<never, Done>) {
    this.ctx = ctx;
  }

  onMessage(_from: NodeId, { type, key }: Request): { type: "done"; answer: Answer } {
    const { records } = this.ctx.log;
    const previous = records.find((done) => done.key === key);
    if (previous) return { type: "done", answer: previous.answer };

    const nth = records.filter((done) => done.type === type).length + 1;
    const answer = steps[type].answer(nth);
    this.ctx.log.force({ type, key, answer });
    return { type: "done", answer };
  }
}
