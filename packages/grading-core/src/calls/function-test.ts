/**
 * How an exercise describes a function that its learners write, so that a wrong result reads like a failed test.
 *
 * A question is one input of the function, and an answer is its result. Some functions produce a script: a schedule of
 * deliveries, timeouts and faults. A script has no expected value, so the test's `judge` plays it to check it.
 */
import type { Message, Plain, Violation } from "@workbook/harness";
import type { Token } from "@workbook/token";
import type { OwnSearches } from "../searches/trusted-searches.ts";

/**
 * An examination of one function. The cluster's node must also answer at startup if its parameters have a `question`,
 * as JSON, because that is how a replay repeats the call.
 *
 * @internal
 */
export interface FunctionTest<Question = unknown> {
  /** Names the examination, and must be unique in its exercise. */
  readonly about: string;
  readonly tested: TestedFunction<Question>;
  readonly questions: (own: OwnSearches) => Promise<readonly Question[]>;
  /**
   * Finds a protocol run that shows the answers to be wrong. Lessons show that run; reports do so only for a script.
   */
  readonly judge?: (answers: readonly Plain[], own: OwnSearches) => Promise<Violation | undefined>;
}

/** A function's oracle, and how to show and shrink its input. @internal */
export interface TestedFunction<Question = unknown> {
  readonly name: string;
  /** The arguments that the function gets for a question. */
  listArguments(question: Question): readonly unknown[];
  /** The arrays whose items are shown with their indexes, by field name. */
  readonly indexedFields?: readonly string[];
  /** The correct result, or several if any of them will do. A string describes it in words. */
  listExpected(question: Question): readonly unknown[] | string;
  /** Says what's wrong with a result, if anything. Absent for a script, which only the judge can check. */
  findMismatch?(question: Question, answer: Plain): Mismatch | undefined;
  /** Explains the correct result, in lines of at most 76 columns. */
  draw?(question: Question, answer: Plain): readonly string[];
  readonly reductions?: readonly Reduction<Question>[];
  /** For a script: true if a recorded run is one that the judge has made from it. */
  isScriptRun?(run: Pick<Token, "cluster" | "violation">): boolean;
}

/** Why a result is wrong. Shrinking preserves the property and the code. @internal */
export interface Mismatch {
  readonly property: string;
  readonly code?: string;
  readonly sentence: string;
}

/** One way to make an input smaller, such as removing messages. @internal */
export interface Reduction<Question> {
  /** The number of parts that it can remove or simplify. */
  countParts(question: Question): number;
  /** Applies it to the chosen parts. Returns `undefined` if the input would no longer be valid. */
  apply(question: Question, isChosen: (index: number) => boolean): Question | undefined;
}

/** A test as the grader sees it, for which a question is just a message. */
export type AnyFunctionTest = FunctionTest<Message>;

export function isFunctionTest(options: object): options is AnyFunctionTest {
  return "tested" in options;
}
