/** The protocol between the grader and the child process that runs learner code, as newline-delimited JSON. */

import type { Bundle, ClusterCall } from "@workbook/compiler";
import type { Failure, Input, LiveStep, NodeId, StepRequest, StepResult } from "@workbook/harness";

/** The child's first line, sent before it sees any learner code. If it doesn't arrive, the machine is at fault. */
export const handshake = "ready";

/**
 * A command to the child: first the bundle, then one of its clusters, then requests. `replay` opens a cluster for the
 * steps of a single run, and records their paths. `careful` turns batching off.
 */
export type ChildCommand =
  | { readonly kind: "load"; readonly bundle: Bundle }
  | { readonly kind: "open"; readonly cluster: ClusterCall }
  | { readonly kind: "replay"; readonly cluster: ClusterCall }
  | {
      readonly kind: "execute";
      /** The inputs that haven't been sent since the cluster was opened. */
      readonly inputs: readonly Input[];
      readonly requests: readonly (InternedRequest | LiveRequest)[];
      readonly careful?: boolean;
    }
  | { readonly kind: "end"; readonly run: number };

/** Asks what a node does after a history, or what it does next in a live run. */
export type ChildRequest = StepRequest | LiveRequest;

/** A step of a live run, which keeps its nodes in memory. The run's first request creates it. */
export interface LiveRequest {
  readonly run: number;
  readonly node: NodeId;
  readonly input: Input;
  /** True to evaluate the modules again for every incarnation. */
  readonly fresh: boolean;
}

/**
 * The child sends one response for each request, in order. After `refused` (the submission can't be evaluated) or
 * `broken` (any other error), it skips the command's remaining requests.
 */
export type ChildResponse =
  | { readonly kind: "result"; readonly result: StepResult }
  | { readonly kind: "step"; readonly step: LiveStep }
  | { readonly kind: "refused"; readonly failure: Failure }
  | { readonly kind: "broken"; readonly sentence: string };

/** True unless the response is an error. */
export function isSuccess(response: ChildResponse | undefined): boolean {
  return response?.kind === "result" || response?.kind === "step";
}

/** A request with interned inputs. A search repeats the same few inputs in thousands of histories. */
interface InternedRequest extends Omit<StepRequest, "history" | "input"> {
  readonly history: readonly number[];
  readonly input: number;
}

/** Interns the inputs that are sent to one child. */
export class InputTable {
  private readonly numbers = new Map<Input, number>();
  private unsentInputs: Input[] = [];

  internRequest({ history, input, ...rest }: StepRequest): InternedRequest {
    return { ...rest, history: history.map((earlier) => this.intern(earlier)), input: this.intern(input) };
  }

  /** Returns the inputs that were interned since the last call, in order. They must be sent before the request. */
  takeUnsent(): readonly Input[] {
    const inputs = this.unsentInputs;
    this.unsentInputs = [];
    return inputs;
  }

  private intern(input: Input): number {
    const existingId = this.numbers.get(input);
    if (existingId !== undefined) return existingId;
    const number = this.numbers.size;
    this.numbers.set(input, number);
    this.unsentInputs.push(input);
    return number;
  }
}

/** Replaces a request's interned inputs with the real ones. */
export function withInputs({ history, input, ...rest }: InternedRequest, inputs: readonly Input[]): StepRequest {
  return { ...rest, history: history.map((number) => inputs[number]!), input: inputs[input]! };
}

/**
 * Splits a stream of chunks into lines.
 *
 * @param onLine receives each line without its terminator
 * @param onTooLong is called when a line exceeds `limit` characters; no more lines are delivered after that
 */
export function createLineReader(onLine: (line: string) => void, limit = Infinity, onTooLong = () => {}) {
  let parts: string[] = [];
  let length = 0;
  return (chunk: string): void => {
    const [first = "", ...rest] = chunk.split("\n");
    length += first.length;
    if (length > limit) return onTooLong();
    parts.push(first);
    for (const next of rest) {
      onLine(parts.join(""));
      parts = [next];
      length = next.length;
    }
  };
}
