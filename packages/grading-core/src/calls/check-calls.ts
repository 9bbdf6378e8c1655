/**
 * Checks the calls of a learner's function, and turns the smallest one that fails into a counterexample. That is a run
 * of one step, in which the node makes this call, so tokens and debuggers work as they do for any run.
 */
import { type Failure, NoAnswer, Refusal, type Rule, Run, type Trace, type Violation } from "@workbook/harness";
import { encodeCall, type FunctionCall, type PropertyFailure, toRuleViolation } from "@workbook/harness/internal";
import { brokenAtTheEnd } from "../scripting/script.ts";
import type { ExamineOptions, OwnSearches } from "../searches/trusted-searches.ts";
import type { Call, Examinee } from "./examinee.ts";
import { formatCall, formatValue } from "./format-value.ts";
import { type AnyFunctionTest, isFunctionTest } from "./function-test.ts";
import { measureInput, shrinkInput } from "./shrink-input.ts";

/** The harness rules whose violation can be blamed on a single call. The other rules concern the code as a whole. */
const callRules = new Set<Rule>(["handler-threw", "endless-loop", "real-world", "plain-data", "too-large"]);
const labelColumns = "expected: ".length;

export interface CallViolation extends Violation {
  /** The protocol run that the test's `judge` found, if any. Lessons show it in place of the failing call. */
  readonly illustration?: Violation | undefined;
}

/**
 * Checks the results of the calls. If any call stopped at a `todo`, the code is unfinished, and no result is judged.
 *
 * @throws Refusal when the code breaks a harness rule, and that can't be reported as one failing call
 */
export async function checkCalls(
  examinee: Examinee,
  test: ExamineOptions | AnyFunctionTest,
  calls: readonly Call[],
  own: OwnSearches,
): Promise<CallViolation | undefined> {
  const lastCall = calls.at(-1);
  const failure = lastCall?.result.failure;
  if (lastCall && failure) {
    if (isFunctionTest(test) && callRules.has(failure.rule)) return reportSmallest(examinee, test, [lastCall]);
    throw new Refusal(failure.rule, failure.sentence, failure.thrown);
  }
  if (calls.some(({ result }) => result.todo !== undefined)) return undefined;

  const answers = calls.map(({ answer }) => answer);
  const questions = calls.map(({ question }) => question);
  const refutation = await test.judge?.(answers, own, questions);
  if (!isFunctionTest(test) || !lastCall) return refutation;

  const violation = await reportSmallest(examinee, test, calls);
  if (violation) return { ...violation, illustration: refutation };
  if (!refutation) return undefined;
  return { ...attachCall(refutation, { ...describeCall(test, lastCall), hasRun: true }), illustration: refutation };
}

async function reportSmallest(examinee: Examinee, test: AnyFunctionTest, calls: readonly Call[]) {
  // Inputs that can't shrink are written by hand, the most instructive first.
  const failedCalls = calls.flatMap((call) => findFailure(test, call) ?? []);
  if (test.tested.reductions)
    failedCalls.sort((left, right) => measureInput(left.question) - measureInput(right.question));

  const [first] = failedCalls;
  if (!first) return undefined;

  const smallest = await shrinkCall(examinee, test, first);
  const run = await recordCall(examinee, test, smallest);
  const choices = run.steps.map(({ choice }) => choice);
  return attachCall(brokenAtTheEnd(run, choices, smallest.failure), describeCall(test, smallest));
}

interface FailedCall extends Call {
  readonly failure: PropertyFailure;
}

function findFailure({ tested }: AnyFunctionTest, call: Call): FailedCall | undefined {
  const { question, answer, result } = call;
  if (result.todo !== undefined) return undefined;
  if (result.failure) return { ...call, failure: toRuleViolation(blameFunction(result.failure, tested.name)) };

  const mismatch = tested.findMismatch?.(question, answer);
  return mismatch && { ...call, failure: { code: "flaw", subjects: [], ...mismatch } };
}

/** The harness blames an exception on the wrapper node's handler. This names the learner's function instead. */
function blameFunction(failure: Failure, name: string): Failure {
  if (failure.thrown === undefined) return failure;

  const [location = ""] = /^\S+:\d+: /.exec(failure.sentence) ?? [];
  return { ...failure, sentence: `${location}${name} threw ${failure.thrown}` };
}

async function shrinkCall(examinee: Examinee, test: AnyFunctionTest, original: FailedCall): Promise<FailedCall> {
  // Each such call runs up to the limit on steps, which takes too long to repeat.
  const isEndless = ({ result }: Call) => result.failure?.rule === "endless-loop";
  if (isEndless(original)) return original;

  let smallest = original;
  await shrinkInput(original.question, test.tested.reductions ?? [], async (question) => {
    // The requirement has already failed, and a smaller input mustn't turn that into an error.
    const call = await examinee.ask(question).catch(ignoreNoAnswer);
    if (!call || isEndless(call)) return "stop";

    const failed = findFailure(test, call);
    if (!failed || !isSameKind(failed.failure, original.failure)) return "passes";
    smallest = failed;
    return "fails";
  });
  return smallest;
}

function ignoreNoAnswer(error: unknown): undefined {
  if (!(error instanceof NoAnswer || error instanceof Refusal)) throw error;
}

function isSameKind(left: PropertyFailure, right: PropertyFailure): boolean {
  const hasSameError = left.data?.["thrown"] === right.data?.["thrown"];
  return left.property === right.property && left.code === right.code && hasSameError;
}

/** The run in which the node makes a call at startup. Its result is known, so no code runs. */
export async function recordCall({ cluster, node }: Examinee, { about }: AnyFunctionTest, call: Call): Promise<Run> {
  const params = { about, question: JSON.stringify(call.question) };
  const executor = { execute: async () => [call.result] };

  const run = new Run({ cluster: { ...cluster, params }, network: "multiset", executor });
  await run.perform({ kind: "start", node });
  return run;
}

export function describeCall({ tested }: AnyFunctionTest, { question, answer, result }: Call): FunctionCall {
  const expected = tested.listExpected(question);
  const hasReturned = !result.failure && result.todo === undefined;

  return {
    source: formatCall(tested.name, tested.listArguments(question), tested.indexedFields),
    expected: typeof expected === "string" ? [expected] : formatAlternatives(expected),
    actual: hasReturned ? formatValue(answer, labelColumns) : ["nothing, because the call didn't return"],
    printed: result.printed,
    figure: hasReturned ? (tested.draw?.(question, answer) ?? []) : [],
    hasRun: false,
  };
}

function formatAlternatives(values: readonly unknown[]): string[] {
  const texts = values.map((value) => formatValue(value, labelColumns).join("\n"));
  return texts.join("\nor ").split("\n");
}

function attachCall(violation: Violation, call: FunctionCall): Violation {
  const { violation: verdict, ...run } = violation.trace;
  if (!verdict) return violation;

  const trace: Trace = { ...run, violation: { ...verdict, data: { ...verdict.data, ...encodeCall(call) } } };
  return { ...violation, trace };
}
