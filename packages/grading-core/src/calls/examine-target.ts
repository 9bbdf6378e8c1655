/**
 * Grades exercises that ask for functions instead of protocols. A single node receives each question as a message, and
 * emits its answer as an observation. The trusted side then checks the answers.
 */
import type { Exploration } from "@workbook/explorer";
import { type Cluster, describeCluster, type Executor, type Plain } from "@workbook/harness";
import { firstOf } from "@workbook/harness/internal";
import { formatCount } from "../numbers.ts";
import { runSearch, type SearchContext } from "../searches/run-search.ts";
import { emptyExploration } from "../searches/search-controls.ts";
import type { ExamineOptions } from "../searches/trusted-searches.ts";
import { OwnSearches } from "../searches/trusted-searches.ts";
import { checkCalls } from "./check-calls.ts";
import { Examinee } from "./examinee.ts";
import type { AnyFunctionTest, FunctionTest } from "./function-test.ts";

type Test = ExamineOptions | AnyFunctionTest;

/**
 * Examines a cluster of one node, which the log counts as one search.
 *
 * @throws Refusal when the target's files cannot be loaded, or its node breaks a rule
 */
export function examineTarget(
  context: SearchContext,
  cluster: Cluster,
  options: ExamineOptions | FunctionTest,
): Promise<Exploration> {
  const setting = `${describeCluster(cluster)}; ${options.about}`;
  const conditions = { network: "multiset" } as const;
  const scope = { kind: "example", description: options.about } as const;

  const search = async (executors: readonly Executor[]) =>
    runExamination(cluster, firstOf(executors), setting, options as Test);
  // The counterexample is a single call, or a run of one of the course's own clusters.
  const brokenIn = ({ violation }: Exploration) =>
    violation && { ...cluster, name: violation.trace.cluster.name, params: violation.trace.cluster.params as Plain };
  const ifSkipped = emptyExploration(setting);
  return runSearch(context, { clusters: [cluster], setting, conditions, scope, ifSkipped, brokenIn, search });
}

async function runExamination(cluster: Cluster, executor: Executor, setting: string, test: Test): Promise<Exploration> {
  const trustedSearches = new OwnSearches();
  const questions = await test.questions(trustedSearches);
  const examinee = new Examinee(cluster, executor);
  const calls = await examinee.askAll(questions);

  const violation = await checkCalls(examinee, test, calls, trustedSearches);
  const todos = violation ? [] : [...new Set(calls.flatMap(({ result }) => result.todo ?? []))];
  const outcome = violation ? "violated" : "exhausted";

  const executions = questions.length;
  const { states, transitions } = trustedSearches;
  const questionCount = executions === 1 ? "1 question" : `${executions} questions`;
  const oracleSummary = states === 0 ? "" : `, judged by ${formatCount(states)} states`;
  const summary = `${test.about}; ${questionCount}${oracleSummary}`;

  const coverage = { states, transitions, executions, audits: executions, reductions: [], summary };
  return { outcome, setting, ...(violation && { violation }), unreached: [], todos, notes: [], coverage };
}
