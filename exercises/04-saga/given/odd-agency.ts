/** A travel agency whose steps do everything the rules allow. Each run generates new names, results and failures. */
import type { Context, Lifecycle, NodeId, Plain } from "@workbook/harness";
import { runSaga } from "#submission/run-saga.ts";
import type { ServiceReply, ToService } from "./messages.ts";
import type { Pattern } from "./patterns.ts";
import type { Attempt, SagaOutcome, Step } from "./saga.ts";

/** Unusual values that a step can return, each with the label that stands for it in a trace. */
const results: readonly (readonly [shown: string, make: () => unknown])[] = [
  ...[undefined, null, false, 0, -1, Number.NaN].map((value) => [String(value), () => value] as const),
  ["an empty text", () => ""],
  ["a text", () => " Booked,\nwith breakfast "],
  ["a bigint", () => 2n ** 64n],
  ["an empty list", () => []],
  ["a list", () => [["room"], "breakfast"]],
  ["an empty object", () => ({})],
  ["an object like a failure", () => ({ ok: false, reason: "none", status: "compensated" })],
  ["an object like a success", () => ({ ok: true, result: 1, name: "room", step: 0 })],
  ["an Error", () => new Error("a warning")],
  ["a Map", () => new Map([["room", 1]])],
  ["some bytes", () => Uint8Array.of(7, 4, 7)],
  ["a function", () => () => "a voucher"],
];

/** Unusual reasons for a failure, which the saga must pass on unchanged. */
const reasons = [
  "",
  " full ",
  "Error: 503: Try again after a timeout, a request is already under way",
  "no place\nnot today",
  "not found",
  "0",
  "sold out, ".repeat(120),
];

/** An error whose name, fields and inner errors tempt a saga to treat it specially. Only its message should be used. */
class BookingError extends AggregateError {
  override readonly name = "AbortError";
  readonly code = "E_BOOKING";
  readonly reason = "a field that is not the message";

  constructor(message: string, options: ErrorOptions) {
    super([options.cause], message, options);
  }
}

/** The error classes that an attempt can throw. Without a class, it returns its failure instead. */
const errorClasses = [undefined, undefined, Error, TypeError, RangeError, SyntaxError, ReferenceError, BookingError];

/** A pattern, and a name for each of its steps. */
export type OddPattern = Pattern & { readonly names: readonly string[] };

/** How one step behaves. */
interface StepBehavior {
  readonly name: string;
  readonly result: unknown;
  /** The label of `result`. */
  readonly shown: string;
  readonly reason: string;
  readonly error: (typeof errorClasses)[number];
  /** True if it throws before it returns a promise. */
  readonly isSudden: boolean;
}

/** Runs one saga. It emits the expected outcome (`due`), and then the one that `runSaga` returns (`ended`). */
export class OddAgency implements Lifecycle {
  readonly ctx: Context;
  readonly pattern: OddPattern;

  constructor(ctx: Context, pattern: OddPattern) {
    this.ctx = ctx;
    this.pattern = pattern;
  }

  async onStart(): Promise<void> {
    const habits = this.generateBehaviors();
    const steps = habits.map((behavior, index) => this.stepOf(behavior, index));
    const outcome = await runSaga(steps, this.ctx);

    const failed = habits[this.pattern.services.indexOf(this.pattern.full)];
    const expected: SagaOutcome<unknown> = failed
      ? { status: "compensated", failed: failed.name, reason: failed.reason }
      : { status: "completed", results: habits.map(({ result }) => result) };
    this.ctx.emit({ ...withResultLabels(expected, habits), type: "due" } as Plain);
    this.ctx.emit({ ...withResultLabels(outcome, habits), type: "ended" } as Plain);
  }

  /** In half of the runs, all steps behave the same way. */
  private generateBehaviors(): StepBehavior[] {
    const oneOf = <T>(items: readonly T[]) => items[Math.floor(this.ctx.random() * items.length)]!;
    const draw = () => {
      const [shown, make] = oneOf(results);
      return {
        shown,
        result: make(),
        reason: oneOf(reasons),
        error: oneOf(errorClasses),
        isSudden: oneOf([false, true]),
      };
    };

    const { names } = this.pattern;
    const shared = oneOf([undefined, draw()]);

    const numbers = names.map((_, index) => String(index));
    const confusableNames = names.map((name, index) => ["hotel", "hotel room", "Hotel"][index] ?? name);
    const chosen = oneOf([names, names.toReversed(), numbers.toReversed(), confusableNames]);
    return chosen.map((name) => ({ ...(shared ?? draw()), name }));
  }

  private stepOf(habits: StepBehavior, index: number): Step<unknown> {
    const { services, full, stumbles } = this.pattern;
    const service = services[index]!;
    const isSudden = habits.isSudden && habits.error !== undefined;
    let suddenFailures = isSudden ? (stumbles[index] ?? 0) : 0;

    const attempt = async <Result>(request: ToService, result: Result): Promise<Attempt<Result>> => {
      const failed = await this.fails(service, request);
      return failed ? reportFailure(habits) : { ok: true, result };
    };

    return {
      name: habits.name,
      action() {
        // A sudden step has an error class, so `reportFailure` throws, both here and in the compensation.
        if (isSudden && service === full) reportFailure(habits);
        return attempt({ type: "book" }, habits.result);
      },
      compensation(result) {
        if (suddenFailures > 0) {
          suddenFailures--;
          reportFailure(habits);
        }

        const booking = Object.is(result, habits.result) ? `${service}-1` : `another value than ${habits.shown}`;
        return attempt({ type: "cancel", booking }, null);
      },
    };
  }

  private async fails(service: NodeId, request: ToService): Promise<boolean> {
    const answered = await this.ctx.call<ServiceReply>(service, request);
    return !answered.ok || answered.reply.type === "failed";
  }
}

/** Throws the failure of a step, or returns it. */
function reportFailure({ error, reason }: StepBehavior): Attempt<never> {
  if (error) throw new error(reason, { cause: new Error("a deeper cause") });
  return { ok: false, reason };
}

/** An outcome with its results replaced by labels, because an observation can't hold arbitrary values. */
function withResultLabels(outcome: SagaOutcome<unknown>, habits: readonly StepBehavior[]): object {
  if (outcome?.status !== "completed" || !Array.isArray(outcome.results)) return outcome;

  const labelOf = (result: unknown, index: number) => {
    const behavior = habits[index];
    return behavior && Object.is(result, behavior.result) ? behavior.shown : "another value";
  };

  return { ...outcome, results: Array.from(outcome.results, labelOf) };
}
