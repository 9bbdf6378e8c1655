/**
 * A problem is something that the collector reports about a submission, as a code with data:
 * `{ code: "too-large", max: 1024 }`. Programs look only at the code and the data. This file formats them as messages.
 */
import * as z from "zod";
import { type Message, messages, studentMessages } from "./messages.ts";

export type ProblemCode = keyof typeof messages;

type Data<Code extends ProblemCode> = Parameters<(typeof messages)[Code]> extends [infer First] ? First : unknown;

/**
 * Something that the collector reports. `at` is the path of the source that it is about, and `cause` a problem that
 * explains it.
 */
export type Problem = {
  [Code in ProblemCode]: { readonly code: Code; readonly at?: string; readonly cause?: Problem } & Readonly<
    Omit<Data<Code>, "cause">
  >;
}[ProblemCode];

function isProblem(value: unknown): value is Problem {
  const { code = "", cause } = (value ?? {}) as Partial<Problem>;
  return Object.hasOwn(messages, code) && (cause === undefined || isProblem(cause));
}

export const problemSchema = z.custom<Problem>(isProblem, "is not a problem that this version knows; run class again");

/** Carries a problem out of the code that reads a source. */
export class ProblemError extends Error {
  readonly problem: Problem;

  constructor(problem: Problem) {
    super(describeProblem(problem));
    this.problem = problem;
  }
}

export function toProblem(error: Error): Problem {
  return error instanceof ProblemError ? error.problem : { code: "other", text: error.message };
}

/** Words a problem in two parts, for a table that has a column for the advice. */
export function toMessage(
  problem: Problem,
  table: Partial<Record<ProblemCode, (data: never) => Message>> = {},
): Message {
  const { code, at, cause } = problem;
  const word = (table[code] ?? messages[code]) as (data: object) => Message;
  const [fact, advice] = word({ ...problem, cause: cause && toMessage(cause, table) });
  return [at === undefined ? fact : `${at}: ${fact}`, advice];
}

/** Words a problem for the instructor. */
export function describeProblem(problem: Problem): string {
  const [fact, advice] = toMessage(problem);
  return advice === undefined ? fact : `${fact}; ${advice}`;
}

/** Words a problem for its student, without the instructor's folders and the advice for the instructor. */
export function describeForStudent(problem: Problem): string {
  const toName = (path: string) => path.slice(path.lastIndexOf("/") + 1);

  const redacted = {
    ...problem,
    ...(problem.at !== undefined && { at: toName(problem.at) }),
    ...("path" in problem && { path: toName(problem.path) }),
    ...("paths" in problem && { paths: problem.paths.map(toName) }),
  };
  return toMessage(redacted, studentMessages)[0];
}

/** Prepares a problem for a JSON file: `why` is the message, for people, and `reason` the data, for programs. */
export function storeReason(reason: Problem): { why: string; reason: Problem } {
  return { why: describeProblem(reason), reason };
}

/** Like {@link storeReason}, for a list. */
export function storeProblems(reasons: readonly Problem[]): { problems: string[]; reasons?: Problem[] } {
  return { problems: reasons.map(describeProblem), ...(reasons.length > 0 && { reasons: [...reasons] }) };
}
