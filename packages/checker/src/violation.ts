/** The error for a counterexample. */
import { toSvg, toText } from "@workbook/diagram";
import type { Trace } from "@workbook/harness";

/** The error that a check throws when it finds a bug, as opposed to when it can't reach a verdict. */
export class ViolationError extends Error {
  override readonly name = "ViolationError";
  /** The name of the violated property, or of the rule that a node broke. */
  readonly property: string;
  readonly #svg: string | undefined;

  /** @hidden */
  constructor(message: string, property: string, svg?: string) {
    super(message);
    this.property = property;
    this.#svg = svg;
  }

  /** The failing run as an SVG diagram, if there is a run to show. */
  get svg(): string | undefined {
    return this.#svg;
  }

  /** @hidden Keeps the picture out of the error that a test runner prints. */
  toJSON(): object {
    return { name: this.name, message: this.message, property: this.property };
  }
}

/** Some of the harness's messages assume an exercise, with its given message types and its lesson. */
function reword(sentence: string): string {
  return sentence
    .replace(/, but this protocol needs at most.*/, ": look for a node that never stops sending, or raise maxInFlight")
    .replace(/; for a hash, canonical.*/, "")
    .replace(/returns nothing; return the reply/, 'returned undefined; return a reply, such as null or "ok"')
    .replace(/; add on\w*[^\w,][^,]*, or make sure.*/, "; write the message's type in camelCase, or use onMessage");
}

export const replayAdvice = "To replay this run, add this option:\n  ";

/** @param advice the last paragraph of the message */
export function describeRun(run: Trace, advice: string): Error {
  const violation = { ...run.violation!, sentence: reword(run.violation!.sentence) };
  // Reading the real clock, for example, isn't a bug of the protocol.
  if (violation.property === "real-world") return new Error(violation.sentence);
  const steps = run.steps.map((step) => ({
    ...step,
    failure: step.failure && reword(step.failure),
  }));
  const trace = { ...run, steps, violation };
  // The diagram's heading would repeat the sentence, and wrap it.
  const diagram = toText(trace, { width: 100 }).replace(/^.*?\n\n/s, "");
  return new ViolationError(`${violation.sentence}\n\n${diagram}\n\n${advice}`, violation.property, toSvg(trace));
}
