/**
 * Measures a target in one run without faults. The run stays out of the requirement's log, so whatever happens in it
 * changes neither the verdict nor what the grade claims to have checked.
 */
import type { Cluster, Input, LiveExecutor, NodeId } from "@workbook/harness";
import { calm, constant, simulate } from "@workbook/simulator";
import { platform } from "../platform.ts";
import { openTarget, type SearchContext } from "./run-search.ts";
import type { SimulationOptions } from "./search-options.ts";

/** @internal */
export interface MeasureOptions extends Pick<SimulationOptions, "observe"> {
  readonly durationMs: number;
  /** The node whose fields to return. */
  readonly inspects?: NodeId;
}

/** What `observe` can't see, and the constants in the code, which a longer run may have to exceed. @internal */
export interface Measurement {
  /** The inspected node's fields at the end of the run, as text. */
  readonly fields: string;
  /** How many random numbers that node has drawn. */
  readonly draws: number;
  readonly capacities: readonly number[];
  readonly durations: readonly number[];
}

const oneCalmRun = { seeds: 1, latency: constant(1), faults: calm, faultsMs: 0, audits: false, shrinks: false };
const bound = { events: 20_000 };

/** Returns `undefined` if the run breaks a rule, reaches a `todo` or doesn't finish. */
export async function measureTarget(
  { testCase, signal }: SearchContext,
  cluster: Cluster,
  { durationMs, observe = () => {}, inspects }: MeasureOptions,
): Promise<Measurement | undefined> {
  // These grades are in a hurry, and show no table.
  const { depth, setting } = testCase.graded;
  if (depth === "smoke" || setting !== undefined) return undefined;

  const { capacities = [], durations = [] } = await platform().load(testCase);
  const executor = await openTarget(testCase, cluster);
  const history: Input[] = [];

  try {
    const options = { ...oneCalmRun, bound, healingMs: durationMs, observe, signal, pause: platform().turn };
    const result = await simulate(cluster, { ...options, executor: recordInputs(executor, inspects, history) });
    if (result.outcome !== "held" || result.todos.length > 0) return undefined;

    // A live run doesn't show a node's fields, but a replay of its inputs does.
    const input = history.pop();
    const [lastStep] = inspects && input ? await executor.execute([{ node: inspects, history, input }]) : [];
    return { fields: lastStep?.fields ?? "", draws: lastStep?.draws ?? 0, capacities, durations };
  } finally {
    await executor.close();
  }
}

function recordInputs(executor: LiveExecutor, recordedNode: NodeId | undefined, inputs: Input[]): LiveExecutor {
  const begin: LiveExecutor["begin"] = (options) => {
    const run = executor.begin(options);
    return {
      close: () => run.close(),
      step(node, input) {
        if (node === recordedNode) inputs.push(input);
        return run.step(node, input);
      },
    };
  };
  return { ...executor, begin };
}
