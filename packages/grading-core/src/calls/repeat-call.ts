/** Replays a failure of a learner's function: reads the input from the recorded run, and calls the current code. */
import type { Cluster, Message, Trace } from "@workbook/harness";
import type { FunctionCall } from "@workbook/harness/internal";
import type { Token } from "@workbook/token";
import type { TestCase } from "../graded-case.ts";
import { openTarget } from "../searches/run-search.ts";
import { OwnSearches } from "../searches/trusted-searches.ts";
import { checkCalls, describeCall, recordCall } from "./check-calls.ts";
import { Examinee } from "./examinee.ts";
import type { AnyFunctionTest } from "./function-test.ts";

export interface RepeatedCall {
  readonly call: FunctionCall;
  /** Today's run, which has a violation if the call still fails. A script's run may differ from the recorded one. */
  readonly trace: Trace;
  /** The text of the `todo` at which the call stopped, if it did. */
  readonly todo: string | undefined;
}

/** Returns `undefined` if the run didn't come from this test. */
export async function repeatCall(
  testCase: TestCase,
  cluster: Cluster,
  test: AnyFunctionTest,
  run: Pick<Token, "cluster" | "violation">,
): Promise<RepeatedCall | undefined> {
  const own = new OwnSearches();
  const isScriptRun = test.tested.isScriptRun?.(run) ?? false;
  const [question] = isScriptRun ? await test.questions(own) : readQuestion(run, test);
  if (question === undefined) return undefined;

  const executor = await openTarget(testCase, cluster);
  try {
    const examinee = new Examinee(cluster, executor);
    const call = await examinee.ask(question);
    const violation = await checkCalls(examinee, keepInput(test), [call], own);

    const trace = violation?.trace ?? (await recordCall(examinee, test, call)).trace();
    return { call: { ...describeCall(test, call), hasRun: isScriptRun }, trace, todo: call.result.todo };
  } finally {
    await executor.close();
  }
}

function readQuestion({ cluster }: Pick<Token, "cluster">, test: AnyFunctionTest): Message[] {
  const { about, question } = Object(cluster.params) as Record<string, unknown>;
  return about === test.about && typeof question === "string" ? [JSON.parse(question) as Message] : [];
}

/**
 * Adapts a test for a replay by turning shrinking off. It also removes the judge, which expects answers to the original
 * questions and not to a shrunk one. A script keeps its judge, because nothing else can check it.
 */
function keepInput({ judge, tested, ...test }: AnyFunctionTest): AnyFunctionTest {
  const isScript = tested.findMismatch === undefined;
  return { ...test, tested: { ...tested, reductions: [] }, ...(isScript && judge && { judge }) };
}
